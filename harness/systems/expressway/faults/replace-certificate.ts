// A fault that uploads another server certificate to a peer. Each upload takes effect at the next restart.
import { X509Certificate } from 'node:crypto'
import { readSecret } from '../../../access/secrets.ts'
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultContext, FaultKind, Proof } from '../../../fault.ts'
import { faultStep, takes } from '../../../fault-step.ts'
import { proofOf } from '../../../faults/on-node.ts'
import { message, nested } from '../../../message.ts'
import { eventually } from '../../../time/eventually.ts'
import { ExpresswayConsole } from '../access/console.ts'
import type { ExpresswayTarget, NodeCertificates, ServerCertificate } from '../target.ts'
import { certificateOf } from '../access/api.ts'
import { restarted } from './restarted.ts'
import { withPages } from './with-pages.ts'
import { storedId } from '../../../history/stored-ids.ts'

/** The id of the alarm that says that a new certificate and key take effect after a restart. */
export const changedCertificate = '15028'

const what: Record<keyof NodeCertificates, string> = {
  valid: 'its valid certificate',
  otherName: message('fault.certificate-with-another-name', 'a certificate with the wrong name'),
  expired: message('fault.certificate-that-has-expired', 'an expired certificate'),
  unknownCa: message('fault.certificate-of-unknown-authority', 'a certificate from an unknown CA'),
}

interface ReplaceCertificate {
  which: keyof NodeCertificates
}

/** Uploads another server certificate to a peer. Healing uploads the valid one again. */
export function replaceCertificate(node: NodeLike, which: keyof NodeCertificates): Fault<ReplaceCertificate> {
  return {
    kind: storedId('fault', 'replace-certificate'),
    node: nameOf(node),
    parameters: { which },
    title: message('fault.upload', 'upload {what} to {node}', { what: nested(what[which]), node: nameOf(node) }),
  }
}

export const replaceCertificateKind: FaultKind<ReplaceCertificate> = {
  name: storedId('fault', 'replace-certificate'),
  what: 'Uploads another server certificate to a peer (Maintenance > Security > Server certificate).',
  details: 'Healing uploads the valid one again. Each upload takes effect at the next restart.',
  effect: () => 'unharmed',
  needs: ['certificates'],
  step: faultStep({
    parameters: { certificate: takes.oneOf('wrongName', 'expired', 'unknownCa') },
    make: (node, { certificate }) => replaceCertificate(node, certificate === 'wrongName' ? 'otherName' : certificate),
  }),

  async prepare(parameters, node, { access, signal }) {
    await expectOwnCertificate(access.target as ExpresswayTarget, node, signal)
    // Only an alarm proves an upload.
    await new ExpresswayConsole(access).alarms(node, signal)
    return parameters
  },

  inject: ({ which }, node, context) => upload(which, node, context),
  prove: (_parameters, node, context) => proveState(({ isValid, waits }) => isValid && waits, node, context),
  heal: (_parameters, node, context) => upload('valid', node, context),

  /**
   * If the peer was restarted meanwhile, the valid certificate is pending a restart. Any upload may raise that alarm.
   */
  proveHealed: (_parameters, node, context) => proveState(({ isValid, waits }) => isValid || waits, node, context),

  afterwards: async (node, context) => ((await stateOf(node, context)).waits ? restarted(node) : undefined),

  plan: ({ which }, node) => ({
    do: [`on ${node}: Maintenance > Security > Server certificate, upload the certificate \`${which}\` and its key`],
    proof: [`${node} asks for a restart`],
  }),

  undo: (_parameters, node) =>
    `on ${node}: Maintenance > Security > Server certificate, upload the valid certificate and its key; restart`,
}

/**
 * Rejects unless the peer uses the target's `valid` certificate. Its private key cannot be downloaded, so that is the
 * only certificate that healing can restore.
 */
export async function expectOwnCertificate(target: ExpresswayTarget, node: string, signal: AbortSignal): Promise<void> {
  if (await isShown('valid', node, { target, signal })) return
  throw new Error(
    `${node} does not use the certificate in \`certificates.${node}.valid\`, so healing would overwrite its own. ` +
      `Put the peer’s current certificate and key there.`,
  )
}

function find(which: keyof NodeCertificates, node: string, { certificates }: ExpresswayTarget): ServerCertificate {
  const found = certificates?.[node]?.[which]
  if (!found) throw new Error(`the target has no ${which} certificate for ${node}`)
  return found
}

function upload(which: keyof NodeCertificates, node: string, context: FaultContext): Promise<string> {
  const { certificate, privateKey } = find(which, node, context.access.target as ExpresswayTarget)
  return withPages(node, context, pages =>
    pages.administer(
      ['Maintenance', 'Security', 'Server certificate'],
      [
        { choose: 'Select the server private key file', file: { name: 'server.key', content: readSecret(privateKey) } },
        {
          choose: 'Select the server certificate file',
          file: { name: 'server.pem', content: readSecret(certificate) },
        },
        { press: 'Upload server certificate data' },
      ],
      context.signal,
    ),
  )
}

async function isShown(
  which: keyof NodeCertificates,
  node: string,
  { target, signal }: { target: ExpresswayTarget; signal: AbortSignal },
): Promise<boolean> {
  const { fingerprint256 } = new X509Certificate(readSecret(find(which, node, target).certificate))
  return (await certificateOf(node, target, signal)) === fingerprint256
}

interface State {
  /** the certificate in use is the valid one */
  isValid: boolean
  /** an uploaded certificate is pending a restart */
  waits: boolean
}

async function stateOf(node: string, { access, signal }: Pick<FaultContext, 'access' | 'signal'>): Promise<State> {
  const alarms = await new ExpresswayConsole(access).alarms(node, signal)
  const isValid = await isShown('valid', node, { target: access.target as ExpresswayTarget, signal })
  return { isValid, waits: alarms.includes(changedCertificate) }
}

function proveState(isWanted: (state: State) => boolean, node: string, context: FaultContext): Promise<Proof> {
  return proofOf(
    eventually(
      `${node} has the uploaded certificate`,
      async signal => {
        const state = await stateOf(node, { access: context.access, signal })
        const shown = state.isValid ? 'its valid certificate' : 'another certificate'
        return {
          value: state,
          satisfied: isWanted(state),
          observed: `${node} presents ${shown}${state.waits ? ', and an upload is pending a restart' : ''}`,
        }
      },
      { within: '20s', every: '500ms', signal: context.signal },
    ),
  )
}
