import { CLICKER } from '../base/input/clicker'
import { inGroup, type PageAction } from '../commands/action'
import { timersOf } from '../kinds/cluster/timers'
import { needing, supports } from '../session/capabilities'
import { autoStore, hasAuto } from '../session/engine/auto-state'
import { allSpeeds, type ClockSpeed, clockModeOf } from '../session/engine/clock-mode'
import type { Session } from '../session/owners/session'
import { hiddenReason, spoilersOf } from '../session/teaching/spoilers'
import { storyStore } from '../session/teaching/story-state'
import { isSlowEnough, PACKETS_SPEED_MAX, packetsStore } from '../session/view/packets-state'
import { settle, step, toNextTimer } from './fast-forward'
import { stepBack, stepExplanation, stepForwardByKey } from './next'
import { changeSpeed, chooseSpeed, setSpeed, speedText, togglePause } from './speed'

const SPEED_KEYS = new Map<ClockSpeed | 'auto', string>([
  ['auto', '4'],
  [1, '1'],
  [10, '2'],
  [60, '3'],
])

type TimeAction = Omit<PageAction, 'group'>

/** The page actions that control virtual time, and those that step through Explain. */
export function clockActions(session: Session): readonly PageAction[] {
  const pause: TimeAction = {
    id: 'pause',
    label: clockModeOf(session.lab.get()) === 'paused' ? 'Run' : 'Pause',
    help: 'Pause or run the clock',
    keys: 'Space',
    binding: 'Space',
    needs: 'clock',
    run: () => togglePause(session),
  }
  return inGroup('Time', [
    pause,
    ...pagingActions(session),
    ...needing('clock', speedActions(session)),
  ])
}

/** The keys of a presentation remote. Without a clock, they only step through Explain. */
function pagingActions(session: Session): readonly TimeAction[] {
  const { page } = session
  const next = { id: 'next', ...CLICKER.next }
  const back = { id: 'back', ...CLICKER.back }
  if (!supports(session, 'clock')) {
    const disabled = storyStore(page).getState().request ? undefined : "Explain isn't open"
    return [
      {
        ...next,
        label: 'Next step in Explain',
        disabled,
        run: () => stepExplanation(page, 'next'),
      },
      {
        ...back,
        label: 'Previous step in Explain',
        disabled,
        run: () => stepExplanation(page, 'back'),
      },
    ]
  }
  return [
    {
      ...next,
      label: 'Next: run to the next caption, or to the next step in Explain',
      run: () => stepForwardByKey(session),
    },
    {
      ...back,
      label: 'Back: go back to the previous caption, or to the previous step in Explain',
      run: () => stepBack(session),
    },
  ]
}

/** The speeds that the user can choose now. */
export function speedChoices(session: Session) {
  const speeds = hasAuto(session.page) ? (['auto', ...allSpeeds] as const) : allSpeeds
  return speeds.map((speed) => ({
    speed,
    label: `Speed: ${speedText(speed)}`,
    keys: SPEED_KEYS.get(speed),
    run: () => chooseSpeed(session, speed),
  }))
}

/** The packets are too fast to see above 1/10×, so showing them slows the clock down. */
export function packetsAction(session: Session) {
  const { isOn } = packetsStore(session.page).getState()
  return {
    id: 'packets',
    label: isOn ? "Hide the network's packets" : "Show the network's packets",
    run() {
      const speed = session.lab.get()?.speed ?? 1
      packetsStore(session.page).setState({ isOn: !isOn })
      if (!isOn && !isSlowEnough(speed)) setSpeed(session, PACKETS_SPEED_MAX)
    },
  }
}

export function speedActions(session: Session): readonly TimeAction[] {
  const mode = clockModeOf(session.lab.get())
  const current = mode === 1 && autoStore(session.page).getState().isOn ? 'auto' : mode
  const timer = timersOf(session).get()[0]
  return [
    ...speedChoices(session).map(({ speed, ...choice }) => ({
      ...choice,
      id: `speed ${speed}`,
      binding: choice.keys,
      disabled: current === speed ? 'Current speed' : undefined,
    })),
    packetsAction(session),
    {
      id: 'slower',
      label: 'Slow down',
      keys: '[',
      binding: '[',
      run: () => changeSpeed(session, -1),
    },
    {
      id: 'faster',
      label: 'Speed up',
      keys: ']',
      binding: ']',
      run: () => changeSpeed(session, 1),
    },
    {
      id: 'settle',
      label: 'Run until idle',
      keys: '.',
      binding: '.',
      run: () => void settle(session),
    },
    {
      id: 'next-timer',
      label: timer ? `Run to the next timer: ${timer.description}` : 'Run to the next timer',
      help: 'Run to the next timer',
      keys: 'j',
      binding: 'j',
      disabled: timer ? undefined : (hiddenReason(spoilersOf(session.page)) ?? 'No timers pending'),
      run: () => void toNextTimer(session),
    },
    {
      id: 'step-event',
      label: 'Step to the next event',
      keys: ',',
      binding: ',',
      run: () => void step(session, 'event'),
    },
    {
      id: 'step-write',
      label: 'Step to the next API write',
      keys: 'w',
      binding: 'w',
      run: () => void step(session, 'objectWrite'),
    },
  ]
}
