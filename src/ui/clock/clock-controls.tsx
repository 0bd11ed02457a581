import { Pause, Play, Square } from 'lucide-react'
import { type ComponentProps, useEffect, useMemo, useState } from 'react'
import { IconButton } from '../base/icon-button'
import { usePresentedWidth } from '../base/presenter-mode'
import { clockText, durationText } from '../base/time'
import { Tip } from '../base/tip'
import { useFastForward } from '../commands/clock'
import { timersOf } from '../kinds/cluster/timers'
import { allSpeeds, clockModeOf, type Speed } from '../session/clock-mode'
import { derive } from '../session/derive'
import { useValue } from '../session/hooks'
import { type Session, useSession } from '../session/session'
import { SPEED_KEYS } from './clock-actions'
import { cancelFastForward, settle, step, toNextTimer } from './fast-forward'
import { setSpeed, speedText, togglePause } from './speed'

/** In presenter mode, the step buttons are hidden below this width, in scaled pixels. */
const STEP_BUTTONS_WIDTH_MIN = 760
/** In presenter mode, the slow-motion speeds are hidden below this width, in scaled pixels. */
const SLOW_SPEEDS_WIDTH_MIN = 660

/** The clock in the top bar: pause, speed buttons, Run to buttons and the virtual time. */
export function ClockControls() {
  const session = useSession()
  const lab = useValue(session.lab)
  const mode = clockModeOf(lab)
  const width = usePresentedWidth()
  const speeds = allSpeeds.filter(
    (speed) => width >= SLOW_SPEEDS_WIDTH_MIN || speed === mode || isFast(speed),
  )
  const paused = mode === 'paused'
  const time = lab?.time ?? 0
  return (
    <fieldset
      className="flex min-w-0 items-center gap-1.5 max-[719px]:flex-wrap max-[719px]:justify-center"
      aria-label="Clock"
      data-testid="clock"
      data-time={time}
      data-speed={lab?.speed ?? ''}
      data-activity={lab?.activity ?? 'booting'}
      data-settled={lab?.settled ?? false}
    >
      <IconButton
        icon={paused ? Play : Pause}
        label={paused ? 'Run' : 'Pause'}
        keys="Space"
        pressed={paused}
        onClick={() => togglePause(session)}
      />
      <SpeedButtons session={session} speeds={speeds} mode={mode} />
      <RunToButtons session={session} hasSteps={width >= STEP_BUTTONS_WIDTH_MIN} />
      <time
        className="w-26 shrink-0 font-mono text-sm font-semibold tabular-nums"
        title="Virtual time since the cluster started"
      >
        {clockText(time)}
      </time>
    </fieldset>
  )
}

const isFast = (speed: Speed) => speed === 'max' || speed >= 1

function speedTip(speed: Speed): string {
  if (speed === 'max') return 'As fast as this computer can'
  if (speed === 1) return 'Real time'
  return speed > 1 ? `${speed} times as fast` : `${Math.round(1 / speed)} times slower`
}

interface SpeedButtonsProps {
  readonly session: Session
  readonly speeds: readonly Speed[]
  readonly mode: unknown
}

/** The button group for choosing the clock speed. */
function SpeedButtons({ session, speeds, mode }: SpeedButtonsProps) {
  return (
    <fieldset className="flex" aria-label="Speed">
      {speeds.map((speed) => (
        <GroupButton
          key={speed}
          tip={speedTip(speed)}
          keys={SPEED_KEYS.get(speed)}
          aria-pressed={mode === speed}
          onClick={() => setSpeed(session, speed)}
        >
          {speedText(speed)}
        </GroupButton>
      ))}
    </fieldset>
  )
}

interface GroupButtonProps extends ComponentProps<'button'> {
  readonly tip: string
  readonly keys?: string
}

/** A text button inside a button group, with a tooltip. */
function GroupButton({ tip, keys, ...rest }: GroupButtonProps) {
  return (
    <Tip text={tip} keys={keys}>
      <button
        type="button"
        className="btn relative -ml-px rounded-none px-2 max-[479px]:px-1 text-xs tabular-nums first:rounded-l-lg last:rounded-r-lg focus-visible:z-10 aria-pressed:z-10"
        {...rest}
      />
    </Tip>
  )
}

