import type { PluginOverrides } from '../../api/kinds/admission/context'
import { goQuote } from '../../api/machinery/go-text'
import type { Flags } from './flags'

/** The names of all admission plugins in kube-apiserver (`AllOrderedPlugins`). */
const plugins = new Set(
  `AlwaysAdmit AlwaysDeny AlwaysPullImages CertificateApproval CertificateSigning
  CertificateSubjectRestriction ClusterTrustBundleAttest DefaultIngressClass DefaultStorageClass
  DefaultTolerationSeconds DenyServiceExternalIPs EventRateLimit ExtendedResourceToleration
  ImagePolicyWebhook LimitPodHardAntiAffinityTopology LimitRanger MutatingAdmissionPolicy
  MutatingAdmissionWebhook NamespaceAutoProvision NamespaceExists NamespaceLifecycle NodeRestriction
  OwnerReferencesPermissionEnforcement PersistentVolumeClaimResize PodNodeSelector PodSecurity
  PodTolerationRestriction PodTopologyLabels Priority ResourceQuota RuntimeClass ServiceAccount
  StorageObjectInUseProtection TaintNodesByCondition ValidatingAdmissionPolicy
  ValidatingAdmissionWebhook`.split(/\s+/),
)

/**
 * Returns kube-apiserver's error for the first unknown admission plugin in the flags. Undefined if
 * all are known.
 */
export function validateAdmissionFlags(flags: Flags): string | undefined {
  for (const flag of ['enable-admission-plugins', 'disable-admission-plugins']) {
    const unknown = flags.list(flag).find((name) => !plugins.has(name))
    if (unknown !== undefined) return `${flag} plugin ${goQuote(unknown)} is unknown`
  }
  return undefined
}

/**
 * The admission plugins that the flags enable and disable. Undefined if the flags change nothing
 * that is simulated.
 */
export function switchedPlugins(flags: Flags): PluginOverrides | undefined {
  const on = new Set(flags.list('enable-admission-plugins'))
  const off = new Set(flags.list('disable-admission-plugins'))
  return off.size > 0 || on.has('AlwaysPullImages') ? { on, off } : undefined
}
