// Recognizes the secrets in the configurations of appliances and proxies, where only a space follows their name.
//
// `password` and `key` are ordinary words too, so each rule needs more: the statement, or the form of the value. Every
// search along a line is bounded, which keeps the time linear.

const anyOf = (words: string): string => `(?:${words.trim().split(/\s+/).join('|')})`
const space = String.raw`[ \t]{1,40}`
const wordStart = String.raw`(?<![\w./-])`
const lineStart = String.raw`^[ \t+#!-]{0,80}`

/** How a secret is stored or used, between its name and its value: `password 7 …`, `set psksecret ENC …`. */
export const qualifier = `${anyOf(String.raw`
  \d{1,2} level ENC (?:irreversible-)?cipher(?:text)? simple plain(?:text)? clear encrypted hash(?:ed)? text value
  ascii(?:-text)? hex(?:adecimal)? (?:hmac-)?(?:md5|sha[\d-]{0,5}) 3?des(?:56)? aes[\d-]{0,4} local remote read write
  authentication accounting authorization key-string key
`)}${space}`

/** Words that continue a sentence or name another setting: `password expired`, `key chain`. */
export const notSecret = String.raw`${anyOf(`
  is are was were has have had will must can cannot does did may should not no for of to in on off and or with from at
  by if the an? expire[sd]? expiry expiration changed? updated? reset set required requisite sufficient optional include
  missing mismatch incorrect invalid valid ok accepted rejected failed failure error enabled? disabled? configured
  none yes true false active inactive synchronized authentication encryption policy complexity strength-check history
  aging recovery prompt (?:min|max)[a-z-]{0,20} length size type id chain key-chain config-key exchange generate days?
  times? attempts? both extended standard address hostname
`)}(?=[.,;:!"']{0,2}(?:\s|$))`

/** A final `;` ends the statement, and a final quote may be that of a message around it. */
const word = String.raw`"(?:\\.|[^"\\\n])*"|'[^'\n]*'|\S+?(?="?[;,]?(?:\s|$))`
const value = String.raw`(?!${notSecret}|[{}=:|[](?:\s|$)|…|\([a-z]+ )(?:${word})`

/** `$1` is what precedes the value. A qualifier is the value itself only if nothing follows it. */
const after = (name: string, end = ''): RegExp =>
  new RegExp(String.raw`(${name}${space}(?:${qualifier}){0,4})(?!${qualifier}\S)${value}${end}`, 'gm')

/** One of these names, later in a line than the start of this statement. */
const within = (statement: string, names: string): string =>
  String.raw`${wordStart}${anyOf(names)}(?=[ \t])(?<=${wordStart}${statement}[ \t][^\n|]{0,250})`

const withPassword = anyOf(`
  username (?:local-|mgmt|hash-mgmt-)?user enable neighbor peer ppp isis ftp vtp super set add radius[a-z-]{0,9}
  (?:hw)?tac(?:acs|plus)[a-z-]{0,9}
`)
const withKey = anyOf(`
  failover isakmp radius(?:-server)? (?:hw)?tacacs(?:-server)? server-private aaa-server pre-shared-key md5 pac
`)

const ownNames = anyOf(String.raw`
  (?:pre-?)?shared-(?:key|secret) (?:authentication|privacy|server|message-digest|md5|set|auth)-key key-string
  key-octet-string wpa2?-psk psksecret phash (?:auth|priv)-?pwd bind-?pw rootpw community-(?:name|map) r[ow]community6?
  securityname password-hash (?:[a-z]{1,20}-){1,3}(?:passw(?:or)?ds?|secret)(?:-encrypted)?
  (?:[a-z]{1,20}-)?pass-phrase(?:-hashed)? primaryauth tls-(?:client-)?key-file-pass
`)

const snmpHostOption = String.raw`(?:(?:vrf|version|use-vrf) \S{1,64}|traps?|informs?)${space}`

