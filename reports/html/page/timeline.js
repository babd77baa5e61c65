// Draws one scenario's timeline on a canvas, and lets the reader zoom, pan and move its cursor.
import { drawLatency, drawThroughput, shadeFaults } from './client-lanes.js'
import { lowerBound, sayMoment, sayMs } from './data.js'
import { colour, drawLevel, drawTag, fillOf, fit, fontOf, hatch, penFor, plainStyles } from './drawing.js'
import { drawLegend } from './legend.js'
import { drawReadout } from './readout.js'

/** `shaded` lanes have a background that shows when a fault was in effect. */
function lanesOf({ faults, phases, clients, rows }) {
  return [
    { kind: 'stages', label: 'Stage', height: 20 },
    { kind: 'steps', label: 'Assertions', height: 16 },
    ...[...new Set(faults.map(({ title }) => title))].map(label => ({ kind: 'faults', label, height: 20 })),
    ...(phases.length > 0 ? [{ kind: 'band', label: 'Failover', height: 18, stretches: phases }] : []),
    ...clients.flatMap(ops => [
      { kind: 'throughput', label: `${ops.things} per second`, height: 42, shaded: true, ops },
      { kind: 'latency', label: `latency of ${ops.things}`, height: 50, shaded: true, ops },
    ]),
    ...rows.map((row, index) =>
      row.strip
        ? { kind: 'strip', label: row.label, height: 36, shaded: true, strip: row.strip, row: index }
        : { kind: 'band', label: row.label, thin: row.thin, height: row.thin ? 9 : 18, stretches: row.stretches },
    ),
  ]
}

const gap = 7
const axis = 24
/** on a narrow page, each label is above its lane */
const labelHeight = 15
const narrow = 560

export class Timeline {
  constructor(figure, scenario) {
    this.scenario = scenario
    this.figure = figure
    this.canvas = figure.querySelector('canvas')
    this.readout = figure.querySelector('.readout')
    this.lanes = lanesOf(scenario)
    this.view = [scenario.from, scenario.to]
    this.cursor = undefined
    /** where the cursor returns to when the pointer leaves, for example on its way to the logs */
    this.pinned = undefined
    this.follower = undefined
    this.drag = undefined
    this.pending = false
    /** only timelines on screen are drawn */
    this.visible = false
    this.width = 0
    this.height = 0
    /** caches everything except outages, selection and cursor; redrawn when the view or the size changes */
    this.lanesDrawn = document.createElement('canvas')
    this.drawnFor = ''
    this.layOut(this.canvas.clientWidth)
    this.listen()
    new ResizeObserver(() => this.redraw()).observe(this.canvas)
    this.recolour()
    if (scenario.failures.length > 0) this.showFailure(0)
    else this.updateReadout()
  }

  /** @param {(t: number) => void} follower is told where the cursor is, now and whenever it moves */
  onCursor(follower) {
    this.follower = follower
    if (this.cursor !== undefined) follower(this.cursor)
  }

  setVisible(visible) {
    this.visible = visible
    this.redraw()
  }

  recolour() {
    this.drawnFor = ''
    drawLegend(this.figure.querySelector('.legend'), this.scenario)
    this.redraw()
  }

  showFailure(index) {
    const { t, from, to } = this.scenario.failures[index]
    this.show(from, to)
    this.pin(t)
  }

  /** Draws the whole scenario without the cursor, and keeps the reader's view for afterwards. */
  drawForPaper() {
    const { view, cursor } = this
    Object.assign(this, { view: [this.scenario.from, this.scenario.to], cursor: undefined })
    this.draw(980, 3)
    Object.assign(this, { view, cursor })
  }

  /** Positions the lanes for this width. */
  layOut(width) {
    if (width === this.width) return
    this.width = width
    let y = axis
    for (const lane of this.lanes) {
      if (this.gutter() === 0 && lane.kind !== 'stages' && !lane.thin) y += labelHeight
      lane.y = y
      y += lane.height + (lane.thin ? 4 : gap)
    }
    this.height = y + 4
    this.canvas.style.height = `${this.height}px`
  }

