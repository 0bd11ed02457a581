// Which student a tab belongs to. On a shared computer, each new tab has to ask.

import { readSetting, storageKey } from '../saved-data'
import { sessionItems } from '../session-items'
import { classParameter } from './class-mode'

/** The choice lasts for reloads, and with `isNavigating` also for the tab's next page. */
export function setTabStudent(scope: string, isNavigating = false): void {
  try {
    sessionItems.setItem(storageKey('seat'), JSON.stringify({ scope, isNavigating }))
  } catch {
    // The next page asks again.
  }
}

/** Call it once, when a page loads. Returns the student's scope, or `''` if the page has to ask. */
export function takeTabStudent(): string {
  try {
    const { scope, isNavigating } = JSON.parse(sessionItems.getItem(storageKey('seat')) ?? '{}')
    const [load] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
    const isKept = (isNavigating || load?.type === 'reload') && scope === readSetting('student')
    setTabStudent(isKept ? scope : '')
    return isKept ? scope : ''
  } catch {
    return ''
  }
}

/** Opens the playground or the light page, without asking again. */
export function navigateAs(scope: string, path: string, fragment = ''): void {
  setTabStudent(scope, true)
  location.assign(`${path}?${classParameter}=${scope}${fragment}`)
}
