// The browser script for the report's timeline: draws the samples and states in `timeline-data`, zooms and pans, and
// describes what is under the cursor.
'use strict'
;(() => {
  const data = JSON.parse(document.getElementById('timeline-data').textContent)
  const tick = 100

  const column = (Type, text) => {
    const characters = atob(text)
    const bytes = new Uint8Array(characters.length)
    for (let index = 0; index < characters.length; index += 1) bytes[index] = characters.charCodeAt(index)
    return new Type(bytes.buffer)
  }
  const rows = data.rows.map(({ label, thin, strip, stretches }) => ({
    label,
    thin,
    stretches,
    strip: strip && {
      words: strip.words,
      t: column(Uint32Array, strip.t),
      took: column(Uint16Array, strip.took),
      code: column(Uint8Array, strip.code),
    },
  }))
  const made = data.made.map(({ things, ok, fail, info }) => ({
    things,
    ok: column(Uint32Array, ok),
    fail: column(Uint32Array, fail),
    info: column(Uint32Array, info),
  }))

  /** Reads a colour from the style sheet, which has light, dark and print variants. */
  const colour = name => {
    if (!colours.has(name)) colours.set(name, styles.getPropertyValue(`--${name}`).trim())
    return colours.get(name)
  }
  const styles = getComputedStyle(document.documentElement)
  const colours = new Map()
  const hatches = new Map()

  /** Patterns keep states distinct in black-and-white print. `pale` is drawn on the page's background. */
  function hatch(context, name, kind) {
    const key = `${name} ${kind}`
    if (!hatches.has(key)) {
      const tile = document.createElement('canvas')
      tile.width = tile.height = 8
      const pen = tile.getContext('2d')
      pen.fillStyle = colour(kind === 'pale' ? 'paper' : name)
      pen.fillRect(0, 0, 8, 8)
      pen.strokeStyle = colour(kind === 'pale' ? name : 'paper')
      pen.globalAlpha = kind === 'pale' ? 1 : 0.5
      pen.lineWidth = kind === 'pale' ? 2 : 1.6
      pen.beginPath()
      for (const shift of [-8, 0, 8]) {
        pen.moveTo(shift, kind === 'pale' ? 8 : 0)
        pen.lineTo(shift + 8, kind === 'pale' ? 0 : 8)
      }
      pen.stroke()
      hatches.set(key, context.createPattern(tile, 'repeat'))
    }
    return hatches.get(key)
  }

  const plain = new Set(['active', 'standby', 'good', 'node0'])
  const pale = new Set(['down', 'bad'])
  function fillOf(context, style) {
    const [base] = style.split('+')
    if (plain.has(base)) return colour(base)
    if (pale.has(base)) return hatch(context, base, 'pale')
    return hatch(context, base.startsWith('node') ? `node${Number(base.slice(4)) % 6}` : base, 'dark')
  }

  /** Index of the first element that is not less than the value. */
  function lowerBound(sorted, value, at = element => element) {
    let low = 0
    let high = sorted.length
    while (low < high) {
      const middle = (low + high) >> 1
      if (at(sorted[middle]) < value) low = middle + 1
      else high = middle
    }
    return low
  }

  const sayMs = ms =>
    Math.abs(ms) < 1000
      ? `${Number(ms.toFixed(ms < 10 ? 2 : 0))} ms`
      : `${(ms / 1000).toFixed(Math.abs(ms) < 10_000 ? 3 : 2)} s`
  /** Seconds since the run's start, as everywhere in the report. */
  const sayMoment = (ms, stepMs) =>
    `${(ms / 1000).toFixed(stepMs >= 1000 ? 0 : stepMs >= 100 ? 1 : stepMs >= 10 ? 2 : 3)} s`

  function lanesOf(scenario) {
    return [
      { kind: 'stages', label: 'Stage', height: 20 },
      { kind: 'steps', label: 'Assertions', height: 16 },
      ...scenario.faults.map(fault => ({ kind: 'fault', label: fault.title, height: 20, fault })),
      ...rows.map((row, index) =>
        row.strip
          ? { kind: 'strip', label: row.label, height: 50, strip: row.strip, row: index }
          : { kind: 'band', label: row.label, thin: row.thin, height: row.thin ? 9 : 18, stretches: row.stretches },
      ),
      ...made.map(ops => ({ kind: 'made', label: `${ops.things} per second`, height: 42, ops })),
    ]
  }

  const gap = 7
  const axis = 24
  /** on a narrow page, each label is above its lane */
  const labelHeight = 15
  const narrow = 640

  class Timeline {
    constructor(figure, scenario) {
      this.scenario = scenario
      this.figure = figure
      this.canvas = figure.querySelector('canvas')
      this.readout = figure.querySelector('.readout')
      this.lanes = lanesOf(scenario)
      this.view = [scenario.from, scenario.to]
      this.cursor = undefined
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
      this.redraw()
      this.updateReadout()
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
        } else this.point(this.timeAt(at(event)))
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
          this.point((this.cursor ?? this.view[0]) + (steps[event.key] * span) / (event.shiftKey ? 20 : 200), true)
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
          else if (what === 'outage') {
            const { from, to } = this.scenario.outages[Number(index)]
            const slack = Math.max(200, (to - from) * 0.35)
            this.show(from - slack, to + slack)
          } else this.show(this.scenario.from, this.scenario.to)
        }),
      )
    }

    gutter() {
      return this.width < narrow ? 0 : 200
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

    /** Moves the cursor. With `follow`, the view scrolls to keep it visible. */
    point(t, follow = false) {
      this.cursor = Math.min(Math.max(t, this.scenario.from), this.scenario.to)
      if (follow && (this.cursor < this.view[0] || this.cursor > this.view[1])) {
        const half = (this.view[1] - this.view[0]) / 2
        this.show(this.cursor - half, this.cursor + half)
      }
      this.updateReadout()
      this.redraw()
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
      if (next !== undefined) this.point(next, true)
    }

    redraw() {
      if (this.pending || !this.visible) return
      this.pending = true
      requestAnimationFrame(() => {
        this.pending = false
        this.draw()
      })
    }

    draw(width = this.canvas.clientWidth, ratio = window.devicePixelRatio || 1) {
      if (width === 0) return
      this.layOut(width)
      const plot = { x: this.gutter(), width: this.plotWidth() }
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
        if (lane.kind === 'strip' || lane.kind === 'made') {
          context.fillStyle = colour('ground')
          context.fillRect(plot.x, lane.y, plot.width, lane.height)
        }
        this[`draw_${lane.kind}`](context, lane, lane.y)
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
        ) ?? 500_000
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
        if (end - start > 34)
          context.fillText(fit(context, stage, end - start - 8), start + 5, y + lane.height / 2 + 0.5)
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

    draw_fault(context, { fault, height }, y) {
      const { requested, proven, healed, provenHealed } = fault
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
        context.fillStyle = colour('on-dark')
        context.fillText(
          fit(context, `in effect ${sayMs((healed ?? end) - proven)}`, to - from - 10),
          from + 6,
          y + height / 2 + 0.5,
        )
      }
    }

    /**
     * Draws samples as dots if there is room. Otherwise each pixel column spans its fastest to its slowest sample, and
     * is red if any failed.
     */
    draw_strip(context, { strip, height }, y) {
      const { t, took, code } = strip
      const first = Math.max(0, lowerBound(t, this.view[0] * tick) - 1)
      const last = Math.min(t.length, lowerBound(t, this.view[1] * tick) + 1)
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
          const x = this.x(t[index] / tick)
          if (code[index]) {
            context.fillStyle = colour('bad')
            context.fillRect(x - pitch / 2, y, pitch, height)
          } else {
            context.fillStyle = colour('looked')
            context.fillRect(x - pitch / 2, y, pitch, height)
            context.fillStyle = colour('answers')
            context.fillRect(x - 1.5, level(took[index] / tick) - 1.5, 3, 3)
          }
        }
      } else {
        const columns = Math.ceil(this.plotWidth()) + 1
        const fastest = new Float32Array(columns).fill(Infinity)
        const slowest = new Float32Array(columns)
        const failed = new Uint16Array(columns)
        const count = new Uint16Array(columns)
        const scale = this.plotWidth() / ((this.view[1] - this.view[0]) * tick)
        const start = this.view[0] * tick
        for (let index = first; index < last; index += 1) {
          const pixel = Math.floor((t[index] - start) * scale)
          if (pixel < 0 || pixel >= columns) continue
          count[pixel] += 1
          if (code[index]) failed[pixel] += 1
          else {
            const ms = took[index] / tick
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
      context.font = fontOf(9)
      for (const ms of [1, 100]) {
        context.fillStyle = colour('muted')
        context.globalAlpha = 0.25
        context.fillRect(this.gutter(), level(ms), this.plotWidth(), 1)
        context.globalAlpha = 1
        const text = `${ms} ms`
        const x = this.gutter() + this.plotWidth() - context.measureText(text).width - 4
        this.drawTag(context, text, x, level(ms), { height: 10, ink: 'muted' })
      }
      context.font = fontOf(11)
    }

    /** Draws text on its own background, so that it is readable over anything. */
    drawTag(context, text, x, middle, { height, ink = 'ink' }) {
      context.fillStyle = colour('paper')
      context.globalAlpha = 0.87
      context.fillRect(x, middle - height / 2, context.measureText(text).width + 6, height)
      context.globalAlpha = 1
      context.fillStyle = colour(ink)
      context.fillText(text, x + 3, middle + 0.5)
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
        if (base === 'standby' || !plain.has(base)) this.drawTag(context, label, x + 3, middle, { height: height - 6 })
        else {
          context.fillStyle = colour('on-dark')
          context.fillText(label, x + 6, middle + 0.5)
        }
      }
    }

    draw_made(context, { ops, height }, y) {
      const span = this.view[1] - this.view[0]
      const width = [100, 200, 500, 1000, 2000, 5000, 10_000].find(ms => (ms / span) * this.plotWidth() >= 5) ?? 30_000
      const start = Math.floor(this.view[0] / width) * width
      const bins = Math.ceil((this.view[1] - start) / width) + 1
      const count = times => {
        const counts = new Float32Array(bins)
        for (
          let index = lowerBound(times, start * tick);
          index < times.length && times[index] < this.view[1] * tick;
          index += 1
        )
          counts[Math.floor((times[index] / tick - start) / width)] += 1000 / width
        return counts
      }
      const series = madeStyles.map(([phase, fill]) => [count(ops[phase]), fill(context)])
      const highest = Math.max(
        1,
        ...Array.from({ length: bins }, (_, bin) => series.reduce((sum, [counts]) => sum + counts[bin], 0)),
      )
      for (let bin = 0; bin < bins; bin += 1) {
        let base = y + height
        const [x, end] = [this.x(start + bin * width), this.x(start + (bin + 1) * width)]
        for (const [counts, style] of series) {
          const tall = (counts[bin] / highest) * (height - 4)
          if (tall === 0) continue
          context.fillStyle = style
          context.fillRect(x + 0.5, base - tall, Math.max(1, end - x - 1), tall)
          base -= tall
        }
      }
      context.font = fontOf(9)
      this.drawTag(context, `${Math.round(highest)} /s`, this.gutter() + this.plotWidth() - 34, y + 6, {
        height: 10,
        ink: 'muted',
      })
      context.font = fontOf(11)
    }

    /** Outages, findings, the selection and the cursor, across all lanes. */
    drawMarks(context, plot) {
      context.save()
      context.beginPath()
      context.rect(plot.x, 0, plot.width, this.height)
      context.clip()
      const strips = this.lanes.filter(({ kind }) => kind === 'strip')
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
        this.drawTag(context, text, left, stripTop + 25, { height: 15 })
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

    /** Describes what is under the cursor. */
    updateReadout() {
      const hint =
        'Point at the timeline, or focus it and use the arrow keys. Press n or p for the next or previous event.'
      const facts = this.cursor === undefined ? [['', hint]] : this.facts(this.cursor)
      this.readout.replaceChildren(
        ...facts.map(([name, text]) => {
          const item = document.createElement('div')
          const [term, detail] = [document.createElement('dt'), document.createElement('dd')]
          term.textContent = name
          detail.textContent = text
          item.append(...(name ? [term] : []), detail)
          return item
        }),
      )
    }

    facts(t) {
      const { faults, steps, stages, findings, outages } = this.scenario
      const clock = new Date(Date.parse(data.startUtc) + t).toISOString().slice(11, 23)
      const facts = [['Time', `${sayMoment(t, 1)} (${clock} UTC)`]]
      const stage = stages.find(stage => t >= stage.from && t < stage.to)
      const step = steps.findLast(step => t >= step.from && t <= step.to) ?? steps.findLast(step => step.to <= t)
      facts.push([
        'Stage',
        [stage?.stage, step && `${step.title}${step.to >= t ? '' : ' (done)'}`].filter(Boolean).join(': ') || '–',
      ])
      for (const fault of faults) {
        const phase = [
          ['heal confirmed', fault.provenHealed],
          ['healed', fault.healed],
          ['injected', fault.proven],
          ['requested', fault.requested],
        ].find(([, at]) => at !== undefined && at <= t)
        if (phase) facts.push([fault.title, `${phase[0]} ${sayMs(t - phase[1])} ago`])
      }
      let above = ''
      for (const { label, thin, strip, stretches } of rows) {
        if (!thin) above = label
        facts.push([thin ? `${above} ${label}` : label, strip ? saidIn(strip, t) : stateAt(stretches, t)])
      }
      for (const { things, ok, fail, info } of made) {
        const within = times => lowerBound(times, (t + 500) * tick) - lowerBound(times, (t - 500) * tick)
        facts.push([
          `${things} within 1 s`,
          `${within(ok)} acknowledged, ${within(fail)} refused, ${within(info)} unknown`,
        ])
      }
      const outage = outages.find(outage => t >= outage.from && t <= outage.to)
      if (outage) facts.push(['Outage', outage.text])
      findings
        .filter(finding => Math.abs(finding.t - t) < (this.view[1] - this.view[0]) / 100)
        .forEach(finding => facts.push(['Failed check', finding.text]))
      return facts
    }
  }

  const notSampled = 'no sample at this time'

  function saidIn({ t, took, code, words }, moment) {
    const after = lowerBound(t, moment * tick)
    const away = index => Math.abs(t[index] / tick - moment)
    const [near] = [after - 1, after].filter(index => index >= 0 && index < t.length).sort((a, b) => away(a) - away(b))
    if (near === undefined || away(near) > 1000) return notSampled
    return code[near] ? words[code[near]] : `responds in ${sayMs(took[near] / tick)}`
  }

  function stateAt(stretches, t) {
    return stretches.findLast(([from, to]) => t >= from && t <= to)?.[3] ?? notSampled
  }

  const madeStyles = [
    ['ok', () => colour('answers'), 'acknowledged'],
    ['fail', context => hatch(context, 'warning', 'dark'), 'refused'],
    ['info', context => hatch(context, 'bad', 'pale'), 'unknown'],
  ]

  function fontOf(size) {
    return `${size}px system-ui, sans-serif`
  }

  function penFor(canvas, width, height, ratio) {
    const pixels = [Math.round(width * ratio), Math.round(height * ratio)]
    if (canvas.width !== pixels[0] || canvas.height !== pixels[1]) [canvas.width, canvas.height] = pixels
    const context = canvas.getContext('2d')
    context.setTransform(ratio, 0, 0, ratio, 0, 0)
    context.clearRect(0, 0, width, height)
    context.font = fontOf(11)
    context.textBaseline = 'middle'
    return context
  }

  function fit(context, text, width) {
    if (width < 8) return ''
    if (context.measureText(text).width <= width) return text
    let end = text.length
    while (end > 0 && context.measureText(`${text.slice(0, end)}…`).width > width) end -= 1
    return end > 1 ? `${text.slice(0, end)}…` : ''
  }

  /** The legend's entries, each with the fill that the timeline uses. */
  function legendOf({ faults }) {
    const used = new Set(rows.flatMap(({ stretches = [] }) => stretches.flatMap(([, , style]) => style.split('+'))))
    const usual = { active: 'active', standby: 'standby', down: 'down', marked: 'marked' }
    const words = { ...usual, good: 'OK', warning: 'degraded', bad: 'no response', ...data.legend }
    return [
      ...(faults.length > 0
        ? [
            ['fault being injected', context => hatch(context, 'fault', 'pale')],
            ['fault in effect', () => colour('fault')],
            ['fault being healed', context => hatch(context, 'healed', 'pale')],
          ]
        : []),
      ...(rows.some(({ strip }) => strip)
        ? [
            ['responds (height: latency)', () => colour('looked'), 'answers'],
            ['does not respond', () => colour('bad')],
          ]
        : []),
      ...['active', 'standby', 'down', 'good', 'warning', 'bad']
        .filter(style => used.has(style))
        .map(style => [words[style], context => fillOf(context, style)]),
      ...(used.has('marked') ? [[words.marked, () => colour('active'), 'ink']] : []),
      ...(made.length > 0 ? madeStyles.map(([, fill, word]) => [word, fill]) : []),
    ]
  }

  function drawLegend({ figure, scenario }) {
    figure.querySelector('.legend').replaceChildren(
      ...legendOf(scenario).map(([words, fill, under]) => {
        const [item, swatch] = [document.createElement('li'), document.createElement('canvas')]
        const context = penFor(swatch, 26, 12, 2)
        context.fillStyle = fill(context)
        context.fillRect(0, 0, 26, 12)
        if (under) {
          context.fillStyle = colour(under)
          context.fillRect(0, 8, 26, 4)
        }
        item.append(swatch, words)
        return item
      }),
    )
  }

  const timelines = [...document.querySelectorAll('figure[data-timeline]')].map(
    figure => new Timeline(figure, data.scenarios[Number(figure.dataset.timeline)]),
  )
  timelines.forEach(drawLegend)
  const onScreen = new IntersectionObserver(
    entries =>
      entries.forEach(({ target, isIntersecting }) => {
        const timeline = timelines.find(({ figure }) => figure === target)
        timeline.visible = isIntersecting
        if (isIntersecting) timeline.redraw()
      }),
    { rootMargin: '200px' },
  )
  timelines.forEach(({ figure }) => onScreen.observe(figure))

  function recolour() {
    colours.clear()
    hatches.clear()
    timelines.forEach(timeline => {
      timeline.drawnFor = ''
      drawLegend(timeline)
      timeline.redraw()
    })
  }
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', recolour)

  /** For print: light theme, the whole scenario, high resolution, and every section expanded except full logs. */
  let folded = []
  addEventListener('beforeprint', () => {
    document.documentElement.classList.add('paper')
    recolour()
    folded = [...document.querySelectorAll('details:not([open], .step.none)')]
    folded.forEach(fold => {
      fold.open = true
    })
    timelines.forEach(timeline => {
      timeline.view = [timeline.scenario.from, timeline.scenario.to]
      timeline.cursor = undefined
      timeline.draw(980, 3)
    })
  })
  addEventListener('afterprint', () => {
    document.documentElement.classList.remove('paper')
    folded.forEach(fold => {
      fold.open = false
    })
    recolour()
  })

  document.querySelectorAll('button[data-unfold]').forEach(button =>
    button.addEventListener('click', () => {
      const steps = [...button.closest('section').querySelectorAll('details.step')]
      const open = steps.some(step => !step.open)
      steps.forEach(step => {
        step.open = open
      })
      button.textContent = open ? 'Close all' : 'Open all'
    }),
  )

  /** Expands the step that a link points to. */
  const unfold = () => {
    const target = location.hash.length > 1 ? document.getElementById(decodeURIComponent(location.hash.slice(1))) : null
    for (let fold = target?.closest('details'); fold; fold = fold.parentElement?.closest('details')) fold.open = true
    target?.scrollIntoView()
  }
  addEventListener('hashchange', unfold)
  unfold()
})()
