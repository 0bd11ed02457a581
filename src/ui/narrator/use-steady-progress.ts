import { useEffect, useState } from 'react'
import { type ActionReport, newsKeyOf } from '#engine/lab/explanations/result'

const PROGRESS_MIN_MS = 2000

/**
 * Keeps each line of progress long enough to be read. Its figures still change at once, and a result,
 * a problem, another action or a paused clock replaces it at once.
 */
export function useSteadyProgress(
  report: ActionReport | undefined,
  isPaused: boolean,
): ActionReport | undefined {
  const [held, setHeld] = useState(report)
  const [readKey, setReadKey] = useState<string>()
  const heldKey = keyOf(held)
  useEffect(() => {
    const timer = setTimeout(() => setReadKey(heldKey), PROGRESS_MIN_MS)
    return () => clearTimeout(timer)
  }, [heldKey])
  const isOneAction = isProgress(held) && isProgress(report) && held?.step === report?.step
  if (isOneAction && !isPaused && heldKey !== readKey && heldKey !== keyOf(report)) return held
  if (held !== report) setHeld(report)
  return report
}

const isProgress = (report: ActionReport | undefined) => report?.tone === 'busy' && !report.problem

const keyOf = (report: ActionReport | undefined) => report && `${report.step} ${newsKeyOf(report)}`
