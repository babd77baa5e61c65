// Lays out one scenario's lanes on a canvas, and lets the reader zoom, pan and move its cursor.
import { drawLatency, drawThroughput, shadeFaults } from './client-lanes.js'
import { sayMoment } from './data.js'
import { colour, drawTag, fontOf, penFor, wrap } from './drawing.js'
import { drawLegend } from './legend.js'
import { drawReadout } from './readout.js'
import { drawBand, drawFaults, drawStages, drawSteps, drawStrip } from './scenario-lanes.js'

/** `shaded` lanes have a background that shows when a fault was in effect. */
function lanesOf({ faults, phaseRows, phases, clients, rows }) {
  return [
    { draw: drawStages, label: 'Stage', height: 20 },
    { draw: drawSteps, label: 'Assertions', height: 16 },
    ...[...new Set(faults.map(({ title }) => title))].map(label => ({ draw: drawFaults, label, height: 20 })),
    ...phaseRows.map(row => ({ draw: drawBand, height: 18, ...row })),
    ...(phases.length > 0 ? [{ draw: drawBand, label: 'Failover', height: 18, stretches: phases }] : []),
    ...clients.flatMap(ops => [
      { draw: drawThroughput, label: `${ops.things} per second`, height: 42, shaded: true, ops },
      { draw: drawLatency, label: 'their latency', height: 50, shaded: true, ops },
    ]),
    ...rows.map((row, index) =>
      row.strip
        ? { draw: drawStrip, label: row.label, height: 36, shaded: true, strip: row.strip, row: index }
        : { draw: drawBand, label: row.label, thin: row.thin, height: row.thin ? 9 : 18, stretches: row.stretches },
    ),
  ]
}

const gap = 7
const axis = 24
const lineHeight = 13
/** on a page narrower than this, each label is above its lane */
const narrow = 560

const labelFont = ({ thin }) => fontOf(thin ? 10 : 11.5)
const labelIndent = ({ thin }) => (thin ? 12 : 0)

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
    else this.pin(scenario.faults[0]?.requested ?? scenario.from)
  }

  /** @param {(t: number) => void} follower is told where the cursor is, now and whenever it moves */
  onCursor(follower) {
    this.follower = follower
    follower(this.cursor)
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
    if (width === this.width || width === 0) return
    this.width = width
    let y = axis
    const context = this.canvas.getContext('2d')
    const beside = this.gutter() > 0
    for (const lane of this.lanes) {
      // A thin lane belongs to the one above it.
      if (lane.thin) y -= gap
      context.font = labelFont(lane)
      lane.lines = wrap(context, lane.label, (beside ? this.gutter() : width) - labelIndent(lane) - 8)
      const labelHeight = lane.lines.length * lineHeight
      const height = beside ? Math.max(lane.height, labelHeight) : labelHeight + 2 + lane.height
      lane.labelY = beside ? y + (height - labelHeight) / 2 : y
      lane.y = y + Math.round((height - lane.height) / (beside ? 2 : 1))
      y += height + gap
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
    canvas.addEventListener('pointerleave', () => this.point(this.pinned))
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
      if (event.key in steps) this.pin(this.cursor + (steps[event.key] * span) / (event.shiftKey ? 20 : 200))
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
    return this.width < narrow ? 0 : this.width < 1000 ? 150 : 200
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

  zoom(factor, around = this.cursor) {
    this.show(around - (around - this.view[0]) * factor, around + (this.view[1] - around) * factor)
  }

  pan(share) {
    const shift = share * (this.view[1] - this.view[0])
    this.show(this.view[0] + shift, this.view[1] + shift)
  }

  point(t) {
    this.cursor = Math.min(Math.max(t, this.scenario.from), this.scenario.to)
    this.follower?.(this.cursor)
    drawReadout(this.readout, this.scenario, this.cursor, this.view[1] - this.view[0])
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
    const here = this.cursor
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
    const plot = { x: this.gutter(), width: this.plotWidth(), right: width, from, to, xOf: t => this.x(t) }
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
      lane.draw(context, lane, plot, this.scenario)
      if (lane.shaded) shadeFaults(context, lane, plot, this.scenario)
      context.restore()
      this.drawLabel(context, lane)
    }
  }

  drawLabel(context, lane) {
    context.fillStyle = colour(lane.thin ? 'muted' : 'ink')
    context.font = labelFont(lane)
    for (const [index, line] of lane.lines.entries())
      context.fillText(line, labelIndent(lane), lane.labelY + (index + 0.5) * lineHeight)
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
}
