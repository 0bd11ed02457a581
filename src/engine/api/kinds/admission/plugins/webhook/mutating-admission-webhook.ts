import type { KubeObject } from '../../../../object'
import { MUTATINGWEBHOOKCONFIGURATIONS } from '../../../../resources'
import { type AdmissionAttributes, withObject } from '../../attributes'
import type { AdmissionContext, StepResult, Waiting } from '../../context'
import {
  hasResourceKind,
  isAdmissionConfiguration,
  matchNamespaceSelector,
  matchRules,
} from '../../matching'
import { isSameObject } from '../../patched-object'
import { type AdmissionPlugin, type AdmissionVerdict, notReusable } from '../../plugin'
import type { Reinvocation } from '../../reinvocation'
import { callWebhook } from './call'
import { anyRuleMatches, invocationOf, type WebhookInvocation } from './invocation'

const name = 'MutatingAdmissionWebhook'

/**
 * Calls the matching mutating webhooks one after another, ordered by the name of their
 * configuration (`admission/plugin/webhook/mutating`).
 */
export const mutatingAdmissionWebhook: AdmissionPlugin = {
  name,
  isDispatcher: true,
  templateReuse: {
    dependency: (attributes, context) =>
      mayBeCalled(attributes, context) ? notReusable : undefined,
  },
  handles: (target) => !isAdmissionConfiguration(target),
  mutate(attributes, context, reinvocation) {
    if (!anyRuleMatches(context.list(MUTATINGWEBHOOKCONFIGURATIONS), attributes, context)) {
      return undefined
    }
    return dispatch(attributes, context, reinvocation)
  },
}

/** Whether a webhook may be called for any pod in the request's namespace. */
function mayBeCalled(attributes: AdmissionAttributes, context: AdmissionContext): boolean {
  return context
    .list(MUTATINGWEBHOOKCONFIGURATIONS)
    .some(({ webhooks }) =>
      webhooks?.some(
        (webhook) =>
          matchRules(webhook, attributes, context) &&
          matchNamespaceSelector(webhook.namespaceSelector, attributes, context),
      ),
    )
}

function* dispatch(
  initial: AdmissionAttributes,
  context: AdmissionContext,
  reinvocation: Reinvocation,
): Waiting<AdmissionVerdict> {
  const tracker = reinvocation.trackerOf(name)
  tracker.beginPass(initial.object)
  let attributes = initial
  for (const { metadata, webhooks = [] } of context.list(MUTATINGWEBHOOKCONFIGURATIONS)) {
    for (const webhook of webhooks) {
      const key = `${metadata.name}/${webhook.name}`
      if (!tracker.shouldRun(key)) continue
      const invocation = yield* invocationOf(webhook, attributes, context)
      if (!invocation) continue
      if (!invocation.ok) return invocation
      const verdict = yield* callWebhook(invocation, 'mutating', context)
      if (!verdict.ok) return verdict
      const { object } = verdict
      const changed = object !== undefined && !isSameObject(invocation.versioned, object)
      tracker.recordRun(key, { changed, policy: webhook.reinvocationPolicy })
      if (!changed) continue
      const converted = yield* toRequestedVersion(object, invocation, context)
      if (!converted.ok) return converted
      attributes = withObject(attributes, converted.object)
    }
  }
  tracker.endPass(attributes.object)
  return { ok: true, object: attributes.object }
}

function* toRequestedVersion(
  object: KubeObject,
  { requested, versioned }: WebhookInvocation,
  context: AdmissionContext,
): Waiting<StepResult> {
  if (versioned === requested || !hasResourceKind(requested)) return { ok: true, object }
  return yield* context.convert(object, versioned.resource, requested.resource)
}
