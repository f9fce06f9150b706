size: 2
image:
  tag: "1.0" # pinned
list: [a, {b: null}]
example.org/note: |
  one
  two
