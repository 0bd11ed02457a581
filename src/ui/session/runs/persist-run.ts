import type { RunOutcome } from '#engine/lab/runs/outcome'
import { canWriteSettings } from '../../base/saved-data'
import { isUp } from '../engine/lab-store'
import type { Page } from '../owners/page'
import type { Run } from '../owners/run'
import type { Session } from '../owners/session'
import { pageStore, perRun } from '../owners/stores'
import { shareStructure } from '../sources/structural-sharing'
import { workshopStore } from '../teaching/open-workshop'
import { spoilersOf } from '../teaching/spoilers'
import { uiStore } from '../view/ui-state'
import { lossStore, saveOpenWork } from './open-work'
import { setReliableInterval } from './reliable-interval'
import { findListedRun, putRun, type StoredRun, setRunName } from './storage'
import { pruneOldRuns, releaseOtherRuns, setTabRunId } from './tab-run'
import { taskStore } from './task'
import { THIS_BUILD } from './this-build'
import { workerCountOf } from './worker-count'

/**
 * How often the run is persisted. Short enough that a crash loses less than a second, even on a
 * busy computer.
 */
const PERSIST_INTERVAL_MS = 400
/** How often the page checks that its work is still stored. */
const CHECK_INTERVAL_MS = 2000
/** The longest that `flushRun` waits, so that the user can leave an unresponsive cluster. */
const FLUSH_TIMEOUT_MS = 500

/** The error of the latest attempt to persist the run. `failure` is undefined if it succeeded. */
export const persistenceStatusStore = pageStore<{ readonly failure?: string | undefined }>(
  () => ({}),
)

/**
 * The tail of the write queue. Writes are serialized, so that a tab that takes over a run finds all
 * of them complete.
 */
let writeQueue: Promise<void> = Promise.resolve()

/** A run's `persister` is undefined until `persistRun`, and so always in the player. */
const persistenceOf = perRun<{ persister?: RunPersister }>(() => ({}))

/** Persists a run's present to IndexedDB periodically until it closes, so that it survives a reload. */
export function persistRun(run: Run): void {
  const { present } = run
  const persister = new RunPersister(run)
  const write = () => persister.write()
  persistenceOf(run).persister = persister
  if (run.start.isPreviousLost) lossStore(run.page).setState({ lost: 'run' })
  present.onClose(setReliableInterval(present, PERSIST_INTERVAL_MS, write))
  // Persist the run when the tab is hidden, because the browser may discard a background tab
  // without any further event.
  document.addEventListener('visibilitychange', write, { signal: present.ended })
}

/**
 * Persists the run's latest inputs now. Await it before leaving the cluster, temporarily or
 * permanently.
 */
export function flushRun(page: Page): Promise<void> {
  persistenceOf(page.run).persister?.write()
  return Promise.race([
    writeQueue,
    new Promise<void>((resolve) => {
      setTimeout(resolve, FLUSH_TIMEOUT_MS)
    }),
  ])
}

class RunPersister {
  readonly #run: Run
  readonly #session: Session
  readonly #id: string | undefined
  #hasSettings = false
  #last: StoredRun | undefined
  #outcome: RunOutcome | undefined
  #name: string | undefined
  #checkedAtMs = 0
  #isOpenWorkStored = true
  #isQueued = false

  constructor(run: Run) {
    const { id } = run.start
    this.#run = run
    this.#session = run.present
    this.#id = id
    if (id !== undefined) writeQueue = writeQueue.then(() => releaseOtherRuns(id))
  }

  write(): void {
    if (this.#isQueued) return
    this.#isQueued = true
    writeQueue = writeQueue.then(async () => {
      this.#isQueued = false
      if (this.#session.ended.aborted) return
      try {
        const isNew = this.#last === undefined
        // The run comes first, so that it is stored even if the other kinds of storage are blocked.
        await this.#write()
        const isTabRun = !this.#last || setTabRunId(this.#last.id)
        // This run is stored even if the old ones can't be deleted.
        if (this.#last && isNew) await pruneOldRuns().catch(() => {})
        if (!isTabRun) throw new Error('sessionStorage is blocked or full')
        this.#hasSettings ||= canWriteSettings()
        if (!this.#hasSettings) throw new Error('localStorage is blocked or full')
        if (!this.#isOpenWorkStored) throw new Error('storage is full')
        persistenceStatusStore(this.#session.page).setState({ failure: undefined })
      } catch (error) {
        if (!this.#session.ended.aborted)
          persistenceStatusStore(this.#session.page).setState({ failure: String(error) })
      }
    })
  }

  /** Compares memory with the database (SW4). A run that is gone is written again whole. */
  async #check(id: string): Promise<void> {
    const stored = await findListedRun(id)
    this.#checkedAtMs = Date.now()
    // A resumed run is already stored up to its last write: append only the inputs after that.
    this.#last = stored && (this.#last ?? stored)
    if (stored) this.#name = stored.name
    else this.#outcome = undefined
    this.#isOpenWorkStored = await saveOpenWork(this.#session.page)
    if (!stored && this.#name) await setRunName(id, this.#name)
  }

  async #write(): Promise<void> {
    const { engine: client, lab, spec } = this.#session
    const id = this.#id
    if (id === undefined) throw new Error('this browser lets pages keep nothing')
    if (!this.#last || Math.abs(Date.now() - this.#checkedAtMs) >= CHECK_INTERVAL_MS)
      await this.#check(id)
    const before = this.#last
    if (!isUp(lab.get())) return
    // It is read first, so that it never counts a script whose input isn't stored.
    const workshop = workshopStore(this.#run).getState().progress
    const { inputs, time, traceHash, objects, state } = await client.lab.run(before?.inputs ?? 0)
    const outcome = shareStructure(this.#outcome, { objects, state })
    const { selection } = uiStore(this.#run).getState()
    const note = taskStore(this.#run).getState().note || undefined
    const { isExercise, startEndedAt } = spoilersOf(this.#session.page)
    const exerciseFrom = isExercise ? startEndedAt : undefined
    const isSame = before && inputs.length === 0 && before.time === time
    const isSameTask = before?.note === note && before?.exerciseFrom === exerciseFrom
    if (isSame && isSameTask && before.selection === selection && before.workshop === workshop)
      return
    const run: StoredRun = {
      id,
      ...THIS_BUILD,
      spec,
      workers: workerCountOf(this.#session),
      time,
      traceHash,
      selection,
      note,
      exerciseFrom,
      ...(workshop && { workshop }),
      savedAtMs: Date.now(),
      pieces: (before?.pieces ?? 0) + (inputs.length > 0 ? 1 : 0),
      inputs: (before?.inputs ?? 0) + inputs.length,
    }
    const isWritten = await putRun(run, {
      inputs,
      isPartial: before !== undefined,
      copy: before ? undefined : this.#run.start.copy,
      ...(outcome.objects === this.#outcome?.objects ? {} : { objects }),
      ...(outcome.state === this.#outcome?.state ? {} : { state }),
    })
    if (!isWritten) return this.#check(id).then(() => this.#write())
    this.#last = run
    this.#outcome = outcome
  }
}
