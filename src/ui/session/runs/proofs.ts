// The runs that prove a student's steps. They are snapshots, stored apart from the runs that tabs write
// and that the Runs dialog lists, so nothing that continues, replaces or deletes a run affects them.
import { delMany, getMany, keys, set } from 'idb-keyval'
import type { RunFile } from '#engine/lab/runs/run-file'
import { store } from './storage'

/** A run at a moment when the student had solved a step in it. */
export interface Proof {
  readonly lessonId: string
  readonly step: number
  /** The lesson's revision. Undefined if the proof was migrated from progress of format 1. */
  readonly revision: string | undefined
  /** The variant that the run plays. Undefined if its revision has no `Vary`. */
  readonly variant?: number | undefined
  readonly run: RunFile
}

const PREFIX = 'proof/'
const prefixOf = (lessonId: string) => `${PREFIX}${encodeURIComponent(lessonId)}/`
const keyOf = ({ lessonId, step }: Proof) => `${prefixOf(lessonId)}${step}`

/** The proofs that this tab has read or written, by key. */
const loaded = new Map<string, Proof>()
/** The proofs that are only in memory, because their write is pending or has failed. */
const unstored = new WeakMap<Proof, 'pending' | 'failed'>()

async function keysWith(prefix: string): Promise<string[]> {
  return (await keys<string>(store())).filter((key) => key.startsWith(prefix))
}

/** A lesson's proofs in the order of its steps. `readProofs` adds the changes of other tabs. */
export function proofsOf(lessonId: string): readonly Proof[] {
  const proofs = [...loaded.values()].filter((proof) => proof.lessonId === lessonId)
  return proofs.sort((a, b) => a.step - b.step)
}

/** Undefined if the step isn't earned. */
export function findProof(lessonId: string, step: number): Proof | undefined {
  return proofsOf(lessonId).find((proof) => proof.step === step)
}

/** Updates `proofsOf` from IndexedDB, unless that fails, and retries the writes that have failed. */
export async function readProofs(lessonId: string): Promise<void> {
  await Promise.all(proofsOf(lessonId).map((proof) => unstored.has(proof) && putProof(proof)))
  const outdated = proofsOf(lessonId).filter((proof) => !unstored.has(proof))
  const stored = await keysWith(prefixOf(lessonId))
    .then((found) => getMany<Proof | undefined>(found, store()))
    .catch(() => outdated)
  for (const [key, proof] of loaded) if (outdated.includes(proof)) loaded.delete(key)
  for (const proof of stored)
    if (proof && !loaded.has(keyOf(proof))) loaded.set(keyOf(proof), proof)
}

/** Adds or replaces a step's proof. `proofsOf` returns it at once, even if it can't be stored. */
export async function putProof(proof: Proof): Promise<void> {
  loaded.set(keyOf(proof), proof)
  unstored.set(proof, 'pending')
  try {
    await set(keyOf(proof), proof, store())
    unstored.delete(proof)
  } catch {
    unstored.set(proof, 'failed')
  }
}

/** Repeats the writes that have failed, or all writes if `isErased`. False if one fails. */
export async function saveProofs(isErased: boolean): Promise<boolean> {
  const hasFailed = (proof: Proof) => unstored.get(proof) === 'failed'
  const due = [...loaded.values()].filter((proof) => isErased || hasFailed(proof))
  await Promise.all(due.map(putProof))
  return !due.some(hasFailed)
}

export async function deleteProofs(proofs: readonly Proof[]): Promise<void> {
  // If IndexedDB is blocked, the proofs are only in memory.
  await delMany(proofs.map(keyOf), store()).catch(() => {})
  for (const proof of proofs) loaded.delete(keyOf(proof))
}

export async function deleteAllProofs(): Promise<void> {
  loaded.clear()
  await delMany(await keysWith(PREFIX), store())
}
