// Stores runs in IndexedDB. These keys are a released format:
//
//   ID             The `StoredRun`
//   ID/0, …        Its inputs, in chunks
//   ID/objects     As in a run file
//   ID/state       As in a run file. Missing in format 1
//   ID/told        The captions that earlier versions stored. Those that no replay repeats are shown
//   ID/copy        As `page.copy` in a run file. Missing unless the run began as a copy
//   ID/name        The name that the user gave the run
//   database/id    A random id, by whose loss an open page detects that the browser erased its data
//   workshop/HASH  `{ name, files, warnings }`: one version of a workshop, until no run has it

import {
  createStore,
  delMany,
  get,
  getMany,
  keys,
  promisifyRequest,
  setMany,
  type UseStore,
} from 'idb-keyval'
import type { KubeObject } from '#engine/api/object'
import type { Build } from '#engine/lab/runs/build'
import type { FinalState, RunOutcome } from '#engine/lab/runs/outcome'
import type { RunHistory, RunInput } from '#engine/lab/runs/run'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { isEmbedded } from '../../base/modes/embedded'
import { storageKey, storageName } from '../../base/saved-data'
import type { Subject } from '../subject'
import type { CopyRecord } from './copy-record'
import type { WorkshopProgress } from './workshop-progress'

/**
 * A run's record in IndexedDB. Its inputs are stored under separate keys, one piece for each write
 * that had new inputs.
 */
export interface StoredRun extends Build {
  /** Another engine resumes a copy of the run, under a new id. */
  readonly id: string
  readonly spec: ClusterSpec
  /** The number of workers at `time`. Undefined means the number in `spec`. */
  readonly workers?: number | undefined
  /** The virtual time that the run has reached, in microseconds. */
  readonly time: number
  /** The trace hash at `time`. Undefined in the records of earlier versions. */
  readonly traceHash?: string
  /** When the record was written, in wall-clock milliseconds since the Unix epoch. */
  readonly savedAtMs: number
  /** The number of IndexedDB entries that the run's inputs are split across. */
  readonly pieces: number
  /** The total number of the run's stored inputs. */
  readonly inputs: number
  readonly selection?: Subject | undefined
  /** The task or note from the shared link that the run came from. */
  readonly note?: string | undefined
  /** When the exercise began, in virtual microseconds. Undefined if the run isn't an exercise. */
  readonly exerciseFrom?: number | undefined
  readonly workshop?: WorkshopProgress | undefined
}

/** A stored run with the name that the user gave it, if any. */
export interface ListedRun extends StoredRun {
  readonly name?: string | undefined
}

/** If browser storage does not respond within this time, a cluster starts without it. */
export const STORAGE_TIMEOUT_MS = 10_000
/**
 * The limit for the requests that store a running cluster, for which the user doesn't wait. On a busy
 * computer they may be slow, which doesn't mean that storage is blocked.
 */
export const BACKGROUND_TIMEOUT_MS = 60_000

/** The object store. Its requests reject if IndexedDB is blocked or doesn't respond. */
export function store(timeoutMs = STORAGE_TIMEOUT_MS): UseStore {
  return (mode, callback) =>
    new Promise((resolve, reject) => {
      if (isEmbedded) throw new Error('an embedded page keeps nothing')
      const request = createStore(storageName, storageKey('runs'))(mode, callback)
      const timer = setTimeout(reject, timeoutMs, new Error("IndexedDB doesn't respond"))
      request.then(resolve, reject).finally(() => clearTimeout(timer))
    })
}

const pieceKey = (id: string, piece: number) => `${id}/${piece}`
const objectsKey = (id: string) => `${id}/objects`
const stateKey = (id: string) => `${id}/state`
const captionsKey = (id: string) => `${id}/told`
const copyKey = (id: string) => `${id}/copy`
export const workshopKey = (id: string) => `workshop/${id}`
const nameKey = (id: string) => `${id}/name`

/** The data that changed since a run was last written. */
interface RunUpdate extends Partial<RunOutcome> {
  readonly inputs: readonly RunInput[]
  readonly copy?: CopyRecord | undefined
  /** Whether the update builds on an earlier write. */
  readonly isPartial?: boolean
}

