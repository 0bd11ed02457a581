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

/** What is older than a second is kept, on a busy computer too. */
const EVERY_MS = 400
/** Who leaves a cluster that doesn't answer waits no longer. */
const LEAVING_MS = 500

/** Why the run is not kept, as the browser says it. */
export const useKeeping = pageStore<{ readonly failure?: string | undefined }>(() => ({}))

/** Writes come one after the other: who goes on with a run finds all that was written of it. */
let latest: Promise<void> = Promise.resolve()
let current: RunKeeper | undefined

/** Writes down what the cluster goes through, so that a page that is loaded again can go on. */
export function keepRun(session: Session, id: string | undefined): () => void {
  if (isEmbedded) return () => {}
  const keeper = new RunKeeper(session, id)
  const write = () => keeper.write()
  const stop = steadily(session, EVERY_MS, write)
  // A browser may end what is in the background without another word.
  document.addEventListener('visibilitychange', write)
  current = keeper
  return () => {
    current = undefined
    stop()
    document.removeEventListener('visibilitychange', write)
  }
}

/** To be waited for by who leaves the cluster, for now or for good: what came last is kept too. */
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
    // A run that goes on is told by its own pieces: those of this page's past are there already.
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
