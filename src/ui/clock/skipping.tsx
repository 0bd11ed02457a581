// What the page shows of the wait that Auto skips, or offers to skip.
import { FastForward } from 'lucide-react'
import { durationText } from '../../lab/explanations/words'
import { useSession } from '../session/owners/contexts'
import { useLab } from '../session/sources/hooks'
import { Offer } from '../session/view/offer'

/** Says how much time the racing clock skips, so that nobody takes healing to be instant. */
export function SkipBadge() {
  const wait = useLab((lab) => lab?.auto?.wait, [])
  if (wait?.from === undefined) return null
  const length = wait.type === 'goal' ? 'ahead' : roundedText(wait.until - wait.from)
  return (
    <span
      className="skip-badge chip tone-amber whitespace-nowrap font-semibold"
      data-testid="skipping"
    >
      <FastForward size={13} aria-hidden className="fill-current" />
      skipping {length}
    </span>
  )
}

const MINUTE = 60_000_000
const STEP = 5_000_000

function roundedText(micros: number): string {
  const step = micros > 2 * MINUTE ? MINUTE / 2 : STEP
  return durationText(Math.round(micros / step) * step)
}

/** The narrator's button for the next wait. */
export function SkipOffer() {
  const { lab } = useSession().engine
  const state = useLab((lab) => lab?.auto?.wait?.state, [])
  if (!state) return null
  const action =
    state === 'offered'
      ? { label: 'Skip ahead', run: () => lab.pace({ type: 'skip' }) }
      : { label: 'Watch in real time', run: () => lab.pace({ type: 'watch' }) }
  const text = state === 'skipping' ? 'Auto is skipping a wait.' : 'The cluster waits for a timer.'
  return (
    <Offer
      id="wait"
      rank="guide"
      tone="plain"
      text={text}
      action={action}
      lendsAction
      isSilent={state !== 'skipping'}
    />
  )
}
