// @ts-check
// Stores the changes of a run and computes its state at any time, the same way for a live run and for a replay.

/** @import { Change, EndChange, EvidenceChange, FaultChange, MadeChange, OutageChange, RunChange, ScenarioChange, StepChange, ThingChange, VerdictChange } from '../change.ts' */

/** @typedef {OutageChange & { fromT: number }} Outage */
/** @typedef {Extract<Change, { of: 'pause' }>} Pause */
/** @typedef {Extract<Change, { of: 'remark' }>} Remark */
/** @typedef {Extract<Change, { of: 'numbered' }>} Numbered */
/** @typedef {{ of: 'blow', t: number, faults: FaultChange[] }} Blow faults that begin together */

export class Moment {
  /** the time of the last change */
  t = 0
  nowT = 0
  /** @type {RunChange | undefined} */
  run
  /** @type {ScenarioChange | undefined} */
  scenario
  /** the step or fault that changed last
   * @type {(StepChange & { t: number }) | (FaultChange & { t: number }) | undefined} */
  last
  /** the steps in progress; some scenarios query several nodes at once
   * @type {Map<string, StepChange & { t: number }>} */
  steps = new Map()
  /** @type {import('../change.ts').TaskChange['task']} */
  task
  /** the test plan's step that is in progress or has just ended
   * @type {Numbered | undefined} */
  numbered
  /** the event list: faults, a test plan's steps, others that did not pass or were attested, and comments
   * @type {(Blow | Numbered | Remark | StepChange & { t: number })[]} */
  notes = []
  /** since when no write has been acknowledged, while that lasts
   * @type {number | undefined} */
  stalledT
  stage = ''
  /** of the product */
  version = ''
  /** of this scenario, by id
   * @type {Map<string, FaultChange>} */
  faults = new Map()
  /** by the fault's id
   * @type {Map<string, Outage>} */
  outages = new Map()
  /** whether the current interruption counts as an outage; assumed until the server says otherwise */
  silenceCounts = true
  /** the state of endpoints, nodes and the cluster
   * @type {Map<string, ThingChange>} */
  things = new Map()
  /** when each endpoint stopped and resumed responding
   * @type {Map<string, { t: number, silent: boolean }[]>} */
  pulses = new Map()
  /** @type {Map<string, MadeChange>} */
  made = new Map()
  /** @type {VerdictChange[]} */
  verdicts = []
  /** @type {Partial<Record<EvidenceChange['kind'], EvidenceChange>>} */
  evidence = {}
  /** @type {Pause | undefined} */
  pause
  /** @type {EndChange | undefined} */
  end

  /** @param {Change} change */
  take(change) {
    const { t } = change
    this.t = t
    switch (change.of) {
      case 'run':
        this.run = change
        return
      case 'scenario':
        this.version = change.version || this.version
        if (change.phase === 'begin') this.#begin(change)
        else if (this.scenario) this.scenario = { ...this.scenario, ...change }
        return
      case 'step':
        this.last = change
        this.stage = change.stage || this.stage
        if (change.phase === 'begin') this.steps.set(change.step, change)
        else this.steps.delete(change.step)
        if (this.numbered?.state === 'running') return
        if (this.numbered?.state !== 'fail') this.numbered = undefined
        if (change.outcome === 'fail' || change.outcome === 'unknown' || change.attestedBy) this.notes.push(change)
        return
      case 'task':
        this.task = change.task
        return
      case 'numbered':
        this.#numbered(change)
        return
      case 'fault':
        this.faults.set(change.id, change)
        this.last = change
        if (change.phase === 'requested') this.#blow(change)
        // A screenshot from during the fault would look like a failed recovery.
        if (change.phase === 'healed') this.evidence = {}
        this.stage = ['requested', 'proven'].includes(change.phase) ? 'fault' : 'heal'
        return
      case 'outage':
        this.outages.set(change.id, { ...change, fromT: t })
        return
      case 'silence':
        this.silenceCounts = change.counts
        return
      case 'stall':
        this.stalledT = change.lasts ? t : undefined
        return
      case 'thing':
        this.#thing(change)
        return
      case 'made':
        this.made.set(change.thing, change)
        return
      case 'verdict':
        this.stage = 'judge'
        this.verdicts.push(change)
        return
      case 'evidence':
        this.evidence[change.kind] = change
        return
      case 'pause':
        this.pause = change.phase === 'begin' ? change : undefined
        return
      case 'remark':
        this.notes.push(change)
        return
      case 'end':
        this.end = change
    }
  }

