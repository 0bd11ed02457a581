// Saves runs to files, and opens them.

import type { RecordedRun } from '#engine/lab/runs/run'
import { parseRun, type RunFile, serializeRun } from '#engine/lab/runs/run-file'
import { downloadText } from '../base/sharing/download'
import { readTextFile } from '../base/sharing/text-file'
import { clockText } from '../base/time'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import type { RunStart } from '../session/runs/run-start'
import {
  claimNewRunId,
  ENGINE_VERSION,
  lastSpeedOf,
  withRestoreTarget,
} from '../session/runs/tab-run'
import { taskStore } from '../session/runs/task'
import { THIS_BUILD } from '../session/runs/this-build'
import { currentSharedPage, parseSharedPage, type SharedTask } from './shared-page'

/**
 * The largest run file that is opened. Browsers can't hold a longer string, so the page can't have
 * written a larger file.
 */
const RUN_BYTES_MAX = 512 * 1024 * 1024

/**
 * Builds the contents of a run file: the run, plus the task note, the editor's tabs and the view.
 */
export function runFileOf(
  page: Page,
  run: RecordedRun,
  task: SharedTask = taskStore(page.run).getState(),
): RunFile {
  return { ...run, ...THIS_BUILD, page: currentSharedPage(page, task) }
}

/** Downloads the session's run as a file. */
export async function saveRun({ page, engine: { lab } }: Session): Promise<void> {
  downloadRun(runFileOf(page, await lab.run()))
}

export function downloadRun(run: RunFile): void {
  downloadText(`kubarium-${clockText(run.time, 0).replaceAll(':', '-')}.json`, serializeRun(run))
}

/** Reads a run file. Returns the `RunStart` that opens it, or an error message for the user. */
export async function readRunFile(file: File): Promise<RunStart | string> {
  if (file.size > RUN_BYTES_MAX) return `${file.name} is too large to be a saved run.`
  const decoded = await readTextFile(file)
  if ('reason' in decoded) return `Couldn't open ${file.name}: ${decoded.reason}.`
  return readRun(file.name, decoded.text)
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
  const page = file.page === undefined ? undefined : parseSharedPage(file)
  const outcome = { objects, state }
  const start = {
    ...page,
    spec,
    id: await claimNewRunId(),
    past,
    speed: page?.isExercise ? 0 : lastSpeedOf(past),
    exerciseFrom: page?.isExercise ? time : undefined,
    outcome,
  }
  return file.engine === ENGINE_VERSION ? start : withRestoreTarget(start)
}
