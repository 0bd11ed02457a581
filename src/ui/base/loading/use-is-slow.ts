import { useEffect, useState } from 'react'

/** Whether a wait has lasted for `delayMs`, so that a short one doesn't flash its progress. */
export function useIsSlow(isWaiting: boolean, delayMs = 400): boolean {
  const [isSlow, setSlow] = useState(false)
  useEffect(() => {
    if (!isWaiting) return setSlow(false)
    const timer = setTimeout(() => setSlow(true), delayMs)
    return () => clearTimeout(timer)
  }, [isWaiting, delayMs])
  return isWaiting && isSlow
}
