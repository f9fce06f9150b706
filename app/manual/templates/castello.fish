# Completion of castello. A row is BEFORE|WORD|description.
function __castello_offers
    set -l rows \
        @COMPLETION_ROWS@
    set -l known (string split -f1 -- '|' $rows)
    set -l words (commandline -opc)
    set -l current (commandline -ct)
    set -l before ''
    for word in (string match -v -- '-*' $words[2..])
        set word (string trim -- "$before $word")
        contains -- "$word" $known; and set before $word
    end
    string match -q -- '-*' $words[-1]; and contains -- $words[-1] $known; and set before $words[-1]
    for row in (string match -- "$before|*" $rows)
        set -l fields (string split -- '|' $row)
        switch $fields[2]
            case ''
            case FILE
                __fish_complete_path "$current"
            case '-*'
                string match -q -- '-*' "$current"; and printf '%s\t%s\n' $fields[2..3]
            case '*'
                printf '%s\t%s\n' $fields[2..3]
        end
    end
    test -z "$before"; and test -n "$current"; and __fish_complete_path "$current"
end
complete -c castello -f -a '(__castello_offers)'
