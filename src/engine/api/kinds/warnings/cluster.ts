// Warnings for Nodes, ResourceQuotas, ServiceAccounts, RuntimeClasses, ResourceSlices and admission
// configuration, from `WarningsOnCreate` and `WarningsOnUpdate` of their upstream strategies.
import type { Node, ResourceQuota, ServiceAccount } from '../../generated/core-v1'
import type { RuntimeClass } from '../../generated/node-v1'
import type { ResourceSlice } from '../../generated/resource-v1'
import { Path } from '../../machinery/field'
import { compareQuantity, mustQuantity } from '../../machinery/quantity'
import type { KubeObject } from '../../object'
import { warnOfCIDR } from './addresses'
import { defineWarnings, type KindWarnings, warnOnEveryWrite } from './kind-warnings'
import { warnOfNodeLabel } from './node-labels'

const nodes = warnOnEveryWrite<Node>(({ spec }, warnings) => {
  if (spec?.configSource !== undefined) {
    warnings.push('spec.configSource: the feature is removed')
  }
  if (spec?.externalID) {
    const notice = 'this field is deprecated, and is unused by Kubernetes'
    warnings.push(`spec.externalID: ${notice}`)
  }
  spec?.podCIDRs?.forEach((range, i) => {
    warnOfCIDR(range, Path.of('spec', 'podCIDRs').index(i), warnings)
  })
})

const quotas = defineWarnings<ResourceQuota>({
  create({ spec }, warnings) {
    const hard = spec?.hard ?? {}
    for (const resource of ['cpu', 'memory', 'storage', 'ephemeral-storage']) {
      const hasShortName = resource === 'cpu' || resource === 'memory'
      const names = [`requests.${resource}`, ...(hasShortName ? [resource] : [])]
      const request = names.find((name) => hard[name] !== undefined) ?? ''
      const limit = `limits.${resource}`
      const [requested, limited] = [hard[request], hard[limit]]
      if (requested === undefined || limited === undefined) continue
      if (compareQuantity(mustQuantity(requested), mustQuantity(limited)) <= 0) continue
      const sizes = `${request} (${requested}) should be less than ${limit} (${limited})`
      warnings.push(`ResourceQuota ${sizes}`)
    }
  },
})

const MOUNTABLE_SECRETS_ANNOTATION = 'kubernetes.io/enforce-mountable-secrets'

function warnOfMountable({ metadata }: ServiceAccount, warnings: string[]): void {
  if (metadata.annotations?.[MOUNTABLE_SECRETS_ANNOTATION] === undefined) return
  const advice = 'prefer separate namespaces to isolate access to mounted secrets'
  warnings.push(
    `metadata.annotations[${MOUNTABLE_SECRETS_ANNOTATION}]: deprecated in v1.32+; ${advice}`,
  )
}

const accounts = defineWarnings<ServiceAccount>({
  create: warnOfMountable,
  update(next, old, warnings) {
    if (old.metadata.annotations?.[MOUNTABLE_SECRETS_ANNOTATION] === undefined)
      warnOfMountable(next, warnings)
  },
})

const runtimeClasses = warnOnEveryWrite<RuntimeClass>(({ scheduling }, warnings) => {
  for (const label of Object.keys(scheduling?.nodeSelector ?? {})) {
    warnOfNodeLabel(label, Path.of('scheduling', 'nodeSelector'), warnings)
  }
})

const slices = warnOnEveryWrite<ResourceSlice>(({ spec }, warnings) => {
  const { driver } = spec
  if (driver === driver.toLowerCase()) return
  const problem = `driver names should be lowercase; "${driver}" contains uppercase characters`
  warnings.push(`spec.driver: ${problem}`)
})

const STATIC_SUFFIX = '.static.k8s.io'

/**
 * Warns about a webhook configuration or admission policy whose name has the suffix reserved for
 * those loaded from static manifests.
 */
const admission = warnOnEveryWrite<KubeObject>(({ metadata }, warnings) => {
  if (!metadata.name.endsWith(STATIC_SUFFIX)) return
  const reserved = 'are reserved for static manifest-based configurations'
  const problem = `names ending with "${STATIC_SUFFIX}" ${reserved} and cannot be managed via the API`
  warnings.push(`metadata.name: ${problem}`)
})

export const CLUSTER_WARNINGS: { readonly [resource: string]: KindWarnings } = {
  '/nodes': nodes,
  '/resourcequotas': quotas,
  '/serviceaccounts': accounts,
  'node.k8s.io/runtimeclasses': runtimeClasses,
  'resource.k8s.io/resourceslices': slices,
  ...Object.fromEntries(
    [
      'validatingwebhookconfigurations',
      'mutatingwebhookconfigurations',
      'validatingadmissionpolicies',
      'validatingadmissionpolicybindings',
      'mutatingadmissionpolicies',
      'mutatingadmissionpolicybindings',
    ].map((resource) => [`admissionregistration.k8s.io/${resource}`, admission]),
  ),
}
