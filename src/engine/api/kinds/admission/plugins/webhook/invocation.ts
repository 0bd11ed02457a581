// Decides whether a webhook is called for a request: `ShouldCallHook` in apiserver's
// `admission/plugin/webhook/generic`.
import type { MutatingWebhook } from '../../../../generated/admissionregistration-v1'
import { forbiddenStatus } from '../../../../machinery/status'
import type { AdmissionAttributes } from '../../attributes'
import {
  type AdmissionContext,
  type AdmissionRejection,
  groupResource,
  reject,
  type Waiting,
} from '../../context'
import { convertAttributes, matchRules, matchSelectors } from '../../matching'

/** A mutating webhook, or a validating one, which only lacks `reinvocationPolicy`. */
export type Webhook = MutatingWebhook

export interface WebhookConfiguration {
  readonly metadata: { readonly name: string }
  readonly webhooks?: readonly Webhook[]
}

export interface WebhookInvocation {
  readonly ok: true
  readonly webhook: Webhook
  /** The request as the client sent it. */
  readonly requested: AdmissionAttributes
  /** The request in the API version that the webhook's rules select. */
  readonly versioned: AdmissionAttributes
}

/** Whether the rules of any webhook match a request. This is all that most requests pay for. */
export function anyRuleMatches(
  configurations: readonly WebhookConfiguration[],
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): boolean {
  for (const { webhooks } of configurations) {
    if (webhooks?.some((webhook) => matchRules(webhook, attributes, context))) return true
  }
  return false
}

/** Returns undefined if the webhook's rules, selectors or match conditions exclude the request. */
export function* invocationOf(
  webhook: Webhook,
  requested: AdmissionAttributes,
  context: AdmissionContext,
): Waiting<WebhookInvocation | AdmissionRejection | undefined> {
  const resource = matchRules(webhook, requested, context)
  if (!resource) return undefined
  const isSelected = matchSelectors(webhook, requested, context)
  if (isSelected !== true) return isSelected || undefined
  const converted = yield* convertAttributes(requested, resource, context)
  if (!converted.ok) return converted
  const invocation = { ok: true, webhook, requested, versioned: converted.attributes } as const
  if (!webhook.matchConditions?.length) return invocation
  const match = context.cel().matchConditions(webhook, invocation, context)
  if (typeof match !== 'string') return match ? invocation : undefined
  if (webhook.failurePolicy === 'Ignore') return undefined
  return reject(forbiddenStatus(groupResource(requested.resource), requested.name, match))
}
