// A command on another machine outlives its connection, unless a script there kills it.

/**
 * The script that runs `command`, one shell command, and kills its own process group when its input closes: at a
 * timeout, and if Haywire dies. Run it only in a session of its own.
 */
export function endingWithInput(command: string, { readsInput }: { readsInput: boolean }): string {
  return readsInput
    ? `{ cat; kill -KILL 0; } | { ${command}; kill -KILL 0; }`
    : `exec 3<&0; { read -r _ <&3; kill -KILL 0; } >/dev/null 2>&1 & ${command} </dev/null 3<&-
code=$?; kill $!; exit $code`
}
