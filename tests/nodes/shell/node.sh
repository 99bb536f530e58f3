#!/bin/sh
# A node that answers `init`, and leaves each other message to the file `body.sh` beside the link
# through which it was started.

field() { echo "$line" | sed -E "s/.*\"$1\":\"?([^\",}]*).*/\1/"; }
reply() { echo "{\"src\":\"$me\",\"dest\":\"$src\",\"body\":{\"in_reply_to\":$id,$1}}"; }

while read -r line; do
  me=$(field dest) src=$(field src) id=$(field msg_id)
  # shellcheck source=/dev/null
  case $line in
    *'"init"'*) reply '"type":"init_ok"' ;;
    *) . "${0%/*}/body.sh" ;;
  esac
done
