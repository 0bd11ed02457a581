import { controllers } from '../../control-plane/controllers/catalogue'
import { type ControllerSettings, defaultSettings } from '../../control-plane/controllers/settings'
import { type ClusterSpec, podNetworksOf, usesCloudRoutes } from '../../lab/spec/spec'
import { millis, seconds } from '../../sim/time'
import { goQuote } from '../../std/go-text'
import { clientLimit } from './client-limit'
import type { ComponentFlags } from './flags'

/**
 * The short controller names from before v1.28, which many manifests still use, mapped to the
 * current names.
 */
const aliases: { readonly [alias: string]: string } = {
  attachdetach: 'persistentvolume-attach-detach-controller',
  bootstrapsigner: 'bootstrap-signer-controller',
  'clusterrole-aggregation': 'clusterrole-aggregation-controller',
  cronjob: 'cronjob-controller',
  'cloud-node': 'cloud-node-controller',
  'cloud-node-lifecycle': 'cloud-node-lifecycle-controller',
  csrapproving: 'certificatesigningrequest-approving-controller',
  csrcleaner: 'certificatesigningrequest-cleaner-controller',
  csrsigning: 'certificatesigningrequest-signing-controller',
  daemonset: 'daemonset-controller',
  deployment: 'deployment-controller',
  disruption: 'disruption-controller',
  endpoint: 'endpoints-controller',
  endpointslice: 'endpointslice-controller',
  endpointslicemirroring: 'endpointslice-mirroring-controller',
  garbagecollector: 'garbage-collector-controller',
  horizontalpodautoscaling: 'horizontal-pod-autoscaler-controller',
  job: 'job-controller',
  namespace: 'namespace-controller',
  nodeipam: 'node-ipam-controller',
  nodelifecycle: 'node-lifecycle-controller',
  'ephemeral-volume': 'ephemeral-volume-controller',
  'persistentvolume-expander': 'persistentvolume-expander-controller',
  'persistentvolume-binder': 'persistentvolume-binder-controller',
  podgc: 'pod-garbage-collector-controller',
  'pv-protection': 'persistentvolume-protection-controller',
  'pvc-protection': 'persistentvolumeclaim-protection-controller',
  replicaset: 'replicaset-controller',
  replicationcontroller: 'replicationcontroller-controller',
  resourcequota: 'resourcequota-controller',
  'root-ca-cert-publisher': 'root-ca-certificate-publisher-controller',
  route: 'node-route-controller',
  service: 'service-lb-controller',
  serviceaccount: 'serviceaccount-controller',
  'serviceaccount-token': 'serviceaccount-token-controller',
  statefulset: 'statefulset-controller',
  tokencleaner: 'token-cleaner-controller',
  ttl: 'ttl-controller',
  'ttl-after-finished': 'ttl-after-finished-controller',
}

const knownControllers = new Set([
  ...Object.values(aliases),
  ...`cloud-node-lifecycle-controller device-taint-eviction-controller
  kube-apiserver-serving-clustertrustbundle-publisher-controller
  legacy-serviceaccount-token-cleaner-controller node-route-controller
  podcertificaterequest-cleaner-controller podgroup-protection-controller
  resourcepoolstatusrequest-controller
  resourceclaim-controller selinux-warning-controller service-cidr-controller service-lb-controller
  storage-version-migrator-controller storageversion-garbage-collector-controller
  taint-eviction-controller validatingadmissionpolicy-status-controller
  volumeattributesclass-protection-controller`.split(/\s+/),
])

const nameOf = (entry: string) => {
  const bare = entry.replace(/^-/, '')
  return aliases[bare] ?? bare
}

/**
 * Returns the controller manager's error for the first unknown name in --controllers. Undefined if
 * all are known.
 */
export function validateControllers(
  flags: ComponentFlags,
  names: ReadonlySet<string> = knownControllers,
): string | undefined {
  const isKnown = (entry: string) => entry === '*' || names.has(nameOf(entry))
  const unknown = flags.list('controllers').find((entry) => !isKnown(entry))
  return unknown && `${goQuote(unknown.replace(/^-/, ''))} is not in the list of known controllers`
}

/** The controllers that `--controllers` accepts, but that don't exist here. */
export const missingControllers = [...knownControllers].filter(
  (known) => !controllers.some(({ name }) => name === known),
)

export function unsimulatedControllers(flags: ComponentFlags): readonly string[] {
  const entries = flags
    .list('controllers')
    .filter((entry) => missingControllers.includes(nameOf(entry)))
  return entries.map((entry) => `--controllers=${entry}`)
}

const cloudControllers = new Set([
  'cloud-node-controller',
  'cloud-node-lifecycle-controller',
  'node-route-controller',
  'service-lb-controller',
])

/** Validates the --controllers flag of the cloud-controller-manager. */
export const validateCloudControllers = (flags: ComponentFlags): string | undefined =>
  validateControllers(flags, cloudControllers)

/**
 * Returns a predicate for the cloud controllers that --controllers or --configure-cloud-routes
 * disables. A hosted master has no flags.
 */
