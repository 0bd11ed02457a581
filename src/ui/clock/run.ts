import type { CommandResult, LabCommand } from '../../lab/commands'
import { sessionStore } from '../base/stores'
import { clockText } from '../base/time'
import { timersOf } from '../kinds/cluster/timers'
import { timerEventText } from '../kinds/object-timer'
import type { Session } from '../session/session'
import { useUi } from '../session/ui-state'
import { stopClock } from './speed'
import { describeStep, describeWrite } from './step'

/** A run to somewhere that is on its way. Times are virtual microseconds. */
export interface Run {
  readonly what: string
  readonly from: number
  /** Absent when nobody can say how far it is. */
  readonly to?: number
}

interface RunState {
  readonly run?: Run
}

export const useRun = sessionStore<RunState>(() => ({}))

const SETTLE_MINUTES = 10

/** Lets time run; answers how it ended, or nothing when the engine has ended. */
async function go(
  session: Session,
  command: LabCommand,
  run: Omit<Run, 'from'>,
): Promise<CommandResult | undefined> {
  const mine = { ...run, from: session.lab.get()?.time ?? 0 }
  useRun.setState({ run: mine })
  const results = await session.engine.lab.command([command]).catch(() => [])
  if (useRun.getState().run === mine) useRun.setState({ run: undefined })
  return results[0]
}

function notify(text: string, tone: 'plain' | 'good' | 'bad' = 'plain'): void {
  useUi.getState().notify(text, tone)
}

function stoppedText(time: number): string {
  return `Stopped at ${clockText(time, 1)}.`
}

/** Ends the run; time is where it got to. */
export function cancelRun({ engine }: Session): void {
  engine.lab.cancel()
}

/** Runs as fast as the machine can until nothing is in motion, ten virtual minutes at most. */
export async function settle(session: Session): Promise<void> {
  const command = { type: 'settle', within: `${SETTLE_MINUTES}m` } as const
  const result = await go(session, command, { what: 'Until idle' })
  if (!result) return
  if (result.ok) notify(`Idle at ${clockText(result.time, 1)}.`)
  else if (result.error === 'cancelled') notify(stoppedText(result.time))
  else {
    const still = `Still busy after ${SETTLE_MINUTES} min.`
    notify(`${still} See Events for details.`, 'bad')
  }
}

/** Runs to the end of the earliest timer, and says which it was. */
export async function toNextTimer(session: Session): Promise<void> {
  const timer = timersOf(session).get()[0]
  if (!timer) {
    notify('No timers pending.')
    return
  }
  const to = Math.ceil(timer.latestMicros)
  const result = await go(session, { type: 'advanceTo', time: to }, { what: timer.description, to })
  if (!result) return
  if (!result.ok && result.error !== 'cancelled') notify(result.error, 'bad')
  else if (!result.ok) notify(stoppedText(result.time))
  else {
    notify(`Timer ended at ${clockText(timer.endMicros, 0)}: ${timerEventText(timer)}.`)
  }
}

/** Pauses and handles the simulation's next event, or goes on to the next write of the API. */
export async function step(session: Session, to: 'event' | 'apiWrite'): Promise<void> {
  await stopClock(session)
  const what = to === 'event' ? 'Next event' : 'Next API write'
  const result = await go(session, { type: 'step', to }, { what })
  if (!result) return
  if (!result.ok) {
    const text = result.error === 'cancelled' ? stoppedText(result.time) : `${result.error}.`
    notify(text, result.error === 'cancelled' ? 'plain' : 'bad')
    return
  }
  const text =
    to === 'event'
      ? await describeStep(session)
      : await describeWrite(session, result.written ?? [])
  notify(`${clockText(result.time, 3)} ${text}`)
}
