// The secrets in configurations are masked, and status texts with the same words are not.
import { expect, test } from 'vitest'
import { withoutSecrets } from '../../../harness/text/secrets-in-text.ts'

/** Each secret is between « and ». */
const configurations = {
  'Cisco IOS': `
enable secret level 15 5 «$1$mERr$hx5rVt7rPNoS4wqbXKX7m0»
enable password «tulip»
username ops privilege 15 password 0 «tu;l&ip,803»
snmp-server community «tulip» RO
snmp-server host 192.0.2.1 vrf mgmt version 2c «tulip» udp-port 162
snmp-server host nms version 2c «tulip»
tacacs-server key 7 «0822455D0A16»
tacacs-server key «tulip and rose»
radius-server host 192.0.2.1 auth-port 1812 key «tulip»
crypto isakmp key «tulip» address 192.0.2.1
ntp authentication-key 1 md5 «tulip» 7
 key «tulip»
 password «tulip»
 key-string 7 «0822455D0A16»
 neighbor 192.0.2.1 password «tulip»
 ip ospf message-digest-key 1 md5 7 «0822455D0A16»
 pre-shared-key address 192.0.2.1 key «tulip»
 standby 1 authentication «tulip»
 standby 1 authentication md5 key-string «tulip» timeout 30`,
  'Cisco ASA and NX-OS': `
failover key «tulip801»
failover key hex «00ff»
passwd «2KFQnbNIdI.2KYOU» encrypted
 ikev2 local-authentication pre-shared-key «tulip»
snmp-server host inside 192.0.2.1 community «tulip» version 2c
snmp-server user admin network-admin auth md5 «0x1a2b» priv aes-128 «0x3c4d» localizedkey
tacacs-server host 192.0.2.1 key 7 «"tulip"»`,
  Junos: `
    encrypted-password «"$6$abcdefgh$ijk"»; ## SECRET-DATA
    pre-shared-key ascii-text «"$9$dkw2aZGi.fz"»; ## SECRET-DATA
    community «tulip» {
set snmp community «tulip» authorization read-only
set system radius-server 192.0.2.1 secret «"tulip and rose"»`,
  FortiOS: `
    set password ENC «SH2tulip=»
    set psksecret «tulip»
    set history0 ENC «tulip»
    set key «"tulip"»
config system snmp community
    edit 1
        set name «"tulip"»
        config hosts
        end
    next
    edit 2
        set name «"rose"»
    next
end
config firewall policy
    edit 1
        set name "outbound"`,
  'PAN-OS': `
set mgt-config users admin phash «fnRL/G5lXVMug»
set network ike gateway g authentication pre-shared-key key «-AQ==tulip=»
set deviceconfig system snmp-setting access-setting version v2c snmp-community-string «tulip»
<phash>«tulip»</phash>`,
  Huawei: `
 local-user admin password irreversible-cipher «$1a$tu"l;i<p>:rose-and-more$»
 local-user ops password irreversible-cipher «$1c$tulip-and-rose;:"<more$»
 snmp-agent community read cipher «%^%#tu"l'ip%^%#»
 vrrp vrid 1 authentication-mode md5 «tulip»
 hwtacacs-server shared-key cipher «tulip»
 hrp authentication-key «tulip»`,
  F5: `
    secret «$M$Zq$tulip/rose==»
    community-name «tulip»
    bind-pw «tulip»
    auth-password-encrypted «tulip»`,
  Expressway: `
*c xConfiguration Zones Zone 1 TraversalClient Authentication Password: «"{cipher}tulip"»`,
  'HAProxy and nginx': String.raw`
  stats auth admin:«tulip»
  user ops insecure-password «tulip» groups admins
  http-request set-header Authorization Basic\ «dHVsaXA=»
  proxy_set_header Authorization "Bearer «tulip»";
  proxy_set_header X-Api-Key «tulip»;
ops:«$apr1$abcdefgh$tulip»`,
  keepalived: `
    auth_pass «tu&l;ip»`,
  PostgreSQL: `
"app" «"tulip"»
db-1:5432:*:replicator:«tulip»
app = host=db-1 password=«tulip» port=5432
ALTER ROLE app PASSWORD «'tulip'»;`,
  Redis: `
user app on >«tulip» >«rose» ~* +@all
requirepass «tu,lip»`,
  'an encrypted key': `
-----BEGIN RSA PRIVATE KEY-----
«Proc-Type: 4,ENCRYPTED»

«MIIE»
-----END RSA PRIVATE KEY-----`,
  'a message': `fw-1 showed "hostname fw failover key «tulip» snmp-server community «rose»", and more`,
}

test.for(Object.entries(configurations))('%s: only the secrets are masked, and every line stays', ([, marked]) => {
  for (const text of [marked, marked.replaceAll('\n', '\r\n')]) {
    const masked = text.replaceAll(/«.*?»/g, '…')
    expect(withoutSecrets(text.replaceAll(/[«»]/g, ''))).toBe(masked)
    expect(withoutSecrets(masked)).toBe(masked)
  }
})

test('status texts and other settings stay as they are', () => {
  const text = `
FATAL: password authentication failed for user "app"
Failed password for root from 192.0.2.1
user admin password expires in 5 days
user admin entered a wrong password 3 times
password expired
failover key mismatch
failover key is not configured
Host key verification failed.
duplicate key value violates unique constraint
MySQL Community Server 8.4
The token has expired
kubectl get secret db-1
service password-encryption
key chain ospf
 key 1
 key /Common/default.key
 set community 65000:100
 neighbor 192.0.2.1 send-community both
 authentication-mode aaa
fe80:1234:abcd:ef01:1:2:3:4
awk '{ print $1$2 }'`
  expect(withoutSecrets(text)).toBe(text)
})

test.for(['key', '<key-', 'set password ', 'password "', ' ', '\n', '%^%#a', '$1$', 'a-', 'user a on >', ' key 7'])(
  'a long run of %j takes little time',
  part => {
    const before = process.threadCpuUsage()
    withoutSecrets(part.repeat(256_000 / part.length))
    expect(process.threadCpuUsage(before).user).toBeLessThan(2_000_000)
  },
)
