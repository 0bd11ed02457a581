// Moves a lesson's runs between browser storage and files.
import type { RunFile } from '../../../lab/run-file'
import { randomUuid } from '../../base/random-uuid'
import { findRun, outcomeOf, pastOf, putRun, setRunName } from '../../session/runs/storage'

/** Undefined if the run was deleted, or can't be read. */
export async function loadRunFile(id: string | undefined): Promise<RunFile | undefined> {
  const stored = id === undefined ? undefined : await findRun(id).catch(() => undefined)
  if (!stored?.traceHash) return undefined
  const { engine, version, spec, traceHash } = stored
  const [past, outcome] = await Promise.all([pastOf(stored), outcomeOf(stored.id)])
  return past && { engine, version, spec, traceHash, ...past, ...outcome }
}

/** Stores a run under a new id, which it returns. The name keeps the run from being pruned. */
export async function storeRunFile(run: RunFile, name: string): Promise<string> {
  const { engine, version, spec, time, traceHash, inputs } = run
  const id = randomUuid()
  const counts = { inputs: inputs.length, pieces: Math.min(inputs.length, 1) }
  await setRunName(id, name)
  await putRun(
    { id, engine, version, spec, time, traceHash, savedAtMs: Date.now(), ...counts },
    run,
  )
  return id
}
