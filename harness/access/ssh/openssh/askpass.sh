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
    # Haywire creates the file when it is this login's turn, or kills ssh and this script.
    echo haywire-asked-for-password >&2
    until [ -e "$HAYWIRE_SSH_FOLDER/answered" ]; do sleep 0.02; done
    printf '%s\n' "$HAYWIRE_SSH_PASSWORD" ;;
  *) printf 'It asks: %s\n' "$1" >&2; exit 1 ;;
esac
