import { createStore, delMany, get, getMany, keys, setMany, type UseStore } from 'idb-keyval'
import type { KubeObject } from '../../../api/object'
import type { FinalState, Outcome } from '../../../lab/outcome'
import type { Input, Past } from '../../../lab/run'
import type { ClusterSpec } from '../../../lab/spec'
import { isEmbedded } from '../../base/embedded'
import type { Subject } from '../ui-state'

/** What this browser knows of a run; its inputs lie beside it, in the pieces that they came in. */
export interface KeptRun {
  readonly id: string
  /** The engine that recorded it. Any other continues with a copy. */
  readonly engine: string
  readonly spec: ClusterSpec
  /** How far it has come. */
  readonly time: number
  /** By the clock of this computer. */
  readonly savedAtMs: number
  readonly pieces: number
  readonly inputs: number
  readonly selection?: Subject | undefined
  /** The task of the link that it came from. */
  readonly note?: string | undefined
}

/** A run among others, with the name that it was given. */
export interface ListedRun extends KeptRun {
  readonly name?: string | undefined
}

function store(): UseStore {
  if (isEmbedded) throw new Error('an embedded page keeps nothing')
  return createStore('kubarium', 'runs')
}

const pieceKey = (id: string, piece: number) => `${id}/${piece}`
const objectsKey = (id: string) => `${id}/objects`
const stateKey = (id: string) => `${id}/state`
const toldKey = (id: string) => `${id}/told`
const nameKey = (id: string) => `${id}/name`

/** What has changed since a run was last written. */
interface News extends Partial<Outcome> {
  readonly inputs: readonly Input[]
}

/** Writes how far a run is, with what is new: all of it or nothing. */
export async function putRun(run: KeptRun, { inputs, objects, state }: News): Promise<void> {
  const entries: [string, unknown][] = [[run.id, run]]
  if (inputs.length > 0) entries.push([pieceKey(run.id, run.pieces - 1), inputs])
  if (objects) entries.push([objectsKey(run.id), objects])
  if (state) entries.push([stateKey(run.id), state])
  await setMany(entries, store())
}

/** Undefined when a piece is missing: the rest would lead elsewhere. */
export async function pastOf(run: KeptRun): Promise<Past | undefined> {
  const all = Array.from({ length: run.pieces }, (_, piece) => pieceKey(run.id, piece))
  const pieces = await getMany<readonly Input[]>(all, store())
  const inputs = pieces.flatMap((piece) => piece ?? [])
  return inputs.length === run.inputs ? { inputs, time: run.time } : undefined
}

export function findRun(id: string): Promise<KeptRun | undefined> {
  return get<KeptRun>(id, store())
}

export async function outcomeOf(id: string): Promise<Outcome> {
  const [objects, state] = await getMany<unknown>([objectsKey(id), stateKey(id)], store())
  return {
    objects: (objects ?? []) as readonly KubeObject[],
    state: state as FinalState | undefined,
  }
}

/** What was said of a run until now: the page knows its form. */
export function putTold(id: string, told: readonly unknown[]): Promise<void> {
  return setMany([[toldKey(id), told]], store())
}

export async function toldOf(id: string): Promise<readonly unknown[]> {
  return (await get<readonly unknown[]>(toldKey(id), store())) ?? []
}

/** With an empty one the run has no name any more. */
export function nameRun(id: string, name: string): Promise<void> {
  return name === '' ? delMany([nameKey(id)], store()) : setMany([[nameKey(id), name]], store())
}

/** The latest first. */
export async function allRuns(): Promise<readonly ListedRun[]> {
  const ids = (await keys<string>(store())).filter((key) => !key.includes('/'))
  const runs = await getMany<KeptRun>(ids, store())
  const names = await getMany<string>(ids.map(nameKey), store())
  return runs
    .flatMap((run, index) => (run ? { ...run, name: names[index] } : []))
    .sort((a, b) => b.savedAtMs - a.savedAtMs)
}

export function forgetRun({ id, pieces }: KeptRun): Promise<void> {
  const own = Array.from({ length: pieces }, (_, piece) => pieceKey(id, piece))
  return delMany([id, objectsKey(id), stateKey(id), toldKey(id), nameKey(id), ...own], store())
}