/** In each, the first group stays, and the rest of the match is the secret. */
export const secretSettings: RegExp[] = [
  // Cisco takes the rest of the line, with its spaces.
  new RegExp(String.raw`^((?:tacacs|radius)-server key (?:\d )?)(?!\d |${notSecret}).+`, 'gm'),
  after(wordStart + ownNames),
  after(within(withPassword, 'password passwd secret passphrase')),
  after(within(withKey, 'key')),
  after(within('set', 'ENC')),
  after(String.raw`${wordStart}(?:password|secret|key)(?= (?:[05-9] \S{0,99}\d|(?:irreversible-)?cipher |simple ))`),
  // A line of a block, whose statement began further up. `key 1` opens an entry of a key chain.
  after(
    String.raw`${lineStart}(?:password|passwd|secret|passphrase|(?<=[ \t])key(?! \d{1,5};?\r?$| /)|set key|key(?= "))`,
    String.raw`(?=(?: encrypted| pbkdf2)?;?[ \t]{0,80}(?:#|\r?$))`,
  ),
  after(`${lineStart}(?:auth_pass|requirepass|masterauth)`),
  // SQL, and FRR or BIRD
  after(String.raw`${wordStart}(?:password|PASSWORD|private key|IDENTIFIED BY|identified by)(?= ['"][^\s,;)])`),

  // SNMP. A BGP community is no secret.
  after(within('snmp(?:-server|-agent)?', 'community')),
  after(String.raw`${lineStart}community(?! \d+:)`, String.raw`(?= \{|;?\r?$)`),
  after(within('snmp-server user', 'auth priv')),
  new RegExp(
    String.raw`(snmp-server host \S{1,200} (?:${snmpHostOption}){0,4})` +
      String.raw`(?!${snmpHostOption}|(?:\S{1,64} (?:poll |trap )?community|community|` +
      String.raw`use-vrf|source-interface|(?:no)?auth|priv) )${value}`,
    'g',
  ),
  /(^ {1,20}set name )(?<=config system snmp community(?:\r?\n .{0,200}){1,100})\S.*/gm,

  // HSRP, VRRP, OSPF and SNMPv3
  after(String.raw`\b(?:(?:standby|vrrp|glbp)(?: \d{1,4})?|nhrp) authentication`),
  after(`${lineStart}authentication(?= text )`),
  after(String.raw`\b(?:authentication|privacy)-mode(?= ${qualifier})`),

  // HAProxy, and the headers that it or nginx sets
  /(\bstats[ \t]+auth[ \t]+[^\s:]{1,99}:)\S+/g,
  /(\bauthorization:?[ \t]+["']?(?:basic|bearer)\\? )(?![$%])[^\s"';]+/gi,
  after(within('(?:proxy_set_header|(?:set|add)-header)', String.raw`[\w-]{1,40}-(?:Key|Token|Secret)`)),
  // PgBouncer's userlist.txt, .pgpass, and the users of Redis
  /^("[\w.@-]{1,63}"[ \t]+)"[^\n]+"(?=\r?$)/gm,
  /^((?:[\w.-]{1,253}|\*):(?:\d{4,5}|\*):(?:[a-z_][\w-]{0,62}|\*):[a-z_][\w-]{0,62}:)(?![\da-f]{0,4}:)\S+(?=\r?$)/gm,
  /( [>#](?<=\b(?:user \S{1,99} o(?:n|ff)|(?:SETUSER|setuser) \S)[^\n]{1,250}))[^\s"'/&][^\s"']*/g,

  // Hashes and ciphertexts: Huawei; crypt(3), Cisco, Junos and F5; PAN-OS; LDAP, htpasswd and Expressway; PostgreSQL
  /()(%\^%#|%\+%#|%[@$#]%[@$#]|@%@%)\S{1,2000}?\2/g,
  /((?<![\w$]))\$(?:\d{1,2}[a-z]?|y|M|apr1|sha\d{1,3}|argon2i?d?)\$(?=[^\s"':;<]{8})[^\s"':;<]+/g,
  /()(?:-AQ==|\{(?:S?SHA\d{0,3}|PLAIN|cipher)\}|SCRAM-SHA-256\$|\bmd5(?=[\da-f]{32}\b))[^\s"';<]+/g,
]
