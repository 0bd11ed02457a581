// Types remedies into the terminal, and runs the clock until they have taken effect.
import { FixAll, pollMicros } from '#engine/import-export/remedies/fix-all'
import type { Obstacle, Remedy } from '#engine/import-export/remedies/obstacle'
import { anySignal } from '../base/any-signal'
import { FAST_SPEED } from '../commands/clock'
import { runLab } from '../commands/lab'
import { shellKeyboardsStore, typeAndRead } from '../commands/shell/shell-keyboard'
import { shellStore } from '../commands/shell/shell-state'
import { virtualWait } from '../commands/virtual-wait'
import { type Session, timeOf } from '../session/owners/session'
import { sessionStore } from '../session/owners/stores'
import { lastApplyOf } from '../session/work/last-apply'
import { appStateOf } from './app-state'

interface FixState {
  /** Stops the running fix. Undefined if none runs. */
  readonly stop?: (() => void) | undefined
  /** The obstacles whose remedies have run since the list was last closed, oldest first. */
  readonly fixed: readonly Obstacle[]
  /** The tab of the shell that remedies are typed into. Undefined before the first. */
  readonly shell?: number
}

export const fixStore = sessionStore<FixState>(() => ({ fixed: [] }))

/** Runs one obstacle's remedy. Without one, runs all remedies, also those that turn up meanwhile. */
export async function fix(session: Session, only?: Obstacle): Promise<void> {
  if (fixStore(session).getState().stop) return
  const controller = new AbortController()
  const signal = anySignal([controller.signal, session.ended])
  const speed = session.lab.get()?.speed || 1
  const fast = speed === 'max' ? speed : Math.max(speed, only ? 1 : FAST_SPEED)
  fixStore(session).setState({ stop: () => controller.abort() })
  try {
    await runLab(session, [{ type: 'speed', speed: fast }])
    await (only ? runRemedy(session, only, signal) : fixAll(session, signal))
    if (session.lab.get()?.speed === fast) await runLab(session, [{ type: 'speed', speed }])
  } finally {
    fixStore(session).setState({ stop: undefined })
  }
}

async function fixAll(session: Session, signal: AbortSignal): Promise<void> {
  const plan = new FixAll()
  while (!signal.aborted) {
    const state = appStateOf(session).read()
    const next = state && plan.next(state, timeOf(session))
    if (!next) return
    for (const obstacle of next) if (!(await runRemedy(session, obstacle, signal))) return
    await virtualWait(session, pollMicros, signal)
  }
}

/** Returns false if the user stopped it, or closed its shell. */
async function runRemedy(
  session: Session,
  obstacle: Obstacle,
  signal: AbortSignal,
): Promise<boolean> {
  const { lines, appliesAgain } = obstacle.remedy as Remedy
  const output = await typeAndRead(session, lines, { tab: remedyShell(session), signal })
  if (output === undefined) return false
  if (appliesAgain) lastApplyOf(session).set({ line: appliesAgain, errors: output })
  fixStore(session).setState(({ fixed }) => ({
    fixed: [...fixed.filter(({ id }) => id !== obstacle.id), obstacle],
  }))
  return true
}

/** Selects the remedies' own shell, because another one may be logged in to a machine. */
function remedyShell(session: Session): number {
  const { shell: before = 0 } = fixStore(session).getState()
  const isIdle = shellKeyboardsStore(session).getState()[before]?.isIdle
  const shell = shellStore(session)
    .getState()
    .selectWithoutShowing(isIdle ? before : undefined)
  fixStore(session).setState({ shell })
  return shell
}
