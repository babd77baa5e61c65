// Tables with bars between their cells.
import { expect, test } from 'vitest'
import { headed, numbered, tables } from './read.ts'

const patroni = `
+ Cluster: demo (7312345678901234567) ------+----+-----------+
| Member | Host     | Role    | State        | TL | Lag in MB |
+--------+----------+---------+--------------+----+-----------+
| pg-1   | 10.0.0.1 | Leader  | running      |  4 |           |
| pg-2   | 10.0.0.2 | Replica | start failed |    |   unknown |
+--------+----------+---------+--------------+----+-----------+
 Maintenance mode: on
`

test('a box with a title in its border', () => {
  expect(tables(patroni)).toEqual([
    [
      'Member|Host|Role|State|TL|Lag in MB',
      'pg-1|10.0.0.1|Leader|running|4|',
      'pg-2|10.0.0.2|Replica|start failed||unknown',
    ],
  ])
  expect(headed(patroni)[0]?.titles).toEqual(['Cluster: demo (7312345678901234567)'])
})

test.for([
  {
    name: 'a box without rows',
    text: `
+ Cluster: demo (uninitialized) -+
| Member | Host | Role | State   |
+--------+------+------+---------+
+--------+------+------+---------+`,
    read: [['Member|Host|Role|State']],
  },
  {
    name: 'rules between the rows, and a cell of two lines',
    text: `
+--------+-----------+------------------+
| Member | State     | Tags             |
+--------+-----------+------------------+
| pg-1   | running   | clonefrom: true  |
|        |           | nofailover: true |
+--------+-----------+------------------+
| pg-2   | streaming |                  |
+--------+-----------+------------------+`,
    read: [['Member|State|Tags', 'pg-1|running|?', 'pg-2|streaming|']],
  },
  {
    name: 'box characters, with a title in a row of its own',
    text: `
╭─────────────────────────────────╮
│ RAFT Meta Group Information     │
├──────┬────────┬─────────┬───────┤
│ Name │ Leader │ Current │ Lag   │
├──────┼────────┼─────────┼───────┤
│ n1   │ yes    │ true    │ 0     │
│ n2   │        │ false   │ 1,204 │
╰──────┴────────┴─────────┴───────╯`,
    read: [['Name|Leader|Current|Lag', 'n1|yes|true|0', 'n2||false|1,204']],
  },
  {
    name: 'two boxes without a line between them, and a footer',
    text: `
+------+-------+
| name | state |
+------+-------+
| a    | up    |
+------+-------+
+----+-----+
| id | lag |
+----+-----+
|  1 |   0 |
+----+-----+
1 row in set (0.00 sec)`,
    read: [
      ['name|state', 'a|up'],
      ['id|lag', '1|0'],
    ],
  },
  {
    name: 'a bar inside a cell, and an error across the columns',
    text: `
+------+-------+-----+
| name | flags | lag |
+------+-------+-----+
| a    | x|y   | 0   |
| b    | no answer   |
c: connection refused
| d    | x     | 0   |
+------+-------+-----+`,
    read: [['name|flags|lag', 'a|x|y|0', 'b|?|?', '?|?|?', 'd|x|0']],
  },
  {
    name: 'no frame, an empty first and last cell, and a footer',
    text: `
 client_addr |   state   | replay_lag
-------------+-----------+------------
 10.0.0.2    | streaming | 00:00:00.1
 10.0.0.3    | catchup   |
(2 rows)
`,
    read: [['client_addr|state|replay_lag', '10.0.0.2|streaming|00:00:00.1', '10.0.0.3|catchup|']],
  },
  { name: 'no frame and no rows', text: ' pid | state\n-----+-------\n(0 rows)\n', read: [['pid|state']] },
  { name: 'a single column', text: ' in_recovery\n-------------\n f\n(1 row)\n', read: [['in_recovery', 'f']] },
  {
    name: 'a box with a single column',
    text: '+-------------+\n| @@read_only |\n+-------------+\n|           0 |\n+-------------+\n',
    read: [['@@read_only', '0']],
  },
  {
    name: 'Markdown',
    text: '| Node | State |\n|:-|-:|\n| a | up \\| old |\n| - | - |',
    read: [['Node|State', 'a|up | old', '-|-']],
  },
  { name: 'bars only', text: 'name|state\na|streaming\nb|\n(2 rows)', read: [['name|state', 'a|streaming', 'b|']] },
  {
    name: 'tabs',
    text: 'Listing queues for vhost / ...\nname\tstate\tmessages\norders\trunning\t0\nmail\t\t3\nlost\tdown',
    read: [['name|state|messages', 'orders|running|0', 'mail||3', 'lost|?|?']],
  },
  {
    name: 'commas',
    text: '# pxname,svname,status,check_desc,\nweb,a,UP,"ok, fast",\nweb,b,DOWN 1/2,,\nweb,c,"UP\n\n',
    read: [['pxname|svname|status|check_desc|', 'web|a|UP|ok, fast|', 'web|b|DOWN 1/2||', '?|?|?|?|?']],
  },
])('$name', ({ text, read }) => {
  expect(tables(text)).toEqual(read)
})

test('headings that span several columns make a table doubtful', () => {
  const text =
    '+------------------+\n| Port | Status     |\n|------+-----+------|\n| 1    | Up  | Full |\n+------------------+'
  expect(headed(text).map(({ doubt }) => doubt)).toEqual(['has headings that span several columns'])
})

test('by number, a box has headings only above a rule that rows may follow', () => {
  expect(numbered('+-----+------+\n| web | down |\n+-----+------+')).toEqual([['web|down']])
  expect(numbered('+-----+------+\n| web | down |\n| db  | up   |\n+-----+------+')).toEqual([['web|down', 'db|up']])
  expect(numbered(patroni)[0]).toHaveLength(2)
})
