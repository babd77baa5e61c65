// Evidence hides secrets, which are recognized by their form or by the text before them.
import { expect, test } from 'vitest'
import { asEvidence, isSecret, passwordsIn, withoutSecrets } from '../../../harness/text/secrets-in-text.ts'

test.each([
  'q3J0bGVzLXdlYi1hcHAtdG9rZW4tMTIzNDU2Nzg5MA',
  'X2fKq9_vT-4mZp1LrB7sNc0dYw8uHjE5aGiO6tRk',
  'eyJhbGciOiJIUzI1NiJ9eyJzdWIiOiIxMjM0NTY3ODkwIn0',
])('%s is hidden', word => {
  expect(isSecret(word)).toBe(true)
})

test.each([
  'Smart-Software-Manager-On-Prem',
  'hw-20261220T073936Z-ssm-failover-and-failback-1a2b-000012',
  'https://10.10.10.12:8443/admin/',
  'UDI_PID:N3K-C3548P-10GX;',
  'registration-forgotten-while-degraded',
  '2020-09-01T07:58:45.628722+00:00',
])('%s is shown', word => {
  expect(isSecret(word)).toBe(false)
})

test.each([
  ['*c xConfiguration Option 1 Key: "116341G00-1-A1B2C3D4"', '*c xConfiguration Option 1 Key: …'],
  ['*c xConfiguration SNMP CommunityName: "public"', '*c xConfiguration SNMP CommunityName: …'],
  ['xConfiguration Authentication Password: "{cipher}a b"', 'xConfiguration Authentication Password: …'],
  ['{"name":"root","password":"a\\"b"}', '{"name":"root","password":…}'],
  [String.raw`"{\"password\":\"hunter2\"}"`, String.raw`"{\"password\":…}"`],
  ['<Password item="1">hunter2</Password>', '<Password item="1">…</Password>'],
  ['<nvpair name="passwd" value="hunter2"/>', '<nvpair name="passwd" value=…/>'],
  ["/suite install -p 'hunter 2' -c /tmp/x", '/suite install -p … -c /tmp/x'],
  ['license smart register idtoken NmQ3', 'license smart register idtoken …'],
  ['requirepass hunter2\nmasterauth "hunter 2"', 'requirepass …\nmasterauth …'],
  ['requirepass\nhunter2', 'requirepass\n…'],
  ['sentinel auth-pass main hunter2', 'sentinel auth-pass main …'],
  ['  auth_pass hunter2', '  auth_pass …'],
  ['wsrep_sst_auth = sst:hunter2', 'wsrep_sst_auth = …'],
  ['default_pass = hunter2', 'default_pass = …'],
  ['shared-secret "hunter2";', 'shared-secret …;'],
  ['LDAP 服务器：ldap.example.com\n密码：violet904', 'LDAP 服务器：ldap.example.com\n密码：…'],
  ['{"访问令牌":"violet904"}', '{"访问令牌":…}'],
  ['Mot de passe\u00A0: violet904', 'Mot de passe\u00A0: …'],
  ['Clé privée du serveur : violet904', 'Clé privée du serveur : …'],
  ['Chiave condivisa = violet904', 'Chiave condivisa = …'],
  ['Password di amministrazione: violet904', 'Password di amministrazione: …'],
  ['redis://:hunter2@host', 'redis://:…@host'],
  ['PGPASSWORD=hunter2 psql', 'PGPASSWORD=… psql'],
  ['curl https://admin:hunter2@host/', 'curl https://admin:…@host/'],
  ['it made X2fKq9_vT-4mZp1LrB7sNc0dYw8uHjE5aGiO6tRk', 'it made …'],
  [
    '-----BEGIN PRIVATE KEY-----\nMIIE\n-----END PRIVATE KEY-----',
    '-----BEGIN PRIVATE KEY-----\n…\n-----END PRIVATE KEY-----',
  ],
])('%s is kept as %s', (printed, kept) => {
  expect(withoutSecrets(printed)).toBe(kept)
})

test.each([
  'Replication Role: Master\nPrimary key of the table',
  '*s Alarm 1 ID: "20004", Severity: "critical"',
  'root has another password there: mkdir -p /tmp/x',
  '0c5a8f1d2e3b4a596877a6b5c4d3e2f1 Running',
  'Enter password:\nWelcome',
  'Cycle bouclé : oui\nPassword policy: strong\n密码策略：强',
])('%j is kept as it is', printed => {
  expect(withoutSecrets(printed)).toBe(printed)
})

test('a long answer is kept without its middle, and hides a secret that is cut in two', () => {
  const kept = asEvidence(`${'a'.repeat(23_985)}Password: "hunter${'2'.repeat(400)}"${'\nline'.repeat(20_000)}`)
  expect(kept.length).toBeLessThan(40_000)
  expect(kept).not.toContain('hunter')
  expect(kept).toMatch(/\n… 88,\d{3} characters left out …\n/)
})

test.each([
  ['redis-cli -h db -a hunter2 ping', ['hunter2']],
  ["mysql -uroot -p'hunter 2' -e 'select 1'", ['hunter 2']],
  ['test $(curl -su admin:hunter2) = ok', ['hunter2']],
  ['psql "host=db password=hunter2"', ['hunter2']],
  ['PGPASSWORD=postgres psql', ['PGPASSWORD=postgres']],
  ['PGPASSWORD="$PW" psql --no-password db-host; redis-cli -a $PW | grep -a role:master', []],
  ['pcs host auth a b -u hacluster -p hunter2', ['hunter2']],
  ['/usr/bin/mysql -printer7; redis-server --requirepass hunter2; token=3000-abc', ['rinter7', 'hunter2', '3000-abc']],
  ["grep -q 'requirepass hunter2' redis.conf", ['hunter2']],
  ['grep requirepass redis.conf; grep -i ^masterauth redis.conf', []],
  ['mysql --skip-password app_main', []],
  ['pcs cluster config update totem token=3000', []],
  ['find /var/lib/mysql -print; cp /etc/mysql/my.cnf -pr backup', []],
  ['mysql --port=3306; mkdir -p data-dir; etcdctl --key=client.key', []],
])('the passwords in %s are %j', (command, passwords) => {
  expect(passwordsIn(command)).toEqual(passwords)
})
