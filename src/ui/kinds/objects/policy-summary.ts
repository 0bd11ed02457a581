// The one-line summaries of RBAC objects, admission policies and webhooks.
import type {
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
  ValidatingWebhookConfiguration,
} from '#engine/api/generated/admissionregistration-v1'
import type { Role, RoleBinding } from '#engine/api/generated/rbac-v1'
import type { KubeObject } from '#engine/api/object'
import { formatCount } from '../../base/words'

/** The number of names that a summary lists. */
const NAMES_MAX = 3
/** A role with more rules than this only counts them. */
const RULES_MAX = 2

function listOf(names: readonly string[]): string {
  const unique = [...new Set(names)]
  if (unique.length <= NAMES_MAX) return unique.join(', ')
  return `${unique.slice(0, NAMES_MAX - 1).join(', ')} and ${unique.length - NAMES_MAX + 1} more`
}

function rulesSummary({ rules }: Role): string {
  if (!rules?.length || rules.length > RULES_MAX) return formatCount(rules?.length ?? 0, 'rule')
  const texts = rules.map(({ verbs, resources, nonResourceURLs = [], resourceNames }) => {
    const names = resourceNames?.length ? ` named ${listOf(resourceNames)}` : ''
    return `${listOf(verbs)} ${listOf(resources ?? nonResourceURLs)}${names}`
  })
  return texts.join('; ')
}

function bindingSummary({ roleRef, subjects = [] }: RoleBinding): string {
  const names = listOf(subjects.map(({ name }) => name))
  return names === '' ? 'no subjects' : `${roleRef.name} for ${names}`
}

function targetsOf(rules: readonly { readonly resources?: readonly string[] }[] = []): string {
  return listOf(rules.flatMap(({ resources = [] }) => resources)) || 'nothing'
}

/** Undefined for an object of another kind. */
export function policySummary(object: KubeObject): string | undefined {
  const { kind = '' } = object
  const verb = kind.startsWith('Mutating') ? 'mutates' : 'validates'
  if (kind === 'ServiceAccount') return 'an identity for pods'
  if (kind === 'Role' || kind === 'ClusterRole') return rulesSummary(object as Role)
  if (kind.endsWith('RoleBinding')) return bindingSummary(object as RoleBinding)
  if (kind.endsWith('WebhookConfiguration')) {
    const { webhooks = [] } = object as ValidatingWebhookConfiguration
    return `${verb} ${targetsOf(webhooks.flatMap(({ rules = [] }) => rules))}`
  }
  if (kind.endsWith('AdmissionPolicy')) {
    const { spec } = object as ValidatingAdmissionPolicy
    return `${verb} ${targetsOf(spec?.matchConstraints?.resourceRules)}`
  }
  if (!kind.endsWith('AdmissionPolicyBinding')) return undefined
  return `enables ${(object as ValidatingAdmissionPolicyBinding).spec?.policyName}`
}
