#!/bin/sh
# Gives ssh the password only at a prompt that names the node, so never for a proxy, as a new password or as a second
# factor. Before OpenSSH 8.5 a keyboard-interactive prompt names no host, and is refused.

# ssh then sends an empty answer, and tries its next method. At a confirmation, that answer may mean yes.
refuse() {
  printf 'It asks: %s\n' "$1" >&2
  case $1 in *'?'* | *[YySs]/[Nn]*) kill -s KILL "$PPID" ;; esac
  exit 1
}

# The variable has two lines for each answer: words of the question, and what to type. Each counts once.
answers_to() {
  printf '%s\n' "$HAYWIRE_SSH_ANSWERS" | while IFS= read -r words && IFS= read -r answer; do
    number=$((${number:-0} + 1))
    printf '%s\n' "$1" | grep -qiF -e "$words" && mkdir "$HAYWIRE_SSH_FOLDER/used-$number" 2>/dev/null &&
      printf '=%s\n' "$answer"
  done
}

case $1 in
  'Enter passphrase for key'*) printf '%s\n' "$HAYWIRE_SSH_PASSPHRASE" ;;
  "$HAYWIRE_SSH_LOGIN's password: " | "($HAYWIRE_SSH_LOGIN) "[Pp]assword*)
    [ -n "${HAYWIRE_SSH_PASSWORD+set}" ] || refuse "$1"
    # After a rejection, ssh asks again for its next method. Even an empty answer could count as another failure.
    if [ -e "$HAYWIRE_SSH_FOLDER/answered" ]; then
      echo 'Permission denied (password).' >&2
      kill -s KILL "$PPID"
      exit 1
    fi
    # Haywire creates the file when it is this login's turn, or kills ssh and this script.
    echo haywire-asked-for-password >&2
    until [ -e "$HAYWIRE_SSH_FOLDER/answered" ]; do sleep 0.02; done
    printf '%s\n' "$HAYWIRE_SSH_PASSWORD" ;;
  "($HAYWIRE_SSH_LOGIN) "*)
    fitting=$(answers_to "${1#*) }")
    [ -n "$fitting" ] || refuse "$1"
    printf '%s\n' "${fitting#=}" | head -n 1 ;;
  *) refuse "$1" ;;
esac
