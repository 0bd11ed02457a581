import { ChevronDown, Pause, Play, Square, StepForward } from 'lucide-react'
import { memo, useEffect, useState } from 'react'
import { Button } from '../base/button'
import { IconButton } from '../base/icon-button'
import { MenuButton, type MenuGroups } from '../base/menu-button'
import { clockText, durationText } from '../base/time'
import { Tip } from '../base/tip'
import { FAST_SPEED, fastForwardStore } from '../commands/clock'
import { allSpeeds, type ClockMode, clockModeOf, type Speed } from '../session/engine/clock-mode'
import { useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { useValue } from '../session/sources/hooks'
import { storyStore } from '../session/teaching/story-state'
import { clockActions, SPEED_KEYS } from './clock-actions'
import { cancelFastForward } from './fast-forward'
import { stepForward } from './next'
import { setSpeed, speedText, togglePause } from './speed'

/** The speeds that have a button. The menu has all speeds. */
const SPEED_BUTTONS: readonly { speed: Speed; label: string; tip: string }[] = [
  { speed: 0.1, label: 'Slow', tip: '10 times slower' },
  { speed: 1, label: '1×', tip: 'Real time' },
  { speed: FAST_SPEED, label: 'Fast', tip: `${FAST_SPEED} times as fast` },
]

/** The ids of the clock's actions that its menu lists below the speeds. */
const MENU_ACTIONS = ['step-event', 'step-write', 'next-timer', 'settle']

const GROUP_BUTTON_CLASS =
  'btn clock-button relative -ml-px rounded-none first:ml-0 first:rounded-l-lg focus-visible:z-10 aria-pressed:z-10'

/** The clock in the top bar: pause, three speeds, a menu, Next and the virtual time. */
export function ClockControls() {
  const session = useSession()
  const lab = useValue(session.lab)
  const mode = clockModeOf(lab)
  const time = lab?.time ?? 0
  // At higher speeds, tenths are unreadable, and they would repaint an idle page ten times a second.
  const showsTenths = mode === 'paused' || (typeof mode === 'number' && mode < 1)
  return (
    <fieldset
      className="clock flex items-center gap-1.5"
      aria-label="Clock"
      data-testid="clock"
      data-time={time}
      data-speed={lab?.speed ?? ''}
      data-activity={lab?.activity ?? 'booting'}
      data-settled={lab?.settled ?? false}
    >
      <ClockButtons session={session} mode={mode} />
      <time
        className="min-w-[10ch] shrink-0 font-mono text-[13px] font-semibold tabular-nums presenter:text-[12px]"
        title="Virtual time since the cluster started"
      >
        {clockText(time, showsTenths ? 1 : 0)}
      </time>
    </fieldset>
  )
}

interface ButtonsProps {
  readonly session: Session
  readonly mode: ClockMode
}

const ClockButtons = memo(function ClockButtons({ session, mode }: ButtonsProps) {
  const paused = mode === 'paused'
  return (
    <>
      <IconButton
        icon={paused ? Play : Pause}
        label={paused ? 'Run' : 'Pause'}
        keys="Space"
        pressed={paused}
        onClick={() => togglePause(session)}
      />
      <SpeedButtons session={session} mode={mode} />
      <NextButton session={session} />
    </>
  )
})

/** The speed buttons and the menu. The menu's button shows a speed that has no button. */
function SpeedButtons({ session, mode }: ButtonsProps) {
  const otherSpeed = allSpeeds.find(
    (speed) => speed === mode && !SPEED_BUTTONS.some((button) => button.speed === speed),
  )
  return (
    <fieldset className="flex" aria-label="Speed">
      {SPEED_BUTTONS.map(({ speed, label, tip }) => (
        <Tip key={speed} text={tip} keys={SPEED_KEYS.get(speed)}>
          <button
            type="button"
            className={GROUP_BUTTON_CLASS}
            aria-pressed={mode === speed}
            onClick={() => setSpeed(session, speed)}
          >
            {label}
          </button>
        </Tip>
      ))}
      <MenuButton
        label={
          otherSpeed ? `${speedText(otherSpeed)}. More speeds and steps` : 'More speeds and steps'
        }
        groups={() => clockMenu(session, mode)}
        className={`btn -ml-px gap-0.5 rounded-l-none px-1 ${otherSpeed ? 'border-accent bg-accent-soft pl-1.5 text-accent' : ''}`}
        testId="clock-menu"
      >
        {otherSpeed && speedText(otherSpeed)}
        <ChevronDown size={14} aria-hidden />
      </MenuButton>
    </fieldset>
  )
}

function clockMenu(session: Session, mode: ClockMode): MenuGroups {
  const speeds = allSpeeds.map((speed) => ({
    id: `speed ${speedText(speed)}`,
    label: `Speed: ${speedText(speed)}`,
    keys: SPEED_KEYS.get(speed),
    pressed: speed === mode,
    run: () => setSpeed(session, speed),
  }))
  const actions = clockActions(session)
  const steps = MENU_ACTIONS.flatMap((id) => actions.filter((action) => action.id === id)).map(
    ({ id, label, help = label, keys, disabled, run }) => ({
      id,
      label: help,
      keys,
      isDisabled: disabled !== undefined,
      run,
    }),
  )
  return [speeds, steps]
}

/** The Next button. During a long fast-forward, a Stop button with a progress bar covers it. */
function NextButton({ session }: { readonly session: Session }) {
  const isLong = useIsLongFastForward()
  const isFollowing = storyStore.use((state) => state.request !== undefined)
  return (
    <div className="relative flex shrink-0">
      <Tip text={isFollowing ? 'Next step in Follow' : 'Run to the next caption'} keys="Page Down">
        <Button
          icon={StepForward}
          className="clock-button gap-1"
          data-testid="next-step"
          onClick={() => stepForward(session)}
        >
          Next
        </Button>
      </Tip>
      {isLong && <StopButton session={session} />}
    </div>
  )
}

const STOP_BUTTON_DELAY_MS = 250

/**
 * Whether a fast-forward has lasted long enough to need a Stop button. The delay keeps short ones
 * from flickering.
 */
function useIsLongFastForward(): boolean {
  const fastForward = fastForwardStore.use((state) => state.active)
  const [long, setLong] = useState<typeof fastForward>()
  useEffect(() => {
    if (!fastForward) return
    const timer = setTimeout(() => setLong(fastForward), STOP_BUTTON_DELAY_MS)
    return () => clearTimeout(timer)
  }, [fastForward])
  return fastForward !== undefined && long === fastForward
}

function StopButton({ session }: { readonly session: Session }) {
  const fastForward = fastForwardStore.use((state) => state.active)
  const now = useValue(session.lab)?.time ?? 0
  if (!fastForward) return null
  const { from, to, label } = fastForward
  const fraction = to === undefined ? undefined : Math.min(1, (now - from) / Math.max(1, to - from))
  const progress =
    fraction === undefined ? durationText(now - from) : `${Math.floor(fraction * 100)}%`
  return (
    <Button
      className="absolute inset-0 w-full gap-1 overflow-hidden px-1"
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
      <span className="relative">Stop</span>
    </Button>
  )
}
