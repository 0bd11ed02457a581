import './countdown.css'
import type { ReactNode } from 'react'
import { clockText } from '../base/time'
import type { LabTimer } from '../kinds/kind'
import { timerEventText } from '../kinds/objects/object-timer'
import type { Countdown, PodView } from '../kinds/pod/state'
import { useSession } from '../session/owners/contexts'
import { useLab } from '../session/sources/hooks'
import { PodIcon } from './pod-icon'
import { useCountdown } from './timer-hooks'

interface Props {
  readonly countdown: Countdown
}

const STEPS = 24

/** Renders a pod's state icon inside a ring that empties as the countdown runs, in virtual time. */
export function CountdownRing({ view, countdown }: Props & { readonly view: PodView }) {
  const left = useRemainingFraction(countdown.startMs, countdown.endMs)
  return (
    <span className="countdown" aria-hidden>
      <PodIcon view={view} size={9} />
      <Ring part={left} />
    </span>
  )
}

/** Renders a timer of a pod or machine as a ring that empties, around an optional icon. */
export function TimerRing({ timer, children }: TimerProps) {
  const { lab } = useSession()
  const epochMs = lab.get()?.epochMs ?? 0
  const { startMicros, endMicros } = timer
  const left = useRemainingFraction(epochMs + startMicros / 1000, epochMs + endMicros / 1000)
  return (
    <span className="countdown" data-testid="timer-ring" aria-hidden>
      {children}
      <Ring part={left} />
    </span>
  )
}

interface TimerProps {
  readonly timer: LabTimer
  readonly children?: ReactNode
}

/**
 * Returns the remaining fraction of a virtual time interval, from 1 to 0, rounded to `STEPS` steps
 * to limit re-renders.
 */
function useRemainingFraction(startMs: number, endMs: number): number {
  return useLab(
    (state) => {
      const nowMs = state ? state.epochMs + state.time / 1000 : startMs
      const left = (endMs - nowMs) / Math.max(1, endMs - startMs)
      return Math.round(Math.min(1, Math.max(0, left)) * STEPS) / STEPS
    },
    [startMs, endMs],
  )
}

const CIRCUMFERENCE = 2 * Math.PI * 9

function Ring({ part }: { readonly part: number }) {
  return (
    <svg width={20} height={20} viewBox="0 0 20 20" aria-hidden>
      <g fill="none" stroke="currentColor" strokeWidth="2" transform="rotate(-90 10 10)">
        <circle cx="10" cy="10" r="9" opacity="0.25" />
        <circle
          cx="10"
          cy="10"
          r="9"
          strokeDasharray={`${CIRCUMFERENCE * part} ${CIRCUMFERENCE}`}
        />
      </g>
    </svg>
  )
}

/**
 * Renders a timer for its subject's card, such as `NotReady in 32 s`. The subject's name is dropped
 * because the card shows it, and the time is never truncated.
 */
export function TimerText({ timer }: { readonly timer: LabTimer }) {
  const left = useCountdown(timer.endMicros)
  const name = `${timer.subject.key} `
  const eventText = timerEventText(timer)
  const short = (eventText.startsWith(name) ? eventText.slice(name.length) : eventText).replace(
    /^becomes /,
    '',
  )
  return (
    <>
      <span className="truncate">{short}</span>
      <span className="shrink-0">{left ? `in ${left}` : 'now'}</span>
    </>
  )
}

/** Renders a countdown as a sentence, such as `Next try in 8 s, at 00:02:18.` */
export function CountdownText({ countdown }: Props) {
  const end = (countdown.endMs - (useSession().lab.get()?.epochMs ?? 0)) * 1000
  const left = useCountdown(end)
  if (!left) return <>{countdown.label} due now.</>
  return (
    <span className="tabular-nums">
      {countdown.label} in {left}, at {clockText(end, 0)}.
    </span>
  )
}
