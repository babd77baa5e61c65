// Keeps this process from connecting, resolving names and starting programs.
//
// A replay answers from its file before any of that is tried. This stops the code that the tape does not know, which
// would otherwise follow the addresses and commands of a stranger's target.
import childProcess from 'node:child_process'
import dgram from 'node:dgram'
import dns from 'node:dns'
import { syncBuiltinESMExports } from 'node:module'
import net from 'node:net'
import workerThreads from 'node:worker_threads'

const resolverMethods = ({ prototype }: { prototype: object }): string[] =>
  Object.getOwnPropertyNames(prototype).filter(name => /^(?:resolve|reverse)/.test(name))

const exits: [what: string, owner: object, methods: string[]][] = [
  ['connection', net.Socket.prototype, ['connect']],
  ['datagram', dgram.Socket.prototype, ['bind', 'connect', 'send']],
  ['name lookup', dns, ['lookup', ...resolverMethods(dns.Resolver)]],
  ['name lookup', dns.promises, ['lookup', ...resolverMethods(dns.Resolver)]],
  ['name lookup', dns.Resolver.prototype, resolverMethods(dns.Resolver)],
  ['name lookup', dns.promises.Resolver.prototype, resolverMethods(dns.Resolver)],
  ['program', childProcess.ChildProcess.prototype, ['spawn']],
  ['program', childProcess, ['spawnSync', 'execSync', 'execFileSync']],
  ['module', workerThreads, ['Worker']],
]

/** Until the result is disposed, each such call throws the error that `refusal` gives. */
export function goOffline(refusal: (what: string) => Error): Disposable {
  const restoring = new DisposableStack()
  restoring.defer(syncBuiltinESMExports)
  for (const [what, owner, methods] of exits)
    for (const method of methods) {
      const usual: unknown = Reflect.get(owner, method)
      restoring.defer(() => void Reflect.set(owner, method, usual))
      Reflect.set(owner, method, function refuse(): never {
        throw refusal(what)
      })
    }
  syncBuiltinESMExports()
  return restoring
}
