// Commits values to an LMS whose `LMSCommit` can't be trusted. Moodle returns "true" when its request
// fails on the network. It also marks a value as sent before the request, and sends only changes.

import { storageKey } from '../../base/saved-data'
import { sessionItems } from '../../base/session-items'
import type { CmiValues, Lms } from './lms'
import { probePackage } from './probe-package'

/** For each element that must arrive, a nearly equal value that makes the real one a change. */
const substitutes: { readonly [element: string]: (value: string) => string } = {
  'cmi.core.score.raw': (score) => Math.abs(Number(score) - 0.01).toFixed(2),
  'cmi.core.lesson_status': () => 'incomplete',
  'cmi.suspend_data': (data) => data.slice(0, -1),
}

const valuesOf = (elements: readonly string[], get: Lms['get']): CmiValues =>
  Object.fromEntries(elements.map((element) => [element, get(element)]))

const isReachable = async () => (await probePackage()) !== 'unreachable'

/**
 * Returns a function that commits values at once, and resolves to whether the server very likely has
 * them. Its promises resolve in order. It sends again what an earlier commit may have lost.
 */
export function createConfirmedCommit(lms: Lms): (values: CmiValues) => Promise<boolean> {
  const elements = Object.keys(substitutes)
  const key = storageKey('confirmed') + lms.attemptId
  // The LMS's API object outlives a reload of the frame, and still has the values that it lost.
  let confirmed = readConfirmed(key) ?? valuesOf(elements, lms.get)
  writeConfirmed(key, confirmed)
  let previous = Promise.resolve(true)
  return (values) => {
    const before = valuesOf(elements, lms.get)
    const isSent = lms.commit(values) && isReachable()
    const after = valuesOf(elements, lms.get)
    previous = previous.then(async () => {
      if (!(await isSent)) return false
      const lost = elements.filter(
        (element) => after[element] === before[element] && after[element] !== confirmed[element],
      )
      if (lost.length > 0 && !(await resend(lms, lost))) return false
      confirmed = after
      writeConfirmed(key, confirmed)
      return true
    })
    return previous
  }
}

/** Commits substitutes, and then the real values. */
async function resend(lms: Lms, elements: readonly string[]): Promise<boolean> {
  const real = valuesOf(elements, lms.get)
  lms.commit(valuesOf(elements, (element) => substitutes[element]!(real[element]!)))
  // If the page closes now, `LMSFinish` sends the real values.
  lms.set(real)
  // In a hidden tab Moodle sends beacons, which could overtake each other without this round trip.
  await isReachable()
  return lms.commit({}) && isReachable()
}

function readConfirmed(key: string): CmiValues | undefined {
  try {
    return JSON.parse(sessionItems.getItem(key) ?? 'null') ?? undefined
  } catch {
    return undefined
  }
}

function writeConfirmed(key: string, values: CmiValues): void {
  try {
    sessionItems.setItem(key, JSON.stringify(values))
  } catch {
    // Without storage, the page keeps no progress across a reload either.
  }
}
