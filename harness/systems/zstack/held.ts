// What a ZStack scenario records before its faults and verifies after them: an API session and the business VMs' disks.
import type { Access } from '../../access.ts'
import { longTimeouts } from '../../access/http/exchange.ts'
import type { Held } from '../../workload/held.ts'
import { heldLogin } from '../../workload/held-login.ts'
import { ZstackApi } from './access/api.ts'
import { readSetting } from './access/platform.ts'
import type { ZstackTarget } from './target.ts'
import { heldDisks } from './access/vm-disks.ts'

export function held(target: ZstackTarget, access: Access<ZstackTarget>): Held[] {
  const api = new ZstackApi(target)
  const session = heldLogin({
    async open(signal) {
      await api.logIn(longTimeouts, signal)
      const seconds = await readSetting(api, { category: 'identity', name: 'session.timeout' }, signal)
      return { lastsMs: Number(seconds) * 1000 }
    },
    use: signal => api.trySession(signal),
    close: () => api.close(),
  })
  return [session, heldDisks(access)]
}