  /** @param {ScenarioChange & { t: number }} scenario */
  #begin(scenario) {
    this.scenario = scenario
    this.last = undefined
    this.numbered = undefined
    this.steps.clear()
    this.notes = []
    this.stage = 'steady'
    this.faults.clear()
    this.made.clear()
    this.verdicts = []
  }

  /** @param {Numbered} step */
  #numbered(step) {
    if (step.state === 'running') this.notes.push(step)
    else this.notes = this.notes.map(note => (note === this.numbered ? { ...step, t: note.t } : note))
    this.numbered = step
    if (this.scenario) this.scenario = { ...this.scenario, title: step.caseName }
  }

  /** @param {FaultChange & { t: number }} fault */
  #blow(fault) {
    const last = this.notes.at(-1)
    if (last?.of === 'blow' && last.faults[0]?.blow === fault.blow) last.faults.push(fault)
    else this.notes.push({ of: 'blow', t: fault.t, faults: [fault] })
  }

  /** @param {ThingChange & { t: number }} thing */
  #thing(thing) {
    const key = `${thing.about} ${thing.name}`
    if (thing.words.length === 0) this.things.delete(key)
    else this.things.set(key, thing)
    if (thing.about !== 'door') return
    const pulse = this.pulses.get(thing.name) ?? []
    const silent = thing.silentT !== undefined
    if (this.about('door').every(({ silentT }) => silentT === undefined)) this.silenceCounts = true
    if (pulse.at(-1)?.silent !== silent) pulse.push({ t: thing.silentT ?? thing.t, silent })
    this.pulses.set(thing.name, pulse)
  }

  /** @param {ThingChange['about']} about */
  about(about) {
    return [...this.things.values()]
      .filter(thing => thing.about === about)
      .toSorted((a, b) => a.name.localeCompare(b.name))
  }

  /** Whether a fault makes that node unreachable. Its own endpoint is then expected to be down, which is no outage.
   * @param {string | undefined} node */
  isAway(node) {
    return [...this.faults.values()].some(
      fault =>
        fault.node === node &&
        fault.phase !== 'proven-healed' &&
        ['off', 'frozen', 'stopped', 'upgraded', 'cut-off', 'restarted'].includes(fault.effect ?? ''),
    )
  }

  /** The endpoints that should respond but do not. */
  get silentEndpoints() {
    return this.about('door').filter(({ silentT, node }) => silentT !== undefined && !this.isAway(node))
  }

  /** The primary, if the cluster has one. */
  get holder() {
    const words = [...this.about('door'), ...this.about('cluster')].flatMap(thing => thing.words)
    return words.find(word => word.holder !== undefined)?.holder
  }
}

export class Tape {
  /** in order of time
   * @type {Change[]} */
  #changes = []
  #next = 0
  #moment = new Moment()
  /** by the fault's id
   * @type {Map<string, Change>} */
  #outages = new Map()

  /** @param {Change[]} changes */
  add(changes) {
    for (const change of changes) {
      if (change.of === 'outage') this.#forget(change)
      let place = this.#changes.length
      while (place > 0 && /** @type {Change} */ (this.#changes[place - 1]).t > change.t) place -= 1
      this.#changes.splice(place, 0, change)
      // A late change belongs before the current position, so replay from the start.
      if (place < this.#next) this.#rewind()
    }
  }

  /**
   * An ongoing outage is measured repeatedly, and each measurement replaces the previous one.
   * @param {OutageChange & { t: number }} outage
   */
  #forget(outage) {
    const before = this.#outages.get(outage.id)
    this.#outages.set(outage.id, outage)
    if (!before) return
    const place = this.#changes.lastIndexOf(before)
    this.#changes.splice(place, 1)
    if (place < this.#next) this.#rewind()
  }

  /** The state at that time. @param {number} t */
  at(t) {
    if (t < this.#moment.t) this.#rewind()
    for (let change = this.#changes[this.#next]; change && change.t <= t; change = this.#changes[this.#next]) {
      this.#moment.take(change)
      this.#next += 1
    }
    this.#moment.nowT = t
    return this.#moment
  }

  #rewind() {
    this.#next = 0
    this.#moment = new Moment()
  }

  get all() {
    return this.#changes
  }

  get endT() {
    return this.#changes.at(-1)?.t ?? 0
  }
}
