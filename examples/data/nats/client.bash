#!/bin/bash
# A long-lived client of JetStream, which keeps one connection. Each value is a message with the subject values.VALUE.
trap '' PIPE
inbox=inbox.$$ # of its own, or it would take the answers to another instance for acknowledgements

# request SUBJECT BODY: sets `reply`, and fails unless JetStream has answered without an error.
request() {
  local line
  printf 'PUB %s %s %d\r\n%s\r\n' "$1" "$inbox" "${#2}" "$2" >&3 || return
  while read -r -t 2 line <&3; do
    [[ $line != PING* ]] || printf 'PONG\r\n' >&3
    [[ $line == MSG* ]] || continue
    read -r reply <&3 && [[ $reply != *'"error"'* ]]
    return
  done
  return 1
}

connect() {
  exec 3<>/dev/tcp/127.0.0.1/4222 || return
  printf 'CONNECT {"verbose": false}\r\nSUB %s 1\r\n' "$inbox" >&3
  request "\$JS.API.STREAM.CREATE.values" '{"name": "values", "subjects": ["values.*"], "storage": "file"}'
}

answer() {
  if [[ $1 =~ \"value\":([0-9]+) ]]; then
    request "values.${BASH_REMATCH[1]}" . && echo '{"ok": true}'
  else
    request "\$JS.API.STREAM.INFO.values" '{"subjects_filter": ">"}' &&
      echo "{\"ok\": true, \"values\": [$(grep -oP '"values\.\K[0-9]+' <<<"$reply" | paste -sd,)]}"
  fi
}

connected=
while read -r asked; do
  if { [[ -n $connected ]] || connect; } && answer "$asked"; then
    connected=yes
  else
    connected=
    echo '{"ok": false, "error": "JetStream gave an error, or no answer"}'
  fi
done
