// The layouts of test documents, written as CSV.
import iconv from 'iconv-lite'
import { expect, test } from 'vitest'
import { imported } from './documents.ts'

const header = 'ID,Title,Steps,Expected result\n'

test.for<[string, string, string]>([
  ['Test Case ID,Test case,Pre-conditions,Test steps,EXPECTED RESULTS', 'utf8', 'Stop'],
  ['sep=;\nN°;Intitulé;Prérequis;Étapes;Résultats attendus', 'windows-1252', 'Arrêter le nœud'],
  ['Codice\tTitolo\tPrecondizioni\tPassi\tRisultato atteso', 'utf16', 'Unità'],
  ['用例编号,用例名称,预置条件,测试步骤,预期结果', 'gbk', '关闭节点'],
  ['ID|Title|Prerequisites|Steps|Expected', 'windows-1252', 'Vérifier'],
  ['Cod.,Descrizione,Prerequisiti,Operazioni,Risultati attesi', 'utf8', 'Spegnere'],
  ['ID,Title,Preconditions,Steps (Step),Steps (Expected Result)', 'utf8', 'Stop'],
  ['ID,Test Summary,Preconditions,Step Action,Step Expected', 'utf8', 'Stop'],
  ['Case ID 编号,Titre / Title,前置条件(必填),Action,Expected', 'utf8', 'Say "stop"'],
])('%s in %s', async ([headings, encoding, action]) => {
  const row = ['5.10', 'Loss', 'Healthy', action, 'Served'].join(/[,;\t|]/.exec(headings)?.[0])
  const { cases } = await imported(iconv.encode(`${headings}\r\n${row}\r\n`, encoding))
  expect(cases).toEqual([`5.10 | Loss | given Healthy | ${action} => Served`])
})

test.for<[string, string, string]>([
  ['1. Stop\n2. Start', '1. Down\n2. Up', 'Stop => Down | Start => Up'],
  ['1、停止；2、启动', '2、正常', '停止； | 启动 => 正常'],
  ['1. Stop\n2. Start', 'Up', 'Stop | Start | Up?'],
  ['1. A\n2. B\n3. C', '1. X\n2. Y', 'A | B | C | 1. X\n2. Y?'],
  ['1. Stop\n1) a\n2) b\n2. Start', '', 'Stop\n1) a\n2) b | Start?'],
  ['1. Power off node 2. Wait', 'Up', '1. Power off node 2. Wait => Up'],
  ['1. A\n2. B\n3. C', '1. X\n2) Y\n3. Z', 'A => X | B => Y | C => Z'],
  ['1.A\n2.B\n3.C', '1.X\n2.30 s\n3.Z', 'A => X | B => 30 s | C => Z'],
  ['①停止\n②启动', '预期1：离线\n预期2：在线', '停止 => 离线 | 启动 => 在线'],
  ['1、2号节点关机', '1.5 s\n2. Up', '1、2号节点关机 => 1.5 s\n2. Up'],
  ['10.0.0.1 is pinged', '1.5 s at most', '10.0.0.1 is pinged => 1.5 s at most'],
])('the steps %j with the results %j', async ([steps, results, expected]) => {
  expect((await imported(`${header}1,T,"${steps}","${results}"`)).cases).toEqual([`1 | T | ${expected}`])
})

test('rows become cases, and all that is left out or changed is named', async () => {
  const headings = 'ID,Title,Step,Description,Test data,Expected,Owner'
  const rows = [
    'Acceptance',
    'Customer,ACME',
    headings,
    '5,Failover',
    '5.9,Loss,1,Stop,node-1,Down,Ann',
    headings,
    ',,2,Start,,Up',
    ',,,,,In sync',
    '5.1,Cut,1,Pull,,',
    '5.1,Cut,2,Plug,,Up',
    '5.9,Again,1,Look,,Fine',
    ',New,1,Look',
  ]
  expect(await imported(rows.join('\n'))).toEqual({
    cases: [
      '5.9 | Loss | Stop\n(node-1) => Down | Start => Up\nIn sync',
      '5.10 | Cut | Pull | Plug => Up',
      '5.9~2 | Again | Look => Fine',
      'no-id-4 | New | Look?',
    ],
    notes: [
      'Columns that were not used (see --column): G "Owner"',
      'Ids got back the 0 that a spreadsheet drops from a number: row 9 is 5.10, not 5.1',
      'Repeated ids got a suffix: row 11 is 5.9~2',
      'Cases without an id got one: row 12 is no-id-4',
      'Cases without an expected result ask for pass or fail at their last step: no-id-4',
      'Rows that are no case or step were left out: row 2 "Customer ACME": row 4 "5 Failover"',
    ],
  })
})

