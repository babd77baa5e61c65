// What to write in the target file if an endpoint fails in a way that its description may cause.
import { loginRequired } from '../../probes/login-required.ts'
import { notForwarded } from '../../access/ssh/openssh/forwarded-socket.ts'
import { closedAtOnce, type Endpoint } from '../../endpoints/endpoint.ts'
import { proxySetting } from '../../host/proxies.ts'
import { noPingProgram } from '../../probes/ping.ts'
import { isClientPod } from '../../probes/connect.ts'
import { needsClientContainer, runsInClientPod } from './client-command.ts'
import type { CommandEndpoint } from './endpoint.ts'
import type { GenericTarget } from './target.ts'

/** By the codes of Node and OpenSSL; the first that matches applies. */
const byError: [code: RegExp, advice: string][] = [
  [/ALERT_CERTIFICATE_REQUIRED/, `The server requires a client certificate: add ${clientCertificate()}`],
  [
    /ALERT_(?:UNKNOWN_CA|BAD_CERTIFICATE|CERTIFICATE_|UNSUPPORTED_CERTIFICATE)/,
    "The server rejects the client's certificate: give `clientCertificate` one that is valid and signed by a CA it trusts",
  ],
  [/ALERT_HANDSHAKE_FAILURE/, `If the server requires a client certificate, add ${clientCertificate()}`],
  [
    /ALTNAME_INVALID|UNRECOGNIZED_NAME/,
    "The server's certificate is for another name: add `serverName: NAME` with a name that is in it",
  ],
  [/CERT_HAS_EXPIRED|CERT_NOT_YET_VALID/, "The server's certificate is not valid now: renew it, or check the clocks"],
  [
    /DEPTH_ZERO_SELF_SIGNED/,
    "The server's certificate is self-signed: `haywire target check` offers to add it to `trustedCertificates`",
  ],
  [
    /SELF_SIGNED|UNABLE_TO_(?:VERIFY|GET_ISSUER)/,
    "The CA that signed the server's certificate is not trusted: add `ca: file:/path/to/ca.pem`, with any intermediate CAs",
  ],
  [/^EPROTO$|WRONG_VERSION_NUMBER/, 'The TLS handshake failed: if this port serves plain HTTP, write `http://`'],
  [new RegExp(`^${noPingProgram}$`), 'Install it on this host: the package is iputils-ping or iputils'],
  [
    /^ping: .*(?:not permitted|permission denied|cap_net_raw)/i,
    'Allow this user to ping: see net.ipv4.ping_group_range',
  ],
  [
    new RegExp(`^${loginRequired}$`),
    'MySQL and MariaDB block a host that connects without a login, as the `client` machine also would. ' +
      'Write `{ command: mysql -h HOST -e "select 1" }` instead, with a login',
  ],
  [/^HPE_/, 'The answer is not HTTP: write `https://` or `tcp://`'],
  [/^ERR_INVALID_CHAR$/, 'A value in `headers` has a line break or a character that is not ASCII'],
]

export interface TriedEndpoint {
  name: string
  node: string | undefined
  /** undefined if it serves */
  why: string | undefined
}

/** The reason for each endpoint that failed. */
export function reasonsIn(tried: TriedEndpoint[], primaries: string[]): string[] {
  return byEndpoint(tried).flatMap(all => adviceOnStandbys(all, primaries) ?? all.flatMap(({ why }) => why ?? []))
}

/** Undefined unless endpoints failed, and exactly the `primaries` answer each of those. */
export function onlyStandbysFail(tried: TriedEndpoint[], primaries: string[]): string | undefined {
  const failed = byEndpoint(tried).filter(all => all.some(({ why }) => why !== undefined))
  const advice = failed.map(all => adviceOnStandbys(all, primaries))
  return advice.length > 0 && !advice.includes(undefined) ? advice.join('\n') : undefined
}

function byEndpoint(tried: TriedEndpoint[]): TriedEndpoint[][] {
  return [...Map.groupBy(tried, ({ name }) => name).values()]
}

function adviceOnStandbys(all: TriedEndpoint[], primaries: string[]): string | undefined {
  const failed = all.find(({ why }) => why !== undefined)
  const serving = all.flatMap(({ node, why }) => (why === undefined ? (node ?? []) : []))
  const byPrimaries = all.every(({ node = '', why }) => primaries.includes(node) === (why === undefined))
  if (!failed || serving.length === 0 || !byPrimaries) return undefined
  const who = serving.length === 1 ? `the primary ${serving[0]} answers` : 'the primaries answer'
  return `${failed.why}. Only ${who}: if that is intended, add \`nodes: primary\` to \`endpoints.${failed.name}\``
}

export function adviceOnError(error: string, { mustStayOpen, via }: Endpoint): string | undefined {
  if (error === closedAtOnce && mustStayOpen) return 'A load balancer does that when it has no healthy backend'
  const advice = byError.find(([code]) => code.test(error))?.[1]
  if (advice !== undefined || !via) return advice
  if (isClientPod(via))
    return error === 'ENOTFOUND' ? "The cluster's DNS does not know this name: see `kubectl get services`" : undefined
  return error === notForwarded
    ? `The jump host ${via.host} does not forward to it: see AllowTcpForwarding and PermitOpen in sshd_config`
    : `It is probed from the jump host ${via.host}; to probe it from this host, add \`via: direct\``
}

/** Haywire does not try the proxy itself: if only the proxy answers, it may be answering for a dead service. */
export function adviceOnCommand({ command, onAnyNode }: CommandEndpoint, target: GenericTarget): string | undefined {
  const setting = proxySetting()
  const runsHere = !onAnyNode && !runsInClientPod(target) && !needsClientContainer(target)
  if (
    !setting ||
    !runsHere ||
    !/https?:/.test(command) ||
    JSON.stringify(target.onThisHost.env ?? {}).match(/_proxy"/i)
  )
    return undefined
  return `It did not get this shell's proxy, which could answer for a dead service. If it needs the proxy, add \`${setting}\``
}

export function adviceOnStatus(status: number, { http }: Endpoint): string | undefined {
  if (status === 401 || status === 403)
    return `Add or correct \`login: { user: NAME, password: env:VARIABLE }\` or \`headers\` (a password in the URL is not sent), or accept it with \`acceptStatus: [${status}]\``
  // nginx completes the handshake and says "No required SSL certificate was sent".
  if (status === 400 && http?.secure && !http.client)
    return `If the server requires a client certificate, add ${clientCertificate()}`
  if (status >= 300 && status < 400)
    return `Use the URL that it redirects to, or accept the redirect itself with \`acceptStatus: [${status}]\``
  if (status >= 200 && status < 300 && http?.expect && !http.server)
    return '`expect` finds whole words that are displayed; to look in the HTML code, include markup: `class="ok"`'
  return undefined
}

function clientCertificate(): string {
  return '`clientCertificate: { certificate: file:/path/to/client.pem, privateKey: file:/path/to/client.key }`'
}
