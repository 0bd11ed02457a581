import { ChevronUp, Pause, Play, Square, StepForward } from 'lucide-react'
import { memo } from 'react'
import { Button } from '../base/controls/button'
import { IconButton } from '../base/controls/icon-button'
import { MenuButton } from '../base/controls/menu-button'
import { Tip } from '../base/controls/tip'
import { useIsSlow } from '../base/loading/use-is-slow'
import { clockText, durationText } from '../base/time'
import { fastForwardStore, resumeSpeedStore } from '../commands/clock'
import { autoStore, userInputStore } from '../session/engine/auto-state'
import { allSpeeds, type ClockMode, clockModeOf } from '../session/engine/clock-mode'
import { useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { useValue } from '../session/sources/hooks'
import { storyStore } from '../session/teaching/story-state'
import { announce } from '../session/view/announce'
import { packetsAction, speedChoices } from './clock-actions'
import { cancelFastForward } from './fast-forward'
import { stepForward } from './next'
import { SkipBadge } from './skipping'
import { speedText, togglePause } from './speed'

/** Pause, the menu of speeds, Next and the virtual time. `isBrief` leaves out the menu and Next. */
export function ClockControls({ isBrief }: { readonly isBrief: boolean }) {
  const session = useSession()
  const lab = useValue(session.lab)
  const mode = clockModeOf(lab)
  const time = lab?.time ?? 0
  const isAuto = autoStore.use((state) => state.isOn)
  // At higher speeds, tenths are unreadable, and they would repaint an idle page ten times a second.
  const showsTenths = mode === 'paused' || (typeof mode === 'number' && mode < 1)
  return (
    <fieldset
      className="clock relative flex shrink-0 items-center gap-1.5"
      aria-label="Clock"
      data-testid="clock"
      data-time={time}
      data-speed={isAuto && lab?.speed === 1 ? 'auto' : (lab?.speed ?? '')}
      data-activity={lab?.activity ?? 'booting'}
      data-settled={lab?.settled ?? false}
    >
      <ClockButtons session={session} mode={mode} isBrief={isBrief} />
      <time
        className="shrink-0 min-[720px]:min-w-[9ch] text-[13px] text-muted tabular-nums presenter:text-[12px]"
        title="Virtual time since the cluster started"
      >
        {clockText(time, showsTenths ? 1 : 0)}
      </time>
      <SkipBadge />
    </fieldset>
  )
}

interface ButtonsProps {
  readonly session: Session
  readonly mode: ClockMode
  readonly isBrief: boolean
}

const ClockButtons = memo(function ClockButtons({ session, mode, isBrief }: ButtonsProps) {
  const paused = mode === 'paused'
  const resumeSpeed = resumeSpeedStore.use((state) => state.speed)
  const isAuto = autoStore.use((state) => state.isOn)
  const chosen = allSpeeds.find((speed) => speed === mode) ?? resumeSpeed
  const current = isAuto && chosen === 1 ? 'auto' : chosen
  const speeds = () =>
    speedChoices(session).map(({ speed, ...choice }) => ({
      ...choice,
      id: `speed ${speedText(speed)}`,
      pressed: speed === current,
    }))
  return (
    <>
      <IconButton
        icon={paused ? Play : Pause}
        label={paused ? 'Run' : 'Pause'}
        keys="Space"
        data-testid="pause"
        className={paused ? 'bg-accent-soft text-accent' : 'btn-quiet'}
        onClick={() => {
          announce(session.page, paused ? 'Clock running.' : 'Clock paused.')
          return togglePause(session)
        }}
        onPointerEnter={() => userInputStore(session.page).setState({ isPointerOnPause: true })}
        onPointerLeave={() => userInputStore(session.page).setState({ isPointerOnPause: false })}
      />
      {!isBrief && (
        <MenuButton
          label={`Speed: ${speedText(current)}`}
          groups={() => [speeds(), [packetsAction(session)]]}
          className="btn btn-quiet gap-0.5 pr-1.5 min-[720px]:min-w-16"
          testId="clock-menu"
        >
          {speedText(current)} <ChevronUp size={14} aria-hidden />
        </MenuButton>
      )}
      {!isBrief && <NextButton session={session} />}
    </>
  )
})

/** The Next button. During a long fast-forward, a Stop button with a progress bar covers it. */
function NextButton({ session }: { readonly session: Session }) {
  const isLong = useIsSlow(fastForwardStore.use((state) => state.active !== undefined))
  const isFollowing = storyStore.use((state) => state.request !== undefined)
  return (
    <div className="relative flex shrink-0">
      <Tip text={isFollowing ? 'Next step in Explain' : 'Run to the next caption'} keys="Page Down">
        <Button
          variant="quiet"
          icon={StepForward}
          className="gap-1"
          data-testid="next-step"
          onClick={() => stepForward(session)}
        >
          <span className="bar-label">Next</span>
        </Button>
      </Tip>
      {isLong && <StopButton session={session} />}
    </div>
  )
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
      className="absolute inset-0 w-full gap-1 overflow-hidden bg-grey-soft px-1"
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
      <span className="bar-label relative">Stop</span>
    </Button>
  )
}
