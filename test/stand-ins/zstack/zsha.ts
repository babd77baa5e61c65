// The daemon of the HA suite: the node that holds the lock runs the management VM, and no other.
import { spawn, type ChildProcess } from 'node:child_process'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { choices } from './choices.ts'
import { emulator, managementVm, valueFor, type Configuration, type nodes } from './cluster.ts'
import { lockMs, type Consul } from './consul.ts'
import type { Order } from './hypervisor.ts'
import { localTime } from './log.ts'
import { ask } from './rpc.ts'

// A node that cannot renew its lock has to stop its VM before another node may start one.
const fenceMs = lockMs - 2500
const stopped = '/etc/zsha.stopped'

type Node = (typeof nodes)[number]

export class Zsha {
  vm: ChildProcess | undefined
  running = false
  /** How much of the VM's memory has been copied, in percent. */
  migrated = 0
  private starts = 0
  private heldAt = 0
  private linkLostAt = 0
  private moving = false
  private readonly me: Node
  private readonly consul: Consul
  private readonly log: (level: string, text: string) => void
  private readonly broken: string

  constructor(options: { me: Node; consul: Consul; log: (level: string, text: string) => void; broken: string }) {
    this.me = options.me
    this.consul = options.consul
    this.log = options.log
    this.broken = options.broken
  }

  /** At boot: `zsha stop` outlasts a reboot, so that the whole cluster can be maintained. */
  boot() {
    if (!existsSync(stopped)) this.start()
  }

  start() {
    rmSync(stopped, { force: true })
    if (this.running) return
    this.running = true
    this.heldAt = Date.now()
    this.log('INFO', 'zsha daemon started')
    void this.loop()
  }

  async stop({ forGood = false } = {}) {
    if (forGood) writeFileSync(stopped, '')
    this.running = false
    const had = this.vm
    await this.stopVm('service stops')
    // When the whole cluster stops, the lock stays taken, so that no other node starts the VM before its own turn.
    if (had && !forGood) await this.consul.passLock(this.me.storage).catch(() => undefined)
    this.log('INFO', 'zsha daemon stopped')
  }

  /** The daemon ends, and its VM runs on. */
  pause() {
    this.running = false
  }

  private async loop() {
    // A daemon that was stopped and started has a new loop; the old one may sleep still.
    const turn = ++this.starts
    while (this.running && turn === this.starts) {
      if (!this.moving) await this.step()
      await sleep(1000)
    }
  }

  private async step() {
    const asked = Date.now()
    if (!this.managementLink()) return await this.withoutManagement()
    this.linkLostAt = 0
    if (this.broken === 'no-takeover' && !(await this.startedLast())) return
    let mine: boolean | undefined
    try {
      mine = await this.consul.hold(this.me.storage)
    } catch (error) {
      this.log('WARN', `cannot renew lock z/leader: ${(error as Error).message}`)
    }
    if (!this.running || this.moving) return
    if (mine) {
      this.heldAt = asked
      if (!this.vm) await this.startVm().catch((error: Error) => this.log('ERROR', `start MN VM: ${error.message}`))
    } else if (this.vm && (mine === false || Date.now() - this.heldAt > fenceMs)) {
      if (this.broken === 'both-serve') return
      await this.stopVm(mine === false ? 'lock is held by another node' : 'lock expired, no quorum')
    }
  }

  /** A node whose management network is down leaves the VM to another. */
  private async withoutManagement() {
    this.linkLostAt ||= Date.now()
    if (!this.vm || Date.now() - this.linkLostAt < 3000 || this.broken === 'both-serve') return
    await this.stopVm('management network has no link')
    await this.consul.passLock(this.me.storage).catch(() => undefined)
  }

  private managementLink() {
    try {
      return readFileSync('/sys/class/net/bond1/carrier', 'utf8').trim() === '1'
    } catch {
      return false // The card itself is gone, or is switched off.
    }
  }

  private async startedLast() {
    const record = await this.consul.get('z/last_start_vm_output').catch(() => undefined)
    return !record || record.includes(`[${this.me.storage}]`)
  }

  private async startVm() {
    const text = await this.consul.get('z/config')
    if (!text) throw new Error('no configuration in consul kv')
    const configuration = JSON.parse(text) as Configuration
    for (const card of configuration.Network)
      card.Ipaddr = this.broken === 'keeps-address' ? managementVm.address : valueFor(this.me.name, card.Ipaddr)
    this.runVm({ node: this.me.name, configuration })
    this.log('INFO', `start MN VM on ${this.me.storage}`)
    await this.consul.set('z/last_start_vm_output', choices.startRecord(localTime(), this.me.storage))
  }

  private runVm(order: Order) {
    const drawn = ['-name', `guest=${managementVm.domain}`, '-drive', 'file=/opt/smp/mngt/mnvm.img,format=qcow2']
    const program = [`${import.meta.dirname}/qemu.ts`, JSON.stringify(order), ...drawn]
    const vm = spawn(process.execPath, program, {
      argv0: emulator,
      stdio: ['ignore', 'inherit', 'inherit'],
    })
    vm.on('exit', () => {
      if (this.vm === vm) this.vm = undefined
      this.log('INFO', 'MN VM is not running on this node any more')
    })
    this.vm = vm
  }

  async stopVm(reason: string) {
    const { vm } = this
    if (!vm) return
    this.log('WARN', `destroy MN VM: ${reason}`)
    const gone = new Promise(resolve => vm.on('exit', resolve))
    vm.kill('SIGKILL')
    await gone
  }

  /** Moves the running VM to another node, with its memory. Called on the node that has it. */
  async migrate(to: string) {
    this.moving = true
    try {
      for (this.migrated = 0; this.migrated < 95; this.migrated += 4 + Math.floor(Math.random() * 16)) {
        await this.consul.hold(this.me.storage)
        await sleep(350)
      }
      const left = new Promise(resolve => this.vm!.on('exit', resolve))
      const adopted = ask(`http://${to}:7789/adopt`, this.me.name, 8000)
      await Promise.race([left, adopted])
      await this.consul.passLock(this.me.storage, to)
      await adopted
    } finally {
      this.moving = false
    }
  }

  /** Called on the node that the VM comes to: takes it, and waits for its lock. */
  async adopt(from: string) {
    this.moving = true
    try {
      this.heldAt = Date.now()
      this.runVm({ node: this.me.name, adopt: from })
      while (!(await this.consul.hold(this.me.storage))) await sleep(100)
    } finally {
      this.moving = false
    }
  }
}
