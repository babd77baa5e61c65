// The schema of a Cisco Expressway target file.
import { z } from 'zod'
import { name, type ValuesOf } from '../../target/keys/fields.ts'
import { nodes, secretRef, targetSchema } from '../../target/schema/common.ts'
import type { Target } from '../../target/target.ts'

export const unfitReasons = ['version', 'platform', 'role', 'name server', 'time server', 'never upgraded'] as const

const domain = z.string().regex(/^[a-zA-Z0-9-]+(\.[a-zA-Z0-9-]+)*$/, 'must be a domain: apolo.local')

const serverCertificate = z.strictObject({
  certificate: secretRef.describe('The certificate in PEM, as `env:NAME` or `file:/path`.'),
  privateKey: secretRef.describe('Its private key in PEM, as `env:NAME` or `file:/path`.'),
})

const keys = {
  web: z
    .strictObject({
      port: z.int().min(1).max(65535).default(443).describe('The HTTPS port.'),
      username: z
        .string()
        .min(1)
        .default('admin')
        .meta({ textKind: 'name', description: "An administrator's user name." }),
      password: secretRef.describe("That user's password, as `env:NAME` or `file:/path`."),
      ca: secretRef
        .optional()
        .describe('The CA certificate, if this host does not trust the issuer, as `env:NAME` or `file:/path`.'),
      domain: domain
        .optional()
        .describe("The domain, if each peer's certificate is issued to NODE.DOMAIN instead of its address."),
    })
    .describe('The web UI and the APIs, which every peer serves at its own address.'),
  sip: z
    .strictObject({
      domain: domain.describe('The SIP domain: each endpoint is ALIAS@DOMAIN.'),
      prefix: name.default('hw').describe('The start of each alias.'),
      port: z.int().min(1).max(65535).optional().describe('The SIP port. Default: 5060, or 5061 for `tls`.'),
      // Each transport is enabled separately. UDP is disabled by default since X8.9.2.
      transport: z.enum(['tcp', 'tls', 'udp']).default('tcp').describe('The SIP transport.'),
      network: z
        .string()
        .toLowerCase()
        .default('public')
        .meta({ textKind: 'name', description: 'The network on which SIP endpoints reach the peers.' }),
      username: z
        .string()
        .min(1)
        .optional()
        .meta({ textKind: 'name', description: 'The user, if registration needs authentication.' }),
      password: secretRef.optional().describe("That user's password, as `env:NAME` or `file:/path`."),
    })
    .transform(sip => ({ ...sip, port: sip.port ?? (sip.transport === 'tls' ? 5061 : 5060) }))
    .optional()
    .describe('Allows Haywire to register SIP endpoints and place calls between them.'),
  alone: z.literal(true).optional().meta({
    writtenAs: 'standalone',
    description: '`true` if the machines are not clustered yet, and scenarios may cluster them.',
  }),
  small: z
    .literal(true)
    .optional()
    .meta({ writtenAs: 'smallVm', description: '`true` if the machines are of the smallest size.' }),
  unfit: z
    .record(
      name,
      z
        .enum(unfitReasons)
        .meta({ keywords: { 'name server': 'dns', 'time server': 'ntp', 'never upgraded': 'never-upgraded' } }),
    )
    .optional()
    .meta({ writtenAs: 'incompatible', description: 'By node, why it cannot join the others or cannot be reset.' }),
  upgrade: z
    .strictObject({
      file: z.string().startsWith('/', 'must be an absolute path').describe("The package's path on the test host."),
      version: z.string().min(1).describe('The version that it installs.'),
    })
    .optional()
    .describe('A software package that Haywire may install.'),
  certificates: z
    .record(
      name,
      z.strictObject({
        valid: serverCertificate.describe("The node's current certificate, which Haywire restores at the end."),
        otherName: serverCertificate.optional().meta({
          writtenAs: 'wrongName',
          description: 'A certificate for another name, from a CA that the peers trust.',
        }),
        expired: serverCertificate.optional().describe('A certificate that has expired.'),
        unknownCa: serverCertificate.optional().describe('A certificate for the node, from a CA that no peer trusts.'),
      }),
    )
    .optional()
    .describe('By node, the server certificates that Haywire may install.'),
}

export interface ExpresswayTarget extends Omit<Target, 'upgrade'>, ValuesOf<typeof keys> {}

export const expresswayTargetSchema = targetSchema<ExpresswayTarget>([], {
  system: z.literal('expressway').describe('`expressway` is Cisco Expressway.'),
  // The console ends each answer with `OK`.
  nodes: nodes({ count: { min: 1, max: 6, else: 'an Expressway cluster has one to six peers' }, prompt: 'OK' }),
  ...keys,
})
