// Decides which run a tab starts with, and holds the lock that makes the tab its only writer.
import type { Outcome } from '../../../lab/outcome'
import { type Past, withoutHistory } from '../../../lab/run'
import { type ClusterSpec, defaultSpec, newCluster } from '../../../lab/spec'
import { isEmbedded } from '../../base/embedded'
import { randomUuid } from '../../base/random-uuid'
import { readSetting } from '../../base/settings'
import type { Arrangement } from '../arrangement-state'
import type { Subject } from '../ui-state'
import { lockManager } from './locks'
import { allRuns, findRun, forgetRun, type KeptRun, outcomeOf, pastOf, toldOf } from './storage'

/** Everything needed to start a run in a tab: a new cluster, or a recorded run to replay. */
export interface Beginning {
  readonly spec: ClusterSpec
  /** The id under which this tab persists the run. Undefined if the run is not persisted. */
  readonly id: string | undefined
  readonly past?: Past | undefined
  readonly speed?: number | 'max' | undefined
  readonly selection?: Subject | undefined
  /** The task or note from the shared link that the run came from. */
  readonly note?: string | undefined
  /** The run's timeline captions so far. Untyped, because their type belongs to a higher layer. */
  readonly told?: readonly unknown[] | undefined
  /** The run's final objects and state, for restoring it without replaying its history. */
  readonly outcome?: Outcome | undefined
  /** Whether `past` restores only the outcome, without the inputs that led to it. */
  readonly isHistorySkipped?: boolean
  /** The editor tabs from a shared link or a run file. */
  readonly texts?: readonly { readonly name: string; readonly text: string }[] | undefined
  /** The tabs of `texts` that the editor had no room for. */
  readonly unopenedTabs?: readonly { readonly name: string }[] | undefined
  readonly arrangement?: Arrangement | undefined
}

/** The `sessionStorage` key for the id of this tab's run. Also the prefix of lock names. */
const NAME = 'kubarium.run'
/** The `sessionStorage` key for the name of this tab's engine worker. */
const ENGINE_NAME = 'kubarium.engine'
/** How long a reloaded page waits for the previous page to release the run's lock. */
const RELOAD_MS = 3000
/**
 * If browser storage does not respond within this time, the page starts a new, unpersisted cluster.
 */
const STORAGE_MS = 10_000
/** How many unnamed runs are retained, across all tabs. */
const NAMELESS_MAX = 12

export const engine = import.meta.env.KUBARIUM_ENGINE

const wantedSpec = (): ClusterSpec => ({
  ...defaultSpec,
  ...readSetting<Partial<ClusterSpec>>('spec', newCluster),
})

/**
 * The start of a new cluster for a tab without a previous run. It is synchronous, so the engine can
 * boot without waiting for IndexedDB. Undefined if the tab has a run to resume, or `sessionStorage`
 * is unavailable.
 */
export function newBeginning(): Beginning | undefined {
  try {
    if (sessionStorage.getItem(NAME) !== null) return undefined
    return { spec: wantedSpec(), id: randomUuid() }
  } catch {
    return undefined
  }
}

/**
 * Determines the run that this tab starts with. The run's id is in `sessionStorage`, so it survives
 * a reload, and a duplicated tab inherits it.
 */
export async function beginning(anew = newBeginning()): Promise<Beginning> {
  const spec = wantedSpec()
  const without = new Promise<Beginning>((resolve) => {
    setTimeout(resolve, STORAGE_MS, { spec, id: undefined })
  })
  const begun = anew ? claimed(anew) : rememberedRun(spec)
  return Promise.race([begun.catch(() => ({ spec, id: undefined })), without])
}

async function claimed(begun: Beginning): Promise<Beginning> {
  const isOwn = begun.id !== undefined && (await claim(begun.id, 0))
  return isOwn ? begun : { ...begun, id: undefined }
}

async function rememberedRun(spec: ClusterSpec): Promise<Beginning> {
  const id = sessionStorage.getItem(NAME)
  // Lock before reading, so that the page from before the reload has finished its writes.
  const isOwn = id !== null && (await claim(id, isReload() ? RELOAD_MS : 0))
  return (id && (await beginningOf(id, isOwn))) || { spec, id: await newRun() }
}

async function beginningOf(id: string, isOwn: boolean): Promise<Beginning | undefined> {
  const run = await findRun(id)
  if (!run) return undefined
  const { selection, note } = run
  // A spec field that was added after the run was stored gets its default.
  const spec = { ...defaultSpec, ...run.spec }
  const [outcome, past] = await Promise.all([outcomeOf(id), pastOf(run)])
  const begun = { spec, past, speed: past && speedOf(past), selection, outcome, note }
  // Continue under a new id, so that the stored original is never overwritten.
  if (!past) return skipped({ ...begun, id: await newRun() })
  if (run.engine !== engine) return adapted({ ...begun, id: await newRun() })
  return { ...begun, id: isOwn ? id : await newRun(), told: await toldOf(id) }
}

