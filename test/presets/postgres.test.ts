// The PostgreSQL presets find the superuser's login among the variables of the usual images.
import { expect, test } from 'vitest'
import { presetCalled, type Variables } from './commands.ts'

const official = { POSTGRES_USER: 'app', POSTGRES_PASSWORD: 'a $b' }
const bitnami = { ...official, POSTGRES_POSTGRES_PASSWORD: 'super' }

test.for<[string, Variables, string]>([
  ['postgres', {}, 'postgres:'],
  ['postgres', official, 'app:a $b'],
  ['postgres', bitnami, 'postgres:super'],
  ['postgres', { ...bitnami, PGUSER: 'me', PGPASSWORD: 'mine' }, 'me:mine'],
  ['patroni', { PGPASSWORD_SUPERUSER: 'spilo' }, 'postgres:spilo'],
])('%s with %o', ([preset, variables, expected]) => {
  const script = 'set -e; eval "$SQL_FUNCTIONS"; printf %s "$PGUSER:$PGPASSWORD"'
  expect(presetCalled(preset).run(script, variables).stdout).toBe(expected)
})
