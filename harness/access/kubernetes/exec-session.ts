// Carries a session over `kubectl exec`, which hangs without an error if the pod's worker loses power.
import { createInterface } from 'node:readline'
import { failedAs, kubectlError, spawnKubectl, type KubectlAccess } from '../../host/kubectl.ts'
import { execWords, type InPod } from '../../kubernetes/tools.ts'
import type { Link } from '../session-transport.ts'

/** One ping a second. Counting them instead of the time keeps a stall of this host from ending the session. */
const mostUnansweredPings = 10

/** `words` start session.py in that container. */
export function execSession(
  access: KubectlAccess,
  place: InPod,
  words: readonly string[],
  link: Link,
): NodeJS.WritableStream {
  link.signal.throwIfAborted()
  const child = spawnKubectl(access, execWords(place, words))
  let unanswered: number | undefined
  let printed = ''
  const pings = setInterval(() => {
    if (unanswered === undefined) return
    if (unanswered === mostUnansweredPings) return link.end(`its pod has not answered for ${unanswered} s`)
    unanswered += 1
    child.stdin.write('{"ping":true}\n')
  }, 1000)
  link.signal.addEventListener('abort', () => {
    clearInterval(pings)
    child.kill('SIGKILL')
  })
  createInterface(child.stdout).on('line', line => {
    if (link.receive(line)) unanswered = 0
  })
  child.stderr.setEncoding('utf8').on('data', (text: string) => (printed += text))
  child.on('error', error => link.end(error.message))
  child.once('close', () => link.end(execFailure(access, printed)))
  return child.stdin
}

/** A KubectlError only if the API server was the problem, which says nothing about the pod. */
export function execFailure(access: KubectlAccess, printed: string): Error {
  const error = kubectlError(access, printed)
  return failedAs(error, 'other', 'not-found') ? new Error(error.message) : error
}
