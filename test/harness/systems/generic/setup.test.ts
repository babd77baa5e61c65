// Each answer is tried as soon as it is given, and another one is taken where the cluster says no.
import { expect, test } from 'vitest'
import { Answers } from '../../../../app/cli/target/answers.ts'
import { tryOut } from '../../../../app/cli/target/try-out.ts'
import { generic } from '../../../../harness/systems/generic/system.ts'
import type { GenericTarget } from '../../../../harness/systems/generic/target.ts'
import { servePlain } from '../../probes/misbehaving-server.ts'
import { targetWith } from './endpoint-target.ts'
import { pair } from './pair.ts'

const question = {
  key: 'onNodes.isPrimary',
  asks: 'Who holds it',
  async tried({ target }: { target: GenericTarget }) {
    if (target.onNodes.holds === 'wrong') throw new Error('n1 no, n2 no')
    return 'n1 yes, n2 no'
  },
}

async function tried(first: string, ...others: string[]) {
  const asked: string[] = []
  const said: string[] = []
  const answers = new Answers([], {
    ask: async (question: string, usual = '') => {
      asked.push(`${question} [${usual}]`)
      return others.shift() ?? usual
    },
  } as never)
  const { name, nodes, doors } = pair
  Object.assign(answers.content, { name, system: 'described', nodes, doors, onNodes: { isPrimary: first } })
  await tryOut(question as never, answers, line => said.push(line))
  return { asked, said, kept: answers.get('onNodes.isPrimary') }
}

test('what the cluster says is shown, and a right answer stays', async () => {
  expect(await tried('right')).toEqual({ asked: [], said: ['  n1 yes, n2 no'], kept: 'right' })
})

test('a wrong one is asked for again, until it is right or kept', async () => {
  const wrong = '  that did not work: n1 no, n2 no'
  const again = 'Who holds it; Enter keeps it [wrong]'
  expect(await tried('wrong', 'right')).toEqual({ asked: [again], said: [wrong, '  n1 yes, n2 no'], kept: 'right' })
  expect(await tried('wrong')).toEqual({ asked: [again], said: [wrong], kept: 'wrong' })
})

test.each([
  [[], ['--set endpoints.service.url=…']],
  [['doors.service=http://127.0.0.1/'], []],
  [['endpoints.sql.command=pg_isready'], []],
])('a script that gives %j still has to give %j', async (given, missing) => {
  const answers = new Answers(given, undefined)
  for (const one of generic.setup.asks) await answers.ask(one as never)
  expect(answers.missing).toEqual(missing)
})

test('`target check` asks each endpoint, and says what its probes will not notice', async () => {
  await using server = await servePlain(socket => socket.write('hello'))
  const target = targetWith(`sql: "tcp://NODE:${server.port}", client: { command: "false" }`)
  const seen = generic.setup
    .looks?.(target)
    .filter(({ key }) => key.startsWith('endpoints.'))
    .map(({ see }) => see({ target } as never, new AbortController().signal))
  expect(await Promise.allSettled(seen ?? [])).toMatchObject([
    {
      value: 'it answers',
    },
    { reason: { message: 'the endpoint client gives no answer: exit code 1' } },
  ])
})
