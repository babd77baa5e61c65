// The prerequisites of `haywire doctor --vm`, for a lab of virtual machines.
import { existsSync } from 'node:fs'
import { kvmDevice } from '../../../containers/vm/hypervisor.ts'
import type { Prerequisite, PrerequisiteStatus } from './need.ts'

/** These are optional without virtual machines. */
const required = ['ssh', 'virsh', 'kernel: tun']

export function withVmNeeds(needs: Prerequisite[]): Prerequisite[] {
  return [
    ...needs.map(need => (required.includes(need.name) ? { name: need.name, check: need.check } : need)),
    { name: 'x86-64', check: architecture },
    { name: 'KVM', without: 'virtual machines are emulated, which is about ten times slower', check: kvm },
  ]
}

async function architecture(): Promise<PrerequisiteStatus> {
  return process.arch === 'x64'
    ? { state: 'found', what: 'the architecture of the virtual machines' }
    : { state: 'missing', what: `this machine is ${process.arch}`, fix: { advice: 'use an x86-64 machine' } }
}

async function kvm(): Promise<PrerequisiteStatus> {
  return existsSync(kvmDevice)
    ? { state: 'unknown', what: `${kvmDevice} exists; \`lab up\` tries it with a test boot` }
    : {
        state: 'missing',
        what: `there is no ${kvmDevice}`,
        fix: { advice: 'turn on virtualization in the firmware, or nested virtualization in the hypervisor' },
      }
}
