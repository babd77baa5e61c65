// The samples of the probes of a cluster's endpoints.
import { z } from 'zod'
import { from, sample, timedSample } from './sample.ts'

const tcp = z
  .strictObject({
    ...timedSample,
    probe: z.string().regex(/^[a-z][a-z0-9-]*-tcp$/),
    value: z.object({ connected: z.literal(true) }),
    node: z.string().optional(),
    from,
  })
  .describe('A TCP connection to an endpoint, every 10 ms. It names the node if the endpoint belongs to one.')

const http = z
  .strictObject({
    ...timedSample,
    probe: z.string().regex(/^[a-z][a-z0-9-]*-(https?|kept)$/),
    value: z.object({
      status: z.number(),
      server: z.string().nullable().describe('The server that answered, if it can be identified.'),
      serves: z
        .literal(true)
        .optional()
        .describe('The status counts as good for this endpoint, such as 403 for a request without a login.'),
      redirect: z.string().optional().describe('The path or URL that it redirected to, without a query.'),
      wrong: z.string().optional().describe('Why it is a failure despite its status.'),
    }),
    node: z.string().optional(),
    from,
  })
  .describe('An HTTP request to an endpoint, and the server that answered, every 200 ms.')

const reply = z
  .strictObject({
    ...timedSample,
    probe: z.string().regex(/^[a-z][a-z0-9-]*-(reply|udp|ping|command|kept)$/),
    value: z.object({
      replied: z.literal(true),
      wrong: z.string().optional().describe('Why the reply counts as a failure.'),
    }),
    from: z.enum(['harness']).optional(),
    node: z.string().optional(),
  })
  .describe('A request to an endpoint over plain TCP or UDP, by ping or a command, or on a keep-alive TCP connection.')

const ping = z
  .strictObject({
    ...sample,
    probe: z.string().regex(/^[a-z][a-z0-9-]*-ping-(cached|fresh)$/),
    value: z.object({ mac: z.string().describe('The recipient of the ping.') }),
    tookMs: z.number().optional(),
    from: z.literal('client').optional(),
  })
  .describe(
    'A ping of an endpoint from the client, every 200 ms. `cached` goes to the owner last announced by ' +
      "gratuitous ARP, and `fresh` to the first node that answers the client's ARP request.",
  )

const arp = z
  .strictObject({
    ...timedSample,
    probe: z.string().regex(/^[a-z][a-z0-9-]*-arp$/),
    value: z.object({
      mac: z.string(),
      node: z.string().nullable(),
      kind: z
        .enum(['reply', 'gratuitous', 'unicast', 'request'])
        .describe('`request`: a broadcast from this address that asks for another.'),
      broadcasts: z.boolean().optional().describe('Whether any broadcast of a node has been captured so far.'),
    }),
    node: z.string().optional(),
    from,
  })
  .describe(
    "An ARP frame that claims an endpoint's address. The error `unanswered` means that a request got no " +
      'reply within 1 s. An error from the test host says why it does not capture ARP.',
  )

export type ArpFrame = z.infer<typeof arp>['value']

const serviceClock = z
  .strictObject({
    ...sample,
    probe: z.literal('service-clock'),
    node: z.string().optional(),
    value: z.strictObject({
      endpoint: z.string(),
      aheadMs: z.number().describe("How far it is ahead of this host's clock."),
    }),
    tookMs: z.number().optional(),
  })
  .describe("The service's clock, from the Date header of an HTTP response.")

const connectionUse = z.strictObject({
  endpoint: z.string(),
  connection: z.number().describe('Its number within the scenario.'),
  outcome: z
    .enum(['answered', 'last-answer', 'closed', 'reset', 'silent', 'unusable', 'idle-kept', 'idle-closed'])
    .describe('`idle-…` follows a lost connection: what the server did with another one that was idle as long.'),
})
export type ConnectionSample = z.infer<typeof connectionUse>

const openConnection = z
  .strictObject({ ...timedSample, probe: z.literal('open-connection'), value: connectionUse })
  .describe('A request on a connection that is held open for `connections-survive`.')

export const endpointSamples = [tcp, http, reply, ping, arp, serviceClock, openConnection]
