import type { StartEngine } from '../../../hosts/engine/client'
import { type Caption, isNews } from '../../../lab/caption'
import type { Moment } from '../../../lab/moment'
import { BaseSource } from '../mutable-source'
import type { Session } from '../session'
import { useSpoilers } from '../spoilers'
import { openMoment, type RecordedSession } from './recorded-session'

interface RewinderState {
  /** The session on the stage. */
  readonly session: RecordedSession
  /** The end of the run. An input at an earlier moment makes that moment's session the present. */
  readonly present: Session
  /** The caption that the user has stepped to. Undefined in the present. */
  readonly caption?: Caption | undefined
  readonly canStepBack: boolean
}

/** Holds a player's run, and shows its recorded moments. At most two engines run at a time. */
export class Rewinder extends BaseSource {
  readonly #startEngine: StartEngine
  #state: RewinderState
  #queue: Promise<unknown> = Promise.resolve()
  #backCount = 0

  constructor(session: Session, startEngine: StartEngine) {
    super()
    this.#startEngine = startEngine
    this.#state = { session, present: session, canStepBack: false }
    this.#trackCaptions(session)
  }

  readonly get = (): RewinderState => this.#state

  /** Pauses the present, and shows a moment. */
  show(moment: Moment): Promise<void> {
    return this.#enqueue(async () =>
      this.#set({ session: await this.#open(moment, this.#startEngine) }),
    )
  }

  /** Moves by one caption, if the engine records them. Beyond the last, it runs the clock. */
  stepCaption(direction: -1 | 1): Promise<void> {
    if (direction < 0) this.#state.present.engine.lab.cancel()
    const backCount = direction < 0 ? ++this.#backCount : this.#backCount
    return this.#enqueue(async () => {
      const { session, present } = this.#state
      const { lab } = present.engine
      if (direction > 0 && session === present) {
        // Back also cancels the searches for a caption that are still queued.
        if (backCount !== this.#backCount) return
        return void (await lab.command([{ type: 'step', to: 'caption' }]))
      }
      const { startEndedAt } = useSpoilers.getState()
      // The present stands for the last caption.
      const times = (await lab.recordedTimes()).filter((at) => at >= startEndedAt).slice(0, -1)
      const from = session === present ? times.length : times.indexOf(session.lab.get()!.time)
      const to = from + direction
      if (to < 0) return this.#set({ canStepBack: false })
      const moment = to < times.length ? await lab.moment(times[to]) : undefined
      this.#set({
        session: moment ? await this.#open(moment, this.#startRecordingEngine) : present,
        caption: moment?.captions.findLast(isNews),
        canStepBack: to > 0,
      })
    })
  }

  close(): void {
    this.#state.session.close()
    this.#state.present.close()
  }

  readonly #startRecordingEngine: StartEngine = (spec, options) => {
    const engine = this.#startEngine(spec, options)
    engine.lab.record({ captions: true })
    return engine
  }

  #enqueue(move: () => Promise<void>): Promise<void> {
    const done = this.#queue.then(() => {
      // The present may still be catching up, so the move doesn't wait for the pause.
      this.#state.present.engine.lab.command([{ type: 'speed', speed: 0 }]).catch(() => [])
      // A call fails if its engine has closed or crashed, and `onFailure` reports a crash.
      return move().catch(() => {})
    })
    this.#queue = done
    return done
  }

  async #open(moment: Moment, startEngine: StartEngine): Promise<Session> {
    const session = await openMoment(moment, startEngine)
    if (this.#state.present.ended.aborted) session.close()
    session.recording.onInput = () => {
      if (this.#state.present === session) return
      this.#set({ present: session, caption: undefined })
      this.#trackCaptions(session)
    }
    return session
  }

  #trackCaptions(present: Session): void {
    present.engine.lab.subscribeCaptions((captions) => {
      const { session, canStepBack } = this.#state
      if (session !== present || canStepBack) return
      if (captions.filter(isNews).length > 1) this.#set({ canStepBack: true })
    })
  }

  #set(changes: Partial<RewinderState>): void {
    const { session, present } = this.#state
    this.#state = { ...this.#state, ...changes }
    for (const old of [session, present]) {
      if (old !== this.#state.session && old !== this.#state.present) old.close()
    }
    this.notify()
  }
}
