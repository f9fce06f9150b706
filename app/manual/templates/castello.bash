# Completion of castello for bash-completion. A row is BEFORE|WORD|description.
# shellcheck shell=bash
_castello() {
    local cur prev words cword before='' word row
    local rows=(
        @COMPLETION_ROWS@
    )
    _init_completion -n : || return
    local IFS=$'\n'
    local table=$'\n'"${rows[*]}"
    for word in "${words[@]:1:cword-1}"; do
        [[ $word != -* && $table == *$'\n'"${before:+$before }$word|"* ]] && before=${before:+$before }$word
    done
    [[ $prev == -* && $table == *$'\n'"$prev|"* ]] && before=$prev
    IFS=$' \t\n'
    for row in "${rows[@]}"; do
        [[ $row == "$before|"* ]] || continue
        word=${row#*|}
        word=${word%%|*}
        case $word in
        FILE) [[ $cur == -* ]] || _filedir ;;
        -*) [[ $cur == -* && $word == "$cur"* ]] && COMPREPLY+=("$word") ;;
        ?*) [[ $word == "$cur"* ]] && COMPREPLY+=("$word") ;;
        esac
    done
    [[ -z $before && ${#COMPREPLY[@]} == 0 ]] && _filedir 'y?(a)ml'
    [[ ${COMPREPLY[0]-} == *: ]] && compopt -o nospace
    __ltrim_colon_completions "$cur"
}
complete -F _castello castello
