import { type KeyboardEvent, memo, useEffect, useRef } from 'react'
import { setVisitorRate } from '../../commands/visitors'
import { TRAFFIC_RATES } from '../../kinds/traffic/traffic'
import { useSession } from '../../session/owners/contexts'

/** Key presses that follow each other within this time are one change. */
const COMMIT_DELAY_MS = 350

interface Props {
  /** Any rate. The thumb stands at the nearest one that the slider offers. */
  readonly perSecond: number
  /** Reports the rate under the thumb, and undefined once the cluster has it. */
  onPreview(perSecond: number | undefined): void
}

/** The slider for the visitors' rate. A drag changes the simulation only once, when it ends. */
export const RateSlider = memo(function RateSlider({ perSecond, onPreview }: Props) {
  const session = useSession()
  const input = useRef<HTMLInputElement>(null)
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  // React's `onChange` fires during a drag, and the native event only at its end.
  useEffect(() => {
    const element = input.current!
    const commit = async () => {
      const pending = timer.current
      await setVisitorRate(session, TRAFFIC_RATES[element.valueAsNumber]!)
      if (timer.current === pending) onPreview(undefined)
    }
    const schedule = () => {
      clearTimeout(timer.current)
      timer.current = setTimeout(commit, COMMIT_DELAY_MS)
    }
    element.addEventListener('change', schedule)
    return () => element.removeEventListener('change', schedule)
  }, [session, onPreview])
  const distances = TRAFFIC_RATES.map((rate) => Math.abs(Math.log(rate / perSecond)))
  return (
    <input
      ref={input}
      type="range"
      className="visitors-slider"
      max={TRAFFIC_RATES.length - 1}
      value={distances.indexOf(Math.min(...distances))}
      aria-label="Visitors per second"
      aria-valuetext={`${perSecond} per second`}
      onInput={() => {
        clearTimeout(timer.current)
        timer.current = undefined
      }}
      onChange={({ target }) => onPreview(TRAFFIC_RATES[target.valueAsNumber])}
      onKeyDown={keepSliderKeys}
      data-testid="visitors-rate"
    />
  )
})

/** Stops the slider's keys from bubbling, because they would also move the stage's focus or step the clock. */
function keepSliderKeys(event: KeyboardEvent): void {
  if (/^(Arrow|Page|Home|End)/.test(event.key)) event.stopPropagation()
}
