import { type ParsedRun, parseRun, type RunFile, serializeRun } from '#engine/lab/runs/run-file'
import type { Session } from '../session/owners/session'
import { ENGINE_VERSION } from '../session/runs/tab-run'
import { decodeRunHash, encodeRunHash } from './link'
import { runFileOf } from './run-files'
import type { SharedTask } from './shared-page'

/** Captures the current run and page state, both as a run file and as a URL fragment. */
export async function runLink(
  { page, engine: { lab } }: Session,
  task: SharedTask,
): Promise<{ readonly file: RunFile; readonly hash: string }> {
  const file = runFileOf(page, await lab.run(), task)
  return { file, hash: await encodeRunHash(serializeRun(file)) }
}

export async function parseRunLink(hash: string): Promise<ParsedRun> {
  return parseRun((await decodeRunHash(hash)) ?? '', ENGINE_VERSION)
}