  listen() {
    const { canvas } = this
    const at = event => event.clientX - canvas.getBoundingClientRect().left
    canvas.addEventListener('pointerdown', event => {
      if (event.button !== 0) return
      canvas.setPointerCapture(event.pointerId)
      this.drag = {
        from: at(event),
        to: at(event),
        view: [...this.view],
        pan: event.shiftKey || event.pointerType === 'touch',
      }
    })
    canvas.addEventListener('pointermove', event => {
      if (this.drag) {
        this.drag.to = at(event)
        if (this.drag.pan) {
          const shift = ((this.drag.from - this.drag.to) / this.plotWidth()) * (this.drag.view[1] - this.drag.view[0])
          this.show(this.drag.view[0] + shift, this.drag.view[1] + shift)
        }
      }
      this.point(this.timeAt(at(event)))
    })
    canvas.addEventListener('pointerup', event => {
      const { drag } = this
      this.drag = undefined
      if (drag && !drag.pan && Math.abs(drag.to - drag.from) > 6) {
        const ends = [this.timeAt(drag.from), this.timeAt(drag.to)].sort((a, b) => a - b)
        this.show(...ends)
        if (!(this.pinned >= ends[0] && this.pinned <= ends[1])) this.pin(ends[0])
      } else this.pin(this.timeAt(at(event)))
    })
    canvas.addEventListener('pointerleave', () => {
      if (this.pinned !== undefined) this.point(this.pinned)
    })
    canvas.addEventListener('pointercancel', () => {
      this.drag = undefined
    })
    canvas.addEventListener('dblclick', () => this.show(this.scenario.from, this.scenario.to))
    canvas.addEventListener(
      'wheel',
      event => {
        if (event.ctrlKey || event.metaKey) {
          event.preventDefault()
          this.zoom(Math.exp(event.deltaY * 0.004), this.timeAt(at(event)))
        } else if (Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
          event.preventDefault()
          this.pan(event.deltaX / this.plotWidth())
        }
      },
      { passive: false },
    )
    canvas.addEventListener('keydown', event => {
      const steps = { ArrowLeft: -1, ArrowRight: 1 }
      const span = this.view[1] - this.view[0]
      if (event.key in steps)
        this.pin((this.cursor ?? this.view[0]) + (steps[event.key] * span) / (event.shiftKey ? 20 : 200))
      else if (event.key === '+' || event.key === '=') this.zoom(0.6)
      else if (event.key === '-') this.zoom(1 / 0.6)
      else if (event.key === 'Home' || event.key === '0') this.show(this.scenario.from, this.scenario.to)
      else if (event.key === 'n' || event.key === 'p') this.jump(event.key === 'n' ? 1 : -1)
      else return
      event.preventDefault()
    })
    this.figure.querySelectorAll('button[data-do]').forEach(button =>
      button.addEventListener('click', () => {
        const { do: what, index } = button.dataset
        if (what === 'in') this.zoom(0.5)
        else if (what === 'out') this.zoom(2)
        else if (what === 'left') this.pan(-0.5)
        else if (what === 'right') this.pan(0.5)
        else if (what === 'failure') this.showFailure(0)
        else if (what === 'outage') {
          const { from, to } = this.scenario.outages[Number(index)]
          const slack = Math.max(200, (to - from) * 0.35)
          this.show(from - slack, to + slack)
          this.pin(from)
        } else this.show(this.scenario.from, this.scenario.to)
      }),
    )
  }

  gutter() {
    return this.width < narrow ? 0 : this.width < 900 ? 160 : 200
  }
  plotWidth() {
    return this.width - this.gutter() - 1
  }
  x(t) {
    return this.gutter() + ((t - this.view[0]) / (this.view[1] - this.view[0])) * this.plotWidth()
  }
  timeAt(x) {
    return this.view[0] + ((x - this.gutter()) / this.plotWidth()) * (this.view[1] - this.view[0])
  }

