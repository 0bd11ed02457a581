// The MutatingAdmissionPolicy and ValidatingAdmissionPolicy plugins. They only decide whether any
// policy may apply; `api/cel/admission` evaluates the policies, and is loaded lazily.
import type { AdmissionPolicy } from '../../../cel/admission/invocations'
import {
  MUTATINGPOLICIES,
  MUTATINGPOLICYBINDINGS,
  VALIDATINGPOLICIES,
  VALIDATINGPOLICYBINDINGS,
} from '../../../resources'
import type { AdmissionAttributes, AdmissionTarget } from '../attributes'
import type { AdmissionContext } from '../context'
import { isAdmissionConfiguration, matchRules } from '../matching'
import { type AdmissionPlugin, notReusable } from '../plugin'

/** Policies don't apply to policies, bindings or reviews. They do to webhook configurations. */
function isExempt(target: AdmissionTarget): boolean {
  const { group, resource } = target.resource
  return (
    (isAdmissionConfiguration(target) && !resource.endsWith('webhookconfigurations')) ||
    group === 'authentication.k8s.io' ||
    group === 'authorization.k8s.io'
  )
}

function anyRuleMatches(
  policies: readonly AdmissionPolicy[],
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): boolean {
  for (const { spec } of policies) {
    const { resourceRules: rules, matchPolicy } = spec?.matchConstraints ?? {}
    if (matchRules({ rules, matchPolicy }, attributes, context)) return true
  }
  return false
}

export const mutatingAdmissionPolicy: AdmissionPlugin = {
  name: 'MutatingAdmissionPolicy',
  isDispatcher: true,
  templateReuse: {
    dependency: (attributes, context) =>
      anyRuleMatches(context.list(MUTATINGPOLICIES), attributes, context) ? notReusable : undefined,
  },
  handles: (target) => target.operation !== 'DELETE' && !isExempt(target),
  mutate(attributes, context, reinvocation) {
    const policies = context.list(MUTATINGPOLICIES)
    if (!anyRuleMatches(policies, attributes, context)) return undefined
    const bindings = context.list(MUTATINGPOLICYBINDINGS)
    return context
      .cel()
      .mutateWithPolicies({ policies, bindings, reinvocation }, attributes, context)
  },
}

export const validatingAdmissionPolicy: AdmissionPlugin = {
  name: 'ValidatingAdmissionPolicy',
  isDispatcher: true,
  templateReuse: 'rerun',
  handles: (target) => !isExempt(target),
  validate(attributes, context) {
    const policies = context.list(VALIDATINGPOLICIES)
    if (!anyRuleMatches(policies, attributes, context)) return undefined
    const bindings = context.list(VALIDATINGPOLICYBINDINGS)
    return context.cel().validateWithPolicies({ policies, bindings }, attributes, context)
  },
}
