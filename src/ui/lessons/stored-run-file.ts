// Moves a lesson's runs between browser storage and files.
import type { RunFile } from '#engine/lab/runs/run-file'
import type { Session } from '../session/owners/session'
import { findRun, outcomeOf, pastOf, putRun } from '../session/runs/storage'
import { THIS_BUILD } from '../session/runs/this-build'

export async function runFileOf({ engine }: Session): Promise<RunFile> {
  return { ...(await engine.lab.run()), ...THIS_BUILD }
}

/** Undefined if the run was deleted, or can't be read. */
export async function loadRunFile(id: string | undefined): Promise<RunFile | undefined> {
  const stored = id === undefined ? undefined : await findRun(id).catch(() => undefined)
  if (!stored?.traceHash) return undefined
  const { engine, version, spec, traceHash } = stored
  const [past, outcome] = await Promise.all([pastOf(stored), outcomeOf(stored.id)]).catch(() => [])
  return past && outcome && { engine, version, spec, traceHash, ...past, ...outcome }
}

export async function storeRunFile(run: RunFile, id: string): Promise<void> {
  const { engine, version, spec, time, traceHash, inputs } = run
  const counts = { inputs: inputs.length, pieces: Math.min(inputs.length, 1) }
  await putRun(
    { id, engine, version, spec, time, traceHash, savedAtMs: Date.now(), ...counts },
    run,
  )
}