/**
 * Adds a restore target to a run that another engine version recorded, whose replay may diverge.
 */
export function adapted(begun: Beginning): Beginning {
  const { past = noPast } = begun
  return { ...begun, past: { ...past, restore: targetOf(begun) } }
}

/**
 * Changes a run's start so that only its final state is restored, without replaying its history.
 */
export function skipped(begun: Beginning): Beginning {
  const past = withoutHistory(begun.past ?? noPast, targetOf(begun))
  return { ...begun, past, told: undefined, outcome: undefined, isHistorySkipped: true }
}

const noPast: Past = { inputs: [], time: 0 }

function targetOf({ outcome = { objects: [] }, note = '', selection }: Beginning) {
  return { ...outcome, mentions: `${note} ${selection?.key ?? ''}` }
}

/** The last clock speed that a run's inputs set. Undefined if they set none. */
export function speedOf({ inputs }: Past): number | 'max' | undefined {
  return inputs
    .flatMap((input) =>
      'command' in input && input.command.type === 'speed' ? [input.command.speed] : [],
    )
    .at(-1)
}

/** Only the first engine of a page load may reattach to the worker from before a reload. */
let isFirstEngine = true

/** The name of the engine worker for a run in this tab. Undefined if the run is not persisted. */
export function engineOf(id: string | undefined): string | undefined {
  if (id === undefined) return undefined
  const left = isFirstEngine ? sessionStorage.getItem(ENGINE_NAME) : null
  isFirstEngine = false
  const name = left?.startsWith(id) ? left : `${id} ${randomUuid()}`
  sessionStorage.setItem(ENGINE_NAME, name)
  return name
}

/** Generates and locks the id for a new run. Undefined if this page can't persist runs. */
export async function newRun(): Promise<string | undefined> {
  if (isEmbedded) return undefined
  try {
    const id = randomUuid()
    return (await claim(id, 0)) ? id : undefined
  } catch {
    return undefined
  }
}

/**
 * Locks and loads a stored run, to resume it in this tab. Undefined if another tab holds it or it
 * was deleted.
 */
export async function takeRun(id: string): Promise<Beginning | undefined> {
  const next = (await claim(id, 0)) ? await beginningOf(id, true) : undefined
  if (!next) held.get(id)?.()
  return next
}

/** Releases this tab's locks on all runs except `id`, so that other tabs can open them. */
export function playOnly(id: string): void {
  for (const [other, letGo] of held) if (other !== id) letGo()
}

/** Records the run that this tab resumes after a reload. */
export function comeBackTo(id: string): void {
  sessionStorage.setItem(NAME, id)
}

/** Deletes the oldest unnamed runs beyond `UNNAMED_RUNS_MAX`. Named runs are never pruned. */
export async function forgetOldRuns(): Promise<void> {
  const nameless = (await allRuns()).filter(({ name }) => name === undefined)
  for (const run of nameless.slice(NAMELESS_MAX)) await forgetUnplayed(run)
}

/** Deletes every stored run that is not open in a tab. */
export async function forgetOtherRuns(): Promise<void> {
  for (const run of await allRuns()) await forgetUnplayed(run)
}

/**
 * Deletes a stored run, unless it is open in a tab or was saved again since `run` was read. Returns
 * whether it was deleted.
 */
export function forgetUnplayed(run: KeptRun): Promise<boolean> {
  return lockManager().request(lockOf(run.id), { ifAvailable: true }, async (lock) => {
    if (!lock || (await findRun(run.id))?.savedAtMs !== run.savedAtMs) return false
    await forgetRun(run)
    return true
  })
}

/** The ids of the runs that are open in any tab, including this one. */
export async function playedRuns(): Promise<ReadonlySet<string>> {
  const { held = [] } = await lockManager().query()
  const prefix = lockOf('')
  const names = held.map(({ name = '' }) => name).filter((name) => name.startsWith(prefix))
  return new Set(names.map((name) => name.slice(prefix.length)))
}

function isReload(): boolean {
  const [entry] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  return entry?.type === 'reload'
}

const lockOf = (id: string) => `${NAME}.${id}`

/** The release function of each run lock that this tab holds, by run id. */
const held = new Map<string, () => void>()

/**
 * Tries to acquire a run's lock, which makes this tab its only writer. The tab holds the lock until
 * it closes or switches to another run.
 */
function claim(id: string, waitMs: number): Promise<boolean> {
  if (held.has(id)) return Promise.resolve(true)
  const options = waitMs > 0 ? { signal: AbortSignal.timeout(waitMs) } : { ifAvailable: true }
  return new Promise((resolve) => {
    const end = lockManager().request(lockOf(id), options, (lock) => {
      resolve(lock !== null)
      if (!lock) return undefined
      return new Promise<void>((done) => {
        held.set(id, () => {
          held.delete(id)
          done()
        })
      })
    })
    end.catch(() => resolve(false))
  })
}
