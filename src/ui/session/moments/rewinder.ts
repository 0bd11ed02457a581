import { type Caption, isNews } from '#engine/lab/explanations/caption'
import type { Moment } from '#engine/lab/runs/moment'
import type { StartEngine } from '#hosts/worker/client'
import type { Run } from '../owners/run'
import type { Session } from '../owners/session'
import { BaseSource } from '../sources/mutable-source'
import { spoilersOf } from '../teaching/spoilers'
import { openMoment } from './recorded-session'

interface RewinderState {
  /** The caption that the user has stepped to. Undefined in the present. */
  readonly caption?: Caption | undefined
  readonly canStepBack: boolean
}

/**
 * Shows the recorded moments of a player's run. An input at such a moment makes it the present. At most
 * two engines run at a time.
 */
export class Rewinder extends BaseSource {
  readonly run: Run
  #state: RewinderState = { canStepBack: false }
  #queue: Promise<unknown> = Promise.resolve()
  #backCount = 0

  constructor(run: Run) {
    super()
    this.run = run
    this.#trackCaptions(run.present)
  }

  readonly get = (): RewinderState => this.#state

  /** Moves by one caption, if the engine records them. Beyond the last, it runs the clock. */
  stepCaption(direction: -1 | 1): Promise<void> {
    if (direction < 0) this.run.present.engine.lab.cancel()
    const backCount = direction < 0 ? ++this.#backCount : this.#backCount
    return this.#enqueue(async () => {
      const { page, shown: session, present } = this.run
      const { lab } = present.engine
      if (direction > 0 && session === present) {
        // Back also cancels the searches for a caption that are still queued.
        if (backCount !== this.#backCount) return
        return void (await lab.command([{ type: 'step', to: 'caption' }]))
      }
      const { startEndedAt } = spoilersOf(page)
      // The present stands for the last caption.
      const times = (await lab.recordedTimes()).filter((at) => at >= startEndedAt).slice(0, -1)
      const from = session === present ? times.length : times.indexOf(session.lab.get()!.time)
      const to = from + direction
      if (to < 0) return this.#set({ canStepBack: false })
      const moment = to < times.length ? await lab.moment(times[to]) : undefined
      this.run.shown = moment ? await this.#open(moment) : present
      this.#set({
        caption: moment?.captions.findLast(isNews),
        canStepBack: to > 0,
      })
    })
  }

  readonly #startRecordingEngine: StartEngine = (spec, options) => {
    const engine = this.run.page.startEngine(spec, options)
    engine.lab.record({ captions: true })
    return engine
  }

  #enqueue(move: () => Promise<void>): Promise<void> {
    const done = this.#queue.then(() => {
      // The present may still be catching up, so the move doesn't wait for the pause.
      this.run.present.engine.lab.command([{ type: 'speed', speed: 0 }]).catch(() => [])
      // A call fails if its engine has closed or crashed, and `onFailure` reports a crash.
      return move().catch(() => {})
    })
    this.#queue = done
    return done
  }

  async #open(moment: Moment): Promise<Session> {
    const session = await openMoment(this.run.page, moment, this.#startRecordingEngine)
    session.recording.onInput = () => {
      if (this.run.present === session) return
      this.run.continueFromShown(undefined)
      this.#set({ caption: undefined })
      this.#trackCaptions(session)
    }
    return session
  }

  #trackCaptions(present: Session): void {
    present.engine.lab.subscribeCaptions((captions) => {
      if (this.run.shown !== present || this.#state.canStepBack) return
      if (captions.filter(isNews).length > 1) this.#set({ canStepBack: true })
    })
  }

  #set(changes: Partial<RewinderState>): void {
    this.#state = { ...this.#state, ...changes }
    this.notify()
  }
}
