// What test documents call their columns, in the four languages of the reports.

export const fields = ['id', 'title', 'preconditions', 'steps', 'data', 'expected'] as const
export type Field = (typeof fields)[number]
/** `number` is that of a step. `other` is known to be no part of a case. */
export type Meaning = Field | 'number' | 'other'

/** How sure a heading is. A lower rank wins. */
export const ranks = { named: 0, clear: 1, vague: 2 } as const

/** The clear headings, then the vague ones. Letter case, accents, punctuation and plurals in -s do not matter. */
const headings: Record<Meaning, [clear: string, vague: string]> = {
  id: [
    `id, test id, case id, test case id, tc id, tc, tc no, test no, case no, test case no, test number, case number,
     test case number, test ref, identifier, 用例编号, 测试编号, 测试用例编号, 案例编号, 用例id, 测试用例id, 用例标识, 用例序号,
     identifiant, id test, id cas, id cas de test, identifiant du test, n° de test, n° de cas, numéro de test,
     identificativo, id caso, id caso di test, codice test, n. test, numero test`,
    'no, nr, n, number, sr no, sl no, s no, ref, reference, key, scenario id, 编号, 序号, numéro, code, codice, cod, rif',
  ],
  title: [
    `title, test title, case title, test case title, test name, case name, test case name, 标题, 用例标题, 用例名称, 测试名称,
     测试标题, 案例名称, 测试用例名称, 测试用例标题, titre, intitulé, libellé, titre du test, nom du test, nom du cas de test,
     titolo, titolo del test, nome del test, nome del caso di test`,
    `test case, test, case, name, summary, scenario, test scenario, test item, test summary, objective,
     test objective, purpose,
     description, test description, test case description, 名称, 测试用例, 测试项, 测试项目, 测试目的, 测试内容, 测试场景, 测试点,
     用例描述, 描述, cas de test, nom, objectif, caso di test, caso di prova, nome, obiettivo, scopo, descrizione`,
  ],
  preconditions: [
    `preconditions, prerequisites, test preconditions, initial conditions, 前置条件, 预置条件, 前提条件, 先决条件, 前提,
     prérequis, conditions préalables, conditions initiales, precondizioni, precondizione, prerequisiti,
     condizioni iniziali`,
    'setup, test setup, initial state, 测试条件, 测试准备, état initial, stato iniziale',
  ],
  steps: [
    `steps, test steps, test case steps, action, step action, test action, step description, step details, procedure,
     test procedure, instructions, steps to execute, steps to reproduce, 步骤, 测试步骤, 操作步骤, 执行步骤, 用例步骤, 步骤描述,
     测试过程, 操作, opérations,
     étapes, étapes de test, description de l'étape, mode opératoire, déroulement, actions à réaliser,
     passi, passo, passaggi, passi del test, azione, azioni, operazioni, procedura, procedura di test`,
    'description, method, test method, 测试方法, 描述, descrizione, fasi',
  ],
  data: [
    'test data, input data, 测试数据, 输入数据, données de test, jeu de données, dati di test, dati di input',
    'input, 输入, données, dati',
  ],
  expected: [
    `expected, expected result, expected outcome, expected output, expected behaviour, expected behavior, 预期结果,
     期望结果, 预期输出, 预期, résultat attendu, attendu, comportement attendu, risultato atteso, risultati attesi,
     esito atteso, comportamento atteso, step expected, step expected result`,
    `pass criteria, pass/fail criteria, acceptance criteria, success criteria, 通过标准, 验收标准, 判定标准,
     critères d'acceptation, critères de réussite, criteri di accettazione`,
  ],
  number: ["step no, step number, step id, 步骤编号, 步骤序号, 步骤号, n° étape, numéro d'étape, n. passo", ''],
  other: [
    `result, test result, actual, actual result, status, pass/fail, priority, remarks, comments, notes, tester,
     tested by, author, date, signature, postconditions, 实际结果, 测试结果, 测试结论, 优先级, 备注, 测试人员, 日期, 签字,
     résultat, résultat obtenu, statut, priorité, commentaires, remarques, esito, risultato, risultato ottenuto,
     priorità, firma`,
    '',
  ],
}

const known = Map.groupBy(
  Object.entries(headings).flatMap(([meaning, lists]) =>
    lists.flatMap((list, index) =>
      (list.match(/[^,]+/g) ?? []).map(text => ({ text, meaning: meaning as Meaning, rank: ranks.clear + index })),
    ),
  ),
  ({ text }) => keyOf(text),
)

/** A heading may have a remark in brackets, or be in two languages. */
export function meaningsOf(heading: string): { meaning: Meaning; rank: number }[] {
  if (heading.length > 100) return []
  const bare = heading.normalize('NFKC').replace(/(?<=\S\s*)\([^)]*\)/g, '')
  const whole = known.get(keyOf(heading)) ?? known.get(keyOf(bare))
  if (whole) return whole
  const isChinese = /\p{sc=Han}/u.test(bare) && /[a-z]/i.test(bare)
  const halves = bare.split(isChinese ? /(\p{sc=Han}+)/u : /[/\n]/).filter(keyOf)
  const found = halves.length === 2 && !/\d|:./.test(bare) ? halves.map(half => known.get(keyOf(half)) ?? []) : []
  // Two lines may also be a label and its value.
  return isChinese || !bare.includes('\n') || found.every(({ length }) => length > 0) ? found.flat() : []
}

export function isHeading(text: string): boolean {
  return meaningsOf(text).length > 0
}

/** "Result" heads the outcome in most documents, and the expected result in some. */
export function mayMeanExpected(heading: string): boolean {
  return ['result', 'resultat', 'risultato'].includes(keyOf(heading))
}

export function looksLikeId(text: string): boolean {
  return /^[\w.-]*\d$/.test(text)
}

/** Splits a heading such as "5.1 Failover" or "Test 2: Failover". The id is empty if it has none. */
export function nameIn(heading: string): { id: string; title: string } {
  const [, id = '', title = heading] = idAndTitle.exec(heading) ?? []
  return { id, title }
}

const idAndTitle =
  /^((?:(?:TC|Test(?: [Cc]ase)?|Cas[eo]?|用例) ?|[A-Z_-]*)\d[\w.-]*?)(?:：\s*|[.:]?\s+(?:[-–—:]\s+)?)(.+)/s

/** The same for all spellings of a heading. */
export function keyOf(heading: string): string {
  return heading
    .replace(/(?<=\p{Ll})(?=\p{Lu})|_/gu, ' ')
    .toLowerCase()
    .replace(/#|\bn\s?[°º]/g, ' no ')
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .replace(/\b(?:de|du|di|del|[dl](?=['’]))\b|(?<=\w\w)s\b/g, '')
    .replace(/[^\p{L}\d]/gu, '')
}
