// The twin accepts the product's configuration file as people write it, and says why it refuses an invalid one.
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { python } from '../../python.ts'

const z = join(import.meta.dirname, '../../../containers/zstack/node/usr/lib/z')
const program = `import base64, json, sys
sys.path.insert(0, sys.argv[1])
import configuration
def said(data):
    try:
        return configuration.parse(base64.b64decode(data)) and 'pass'
    except configuration.Wrong as wrong:
        return str(wrong)
print(json.dumps([said(data) for data in json.load(sys.stdin)]))`

const network = {
  Bridge: 'br_eth0',
  MacAddress: 'b2:e4:c2:1e:06:44',
  Ipaddr: '10.0.0.9@a, 10.0.1.9@b, 10.0.2.9@c',
  Netmask: '255.255.0.0',
  Gateway: '10.0.0.1',
  IsMgmt: true,
  IsDefRoute: true,
}
const good = {
  Node: ['10.0.0.2 a', '10.0.0.3 b', '10.0.0.4 c'],
  MemorySizeInGB: 8,
  CPU: 4,
  Type: 'FileConf',
  MonAddrs: null,
  ChronyServers: ['10.0.0.2'],
  PoolName: '',
  ImageFolder: '/opt/smp/mngt/',
  DNS: [],
  Network: [network],
  ConsoleProxyOverriddenIP: '',
}
const text = JSON.stringify(good, undefined, 2)
const commented = text.replace('4,', '4, // at least "4", 最少')

/** What `zsha check-config` says of each. */
async function checked(files: Record<string, string | Buffer | object>): Promise<Record<string, unknown>> {
  const bytes = Object.values(files).map(file =>
    Buffer.from(typeof file === 'string' || Buffer.isBuffer(file) ? file : JSON.stringify(file)),
  )
  const said = (await python(
    program,
    [z],
    bytes.map(file => file.toString('base64')),
  )) as string[]
  return Object.fromEntries(Object.keys(files).map((name, index) => [name, said[index]]))
}

test('a configuration file as people save it', async () => {
  const saved = {
    'as it is': text,
    'with comments and a mark': `\ufeff${commented}`,
    'from Windows': commented.replaceAll('\n', '\r\n'),
    'from an old Macintosh': commented.replaceAll('\n', '\r'),
    'by PowerShell': Buffer.from(`\ufeff${commented}`, 'utf16le'),
    'UTF-16 without a mark': Buffer.from(text, 'utf16le'),
    'comments in GBK': Buffer.concat([
      Buffer.from(text.slice(0, -2)),
      Buffer.from(' // \xd7\xee\xc9\xd9\n}', 'latin1'),
    ]),
  }
  expect(await checked(saved)).toEqual(Object.fromEntries(Object.keys(saved).map(name => [name, 'pass'])))
})

test('a configuration file that cannot be used', async () => {
  const { DNS: _, ...withoutDns } = good
  const { Gateway: __, ...withoutGateway } = network
  const withNetwork = (changed: object): object => ({ ...good, Network: [{ ...network, ...changed }] })
  expect(
    await checked({
      'three processors': { ...good, CPU: 3 },
      'a million processors': { ...good, CPU: 1_000_000 },
      'little memory': { ...good, MemorySizeInGB: 7 },
      'a number as text': { ...good, CPU: '4' },
      'no DNS': withoutDns,
      'no gateway': { ...good, Network: [withoutGateway] },
      'a field misspelt': { ...good, AllowResetRootPasword: true },
      'two nodes': { ...good, Node: good.Node.slice(1) },
      'an address twice': { ...good, Node: [...good.Node.slice(1), '10.0.0.3 d'] },
      'a name twice': { ...good, Node: [...good.Node.slice(1), '10.0.0.5 b'] },
      'a node without a name': { ...good, Node: [...good.Node.slice(1), '10.0.0.2'] },
      'no address': { ...good, ConsoleProxyOverriddenIP: '10.0.0' },
      'a netmask that is none': withNetwork({ Netmask: '255.0.255.0' }),
      'an address for two of three nodes': withNetwork({ Ipaddr: '10.0.0.9@a, 10.0.1.9@b' }),
      "a node's own address": withNetwork({ Ipaddr: '10.0.0.2' }),
      'no network for management': withNetwork({ IsMgmt: false }),
      'a list': '[]',
      'a field twice': text.replace('{', '{ "CPU": 8,'),
      'a comma too few': text.replace('4,', '4'),
      nothing: '',
      'text in GBK': Buffer.from(text.replace('/opt', '/\xd7\xee'), 'latin1'),
    }),
  ).toMatchInlineSnapshot(`
    {
      "a comma too few": "it is no JSON: line 9, column 3: Expecting ',' delimiter",
      "a field misspelt": ""AllowResetRootPasword" is no field of a configuration",
      "a field twice": "CPU is there twice",
      "a list": "it is no JSON object",
      "a million processors": "CPU is 1000000, it has to be from 4 to 240",
      "a name twice": "Node has the name b twice",
      "a netmask that is none": "Netmask of Network is 255.0.255.0, which is no netmask",
      "a node without a name": "Node has "10.0.0.2", it has to be an IPv4 address and a host name",
      "a node's own address": "Ipaddr of Network is 10.0.0.2, which is the address of another machine",
      "a number as text": "CPU is "4", it has to be a whole number",
      "an address for two of three nodes": "Ipaddr of Network is "10.0.0.9@a, 10.0.1.9@b", which says nothing for c",
      "an address twice": "Node has the address 10.0.0.3 twice",
      "little memory": "MemorySizeInGB is 7, it has to be from 8 to 4000",
      "no DNS": "DNS is missing",
      "no address": "ConsoleProxyOverriddenIP is "10.0.0", "10.0.0" is no IPv4 address",
      "no gateway": "Gateway of Network is missing",
      "no network for management": "IsMgmt has to be true for one entry of Network, and false for the others",
      "nothing": "it is no JSON: line 1, column 1: Expecting value",
      "text in GBK": "it is not in UTF-8, and has more than ASCII outside of its comments",
      "three processors": "CPU is 3, it has to be from 4 to 240",
      "two nodes": "Node has 2 nodes, an odd number of at least 3 is needed",
    }
  `)
})
