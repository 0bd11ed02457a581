// Decides which run a tab starts with, and holds the lock that makes the tab its only writer.

import { type RunHistory, withoutHistory } from '#engine/lab/runs/run'
import { type ClusterSpec, defaultSpec, newClusterDefaults, renewSpec } from '#engine/lab/spec/spec'
import { isEmbedded } from '../../base/modes/embedded'
import { randomUuid } from '../../base/random-uuid'
import { readSetting, storageKey, storageName } from '../../base/saved-data'
import { sessionItems } from '../../base/session-items'
import { storedLessonType } from '../teaching/open-lesson'
import { lockManager } from './locks'
import type { RunStart } from './run-start'
import {
  allRuns,
  captionsOf,
  copyRecordOf,
  deleteRun,
  findRun,
  outcomeOf,
  pastOf,
  STORAGE_TIMEOUT_MS,
  type StoredRun,
} from './storage'
import { THIS_BUILD } from './this-build'
import { workshopIdentity } from './workshop-progress'

/** Also the prefix of lock names. */
const RUN_ID_KEY = storageKey('run')
const ENGINE_NAME_KEY = storageKey('engine')
/** How long a reloaded page waits for the previous page to release the run's lock. */
const RELOAD_LOCK_TIMEOUT_MS = 3000
/** How many unnamed runs are retained, across all tabs. */
const UNNAMED_RUNS_MAX = 12

export const ENGINE_VERSION = THIS_BUILD.engine

export const savedSpec = (): ClusterSpec =>
  renewSpec({ ...defaultSpec, ...(readSetting('spec') ?? newClusterDefaults) })

/**
 * The start of a new cluster for a tab without a previous run. It is synchronous, so the engine can
 * boot without waiting for IndexedDB. Undefined if the tab has a run to resume, or `sessionStorage`
 * is unavailable.
 */
export function freshRunStart(): RunStart | undefined {
  try {
    if (sessionItems.getItem(RUN_ID_KEY) !== null) return undefined
    return { spec: savedSpec(), id: randomUuid() }
  } catch {
    return undefined
  }
}

/**
 * Determines the run that this tab starts with. The run's id is in `sessionStorage`, so it survives
 * a reload, and a duplicated tab inherits it.
 */
export async function resolveRunStart(fresh = freshRunStart()): Promise<RunStart> {
  const spec = savedSpec()
  const timeoutFallback = new Promise<RunStart>((resolve) => {
    setTimeout(resolve, STORAGE_TIMEOUT_MS, { spec, id: undefined })
  })
  const start = fresh ? claimFreshRun(fresh) : resumeTabRun(spec)
  return Promise.race([start.catch(() => ({ spec, id: undefined })), timeoutFallback])
}

async function claimFreshRun(start: RunStart): Promise<RunStart> {
  const hasLock = start.id !== undefined && (await claim(start.id, 0))
  return hasLock ? start : { ...start, id: undefined }
}

async function resumeTabRun(spec: ClusterSpec): Promise<RunStart> {
  const id = sessionItems.getItem(RUN_ID_KEY)
  // Lock before reading, so that the page from before the reload has finished its writes.
  const hasLock = id !== null && (await claim(id, isReload() ? RELOAD_LOCK_TIMEOUT_MS : 0))
  const start = id ? await loadRunStart(id, hasLock) : undefined
  // A restore repairs objects, which no result may contain. The lesson replays its attempt itself.
  const isOutdatedAttempt = start?.past?.restore && storedLessonType()
  if (start && !isOutdatedAttempt) return start
  // The attempts at a SCORM package share the tab's key, but each has its own database.
  const isPreviousLost = id !== null && !start && RUN_ID_KEY.startsWith(`${storageName}.`)
  return { spec, id: await claimNewRunId(), isPreviousLost }
}

async function loadRunStart(id: string, hasLock: boolean): Promise<RunStart | undefined> {
  const run = await findRun(id)
  if (!run) return undefined
  const { selection, note, exerciseFrom, workshop } = run
  // A spec field that was added after the run was stored gets its default.
  const spec = { ...defaultSpec, ...run.spec }
  const [outcome, past, copy] = await Promise.all([outcomeOf(id), pastOf(run), copyRecordOf(id)])
  const speed = past && lastSpeedOf(past)
  const start = { spec, past, speed, selection, outcome, note, exerciseFrom, copy, workshop }
  // Continue the run under a new id, so that the stored original is never overwritten.
  if (!past) return withHistorySkipped({ ...start, id: await claimNewRunId() })
  if (run.engine !== ENGINE_VERSION)
    return withRestoreTarget({ ...start, id: await claimNewRunId() })
  return { ...start, id: hasLock ? id : await claimNewRunId(), captions: await captionsOf(id) }
}

/**
 * Attaches the final state to restore to a run that another engine version recorded, because its
 * replay may diverge.
 */