/**
 * Writes a run's record and its changed data in one transaction. Returns false, and writes nothing,
 * if the update is partial and the run is no longer stored.
 */
export function putRun(run: StoredRun, update: RunUpdate): Promise<boolean> {
  const { inputs, objects, state, copy } = update
  const entries: [string, unknown][] = [[run.id, run]]
  if (inputs.length > 0) entries.push([pieceKey(run.id, run.pieces - 1), inputs])
  if (objects) entries.push([objectsKey(run.id), objects])
  if (state) entries.push([stateKey(run.id), state])
  if (copy) entries.push([copyKey(run.id), copy])
  return store(BACKGROUND_TIMEOUT_MS)('readwrite', async (runs) => {
    if (update.isPartial && (await promisifyRequest(runs.count(run.id))) === 0) return false
    for (const [key, value] of entries) runs.put(value, key)
    await promisifyRequest(runs.transaction)
    return true
  })
}

/**
 * Loads a run's inputs. Undefined if a piece is missing, since replaying the rest would give a
 * different cluster.
 */
export async function pastOf(run: StoredRun): Promise<RunHistory | undefined> {
  const pieceKeys = Array.from({ length: run.pieces }, (_, piece) => pieceKey(run.id, piece))
  const pieces = await getMany<readonly RunInput[]>(pieceKeys, store())
  const inputs = pieces.flatMap((piece) => piece ?? [])
  return inputs.length === run.inputs ? { inputs, time: run.time } : undefined
}

export function findRun(id: string): Promise<StoredRun | undefined> {
  return get<StoredRun>(id, store())
}

/** Like `findRun`, with the run's name. */
export async function findListedRun(id: string): Promise<ListedRun | undefined> {
  const [run, name] = await getMany([id, nameKey(id)], store(BACKGROUND_TIMEOUT_MS))
  return run && { ...run, name }
}

export async function outcomeOf(id: string): Promise<RunOutcome> {
  const [objects, state] = await getMany<unknown>([objectsKey(id), stateKey(id)], store())
  return {
    objects: (objects ?? []) as readonly KubeObject[],
    state: state as FinalState | undefined,
  }
}

/** Returns the captions that an earlier version stored. Their type belongs to a higher layer. */
export async function captionsOf(id: string): Promise<readonly unknown[]> {
  return (await get<readonly unknown[]>(captionsKey(id), store())) ?? []
}

/** Undefined unless the run began as a copy of a real cluster. */
export function copyRecordOf(id: string): Promise<CopyRecord | undefined> {
  return get<CopyRecord>(copyKey(id), store())
}

/** An empty string if the run has no name. */
export async function runNameOf(id: string): Promise<string> {
  return (await get<string>(nameKey(id), store())) ?? ''
}

/** Names a stored run. An empty string removes its name. */
export function setRunName(id: string, name: string): Promise<void> {
  return name === '' ? delMany([nameKey(id)], store()) : setMany([[nameKey(id), name]], store())
}

/** All stored runs, the most recently saved first. */
export async function allRuns(): Promise<readonly ListedRun[]> {
  const ids = (await keys<string>(store())).filter((key) => !key.includes('/'))
  const runs = await getMany<StoredRun>(ids, store())
  const names = await getMany<string>(ids.map(nameKey), store())
  return runs
    .flatMap((run, index) => (run ? { ...run, name: names[index] } : []))
    .sort((a, b) => b.savedAtMs - a.savedAtMs)
}

/** Also deletes the files of its workshop, unless another run needs them. */
export async function deleteRun({ id, pieces, workshop }: StoredRun): Promise<void> {
  const pieceKeys = Array.from({ length: pieces }, (_, piece) => pieceKey(id, piece))
  await delMany(
    [id, objectsKey(id), stateKey(id), captionsKey(id), copyKey(id), nameKey(id), ...pieceKeys],
    store(),
  )
  if (workshop && !(await allRuns()).some((run) => run.workshop?.id === workshop.id))
    await delMany([workshopKey(workshop.id)], store())
}
