import { expect, test } from 'vitest'
import type { FaultContext } from '../../../../harness/fault.ts'
import { killProcessKind } from '../../../../harness/faults/process/kill-process.ts'
import { pauseProcessKind } from '../../../../harness/faults/process/pause-process.ts'
import { untilEnd } from '../../../until-end.ts'
import { fakeKubectl } from '../../kubernetes/fake-kubectl.ts'

test("a container's exit proves a kill and ends a pause, and neither is injected after it", async () => {
  const context = { access: { target: fakeKubectl().target }, signal: untilEnd() } as FaultContext
  const call = [{ names: ['db'] as string[], containerId: 'an earlier one' }, 'db-0', context] as const
  for (const kind of [killProcessKind, pauseProcessKind]) {
    await expect(kind.inject(...call)).rejects.toThrow('the container of db-0 has exited before the fault')
    expect(await kind.prove(...call)).toMatchObject({ proven: kind === killProcessKind })
    expect(await kind.proveHealed(...call)).toMatchObject({ proven: true })
  }
  expect(await pauseProcessKind.inForce?.(...call)).toMatchObject({ proven: false })
})
