// @ts-check
// The time that the page shows: the present during a run, or any earlier time, played at any speed.

/** The live view lags by this many ms, so that the latest events have arrived. */
const lagMs = 400

export class Clock {
  /** whether it follows the run live */
  live = false
  playing = false
  speed = 1
  #t = 0
  #at = performance.now()
  /** the run's time when this page's clock started */
  #offset = 0
  lasts = false
  endT = 0

  /** Takes the time from the server. @param {{ t: number, lasts: boolean }} state */
  hear({ t, lasts }) {
    const offset = t - performance.now()
    this.#offset = Math.abs(offset - this.#offset) > 2000 ? offset : Math.max(offset, this.#offset)
    this.lasts = lasts
    if (lasts) return
    this.endT = Math.max(this.endT, t)
    this.live = false
  }

  get nowT() {
    return this.lasts ? performance.now() + this.#offset - lagMs : this.endT
  }

  get t() {
    const at = performance.now()
    if (this.live) this.#t = this.nowT
    else if (this.playing) this.#t += (at - this.#at) * this.speed
    this.#at = at
    if (this.#t >= this.nowT) {
      this.#t = this.nowT
      if (this.lasts) this.live = true
      else this.playing = false
    }
    return Math.max(0, this.#t)
  }

  /** Jumps to the end, and follows the run if it is still going. */
  keepUp() {
    this.seek(this.nowT)
    this.live = this.lasts
  }

  /** @param {number} t */
  seek(t) {
    this.live = false
    this.#t = Math.min(Math.max(0, t), this.nowT)
    this.#at = performance.now()
  }

  toggle() {
    if (!this.lasts && !this.playing && this.t >= this.nowT) this.seek(0)
    this.playing = !this.playing && !this.live
    this.live = false
  }
}
