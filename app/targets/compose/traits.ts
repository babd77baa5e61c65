// Tells from its name, image and command what a service of a compose file is.
import type { Service } from './project.ts'

const jobName = /(?:^|[-_.])(?:init|setup|migrate|migrations?)(?:$|[-_.\d])/i
const idleProgram = /^(?:sleep|tail|true)(?: |$)/
const proxyName = /proxy|balancer|bouncer|pgpool|maxscale|nginx|traefik|envoy|(?:^|[-_. ])lb(?:$|[-_. \d])/i
/** What the names of one cluster's members differ in. */
const memberMark =
  /primary|secondary|master|slave|replica|standby|leader|follower|seed|bootstrap|node|\d+$|[-_.][a-z]$/gi

/** Whether its name, program or image is that of a load balancer. */
export function isProxy(service: Service): boolean {
  const program = programOf(service)
  return isServer(service) && [service.name, program || service.image].some(text => proxyName.test(text))
}

export function isServer(service: Service): boolean {
  // A script that ends by idling may have started a server first.
  const idles = idleProgram.test(programOf(service)) && stepsOf(service).length === 1
  return !service.isAwaited && !jobName.test(service.name) && !idles
}

/** The words before the first option, in the last step of a script. Options often name other services' software. */
export function programOf(service: Service): string {
  return (stepsOf(service).at(-1) ?? '').replace(/^(?:exec\s+)?(?:\S*\/bin\/)?/, '').replace(/(?:^|\s+)-.*/s, '')
}

function stepsOf({ command }: Service): string[] {
  return command
    .replaceAll(/^\S*sh(?:\s+-\w+)*\s+-\w*c\w*\s|["']|\\\n/g, '')
    .split(/&|;|\n(?!\s*-)/)
    .map(step => step.trim())
    .filter(step => step !== '')
}

export function familyOf({ name }: Service): string {
  return name.replaceAll(memberMark, '').replaceAll(/[-_.]/g, '')
}

export function isNamedAsMember({ name }: Service): boolean {
  return name.search(memberMark) >= 0
}

/** Its image without the version. */
export function softwareOf({ image }: Service): string {
  return image.replace(/[:@][^/]*$/, '')
}

export function isSameImage(a: Service, b: Service): boolean {
  return softwareOf(a) === softwareOf(b)
}

/** The names of its program's options, such as `--port`. */
export function optionsOf(service: Service): string[] {
  return (
    stepsOf(service)
      .at(-1)
      ?.match(/(?<!\S)--?\w[\w-]*/g) ?? []
  )
}

/** The last `--port` of its program. Port 0 switches listening off. */
export function portOptionOf(service: Service): number | undefined {
  const port = /.*(?<!\S)--port[=\s]+([1-9]\d*)(?!\S)/s.exec(stepsOf(service).at(-1) ?? '')?.[1]
  return port === undefined ? undefined : Number(port)
}

/** Whether the text has one of the service's names or addresses as a word. */
export function mentions(text: string, { hosts }: Pick<Service, 'hosts'>): boolean {
  return hosts.some(host => new RegExp(`(?<![\\w.-])${RegExp.escape(host)}(?![\\w-])`, 'i').test(text))
}
