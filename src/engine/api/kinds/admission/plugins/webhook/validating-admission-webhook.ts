import { VALIDATINGWEBHOOKCONFIGURATIONS } from '../../../../resources'
import type { AdmissionAttributes } from '../../attributes'
import type { AdmissionContext, Waiting } from '../../context'
import { isAdmissionConfiguration } from '../../matching'
import { type AdmissionPlugin, type AdmissionVerdict, allowed } from '../../plugin'
import { callWebhook } from './call'
import { anyRuleMatches, invocationOf } from './invocation'

/**
 * Calls the matching validating webhooks in parallel, and waits for all of them. The first
 * rejection to arrive is the result (`admission/plugin/webhook/validating`).
 */
export const validatingAdmissionWebhook: AdmissionPlugin = {
  name: 'ValidatingAdmissionWebhook',
  isDispatcher: true,
  templateReuse: 'rerun',
  handles: (target) => !isAdmissionConfiguration(target),
  validate: (attributes, context) =>
    anyRuleMatches(context.list(VALIDATINGWEBHOOKCONFIGURATIONS), attributes, context)
      ? dispatch(attributes, context)
      : undefined,
}

function* dispatch(
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): Waiting<AdmissionVerdict> {
  const calls: Waiting<AdmissionVerdict>[] = []
  for (const { webhooks = [] } of context.list(VALIDATINGWEBHOOKCONFIGURATIONS)) {
    for (const webhook of webhooks) {
      const invocation = yield* invocationOf(webhook, attributes, context)
      if (!invocation) continue
      if (!invocation.ok) return invocation
      calls.push(callWebhook(invocation, 'validating', context))
    }
  }
  const verdicts = yield* context.inParallel(calls)
  return verdicts.find(({ ok }) => !ok) ?? allowed
}
