import { AdmissionChain } from './chain'
import type { AdmissionPlugin } from './plugin'
import { mutatingAdmissionPolicy, validatingAdmissionPolicy } from './plugins/admission-policy'
import { alwaysDeny } from './plugins/always-deny'
import { alwaysPullImages } from './plugins/always-pull-images'
import {
  certificateApproval,
  certificateSigning,
  certificateSubjectRestriction,
} from './plugins/certificates'
import { defaultIngressClass } from './plugins/default-ingress-class'
import { defaultStorageClass } from './plugins/default-storage-class'
import { defaultTolerationSeconds } from './plugins/default-toleration-seconds'
import { denyServiceExternalIps } from './plugins/deny-service-external-ips'
import { limitRanger } from './plugins/limit-ranger'
import { namespaceAutoProvision } from './plugins/namespace-auto-provision'
import { namespaceLifecycle } from './plugins/namespace-lifecycle'
import { nodeRestriction } from './plugins/node-restriction'
import { persistentVolumeClaimResize } from './plugins/persistent-volume-claim-resize'
import { podResizeValidator } from './plugins/pod-resize'
import { podSecurity } from './plugins/pod-security/pod-security'
import { podTopologyLabels } from './plugins/pod-topology-labels'
import { priority } from './plugins/priority'
import { resourceQuota } from './plugins/resource-quota'
import { runtimeClass } from './plugins/runtime-class'
import { serviceAccount } from './plugins/service-account'
import { storageObjectInUseProtection } from './plugins/storage-object-in-use-protection'
import { taintNodesByCondition } from './plugins/taint-nodes-by-condition'
import { mutatingAdmissionWebhook } from './plugins/webhook/mutating-admission-webhook'
import { validatingAdmissionWebhook } from './plugins/webhook/validating-admission-webhook'

/**
 * All admission plugins, in the order in which they run: kube-apiserver's `AllOrderedPlugins`. A
 * string stands for a plugin that is off by default, and either loads on first use or is not
 * simulated.
 */
const allPlugins: readonly (AdmissionPlugin | string)[] = [
  'AlwaysAdmit',
  namespaceAutoProvision,
  namespaceLifecycle,
  'NamespaceExists',
  'LimitPodHardAntiAffinityTopology',
  limitRanger,
  serviceAccount,
  nodeRestriction,
  taintNodesByCondition,
  alwaysPullImages,
  'ImagePolicyWebhook',
  podSecurity(),
  'PodNodeSelector',
  priority,
  defaultTolerationSeconds(),
  'PodTolerationRestriction',
  'EventRateLimit',
  'ExtendedResourceToleration',
  defaultStorageClass,
  storageObjectInUseProtection,
  'PodGroupProtection',
  'OwnerReferencesPermissionEnforcement',
  persistentVolumeClaimResize,
  runtimeClass,
  certificateApproval,
  certificateSigning,
  'ClusterTrustBundleAttest',
  certificateSubjectRestriction,
  defaultIngressClass,
  denyServiceExternalIps,
  podTopologyLabels,
  'PodGroupWorkloadExists',
  'NodeDeclaredFeatureValidator',
  'JobValidation',
  podResizeValidator,
  mutatingAdmissionPolicy,
  mutatingAdmissionWebhook,
  validatingAdmissionPolicy,
  validatingAdmissionWebhook,
  resourceQuota,
  alwaysDeny,
]

const pluginsByName = new Map(
  allPlugins.map((plugin) =>
    typeof plugin === 'string' ? [plugin, undefined] : [plugin.name, plugin],
  ),
)

export const isKnownPlugin = (name: string): boolean => pluginsByName.has(name)

/** Whether a plugin is simulated by code that every API server has loaded. */
export const isBuiltIn = (name: string): boolean => pluginsByName.get(name) !== undefined

/** The plugin names in `--enable-admission-plugins` and `--disable-admission-plugins`. */
export interface PluginOverrides {
  readonly on: readonly string[]
  readonly off: readonly string[]
  /** The plugins that were created from flags or the admission configuration. */
  readonly configured?: readonly AdmissionPlugin[]
}

export function isEnabled(name: string, { on, off }: PluginOverrides): boolean {
  const plugin = pluginsByName.get(name)
  return plugin && !plugin.isOffByDefault ? !off.includes(name) : on.includes(name)
}

/** Builds the chain of the default plugins, with those that the flags enable and disable. */
export function admissionChain(overrides: PluginOverrides = { on: [], off: [] }): AdmissionChain {
  const configured = new Map(overrides.configured?.map((plugin) => [plugin.name, plugin]))
  const enabled = [...pluginsByName].filter(([name]) => isEnabled(name, overrides))
  return new AdmissionChain(
    enabled.flatMap(([name, plugin]) => configured.get(name) ?? plugin ?? []),
  )
}