test('each form is a case, with or without a list of steps', async () => {
  const forms = [
    'ID,A-1,Title,Loss',
    'Preconditions: Healthy',
    'No.,Action,Expected',
    '1,Stop,Down',
    '2,Start,Up',
    'Result,Pass / Fail',
    'ID,A-2,Title,Cut',
    'Steps,Pull',
    ',Plug',
    'Expected result',
    'Up',
  ]
  expect(await imported(forms.join('\n'))).toEqual({
    cases: ['A-1 | Loss | given Healthy | Stop => Down | Start => Up', 'A-2 | Cut | Pull\nPlug => Up'],
    notes: [
      'Columns that were not used (see --column): "Result"',
      'Rows that are no case or step were left out: row 6 "Result Pass / Fail"',
    ],
  })
})

test('labels may be above their values', async () => {
  const { cases } = await imported('Test ID,Title,Priority\nT1,Loss,High\nStep,Action,Expected\n1,Stop,Down')
  expect(cases).toEqual(['T1 | Loss | Stop => Down'])
})

test('5.1 between 5.8 and 5.11 is 5.10', async () => {
  const { cases } = await imported(header + ['5.1', '5.8', '5.1', '5.11'].map(id => `${id},T,a,b`).join('\n'))
  expect(cases.map(one => one.split(' ')[0])).toEqual(['5.1', '5.8', '5.10', '5.11'])
})

test('a footer that may be a step is named, and empty rows at the end do not count', async () => {
  const { notes } = await imported(`${header}1,T,Stop,Down\n,,,\n,,Signed:,Date:\n${',,,\n'.repeat(10_000)}`)
  expect(notes).toEqual(['Rows below an empty row were added to the case above it: row 4'])
})

test('a table that is both long and wide is refused', async () => {
  await expect(imported(`${header}${'1,T,a,b\n'.repeat(2000)}${','.repeat(600)}x`)).rejects.toThrow('1000000 cells')
})

test('rows may omit their last cells', async () => {
  const { cases } = await imported('ID,Title,Steps,Expected,Notes\n1,A,Stop\n2,B,Start')
  expect(cases).toEqual(['1 | A | Stop?', '2 | B | Start?'])
})

test('a warning among the step numbers is named', async () => {
  const { notes } = await imported(
    'ID,Title,Step,Action,Expected\n1,A,1,Stop,Down\n,,Back up first,Wipe,Gone\n,,2,Look',
  )
  expect(notes).toEqual(['Text in place of a step number was left out: row 3 "Back up first"'])
})

test('a step that reads like a heading is still a step', async () => {
  const { cases } = await imported(`${header}1,Setup,Test,Expected\n,,"Action\nStop","Expected\nDown"`)
  expect(cases).toEqual(['1 | Setup | Test => Expected | Action\nStop => Expected\nDown'])
})