  show(from, to) {
    const { scenario } = this
    const span = Math.min(Math.max(to - from, 20), scenario.to - scenario.from)
    const start = Math.min(Math.max(from, scenario.from), scenario.to - span)
    this.view = [start, start + span]
    this.redraw()
  }

  zoom(factor, around = this.cursor ?? (this.view[0] + this.view[1]) / 2) {
    this.show(around - (around - this.view[0]) * factor, around + (this.view[1] - around) * factor)
  }

  pan(share) {
    const shift = share * (this.view[1] - this.view[0])
    this.show(this.view[0] + shift, this.view[1] + shift)
  }

  point(t) {
    this.cursor = Math.min(Math.max(t, this.scenario.from), this.scenario.to)
    this.follower?.(this.cursor)
    this.updateReadout()
    this.redraw()
  }

  /** Moves the cursor and keeps it there. The view scrolls to keep it visible. */
  pin(t) {
    this.point(t)
    this.pinned = this.cursor
    if (this.cursor >= this.view[0] && this.cursor <= this.view[1]) return
    const half = (this.view[1] - this.view[0]) / 2
    this.show(this.cursor - half, this.cursor + half)
  }

  /** Moves to the next or previous event: a fault's phase, the end of an assertion, an outage, or a failed check. */
  jump(direction) {
    const { faults, steps, outages, findings } = this.scenario
    const moments = [
      ...faults.flatMap(fault => [fault.requested, fault.proven, fault.healed, fault.provenHealed]),
      ...steps.filter(step => step.outcome).map(step => step.to),
      ...outages.flatMap(({ from, to }) => [from, to]),
      ...findings.map(({ t }) => t),
    ]
      .filter(t => t !== undefined)
      .sort((a, b) => a - b)
    const here = this.cursor ?? this.view[0]
    const next = direction > 0 ? moments.find(t => t > here + 0.01) : moments.findLast(t => t < here - 0.01)
    if (next !== undefined) this.pin(next)
  }

  redraw() {
    if (this.pending || !this.visible || document.documentElement.classList.contains('paper')) return
    this.pending = true
    requestAnimationFrame(() => {
      this.pending = false
      this.draw()
    })
  }

  draw(width = this.canvas.clientWidth, ratio = window.devicePixelRatio || 1) {
    if (width === 0) return
    this.layOut(width)
    const [from, to] = this.view
    const plot = { x: this.gutter(), width: this.plotWidth(), from, to, xOf: t => this.x(t) }
    const key = [width, ratio, ...this.view].join()
    if (this.drawnFor !== key) this.drawLanes(penFor(this.lanesDrawn, width, this.height, ratio), plot)
    this.drawnFor = key
    const context = penFor(this.canvas, width, this.height, ratio)
    context.drawImage(this.lanesDrawn, 0, 0, width, this.height)
    this.drawMarks(context, plot)
  }

  drawLanes(context, plot) {
    this.drawAxis(context, plot)
    for (const lane of this.lanes) {
      context.save()
      context.beginPath()
      context.rect(plot.x, lane.y - 1, plot.width, lane.height + 2)
      context.clip()
      if (lane.shaded) {
        context.fillStyle = colour('ground')
        context.fillRect(plot.x, lane.y, plot.width, lane.height)
      }
      if (lane.kind === 'throughput') drawThroughput(context, lane, plot)
      else if (lane.kind === 'latency') drawLatency(context, lane, plot)
      else this[`draw_${lane.kind}`](context, lane, lane.y, plot)
      if (lane.shaded) shadeFaults(context, lane, plot, this.scenario)
      context.restore()
      this.drawLabel(context, lane)
    }
  }

