// Saves runs to files, and opens them.
import type { Run } from '../../lab/run'
import { parseRun, type RunFile, serializeRun } from '../../lab/run-file'
import { clockText } from '../base/time'
import {
  claimNewRunId,
  ENGINE_VERSION,
  lastSpeedOf,
  type RunStart,
  withRestoreTarget,
} from '../session/runs/tab-run'
import { useTask } from '../session/runs/task'
import type { Session } from '../session/session'
import { currentSharedPage, parseSharedPage } from './shared-page'

/**
 * The largest run file that is opened. Browsers can't hold a longer string, so the page can't have
 * written a larger file.
 */
const RUN_BYTES_MAX = 512 * 1024 * 1024

/**
 * Builds the contents of a run file: the run, plus the task note, the editor's tabs and the view.
 */
export function runFileOf(run: Run, note = useTask.getState().note): RunFile {
  return { ...run, engine: ENGINE_VERSION, page: currentSharedPage(note) }
}

/** Downloads the session's run as a file. */
export async function saveRun({ engine: { lab } }: Session): Promise<void> {
  downloadRun(runFileOf(await lab.run()))
}

export function downloadRun(run: RunFile): void {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(new Blob([serializeRun(run)], { type: 'application/json' }))
  link.download = `kubarium-${clockText(run.time, 0).replaceAll(':', '-')}.json`
  link.click()
  URL.revokeObjectURL(link.href)
}

/** Reads a run file. Returns the `RunStart` that opens it, or an error message for the user. */
export async function readRunFile(file: File): Promise<RunStart | string> {
  if (file.size > RUN_BYTES_MAX) return `${file.name} is too large to be a saved run.`
  return readRun(file.name, await file.text())
}

/**
 * Parses the text of a run file. Returns the `RunStart` that opens it, or an error message for the
 * user.
 */
export async function readRun(name: string, text: string): Promise<RunStart | string> {
  const parsed = parseRun(text, ENGINE_VERSION)
  if (!parsed.ok) return `${name} isn't a run that can be opened: ${parsed.error}.`
  return runStartFrom(parsed.run)
}

/** Builds the `RunStart` for a run file, under a newly claimed run ID. */
export async function runStartFrom(file: RunFile): Promise<RunStart> {
  const { spec, inputs, time, objects, state } = file
  const past = { inputs, time }
  const page = file.page === undefined ? {} : parseSharedPage(file)
  const outcome = { objects, state }
  const start = {
    ...page,
    spec,
    id: await claimNewRunId(),
    past,
    speed: lastSpeedOf(past),
    outcome,
  }
  return file.engine === ENGINE_VERSION ? start : withRestoreTarget(start)
}
