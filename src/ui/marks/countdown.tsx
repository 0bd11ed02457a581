import { clockText } from '../base/time'
import type { Countdown } from '../kinds/pod/state'
import { useSession } from '../session/owners/contexts'
import { useCountdown } from './timer-hooks'

/** Renders a countdown as a sentence, such as `Next try in 8 s, at 00:02:18.` */
export function CountdownText({ countdown }: { readonly countdown: Countdown }) {
  const end = (countdown.endMs - (useSession().lab.get()?.epochMs ?? 0)) * 1000
  const left = useCountdown(end)
  if (!left) return <>{countdown.label} due now.</>
  return (
    <span className="tabular-nums">
      {countdown.label} in {left}, at {clockText(end, 0)}.
    </span>
  )
}