  drawLabel(context, lane) {
    const beside = this.gutter() > 0
    if (!beside && (lane.kind === 'stages' || lane.thin)) return
    context.fillStyle = colour(lane.thin ? 'muted' : 'ink')
    context.font = fontOf(lane.thin ? 10 : 11.5)
    if (beside)
      context.fillText(
        fit(context, lane.label, this.gutter() - (lane.thin ? 22 : 10)),
        lane.thin ? 12 : 0,
        lane.y + lane.height / 2,
      )
    else context.fillText(fit(context, lane.label, this.width - 8), 0, lane.y - 7)
    context.font = fontOf(11)
  }

  drawAxis(context, plot) {
    const span = this.view[1] - this.view[0]
    const wanted = span / Math.max(2, plot.width / 75)
    const stepMs =
      [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 20_000, 50_000, 100_000, 200_000].find(
        step => step >= wanted,
      ) ?? Math.ceil(wanted / 500_000) * 500_000
    context.strokeStyle = colour('line')
    context.fillStyle = colour('muted')
    context.textAlign = 'center'
    context.lineWidth = 1
    for (let t = Math.ceil(this.view[0] / stepMs) * stepMs; t <= this.view[1]; t += stepMs) {
      const x = Math.round(this.x(t)) + 0.5
      context.beginPath()
      context.moveTo(x, 16)
      context.lineTo(x, this.height)
      context.stroke()
      const text = sayMoment(t, stepMs)
      const half = context.measureText(text).width / 2
      context.fillText(text, Math.min(Math.max(x, plot.x + half), plot.x + plot.width - half), 8)
    }
    context.textAlign = 'left'
  }

  draw_stages(context, lane, y) {
    for (const { from, to, stage } of this.scenario.stages) {
      const [x, end] = [this.x(from), this.x(to)]
      if (end < this.gutter() || x > this.width) continue
      context.fillStyle = colour(`stage-${stage}`) || colour('ground')
      context.fillRect(x, y, Math.max(1, end - x), lane.height)
      context.fillStyle = colour('ink')
      context.fillRect(x, y, 1, lane.height)
      const start = Math.max(x, this.gutter())
      if (end - start > 34) context.fillText(fit(context, stage, end - start - 8), start + 5, y + lane.height / 2 + 0.5)
    }
  }

  draw_steps(context, lane, y) {
    const middle = y + lane.height / 2
    for (const { from, to, outcome } of this.scenario.steps) {
      const [x, end] = [this.x(from), this.x(to)]
      context.fillStyle = colour('line')
      context.fillRect(x, middle - 2, Math.max(1, end - x), 4)
      if (!outcome) continue
      context.fillStyle = colour({ pass: 'good', fail: 'bad' }[outcome] ?? 'warning')
      context.beginPath()
      if (outcome === 'pass') context.arc(end, middle, 4, 0, 7)
      else if (outcome === 'fail') context.rect(end - 5, middle - 5, 10, 10)
      else {
        context.moveTo(end, middle - 6)
        context.lineTo(end + 6, middle + 5)
        context.lineTo(end - 6, middle + 5)
      }
      context.fill()
      context.strokeStyle = colour('paper')
      context.lineWidth = 1
      context.stroke()
    }
  }

  /** Repetitions of a fault share a lane. */
  draw_faults(context, { label, height }, y) {
    for (const fault of this.scenario.faults) if (fault.title === label) this.drawFault(context, fault, y, height)
  }

