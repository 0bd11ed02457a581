// Types a lesson's scripts into the terminal, one after another and one line at each prompt.

import type { Move, Script } from '#teaching/lessons/format/lesson'
import { small } from '../base/window-width'
import { findIdleShell, typeLines } from '../commands/shell/shell-keyboard'
import { shellStore } from '../commands/shell/shell-state'
import type { Page } from '../session/owners/page'
import { pageStore } from '../session/owners/stores'
import { presenterStore } from '../session/view/presenter-mode'
import { commandOutputsStore, outputRecorder } from './command-output'
import { openFile } from './lesson-files'

interface ScriptQueue {
  /** The moves that haven't finished. The first one is running. */
  readonly moves: readonly Move[]
  /** The scripts that have run to their end in this step. */
  readonly finished: readonly Script[]
  /** The virtual time of the first Run in this step. Undefined if there was none. */
  readonly firstRunAt?: number | undefined
  /** Aborts the moves in the queue. Undefined while the queue is empty. */
  readonly running?: AbortController | undefined
}

export const scriptQueueStore = pageStore<ScriptQueue>(() => ({ moves: [], finished: [] }))

export function enqueueMoves(page: Page, moves: readonly Move[], now: number): void {
  // An earlier step's script may finish, but it never delays this step's.
  if (scriptQueueStore(page).getState().firstRunAt === undefined) cancelScripts(page)
  scriptQueueStore(page).setState((queue) => ({
    moves: [...queue.moves, ...moves],
    firstRunAt: queue.firstRunAt ?? now,
  }))
  if (scriptQueueStore(page).getState().running) return
  const running = new AbortController()
  scriptQueueStore(page).setState({ running })
  void drainQueue(page, running.signal)
}

/** Interrupts the running script with Ctrl+C, and drops the queued moves. */
export function stopScripts(page: Page): void {
  scriptQueueStore(page).getState().running?.abort()
  dropMoves(page)
}

/** Drops the queued moves. A line that is already running goes on. */
export function cancelScripts(page: Page): void {
  scriptQueueStore(page).getState().running?.abort('detach')
  dropMoves(page)
}

/** Resets the Run buttons for a new step. */
export function forgetScriptRuns(page: Page): void {
  scriptQueueStore(page).setState({ finished: [], firstRunAt: undefined })
  commandOutputsStore(page).setState({}, true)
}

function dropMoves(page: Page): void {
  scriptQueueStore(page).setState({ moves: [], running: undefined })
}

async function drainQueue(page: Page, signal: AbortSignal): Promise<void> {
  for (let move = scriptQueueStore(page).getState().moves[0]; move;) {
    const isComplete =
      move.type === 'file' ? openFile(page, move) : await typeScript(page, move, signal)
    if (signal.aborted) return
    if (!isComplete) break
    const { moves, finished } = scriptQueueStore(page).getState()
    scriptQueueStore(page).setState({
      moves: moves.slice(1),
      finished: move.type === 'script' ? [...finished, move] : finished,
    })
    move = moves[1]
  }
  dropMoves(page)
}

/** Resolves at the prompt after the last line. False if the script was interrupted. */
function typeScript(page: Page, script: Script, signal: AbortSignal): Promise<boolean> {
  return typeLines(page.shown, script.text.trimEnd().split('\n'), {
    tab: openIdleShell(page, script),
    signal,
    listenTo: (line, index) => outputRecorder(page, line, script.line + index),
  })
}

/**
 * Shows a shell on the user's computer that runs no command, or else a new one. Returns the id of its
 * tab. The keyboard focus stays in the lesson. A gesture's script doesn't open the terminal.
 */
function openIdleShell(page: Page, { isGesture }: Script): number {
  const { showWithoutFocus, selectWithoutShowing } = shellStore(page.shown).getState()
  // A slide and the bottom sheet show the output themselves, and leave the room to the stage.
  const hasTranscript = presenterStore(page).getState().on || small.matches()
  const select = hasTranscript || isGesture ? selectWithoutShowing : showWithoutFocus
  return select(findIdleShell(page.shown))
}
