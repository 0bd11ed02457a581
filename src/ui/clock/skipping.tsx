// What the page shows of the wait that Auto skips, or offers to skip, and of a clock that is too slow.

import { FastForward } from 'lucide-react'
import type { SkippedWaitType } from '#engine/lab/explanations/auto'
import { countdownText } from '#engine/lab/explanations/caption'
import { durationText } from '#engine/lab/explanations/words'
import { useSession } from '../session/owners/contexts'
import { useLab } from '../session/sources/hooks'
import { Offer } from '../session/view/offer'

/** Counts a skip down like the narrator, so that healing doesn't look instant. */
export function SkipBadge() {
  const text = useLab((lab) => {
    const { from, until } = lab?.auto?.wait ?? {}
    if (!lab || from === undefined) return undefined
    return until
      ? `skipping ${countdownText(Math.max(0, until - lab.time))}`
      : `skipped ${roundedText(lab.time - from)}`
  }, [])
  if (!text) return <SlowBadge />
  return (
    <span
      className="skip-badge chip tone-amber whitespace-nowrap font-semibold"
      data-testid="skipping"
    >
      <FastForward size={13} aria-hidden className="fill-current" />
      {text}
    </span>
  )
}

/** Shows the speed that the browser reaches, if it can't even simulate in real time. */
function SlowBadge() {
  const speed = useLab((lab) => Number((lab?.reachedSpeed ?? 1).toPrecision(1)), [])
  if (speed >= 1) return null
  return (
    <span
      className="skip-badge chip tone-grey whitespace-nowrap font-semibold"
      data-testid="slowed"
    >
      slow browser: {speed}×
    </span>
  )
}

const MINUTE = 60_000_000
const STEP = 5_000_000

function roundedText(micros: number): string {
  const step = micros > 2 * MINUTE ? MINUTE / 2 : STEP
  return durationText(Math.round(micros / step) * step || micros)
}

/** What a wait is for, whatever its cause: a sentence, and what follows it in lighter type. */
const WAIT_TEXTS: { readonly [type in SkippedWaitType]?: readonly [string, string?] } = {
  nodeNotReady: ["Kubernetes hasn't noticed yet.", 'It waits for heartbeats that no longer come.'],
  nodeTaint: ['Kubernetes taints only one lost node at a time.'],
  podEviction: [
    'Kubernetes waits before it evicts the lost pods,',
    'in case their node comes back.',
  ],
  pressureEnd: ['The kubelet has yet to report that the pressure has ended.'],
  leaseExpiry: ['The next leader has yet to get the Lease.'],
  detach: ['Kubernetes waits for the volume to be unmounted,', 'before it detaches it by force.'],
  rescale: ['The autoscaler waits before it changes the number of pods.'],
  gracePeriod: ['A pod is stopping.', 'Its containers get a grace period to exit.'],
  backOff: ['Kubernetes waits before it tries again.'],
  probeDelay: ['Kubernetes waits before it counts a new pod as available.'],
  pull: ['A node is pulling an image.'],
  schedule: ['A CronJob waits for its first run.'],
  goal: ['The clock skips ahead,', "in case the step's goals only need time."],
}

/** The narrator's button for the next wait. It explains a skip unless the open action's line does. */
export function SkipOffer() {
  const { lab } = useSession().engine
  const wait = useLab((lab) => lab?.auto?.wait, [])
  const isInLine = useLab(
    (lab) => lab?.report?.waits.some(({ type }) => type === lab.auto?.wait?.type),
    [],
  )
  if (!wait) return null
  const explains = wait.state === 'skipping' && !isInLine
  const action =
    wait.state === 'offered'
      ? { label: 'Skip ahead', run: () => lab.pace({ type: 'skip' }) }
      : { label: 'Watch in real time', run: () => lab.pace({ type: 'watch' }) }
  const [text, detail] = WAIT_TEXTS[wait.type] ?? ['Your latest action is still in progress.']
  return (
    <Offer
      // A new key makes the message the newest of its rank.
      key={wait.from}
      id="wait"
      rank={explains ? 'result' : 'guide'}
      tone="warn"
      text={text}
      detail={detail}
      action={action}
      lendsAction
      isSilent={!explains}
    />
  )
}