  drawFault(context, fault, y, height) {
    const { title, requested, proven, healed, provenHealed } = fault
    const end = provenHealed ?? this.scenario.to
    const bar = (from, to, style) => {
      if (from === undefined || to === undefined) return
      context.fillStyle = style
      context.fillRect(this.x(from), y + 2, Math.max(1.5, this.x(to) - this.x(from)), height - 4)
    }
    bar(requested, proven ?? healed ?? end, hatch(context, 'fault', 'pale'))
    bar(proven, healed ?? end, colour('fault'))
    bar(healed, end, hatch(context, 'healed', 'pale'))
    for (const t of [requested, proven, healed, provenHealed]) {
      if (t === undefined) continue
      context.fillStyle = colour('ink')
      context.fillRect(this.x(t) - 0.75, y, 1.5, height)
    }
    const [from, to] = [
      Math.max(this.x(proven ?? requested ?? end), this.gutter()),
      Math.min(this.x(healed ?? end), this.width),
    ]
    if (to - from > 60 && proven !== undefined) {
      const isLabelCut = this.gutter() > 0 && context.measureText(title).width > this.gutter() - 20
      context.fillStyle = colour('on-dark')
      context.fillText(
        fit(context, `${isLabelCut ? `${title}, ` : ''}in effect ${sayMs((healed ?? end) - proven)}`, to - from - 10),
        from + 6,
        y + height / 2 + 0.5,
      )
    }
  }

  /**
   * Draws samples as dots if there is room. Otherwise each pixel column spans its fastest to its slowest sample, and
   * is red if any failed.
   */
  draw_strip(context, { strip, height }, y, plot) {
    const { t, took, code } = strip
    const first = Math.max(0, lowerBound(t, this.view[0]) - 1)
    const last = Math.min(t.length, lowerBound(t, this.view[1]) + 1)
    const top = Math.log(1000)
    const bottom = Math.log(0.1)
    const level = ms =>
      y +
      height -
      3 -
      ((Math.min(Math.max(Math.log(Math.max(ms, 0.1)), bottom), top) - bottom) / (top - bottom)) * (height - 6)
    const perPixel = (last - first) / Math.max(1, this.plotWidth())
    if (perPixel < 0.5) {
      const pitch = Math.max(1.5, Math.min(14, 0.7 / perPixel))
      for (let index = first; index < last; index += 1) {
        const x = this.x(t[index])
        if (code[index]) {
          context.fillStyle = colour('bad')
          context.fillRect(x - pitch / 2, y, pitch, height)
        } else {
          context.fillStyle = colour('looked')
          context.fillRect(x - pitch / 2, y, pitch, height)
          context.fillStyle = colour('answers')
          context.fillRect(x - 1.5, level(took[index]) - 1.5, 3, 3)
        }
      }
    } else {
      const columns = Math.ceil(this.plotWidth()) + 1
      const fastest = new Float32Array(columns).fill(Infinity)
      const slowest = new Float32Array(columns)
      const failed = new Uint16Array(columns)
      const count = new Uint16Array(columns)
      const scale = this.plotWidth() / (this.view[1] - this.view[0])
      const start = this.view[0]
      for (let index = first; index < last; index += 1) {
        const pixel = Math.floor((t[index] - start) * scale)
        if (pixel < 0 || pixel >= columns) continue
        count[pixel] += 1
        if (code[index]) failed[pixel] += 1
        else {
          const ms = took[index]
          if (ms < fastest[pixel]) fastest[pixel] = ms
          if (ms > slowest[pixel]) slowest[pixel] = ms
        }
      }
      const left = this.gutter()
      for (let pixel = 0; pixel < columns; pixel += 1) {
        if (count[pixel] === 0) continue
        const answered = count[pixel] > failed[pixel]
        context.fillStyle = colour(answered ? 'looked' : 'bad')
        context.fillRect(left + pixel, y, 1, height)
        if (answered) {
          const upper = level(slowest[pixel])
          context.fillStyle = colour('answers')
          context.fillRect(left + pixel, upper - 0.75, 1, Math.max(1.5, level(fastest[pixel]) - upper))
        }
        if (failed[pixel] && answered) {
          context.fillStyle = colour('bad')
          context.fillRect(left + pixel, y, 1, Math.max(height * 0.35, (height * failed[pixel]) / count[pixel]))
        }
      }
    }
    for (const ms of [1, 100]) drawLevel(context, `${ms} ms`, plot, level(ms))
  }

