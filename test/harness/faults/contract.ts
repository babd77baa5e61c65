// What every kind of fault keeps to, whatever it is done to: journalled before it is done, proven, healed by anybody
// from the journal alone, twice if need be.
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import type { Access } from '../../../harness/access.ts'
import { recordedName, type Fault, type FaultContext, type FaultKind } from '../../../harness/fault.ts'
import { healRun } from '../../../harness/leases/heal.ts'
import { openLeases, type LeasePhase } from '../../../harness/leases/journal.ts'
import { Leases } from '../../../harness/leases/lease.ts'
import { faultKinds } from '../../../harness/systems/index.ts'
import { runFiles } from '../../run-files.ts'
import { untilEnd } from '../../until-end.ts'

export interface Subject {
  access: Access
  fault: Fault
  /** what the fault leaves in the world, seen without the harness; `undefined` where nothing can look */
  inForce?: () => Promise<boolean>
}

export interface ContractOptions {
  title: string
  kind: FaultKind
  open: () => Promise<Subject>
  /** awaited before each test */
  ready?: () => Promise<void>
  /** why it cannot run here; it is then shown as skipped, with the reason */
  skip?: string | undefined
  timeoutMs?: number
}

export function faultContract({ title, kind, open, ready, skip, timeoutMs = 60_000 }: ContractOptions): void {
  describe.skipIf(skip !== undefined)(
    `${kind.name}: ${title}${skip === undefined ? '' : ` (skipped: ${skip})`}`,
    { timeout: timeoutMs },
    () => {
      if (ready) beforeEach(ready, timeoutMs)
      const kinds = { ...faultKinds, [kind.name]: kind }
      const opened = async (): Promise<Subject> => {
        const subject = await open()
        onTestFinished(() => subject.access.close())
        return subject
      }

      // One injection serves all of these: on a cluster, each costs seconds.
      test('is journalled first, proven, says how to undo it by hand, and is healed once and proven healed', async () => {
        const { access, fault, inForce } = await opened()
        const files = runFiles()
        const journalledAtInject: LeasePhase[] = []
        const watched: FaultKind = {
          ...kind,
          async inject(...call) {
            journalledAtInject.push(...files.journal.read().leases.map(({ phase }) => phase))
            return kind.inject(...call)
          },
        }
        const leases = new Leases({ access, ...files, kinds: { ...kinds, [kind.name]: watched } })
        await using lease = await leases.inject(fault)
        expect(journalledAtInject).toEqual(['injecting'])
        expect(kind.undo(lease.fault.parameters, fault.node, lease.id)).toContain(fault.node)
        expect((await inForce?.()) ?? true).toBe(true)
        const context: FaultContext = {
          access,
          lease: lease.id,
          deadlineMs: 60_000,
          signal: untilEnd(),
          armed: () => undefined,
        }
        const lasts = async (): Promise<boolean | undefined> =>
          (await kind.inForce?.(lease.fault.parameters, fault.node, context))?.proven
        expect((await lasts()) ?? true).toBe(true)
        await lease.heal()
        expect((await inForce?.()) ?? false).toBe(false)
        // A process that is paused is known by a file that the undo removes.
        expect((await lasts().catch(() => false)) ?? false).toBe(false)
        await lease.heal()
        expect(await leases.healAll()).toEqual({ left: [], lapsed: [] })
        expect(files.phases()).toEqual(
          fault.isChange
            ? []
            : ['requested', 'proven', 'healed', 'proven-healed'].map(phase => `${phase} ${recordedName(fault)}`),
        )
        expect(await leases.putInForce()).toEqual([])
        expect(openLeases(files.journal.read())).toEqual([])
      })

      test('is healed by another process, which has nothing but the journal', async () => {
        const { access, fault, inForce } = await opened()
        const files = runFiles()
        await new Leases({ access, ...files, kinds }).inject(fault)
        const { access: another } = await opened()
        const report = await healRun({ access: another, ...files, kinds, by: 'heal' })
        expect(report).toEqual({ healed: [expect.stringContaining(fault.title)], left: [] })
        expect((await inForce?.()) ?? false).toBe(false)
        expect(await healRun({ access: another, ...files, kinds, by: 'heal' })).toEqual({ healed: [], left: [] })
      })

      test('healing what never took hold changes nothing', async () => {
        const { access, fault, inForce } = await opened()
        const context: FaultContext = {
          access,
          lease: 'never',
          deadlineMs: 60_000,
          signal: untilEnd(),
          armed: () => undefined,
        }
        const parameters = (await kind.prepare?.(fault.parameters, fault.node, context)) ?? fault.parameters
        await kind.heal(parameters, fault.node, context)
        expect(await kind.proveHealed(parameters, fault.node, context)).toMatchObject({ proven: true })
        expect((await inForce?.()) ?? false).toBe(false)
      })
    },
  )
}