interface RunToButtonsProps {
  readonly session: Session
  readonly hasSteps: boolean
}

/**
 * The Run to buttons. During a long fast-forward, a Stop button with a progress bar replaces them.
 */
function RunToButtons({ session, hasSteps }: RunToButtonsProps) {
  const isLong = useIsLongFastForward()
  return (
    <>
      <span
        className="pl-1 text-[13px] whitespace-nowrap text-muted max-[719px]:hidden"
        aria-hidden
      >
        Run to
      </span>
      <div className="relative shrink-0 max-[479px]:hidden">
        <fieldset className={`flex ${isLong ? 'invisible' : ''}`} aria-label="Run to">
          {hasSteps && <StepButtons session={session} />}
          <NextTimerButton session={session} />
          <GroupButton
            tip="Fast-forward until nothing is pending"
            keys="."
            aria-label="Run until idle"
            onClick={() => void settle(session)}
          >
            idle
          </GroupButton>
        </fieldset>
        {isLong && <StopButton session={session} />}
      </div>
    </>
  )
}

function StepButtons({ session }: { readonly session: Session }) {
  return (
    <>
      <GroupButton
        tip="Pause and step one simulation event"
        keys=","
        aria-label="Step to the next event"
        onClick={() => void step(session, 'event')}
      >
        event
      </GroupButton>
      <GroupButton
        tip="Pause at the next write to the API"
        keys="w"
        aria-label="Step to the next API write"
        onClick={() => void step(session, 'apiWrite')}
      >
        <span>
          <span className="max-[1359px]:hidden">API </span>write
        </span>
      </GroupButton>
    </>
  )
}

const STOP_BUTTON_DELAY_MS = 250

/**
 * Whether a fast-forward has lasted long enough to need a Stop button. The delay keeps short ones
 * from flickering.
 */
function useIsLongFastForward(): boolean {
  const fastForward = useFastForward((state) => state.active)
  const [long, setLong] = useState<typeof fastForward>()
  useEffect(() => {
    if (!fastForward) return
    const timer = setTimeout(() => setLong(fastForward), STOP_BUTTON_DELAY_MS)
    return () => clearTimeout(timer)
  }, [fastForward])
  return fastForward !== undefined && long === fastForward
}

function StopButton({ session }: { readonly session: Session }) {
  const fastForward = useFastForward((state) => state.active)
  const now = useValue(session.lab)?.time ?? 0
  if (!fastForward) return null
  const { from, to, label } = fastForward
  const fraction = to === undefined ? undefined : Math.min(1, (now - from) / Math.max(1, to - from))
  const progress =
    fraction === undefined ? durationText(now - from) : `${Math.floor(fraction * 100)}%`
  return (
    <button
      type="button"
      className="btn absolute inset-0 w-full justify-start overflow-hidden px-2.5"
      title={`${label}. Stop here`}
      aria-label={`Stop: ${label}, ${progress}`}
      data-testid="stop-run"
      onClick={() => cancelFastForward(session)}
    >
      <span
        aria-hidden
        className={`absolute inset-y-0 left-0 bg-accent-soft ${fraction === undefined ? 'animate-pulse' : ''}`}
        style={{ width: `${(fraction ?? 1) * 100}%` }}
      />
      <Square size={13} aria-hidden className="relative shrink-0" />
      <span className="relative truncate tabular-nums">Stop · {progress}</span>
    </button>
  )
}

function NextTimerButton({ session }: { readonly session: Session }) {
  const source = useMemo(() => {
    const timers = timersOf(session)
    return derive([timers], () => timers.get()[0]?.description)
  }, [session])
  const description = useValue(source)
  return (
    <GroupButton
      tip={description ? `Run to the next timer: ${description}` : 'No timers pending'}
      keys="j"
      aria-label="Run to the next timer"
      aria-disabled={description === undefined}
      data-testid="to-next-timer"
      onClick={() => void toNextTimer(session)}
    >
      timer
    </GroupButton>
  )
}