export function withRestoreTarget(start: RunStart): RunStart {
  const { past = noPast } = start
  return { ...start, past: { ...past, restore: restoreTargetOf(start) } }
}

/**
 * Changes a run's start so that only its final state is restored, without replaying its history.
 */
export function withHistorySkipped(start: RunStart): RunStart {
  const past = withoutHistory(start.past ?? noPast, restoreTargetOf(start))
  return { ...start, past, captions: undefined, outcome: undefined, isHistorySkipped: true }
}

const noPast: RunHistory = { inputs: [], time: 0 }

function restoreTargetOf({ outcome = { objects: [] }, note = '', selection }: RunStart) {
  return { ...outcome, mentions: `${note} ${selection?.key ?? ''}` }
}

/** The last clock speed that a run's inputs set. Undefined if they set none. */
export function lastSpeedOf({ inputs }: RunHistory): number | 'max' | undefined {
  return inputs
    .flatMap((input) =>
      'command' in input && input.command.type === 'speed' ? [input.command.speed] : [],
    )
    .at(-1)
}

/** Only the first engine of a page load may reattach to the worker from before a reload. */
let isFirstEngine = true

/**
 * Stores and returns the name of a run's engine worker in this tab. Undefined if a reload couldn't find
 * the worker, because the run is not persisted or `sessionStorage` is blocked.
 */
export function engineNameFor(
  id: string | undefined,
  newName: string = randomUuid(),
): string | undefined {
  if (id === undefined) return undefined
  try {
    const previous = isFirstEngine ? sessionItems.getItem(ENGINE_NAME_KEY) : null
    isFirstEngine = false
    const name = previous?.startsWith(id) ? previous.slice(id.length + 1) : newName
    sessionItems.setItem(ENGINE_NAME_KEY, `${id} ${name}`)
    return name
  } catch {
    return undefined
  }
}

/** Generates and locks the id for a new run. Undefined if this page can't persist runs. */
export async function claimNewRunId(): Promise<string | undefined> {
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
export async function claimStoredRun(id: string): Promise<RunStart | undefined> {
  const next = (await claim(id, 0)) ? await loadRunStart(id, true) : undefined
  if (!next) held.get(id)?.()
  return next
}

/** Releases this tab's locks on all runs except `id`, so that other tabs can open them. */
export function releaseOtherRuns(id: string): void {
  for (const [other, release] of held) if (other !== id) release()
}

/** Records the run that this tab resumes after a reload. False if `sessionStorage` is blocked. */
export function setTabRunId(id: string): boolean {
  try {
    sessionItems.setItem(RUN_ID_KEY, id)
    return true
  } catch {
    return false
  }
}

/** Deletes the oldest unnamed runs beyond `UNNAMED_RUNS_MAX`. A workshop keeps its latest run (SW6). */
export async function pruneOldRuns(): Promise<void> {
  const runs = await allRuns()
  const identities = runs.map(({ workshop }) => workshop && workshopIdentity(workshop))
  const isLatest = (index: number) =>
    identities[index] && identities.indexOf(identities[index]) === index
  const unnamed = runs.filter((run, index) => run.name === undefined && !isLatest(index))
  for (const run of unnamed.slice(UNNAMED_RUNS_MAX)) await deleteRunIfUnlocked(run)
}

/** Deletes every stored run that is not open in a tab. */
export async function deleteUnlockedRuns(): Promise<void> {
  for (const run of await allRuns()) await deleteRunIfUnlocked(run)
}

/**
 * Deletes a stored run, unless it is open in a tab or was saved again since `run` was read. Returns
 * whether it was deleted.
 */
export function deleteRunIfUnlocked(run: StoredRun): Promise<boolean> {
  return lockManager().request(lockNameOf(run.id), { ifAvailable: true }, async (lock) => {
    if (!lock || (await findRun(run.id))?.savedAtMs !== run.savedAtMs) return false
    await deleteRun(run)
    return true
  })
}

/** The ids of the runs that are open in any tab, including this one. */
export async function lockedRunIds(): Promise<ReadonlySet<string>> {
  const { held = [] } = await lockManager().query()
  const prefix = lockNameOf('')
  const names = held.map(({ name = '' }) => name).filter((name) => name.startsWith(prefix))
  return new Set(names.map((name) => name.slice(prefix.length)))
}

function isReload(): boolean {
  const [entry] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  return entry?.type === 'reload'
}

const lockNameOf = (id: string) => `${RUN_ID_KEY}.${id}`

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
    const request = lockManager().request(lockNameOf(id), options, (lock) => {
      resolve(lock !== null)
      if (!lock) return undefined
      return new Promise<void>((done) => {
        held.set(id, () => {
          held.delete(id)
          done()
        })
      })
    })
    request.catch(() => resolve(false))
  })
}
