# Nothing here names the host's folder, so the plan applies in any folder.
resources:
  - command: 'echo "$WORD" >"$HOST/word"'
    environment: {WORD: reviewed}
    unless: 'test -e "$HOST/word"'
    notify: [count, reload example]
handlers:
  count: {command: 'echo ran >>"$HOST/counted"'}
