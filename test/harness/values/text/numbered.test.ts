// Tables without headings, whose columns are selected by number.
import { expect, test } from 'vitest'
import { numbered } from './read.ts'

test.for([
  {
    name: 'gaps',
    text: 'lo               UNKNOWN        127.0.0.1/8 ::1/128 \neth0             UP             10.0.0.1/24 \neth1             DOWN           ',
    read: [['lo|UNKNOWN|127.0.0.1/8 ::1/128', 'eth0|UP|10.0.0.1/24', 'eth1|DOWN|']],
  },
  { name: 'a first line that looks like headings', text: 'web  down\ndb   up', read: [['web|down', 'db|up']] },
  {
    name: 'single spaces',
    text: '07c3 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-5460\ne7d1 10.0.0.2:6379@16379 slave,fail 07c3 0 17 1 disconnected',
    read: [
      [
        '07c3|10.0.0.1:6379@16379|myself,master|-|0|0|1|connected|0-5460',
        'e7d1|10.0.0.2:6379@16379|slave,fail|07c3|0|17|1|disconnected|',
      ],
    ],
  },
  { name: 'bars', text: 'a|streaming|0\nb|start failed|', read: [['a|streaming|0', 'b|start failed|']] },
  { name: 'tabs', text: 'a\tup\nb\tnot up\nc', read: [['a|up', 'b|not up', '?|?']] },
  {
    name: 'commas and spaces',
    text: '8e9e, started, n1\n9e9e, not started, ',
    read: [['8e9e|started|n1', '9e9e|not started|']],
  },
  { name: 'commas', text: 'a,up,0\nb,not up,', read: [['a|up|0', 'b|not up|']] },
  {
    name: 'a single line',
    text: '  * vip (ocf:heartbeat:IPaddr2): Started fw-a',
    read: [['vip|(ocf:heartbeat:IPaddr2):|Started|fw-a']],
  },
  {
    name: 'a list below its title',
    text: 'Full List of Resources:\n  * vip\t(ocf:heartbeat:IPaddr2):\t Started fw-a\n  * web\t(systemd:nginx):\t Stopped (disabled)',
    read: [['vip|(ocf:heartbeat:IPaddr2):|Started fw-a', 'web|(systemd:nginx):|Stopped (disabled)']],
  },
  {
    name: 'a remark',
    text: 'a Active (degraded, 1 of 2)\nb ok, lagging',
    read: [['a|Active (degraded, 1 of 2)', 'b|ok, lagging']],
  },
  {
    name: 'a name of two words',
    text: '1 (local)  10.0.0.1        100%            ACTIVE         fw-a\n2          10.0.0.2        0%              DOWN           fw-b',
    read: [['1 (local)|10.0.0.1|100%|ACTIVE|fw-a', '2|10.0.0.2|0%|DOWN|fw-b']],
  },
  { name: 'a rule sets the headings off', text: 'Node  State\n----  -----\na     up', read: [['a|up']] },
])('$name', ({ text, read }) => {
  expect(numbered(text)).toEqual(read)
})
