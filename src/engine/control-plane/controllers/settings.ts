import type { KeyPair } from '../../api/pki/certificate'
import type { PrivateKey } from '../../api/pki/private-key'
import type { ElectionOptions } from '../../client/leader-election'
import type { ClientLimit } from '../../client/rate-limit'
import { type Micros, minutes, seconds } from '../../sim/time'

/**
 * The settings of kube-controller-manager that affect its controllers, most of them flags.
 * `defaultSettings` has v1.36's defaults.
 */
export interface ControllerSettings {
  /** The interval between node health checks (--node-monitor-period). */
  readonly nodeMonitorPeriod: Micros
  /**
   * How long a node may send no heartbeat before it is marked Unknown
   * (--node-monitor-grace-period).
   */
  readonly nodeMonitorGracePeriod: Micros
  /** How long a new node may take to post its first status (--node-startup-grace-period). */
  readonly nodeStartupGracePeriod: Micros
  /** How many nodes per second may get a NoExecute taint in a zone (--node-eviction-rate). */
  readonly nodeEvictionRate: number
  /** The eviction rate in a large zone that is unhealthy (--secondary-node-eviction-rate). */
  readonly secondaryNodeEvictionRate: number
  /**
   * An unhealthy zone with at most this many nodes stops evictions
   * (--large-cluster-size-threshold).
   */
  readonly largeClusterSizeThreshold: number
  /**
   * The fraction of unready nodes at which a zone counts as unhealthy (--unhealthy-zone-threshold).
   */
  readonly unhealthyZoneThreshold: number
  /**
   * How many terminated pods may exist before pod GC deletes some (--terminated-pod-gc-threshold).
   */
  readonly terminatedPodThreshold: number
  /**
   * The cluster's pod CIDRs, one per IP family (--cluster-cidr). If empty, nodes get no pod CIDR
   * (--allocate-node-cidrs=false).
   */
  readonly podCidrs: readonly string[]
  readonly nodeCidrMaskSize: number
  readonly nodeCidrMaskSizeIpv6: number
  /**
   * The PEM certificate that the root CA publisher puts in every namespace. If undefined, the
   * publisher doesn't run.
   */
  readonly rootCa?: string
  /**
   * The CA of the built-in signers (--cluster-signing-cert-file and --cluster-signing-key-file). If
   * undefined, they don't run.
   */
  readonly signingCa?: KeyPair
  /** The longest lifetime of a certificate from the built-in signers (--cluster-signing-duration). */
  readonly signingDuration: Micros
  /**
   * The key that signs the tokens in Secrets (--service-account-private-key-file). If undefined, the
   * token controller doesn't run.
   */
  readonly serviceAccountKey?: PrivateKey
  /** The interval between syncs of each autoscaler (--horizontal-pod-autoscaler-sync-period). */
  readonly autoscalerSyncPeriod: Micros
  /** The default scale-down window (--horizontal-pod-autoscaler-downscale-stabilization). */
  readonly autoscalerDownscaleStabilization: Micros
  /** The default tolerance around a metric's target (--horizontal-pod-autoscaler-tolerance). */
  readonly autoscalerTolerance: number
  /**
   * How long after a pod's start its CPU samples count only if it was ready throughout them
   * (--horizontal-pod-autoscaler-cpu-initialization-period).
   */
  readonly autoscalerCpuInitializationPeriod: Micros
  /**
   * A pod that became unready this soon after its start has never been ready
   * (--horizontal-pod-autoscaler-initial-readiness-delay).
   */
  readonly autoscalerInitialReadinessDelay: Micros
  /** The interval at which the garbage collector repeats discovery to find new resources. */
  readonly garbageResyncPeriod: Micros
  /** The interval at which the binder retries unbound claims (--pvclaimbinder-sync-period). */
  readonly volumeBinderSyncPeriod: Micros
  /**
   * Whether a volume that an unready node still reports as in use stays attached for ever
   * (--disable-force-detach-on-timeout).
   */
  readonly isForceDetachDisabled: boolean
  readonly podGcPeriod: Micros
  /** How long a node must be missing before pod GC deletes its pods. */
  readonly podGcNodeQuarantine: Micros
  /**
   * The rate limit of each client, not of the whole process (--kube-api-qps and --kube-api-burst).
   */
  readonly clientLimit: ClientLimit
  /** The timing of leader election (--leader-elect-…). If undefined, client-go's defaults apply. */
  readonly election?: Pick<ElectionOptions, 'leaseDuration' | 'renewDeadline' | 'retryPeriod'>
  /** Whether --controllers disables a controller. If undefined, all controllers run. */
  readonly isDisabled?: (controller: string) => boolean
}

export const defaultSettings: ControllerSettings = {
  nodeMonitorPeriod: seconds(5),
  nodeMonitorGracePeriod: seconds(50),
  nodeStartupGracePeriod: minutes(1),
  nodeEvictionRate: 0.1,
  secondaryNodeEvictionRate: 0.01,
  largeClusterSizeThreshold: 50,
  unhealthyZoneThreshold: 0.55,
  terminatedPodThreshold: 12_500,
  signingDuration: minutes(365 * 24 * 60),
  podCidrs: [],
  nodeCidrMaskSize: 24,
  nodeCidrMaskSizeIpv6: 64,
  autoscalerSyncPeriod: seconds(15),
  autoscalerDownscaleStabilization: minutes(5),
  autoscalerTolerance: 0.1,
  autoscalerCpuInitializationPeriod: minutes(5),
  autoscalerInitialReadinessDelay: seconds(30),
  garbageResyncPeriod: seconds(30),
  volumeBinderSyncPeriod: seconds(15),
  isForceDetachDisabled: false,
  podGcPeriod: seconds(20),
  podGcNodeQuarantine: seconds(40),
  clientLimit: { qps: 20, burst: 30 },
}
