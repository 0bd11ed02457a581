// Calls one webhook and applies its failure policy: `callHook` in upstream's two dispatchers.
import { decodeBase64 } from '../../../../../std/base64'
import { textOf } from '../../../../../std/bytes'
import { goQuote } from '../../../../../std/go-text'
import { parseJson } from '../../../../../std/json'
import { internalErrorStatus } from '../../../../machinery/status'
import type { KubeObject } from '../../../../object'
import { applyJsonPatch } from '../../../../patch/json-patch'
import { type AdmissionContext, type AdmissionRejection, reject, type Waiting } from '../../context'
import { decodePatched } from '../../patched-object'
import { type AdmissionVerdict, allowed } from '../../plugin'
import {
  type AdmissionResponse,
  buildReview,
  decodeResponse,
  denialStatus,
  verifyResponse,
} from './admission-review'
import type { WebhookInvocation } from './invocation'

type Phase = 'mutating' | 'validating'

/** A call that produced no valid response. Only these errors are subject to `failurePolicy`. */
interface CallFailure {
  readonly failure: string
}

/** Returns the webhook's verdict. A patched object is in the version that the webhook received. */
export function* callWebhook(
  invocation: WebhookInvocation,
  phase: Phase,
  context: AdmissionContext,
): Waiting<AdmissionVerdict> {
  const { name, failurePolicy } = invocation.webhook
  const entry = { phase, type: 'webhook', name } as const
  const { result, warnings } = yield* sendReview(invocation, phase, context)
  for (const warning of warnings) context.warn(warning)
  if ('failure' in result) {
    const message = `failed calling webhook ${goQuote(name)}: ${result.failure}`
    const isIgnored = failurePolicy === 'Ignore'
    const how = isIgnored ? 'open' : 'closed'
    context.log(`W dispatcher.go:217] Failed calling webhook, failing ${how} ${name}: ${message}`)
    context.trace?.addAdmission({ ...entry, outcome: isIgnored ? 'ignored' : 'denied', message })
    return isIgnored ? allowed : reject(internalErrorStatus(message))
  }
  if (!result.ok && phase === 'validating') {
    const error = `&errors.StatusError{ErrStatus:v1.Status{Message:${goQuote(result.status.message ?? '')}}}`
    context.log(`W dispatcher.go:225] rejected by webhook ${goQuote(name)}: ${error}`)
  }
  const outcome = !result.ok ? 'denied' : warnings.length > 0 ? 'warned' : 'allowed'
  const before = invocation.versioned.object
  const after = (result.ok && result.object) || before
  context.trace?.addAdmission({ ...entry, outcome, message: warnings[0], before, after })
  return result
}

function* sendReview(
  invocation: WebhookInvocation,
  phase: Phase,
  context: AdmissionContext,
): Waiting<{
  readonly result: AdmissionVerdict | CallFailure
  readonly warnings: readonly string[]
}> {
  const { name, clientConfig, timeoutSeconds = 10 } = invocation.webhook
  const fail = (failure: string) => ({ result: { failure }, warnings: [] })
  const review = buildReview(invocation, context.newUid())
  const posted = yield* context.postToWebhook(clientConfig, review, timeoutSeconds)
  if (!posted.ok) {
    const step = posted.isClientError ? 'could not get REST client' : 'failed to call webhook'
    return fail(`${step}: ${posted.error}`)
  }
  const { body } = posted
  const response = decodeResponse(body)
  if (typeof response === 'string') return fail(`failed to call webhook: ${response}`)
  const invalid = response && verifyResponse(review, { body, response }, phase)
  if (!response || invalid) {
    return fail(`received invalid webhook response: ${invalid ?? 'webhook response was absent'}`)
  }
  const { warnings = [] } = response
  context.trace?.annotateAll(name, response.auditAnnotations)
  if (!response.allowed) return { result: reject(denialStatus(name, response.status)), warnings }
  if (phase === 'validating' || !response.patch) return { result: allowed, warnings }
  return { result: applyPatch(invocation, review.request.object, response), warnings }
}

function applyPatch(
  { webhook, versioned }: WebhookInvocation,
  sent: KubeObject | null,
  { patch = '', patchType = 'JSONPatch' }: AdmissionResponse,
): AdmissionVerdict | CallFailure {
  const undecodable = (error: string) => ({
    failure: `received undecodable patch in webhook response: ${error}`,
  })
  const parsed = parseJson(textOf(decodeBase64(patch)))
  if (!parsed.ok) return undecodable(parsed.error)
  const operations = parsed.value ?? []
  const patched = applyJsonPatch(sent ?? {}, operations)
  if (!patched.ok && patched.reason === 'malformed') return undecodable(patched.error)
  if ((operations as unknown[]).length === 0) return allowed
  if (!sent) {
    const problem = 'attempted to modify the object, which is not supported for this operation'
    return internalError(`admission webhook ${goQuote(webhook.name)} ${problem}`)
  }
  if (patchType !== 'JSONPatch') return { failure: `unsupported patch type ${goQuote(patchType)}` }
  return patched.ok ? decodePatched(versioned, patched.value) : internalError(patched.error)
}

const internalError = (message: string): AdmissionRejection => reject(internalErrorStatus(message))
