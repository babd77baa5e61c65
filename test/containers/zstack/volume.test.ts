// The twin's `z` waits for a hung shared volume only once, with a timeout.
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const program = `import os, sys, tempfile, time
sys.path.insert(0, sys.argv[1])
import volume
said = []
def look():
    began = time.monotonic()
    try:
        found = volumes.look(image, 'a')[0]
    except OSError as error:
        found = str(error)
    said.append(found if time.monotonic() - began < volume.ANSWER_S else f'{found}, at last')
with tempfile.TemporaryDirectory() as folder:
    image, volumes = f'{folder}/mnvm.img', volume.Volume()
    # Who reads from a pipe waits until somebody writes.
    os.mkfifo(image)
    volume.ANSWER_S = 0.2
    look()
    look()
    # From here on it works, however busy this host is.
    volume.ANSWER_S = 60
    with open(image, 'wb') as pipe:
        pipe.write(b'epoch 1 b')
    os.remove(image)
    volumes.answer(60)
    with open(image, 'wb') as file:
        file.write(bytes(1024))
    volumes.stamp(image, 'a')
    look()
print('; '.join(said))`

test('a volume that hangs is waited for once', () => {
  const z = join(import.meta.dirname, '../../../containers/zstack/node/usr/lib/z')
  expect(execFileSync('python3', ['-B', '-c', program, z], { encoding: 'utf8' }).trim()).toBe(
    'no answer, at last; no answer; epoch 1 a',
  )
})
