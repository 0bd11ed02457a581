import type { Outcome } from '../../../lab/outcome'
import { isEmbedded } from '../../base/embedded'
import { pageStore } from '../../base/stores'
import { isUp } from '../lab-store'
import type { Session } from '../session'
import { shareStructure } from '../share'
import { useUi } from '../ui-state'
import { comeBackTo, engine, forgetOldRuns, playOnly } from './own-run'
import { steadily } from './steadily'
import { findRun, type KeptRun, putRun } from './storage'
import { useTask } from './task'

/**
 * How often the run is persisted. Short enough that a crash loses less than a second, even on a
 * busy computer.
 */
const EVERY_MS = 400
/** The longest that `flushRun` waits, so that the user can leave an unresponsive cluster. */
const LEAVING_MS = 500

/** The error of the latest attempt to persist the run. `failure` is undefined if it succeeded. */
export const useKeeping = pageStore<{ readonly failure?: string | undefined }>(() => ({}))

/**
 * The tail of the write queue. Writes are serialized, so that a tab that takes over a run finds all
 * of them complete.
 */
let latest: Promise<void> = Promise.resolve()
let current: RunKeeper | undefined

/**
 * Persists the session's run to IndexedDB periodically, so that it survives a reload. Returns the
 * function that stops it.
 */
export function keepRun(session: Session, id: string | undefined): () => void {
  if (isEmbedded) return () => {}
  const keeper = new RunKeeper(session, id)
  const write = () => keeper.write()
  const stop = steadily(session, EVERY_MS, write)
  // The browser may discard a background tab without any further event.
  document.addEventListener('visibilitychange', write)
  current = keeper
  return () => {
    current = undefined
    stop()
    document.removeEventListener('visibilitychange', write)
  }
}

/**
 * Persists the run's latest inputs now. Await it before leaving the cluster, temporarily or
 * permanently.
 */
export function keepNow(): Promise<void> {
  current?.write()
  return Promise.race([
    latest,
    new Promise<void>((resolve) => {
      setTimeout(resolve, LEAVING_MS)
    }),
  ])
}

class RunKeeper {
  readonly #session: Session
  readonly #id: string | undefined
  #last: KeptRun | undefined
  #outcome: Outcome | undefined
  #waits = false

  constructor(session: Session, id: string | undefined) {
    this.#session = session
    this.#id = id
    if (id !== undefined) latest = latest.then(() => playOnly(id))
  }

  write(): void {
    if (this.#waits) return
    this.#waits = true
    latest = latest.then(async () => {
      this.#waits = false
      if (this.#session.ended.aborted) return
      try {
        await this.#write()
        useKeeping.setState({ failure: undefined })
      } catch (error) {
        if (!this.#session.ended.aborted) useKeeping.setState({ failure: String(error) })
      }
    })
  }

  async #write(): Promise<void> {
    const { engine: client, lab, spec } = this.#session
    const id = this.#id
    if (id === undefined) throw new Error('this browser lets pages keep nothing')
    // A resumed run is already stored up to its last write: append only the inputs after that.
    this.#last ??= await findRun(id)
    const before = this.#last
    if (before) comeBackTo(id)
    if (!isUp(lab.get())) return
    const { inputs, time, objects, state } = await client.lab.run(before?.inputs ?? 0)
    const outcome = shareStructure(this.#outcome, { objects, state })
    const { selection } = useUi.getState()
    const note = useTask.getState().note || undefined
    const isSame = before && inputs.length === 0 && before.time === time
    if (isSame && before.selection === selection && before.note === note) return
    const run: KeptRun = {
      id,
      engine,
      spec,
      time,
      selection,
      note,
      savedAtMs: Date.now(),
      pieces: (before?.pieces ?? 0) + (inputs.length > 0 ? 1 : 0),
      inputs: (before?.inputs ?? 0) + inputs.length,
    }
    await putRun(run, {
      inputs,
      ...(outcome.objects === this.#outcome?.objects ? {} : { objects }),
      ...(outcome.state === this.#outcome?.state ? {} : { state }),
    })
    this.#last = run
    this.#outcome = outcome
    comeBackTo(id)
    if (!before) await forgetOldRuns()
  }
}