test.for<[string, string[], string[]]>([
  [
    'a second header with some unknown words is no case',
    ['标题,用例编号,测试步骤,预期结果', 'Case_Name,Case_Number,Case_Todo,Case_Outcome', '断电,HA_1,关闭,接管'],
    ['HA_1 | 断电 | 关闭 => 接管'],
  ],
  [
    'a row without steps is a case if it has the details of one, and otherwise a section',
    ['Title,Steps,Expected,Priority,Notes', 'Power', 'Loss,Stop,Down,1', 'Same licence,,,2', 'Network,,,,later'],
    ['1 | Loss | Stop => Down', '2 | Same licence | Same licence?'],
  ],
  [
    'a caption starts a form',
    [
      'Scenario 1',
      'Preconditions,Both run',
      'Steps,Stop',
      'Expected,Down',
      'Scenario 2,Cut',
      'Steps,Pull',
      'Expected,Alarm',
    ],
    ['1 | Scenario 1 | given Both run | Stop => Down', '2 | Scenario 2 Cut | Pull => Alarm'],
  ],
  [
    'a caption needs no number, and a subheading is none',
    ['Acceptance', 'Loss', 'Preconditions,Up', 'Execution', 'Steps,Stop', ',Wait', 'Cut', 'Steps,Pull'],
    ['1 | Loss | given Up | Stop\nWait?', '2 | Cut | Pull?'],
  ],
  [
    'a caption with an id starts a list of steps',
    ['TC-7 Loss', 'Action,Expected', 'Stop,Down', 'Start,Up', 'TC-3 Cut', 'Action,Expected', 'Pull,Alarm'],
    ['TC-7 | Loss | Stop => Down | Start => Up', 'TC-3 | Cut | Pull => Alarm'],
  ],
  [
    'a form without a name ends where it starts over',
    ['Preconditions,Up', 'Steps,Stop', 'Preconditions,Down', 'Steps,Start'],
    ['1 | Stop | given Up | Stop?', '2 | Start | given Down | Start?'],
  ],
  [
    'numbers that may be ids are not given to other cases',
    ['Ticket,Title,Steps,Expected', '2,A,a,x', '1,B,b,x'],
    ['no-id-1 | A | a => x', 'no-id-2 | B | b => x'],
  ],
  [
    'cases without ids are numbered from 1 beside other numbers',
    ['Line,Ticket,Title,Steps,Expected,Priority', '1,70,A,a,x,2', '2,30,B,b,x,1'],
    ['1 | A | a => x', '2 | B | b => x'],
  ],
  [
    'an id that Haywire makes is none that the document has further down',
    [header, ',A,a,x', '1,B,b,x', '1,C,c,x', 'NO-ID-1,D,d,x', '1~2,E,e,x'],
    ['no-id-1~2 | A | a => x', '1 | B | b => x', '1~3 | C | c => x', 'NO-ID-1 | D | d => x', '1~2 | E | e => x'],
  ],
  ['a carriage return by itself ends no row', [`${header}1,Loss\r,Stop,Down`], ['1 | Loss | Stop => Down']],
  [
    'only a cell that is all HTML loses its tags, and test data keeps them',
    ['ID,Steps,Test data,Expected', '1,<p>Type <b>it</b></p>,<p>x</p>,It shows <b>x</b> and *y*'],
    ['1 | Type it | Type it\n(<p>x</p>) => It shows <b>x</b> and *y*'],
  ],
])('%s', async ([, rows, cases]) => {
  expect((await imported(rows.join('\n'))).cases).toEqual(cases)
})

test.for<[string, string]>([
  [`${header}Nummer,Titel,Schritte,Soll\n1,A,a,x`, 'The first case may be a second row of headings: row 2'],
  [
    'ID,Steps,Expected,Priority\n1,a,x,High\n,b,x\n,c,x,Low',
    'Rows without a name were added to the case above, but may be cases: row 4',
  ],
])('a doubt about %j is named', async ([text, note]) => {
  expect((await imported(text)).notes).toContain(note)
})

test.for<[string, string]>([
  ['ID,Steps,Procedure,Expected\n1,a,b,c', 'B "Steps" and C "Procedure" could each be the column "steps"'],
  ['ID,Steps,Soll\n1,a,b', 'no heading means "expected". If it is one of C "Soll", add --column expected=LETTER'],
  ['Steps,Owner,Feature\nFailover\n1,Ann,It moves\n2,Ann,It returns', 'If it is one of B "Owner", C "Feature"'],
  ['Fall,Schritt,Soll\n1,a,b', 'row 1: A "Fall", B "Schritt", C "Soll"'],
  [`${header}1,T,Stop, then start,Up`, 'row 2 has more cells than there are headings'],
  [`${header}1,T,"Stop,Up\n2,U,"Start",Up`, 'row 2 has a double quote that does not enclose its cell'],
  [`${header}1,19" rack,Look,Up\n2,T,"Stop,Up\n3,U,"Start",Up`, 'row 3 has a double quote'],
  [`${header}10-May,T,Stop,Up`, 'in row 2, the column "id" has the date 10-May'],
  [`${header}10-mag,T,Stop,Up`, 'has the date 10-mag'],
  [`${header}05-févr,T,Stop,Up`, 'has the date 05-févr'],
  [`${header}1,T,“Stop, then start”`, 'row 2 has a cell that opens a typographic quote'],
  [`${header}1,T,1. Stop\n2. Wait\n3. Start,Up`, 'row 2 seems to continue on the next line'],
  ['ID,Description,To do,Expected\n1,a,b,c', 'B "Description" and C "To do" could each be the column "steps"'],
  ['ID,Steps,Result\n1,a,b', 'no heading means "expected". If it is one of C "Result"'],
  ['ID,T1,T2\nSteps,Stop,Pull\nExpected,Down,Alarm', 'has one case in each column'],
])('%j is refused', async ([text, message]) => {
  await expect(imported(text)).rejects.toThrow(message)
})
