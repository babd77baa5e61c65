// The samples of SIP registrations and calls.
import { z } from 'zod'
import { from, timedSample } from './sample.ts'

const registration = z
  .strictObject({
    ...timedSample,
    probe: z.literal('registration'),
    node: z.string().describe("The SIP endpoint's home peer."),
    value: z.object({
      at: z.string().describe('The peer with which it is registered.'),
      forgottenBy: z.string().optional().describe('The peer that lost its registration since the previous sample.'),
    }),
    from,
  })
  .describe('A SIP endpoint renews its registration, with its home peer or another one; every 2 s.')

const longCall = z
  .strictObject({
    ...timedSample,
    probe: z.literal('long-call'),
    node: z.string().describe('The peer that the call goes through.'),
    value: z.object({
      state: z.enum(['begun', 'goes on', 'over']),
      by: z
        .string()
        .optional()
        .describe(
          'How its end was detected: a BYE, the response to an in-call request, or a connection closed by the ' +
            'peer.',
        ),
    }),
    from,
  })
  .describe('Whether a long-running call is still up; every 2 s.')

const call = z
  .strictObject({
    ...timedSample,
    probe: z.literal('call'),
    node: z.string().describe("The SIP endpoint's home peer."),
    value: z.object({
      through: z.string().describe('The peer that was asked.'),
      to: z.string().describe('The peer with which the called SIP endpoint was last registered.'),
      status: z.int().describe('The SIP status: 200 if the call was established.'),
    }),
    from,
  })
  .describe('One SIP endpoint calls another; every 2 s.')

export const callSamples = [registration, longCall, call]