  draw_band(context, { stretches, height }, y) {
    const first = Math.max(0, lowerBound(stretches, this.view[0], stretch => stretch[1]) - 1)
    for (let index = first; index < stretches.length; index += 1) {
      const [from, to, style, text] = stretches[index]
      if (from > this.view[1]) break
      const [x, end] = [Math.max(this.x(from), this.gutter() - 2), Math.min(this.x(to), this.width + 2)]
      context.fillStyle = fillOf(context, style)
      context.fillRect(x, y, Math.max(1, end - x), height)
      const marked = style.endsWith('+marked')
      if (marked) {
        context.fillStyle = colour('ink')
        context.fillRect(x, y + height - 4, Math.max(1, end - x), 4)
      }
      if (height < 12 || end - x < 44) continue
      const label = fit(context, text, end - x - 14)
      const middle = y + (height - (marked ? 4 : 0)) / 2
      const [base] = style.split('+')
      if (base === 'standby' || !plainStyles.has(base)) drawTag(context, label, x + 3, middle, { height: height - 6 })
      else {
        context.fillStyle = colour('on-dark')
        context.fillText(label, x + 6, middle + 0.5)
      }
    }
  }

  /** Outages, findings, the selection and the cursor, across all lanes. */
  drawMarks(context, plot) {
    context.save()
    context.beginPath()
    context.rect(plot.x, 0, plot.width, this.height)
    context.clip()
    const strips = this.lanes.filter(({ shaded }) => shaded)
    for (const { from, to, text, row } of this.scenario.outages) {
      const stripTop = (strips.find(lane => lane.row === row) ?? strips[0])?.y ?? axis
      const [x, end] = [this.x(from), this.x(to)]
      if (end < plot.x || x > this.width) continue
      context.strokeStyle = colour('ink')
      context.lineWidth = 1.25
      context.beginPath()
      context.moveTo(x, stripTop + 4)
      context.lineTo(x, stripTop - 3)
      context.lineTo(end, stripTop - 3)
      context.lineTo(end, stripTop + 4)
      context.stroke()
      context.font = `bold ${fontOf(11)}`
      const wide = context.measureText(text).width
      const left = Math.min(
        Math.max((Math.max(x, plot.x) + Math.min(end, this.width)) / 2 - wide / 2, plot.x + 2),
        this.width - wide - 8,
      )
      drawTag(context, text, left, stripTop + 25, { height: 15 })
      context.strokeRect(left, stripTop + 17.5, wide + 6, 15)
      context.font = fontOf(11)
    }
    for (const { t } of this.scenario.findings) {
      const x = this.x(t)
      context.strokeStyle = colour('bad')
      context.setLineDash([5, 3])
      context.lineWidth = 1.5
      context.beginPath()
      context.moveTo(x, 16)
      context.lineTo(x, this.height)
      context.stroke()
      context.setLineDash([])
      context.fillStyle = colour('bad')
      context.beginPath()
      context.moveTo(x - 5, 15)
      context.lineTo(x + 5, 15)
      context.lineTo(x, 22)
      context.fill()
    }
    if (this.drag && !this.drag.pan) {
      context.fillStyle = colour('active')
      context.globalAlpha = 0.16
      context.fillRect(
        Math.min(this.drag.from, this.drag.to),
        axis - 4,
        Math.abs(this.drag.to - this.drag.from),
        this.height,
      )
      context.globalAlpha = 1
    }
    if (this.cursor !== undefined) {
      context.fillStyle = colour('ink')
      context.fillRect(Math.round(this.x(this.cursor)), 16, 1, this.height)
    }
    context.restore()
  }

  updateReadout() {
    drawReadout(this.readout, this.scenario, this.cursor, this.view[1] - this.view[0])
  }
}
