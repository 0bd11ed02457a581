import type { Refusal } from '../../client/causes'
import type { CauseStep } from '../../sim/causes'
import { seconds } from '../../sim/time'
import { messageText, outcomeText, requestText } from '../stories/refusal-clauses'
import type { Context } from './context'

/** kubectl retries some requests, such as evictions every 5 s. A retry gets no caption. */
const retryWindow = seconds(10)

/** Adds the caption for a request of the user that the API server refused. */
export function narrateRefusal(context: Context, refusal: Refusal, step: CauseStep): void {
  const timer = `refusal ${step.because[0]}`
  if (context.repeatsWithin(timer, retryWindow)) return
  const { reason, code } = refusal.status
  const status = reason ? `${code} ${reason}` : code
  // The status of an admission plugin's refusal doesn't say what the plugin objects to.
  const isAdmission = /admission/i.test(refusal.trace.stage) && code !== 404
  const why = isAdmission ? ` The reason is “${messageText(refusal)}”.` : ''
  context.add({
    tone: 'warn',
    reason: reason ?? 'Refused',
    text: `You tried to ${requestText(step, refusal)}. ${outcomeText(refusal)} (${status}).${why}`,
    isInput: true,
    // The result line already reports an eviction that a PodDisruptionBudget refuses (429), and an authorizer's denial.
    isUndiagnosed: code !== 429 && refusal.trace.authorization?.allowed !== false,
    // A missing or existing object is clear from kubectl's own message.
    isMinor: code === 404 || code === 409,
  })
}
