// Keeps the page of labels current. To rewrite it: `npx vitest run test/docs/labels.test.ts --update`.
import { expect, test } from 'vitest'
import { systems } from '../../harness/systems/index.ts'

const opening = `# Labels

These are the texts that Haywire looks for on the built-in products. If your version has another one, set its key in the
target file, as in \`labels: { eventLogs: History }\`. Your text then replaces all that are listed here. See also
[Other versions of a built-in product](../guides/other-versions.md).`

const cell = text => `\`${text.replaceAll('|', String.raw`\|`)}\``

test('the page lists every label with its texts', async () => {
  const sections = Object.values(systems)
    .filter(({ words }) => Object.keys(words).length > 0)
    .map(({ name, words }) => {
      const rows = Object.entries(words).map(
        ([key, { is }]) => `| ${cell(key)} | ${[is].flat().map(cell).join(', ')} |`,
      )
      return [`## Labels for \`${name}\``, '', '| Key | Texts |', '| --- | --- |', ...rows].join('\n')
    })
  await expect(`${[opening, ...sections].join('\n\n')}\n`).toMatchFileSnapshot('../../docs/reference/labels.md')
})
