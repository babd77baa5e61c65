#!/bin/sh
# Gives ssh the password only at a prompt that names the node, so never for a proxy, as a new password or as a second
# factor. Before OpenSSH 8.5 a keyboard-interactive prompt names no host, and is refused.
case $1 in
  'Enter passphrase for key'*) printf '%s\n' "$HAYWIRE_SSH_PASSPHRASE" ;;
  "$HAYWIRE_SSH_LOGIN's password: " | "($HAYWIRE_SSH_LOGIN) "[Pp]assword*)
    # After a rejection, ssh asks again for its next method. Even an empty answer could count as another failure.
    if [ -e "$HAYWIRE_SSH_FOLDER/answered" ]; then
      echo 'Permission denied (password).' >&2
      kill -s KILL "$PPID"
      exit 1
    fi
    touch "$HAYWIRE_SSH_FOLDER/answered"
    printf '%s\n' "$HAYWIRE_SSH_PASSWORD" ;;
  *) printf 'It asks: %s\n' "$1" >&2; exit 1 ;;
esac