export function disabledCloudControllers(
  flags: ComponentFlags,
  spec: ClusterSpec,
): (controller: string) => boolean {
  const isListedAsDisabled = disabledControllers(flags.list('controllers'))
  const hasRoutes = flags.boolean('configure-cloud-routes') ?? usesCloudRoutes(spec)
  return (name) => isListedAsDisabled(name) || (name === 'node-route-controller' && !hasRoutes)
}

/**
 * The controller settings that kube-controller-manager's flags specify. Settings without a flag are
 * omitted, and keep their defaults.
 */
export function controllerSettings(
  flags: ComponentFlags,
  spec: ClusterSpec,
): Partial<ControllerSettings> {
  const hasRanges = flags.boolean('allocate-node-cidrs') ?? spec.hosted
  const networks = hasRanges ? (flags.text('cluster-cidr') ?? podNetworksOf(spec)) : ''
  const fromFlags: Partial<ControllerSettings> = {
    nodeMonitorPeriod: flags.duration('node-monitor-period'),
    nodeMonitorGracePeriod: flags.duration('node-monitor-grace-period'),
    nodeStartupGracePeriod: flags.duration('node-startup-grace-period'),
    nodeEvictionRate: flags.number('node-eviction-rate'),
    secondaryNodeEvictionRate: flags.number('secondary-node-eviction-rate'),
    largeClusterSizeThreshold: flags.number('large-cluster-size-threshold'),
    unhealthyZoneThreshold: flags.number('unhealthy-zone-threshold'),
    terminatedPodThreshold: flags.number('terminated-pod-gc-threshold'),
    volumeBinderSyncPeriod: flags.duration('pvclaimbinder-sync-period') || undefined,
    isForceDetachDisabled: flags.boolean('disable-force-detach-on-timeout') ?? false,
    signingDuration: flags.duration('cluster-signing-duration'),
    ...autoscalerSettings(flags),
    nodeCidrMaskSize:
      flags.number('node-cidr-mask-size-ipv4') ?? flags.number('node-cidr-mask-size'),
    nodeCidrMaskSizeIpv6: flags.number('node-cidr-mask-size-ipv6'),
  }
  const specified = Object.entries(fromFlags).filter(([, value]) => value !== undefined)
  const isListedAsDisabled = disabledControllers(flags.list('controllers'))
  const collectsGarbage = flags.boolean('enable-garbage-collector') ?? true
  const podCidrs = networks.split(',').filter(Boolean)
  const limit = clientLimit(flags, spec, defaultSettings.clientLimit)
  return {
    ...Object.fromEntries(specified),
    clientLimit: limit,
    podCidrs,
    election: electionTiming(flags),
    isDisabled: (name) =>
      isListedAsDisabled(name) || (name === aliases.garbagecollector && !collectsGarbage),
  }
}

/** The shortest simulated retry period. Each retry writes the Lease. */
const retryPeriodMin = millis(100)
const jitterFactor = 1.2

function electionTiming(flags: ComponentFlags) {
  const duration = (name: string) => flags.duration(`leader-elect-${name}`)
  return {
    leaseDuration: duration('lease-duration') ?? seconds(15),
    renewDeadline: duration('renew-deadline') ?? seconds(10),
    retryPeriod: Math.max(duration('retry-period') ?? seconds(2), retryPeriodMin),
  }
}

/** Returns the error of client-go's `NewLeaderElector`. Undefined if the timing is valid. */
export function validateElection(flags: ComponentFlags): string | undefined {
  const { leaseDuration, renewDeadline, retryPeriod } = electionTiming(flags)
  if (leaseDuration <= renewDeadline) return 'leaseDuration must be greater than renewDeadline'
  if (renewDeadline > retryPeriod * jitterFactor) return undefined
  return 'renewDeadline must be greater than retryPeriod*JitterFactor'
}

/** The shortest simulated sync period. A shorter one would slow the whole simulation down. */
const autoscalerSyncPeriodMin = seconds(1)

function autoscalerSettings(flags: ComponentFlags): Partial<ControllerSettings> {
  const duration = (name: string) => flags.duration(`horizontal-pod-autoscaler-${name}`)
  const period = duration('sync-period')
  return {
    autoscalerSyncPeriod:
      period === undefined ? undefined : Math.max(period, autoscalerSyncPeriodMin),
    autoscalerDownscaleStabilization: duration('downscale-stabilization'),
    autoscalerTolerance: flags.number('horizontal-pod-autoscaler-tolerance'),
    autoscalerCpuInitializationPeriod: duration('cpu-initialization-period'),
    autoscalerInitialReadinessDelay: duration('initial-readiness-delay'),
  }
}

/** The controllers that `*` doesn't include. */
const offByDefault = new Set([aliases.bootstrapsigner, aliases.tokencleaner])

function disabledControllers(entries: readonly string[]): (name: string) => boolean {
  const isAll = entries.length === 0 || entries.includes('*')
  const on = new Set(entries.filter((entry) => !entry.startsWith('-')).map(nameOf))
  const off = new Set(entries.filter((entry) => entry.startsWith('-')).map(nameOf))
  return (name) => !on.has(name) && (off.has(name) || !isAll || offByDefault.has(name))
}
