// What runs in the client pod. Its scripts and the relays signal to each other with files in one folder.
import type { ChildProcessWithoutNullStreams } from 'node:child_process'
import type { KubernetesAccess } from '../../target/target.ts'
import { textOf } from '../../text/error-text.ts'
import { kubectl, spawnKubectl } from '../../host/kubectl.ts'
import { ensureTools, execWords, uploadTools } from '../tools.ts'
import { relayArguments } from './relay-stream.ts'

export const clientContainer = 'client'
export const clientFolder = '/.haywire'

const useTools = 'echo "$0/tools/bin/python3" >"$0/python"'

/** Ends within two minutes of the last relay. The first minute is for the upload of the tools. */
export const idleCommand = shell(`trap exit TERM; : >"$0/needed"
while sleep 60 & wait $!; rm "$0/needed"; do :; done; exit 0`)

/** Runs in `kubernetes.image`, before the client. That image may be any other with a shell, and then has no tools. */
export const copyToolsCommand = shell(`python3 -B /usr/lib/haywire/pack.py "$0/tools" &&
busybox sh /usr/lib/haywire/relocate.sh "$0/tools" || rm -rf "$0/tools"`)

/** Uploads the tools if the pod lacks one, and lets the relays start. */
export async function equip(access: KubernetesAccess, pod: string, signal: AbortSignal): Promise<void> {
  const findMissing = `mkdir "$0/bin" || exit
printf '#!/bin/sh\\nexec "$@"\\n' >"$0/bin/in-container"; chmod +x "$0/bin/in-container"
missing=; for name; do command -v "$name" >/dev/null || missing="$missing $name"; done
python3 -ISc 'import asyncio, json; (since_3_8 := 1)' >/dev/null 2>&1 || missing="$missing python3"
if [ -z "$missing" ]; then echo python3 >"$0/python"
elif [ -e "$0/tools/unpacked" ]; then ${useTools}
else echo $missing; fi`
  const missing = (await kubectl(access, exec(pod, findMissing, access.clients?.programs), { signal })).trim()
  if (missing === '') return
  const tools =
    access.tools ??
    (await ensureTools(() => undefined).catch((cause: unknown) => {
      throw new Error(`its image lacks ${missing}, and Haywire cannot build its tools: ${textOf(cause)}`, { cause })
    }))
  await uploadTools(access, tools, { pod, container: clientContainer, folder: `${clientFolder}/tools` }, signal)
  await kubectl(access, exec(pod, useTools), { signal })
}

/** Another process may still be equipping the pod. */
export function spawnRelay(access: KubernetesAccess, pod: string): ChildProcessWithoutNullStreams {
  const script = `until [ -s "$0/python" ]; do sleep 1; done; read -r python <"$0/python"
export PATH="$PATH:$0/bin:$0/tools/bin"; exec "$python" "$@" "$0"`
  return spawnKubectl(access, exec(pod, script, relayArguments))
}

/** Tells the relays of all processes to move to the newest client pod, and waits until they have. */
export async function dismissRelays(access: KubernetesAccess, pod: string, signal: AbortSignal): Promise<void> {
  const script = `: >"$0/leaving"; for file in "$0"/relay.*; do
while [ -e "$file" ] && kill -0 "\${file##*.}"; do sleep 0.1 || sleep 1; done; done`
  await kubectl(access, exec(pod, script), { signal })
}

function exec(pod: string, script: string, words: string[] = []): string[] {
  return execWords({ pod, container: clientContainer }, [...shell(script), ...words])
}

function shell(script: string): string[] {
  return ['sh', '-c', script, clientFolder]
}
