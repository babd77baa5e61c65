// The schema of a Cisco Expressway target file.
import { z } from 'zod'
import { name, nodes, secretRef, targetSchema } from '../../target/schema/common.ts'
import { unfitReasons, type ExpresswayTarget } from './target.ts'

const domain = z.string().regex(/^[a-z0-9-]+(\.[a-z0-9-]+)*$/i, 'must be a domain: apolo.local')

const serverCertificate = z.strictObject({ certificate: secretRef, privateKey: secretRef })

export const expresswayTargetSchema = targetSchema<ExpresswayTarget>([], {
  system: z.literal('expressway'),
  // The console ends each answer with `OK`.
  nodes: nodes({ count: { min: 1, max: 6, else: 'an Expressway cluster has one to six peers' }, prompt: 'OK' }),
  web: z.strictObject({
    port: z.int().min(1).max(65535).default(443),
    username: z.string().min(1).default('admin'),
    password: secretRef,
    ca: secretRef.optional(),
    domain: domain.optional(),
  }),
  sip: z
    .strictObject({
      domain,
      prefix: name.default('hw'),
      port: z.int().min(1).max(65535).optional(),
      // Each transport is enabled separately. UDP is disabled by default since X8.9.2.
      transport: z.enum(['tcp', 'tls', 'udp']).default('tcp'),
      network: z.string().toLowerCase().default('public'),
      username: z.string().min(1).optional(),
      password: secretRef.optional(),
    })
    .transform(sip => ({ ...sip, port: sip.port ?? (sip.transport === 'tls' ? 5061 : 5060) }))
    .optional(),
  alone: z.literal(true).optional(),
  small: z.literal(true).optional(),
  unfit: z.record(name, z.enum(unfitReasons)).optional(),
  upgrade: z
    .strictObject({ file: z.string().startsWith('/', 'must be an absolute path'), version: z.string().min(1) })
    .optional(),
  certificates: z
    .record(
      name,
      z.strictObject({
        valid: serverCertificate,
        otherName: serverCertificate.optional(),
        expired: serverCertificate.optional(),
        unknownCa: serverCertificate.optional(),
      }),
    )
    .optional(),
})
