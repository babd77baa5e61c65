import { expect, onTestFinished, test } from 'vitest'
import { PodOutput } from '../../../harness/kubernetes/output.ts'
import { fakeKubectl } from './fake-kubectl.ts'

const line = (second: number, text: string): string => `1970-01-01T00:00:0${second}.000000001Z ${text}\n`

test('what only the stream has brought is kept, and a line that is read twice counts once', async () => {
  const { target, on } = fakeKubectl()
  on('logs', { stdout: line(1, 'too old') + line(3, 'up') })
  on('--follow', { script: `printf '${line(3, 'up')}${line(4, 'PANIC')}'` })
  const pod = new PodOutput(target, 'db-0')
  onTestFinished(() => pod.close())
  await expect.poll(async () => (await pod.output(2000)).map(({ text }) => text)).toEqual(['up', 'PANIC'])
})

test('a pod that was gone before it was read makes the output unknown', async () => {
  const { target, on, remove } = fakeKubectl()
  on('logs', { stdout: '' })
  on('--follow', { script: 'exit 1' })
  const pod = new PodOutput(target, 'db-0')
  onTestFinished(() => pod.close())
  await pod.output(0)
  remove('db-0')
  await expect
    .poll(() => pod.output(0).catch(String))
    .toBe('Error: a container was gone before its output could be read')
})
