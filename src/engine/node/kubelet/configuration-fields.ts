// Which fields of v1.36's `KubeletConfiguration` Kubarium simulates.
import { optionEntries, type SupportTable } from '../../api/machinery/not-simulated'

export const kubeletFieldSupport: SupportTable = {
  simulated: `apiVersion kind allowedUnsafeSysctls authentication.anonymous.enabled
    authentication.webhook.enabled authentication.x509.clientCAFile authorization.mode clusterDNS
    clusterDomain containerRuntimeEndpoint crashLoopBackOff.maxContainerRestartPeriod
    enableDebuggingHandlers enableServer enableSystemLogHandler evictionHard
    evictionMaxPodGracePeriod evictionMinimumReclaim evictionPressureTransitionPeriod evictionSoft
    evictionSoftGracePeriod failSwapOn fileCheckFrequency healthzPort kubeReserved
    maxParallelImagePulls maxPods memorySwap.swapBehavior mergeDefaultEvictionSettings
    nodeLeaseDurationSeconds nodeStatusMaxImages nodeStatusReportFrequency nodeStatusUpdateFrequency
    podPidsLimit podsPerCore readOnlyPort registerNode registerWithTaints reservedSystemCPUs
    resolvConf rotateCertificates seccompDefault serializeImagePulls serverTLSBootstrap
    shutdownGracePeriod shutdownGracePeriodByPodPriority shutdownGracePeriodCriticalPods
    staticPodPath syncFrequency systemReserved`,
  redundant: `cgroupDriver containerLogMaxWorkers contentType failCgroupV1 iptablesDropBit
    iptablesMasqueradeBit kernelMemcgNotification maxOpenFiles streamingConnectionIdleTimeout`,
  ignored: `address=0.0.0.0 authentication.webhook.cacheTTL
    authorization.webhook.cacheAuthorizedTTL authorization.webhook.cacheUnauthorizedTTL cgroupRoot
    cgroupsPerQOS=true configMapAndSecretChangeDetectionStrategy=Watch containerLogMaxFiles
    containerLogMaxSize containerLogMonitorInterval cpuCFSQuota=true cpuCFSQuotaPeriod=100ms
    cpuManagerPolicy=none cpuManagerPolicyOptions cpuManagerReconcilePeriod
    enableContentionProfiling=false enableControllerAttachDetach=true enableDebugFlagsHandler=false
    enableProfilingHandler=false enableSystemLogQuery=false enforceNodeAllocatable=pods eventBurst
    eventRecordQPS featureGates hairpinMode healthzBindAddress=127.0.0.1 httpCheckFrequency
    imageGCHighThresholdPercent imageGCLowThresholdPercent imageMaximumGCAge imageMinimumGCAge
    imagePullCredentialsVerificationPolicy imageServiceEndpoint kubeAPIBurst=100 kubeAPIQPS=50
    kubeReservedCgroup kubeletCgroups localStorageCapacityIsolation=true logging
    makeIPTablesUtilChains memoryManagerPolicy=None memoryReservationPolicy=None
    memoryThrottlingFactor oomScoreAdj podCIDR podLogsDir=/var/log/pods port=10250
    preloadedImagesVerificationAllowlist protectKernelDefaults=false providerID qosReserved
    registryBurst registryPullQPS reservedMemory runOnce=false runtimeRequestTimeout
    showHiddenMetricsForVersion singleProcessOOMKill=false staticPodURL staticPodURLHeader
    systemCgroups systemReservedCgroup tlsCertFile tlsCipherSuites tlsCurvePreferences tlsMinVersion
    tlsPrivateKeyFile topologyManagerPolicy=none topologyManagerPolicyOptions
    topologyManagerScope=container tracing userNamespaces volumePluginDir volumeStatsAggPeriod`,
}

/** The paths of the fields that a file sets to no effect. */
export interface IgnoredFields {
  readonly unsimulated: string[]
  /** The fields that a real kubelet doesn't have either. */
  readonly unknown: string[]
}

const knownFields = [...optionEntries(Object.values(kubeletFieldSupport).join(' ')).keys()]
const exemptValues = optionEntries(kubeletFieldSupport.ignored)

/** Whether a value selects the field's default, as the zeros in kubeadm's file do. */
const isZero = (value: unknown): boolean =>
  typeof value === 'object'
    ? Object.values(value ?? {}).every(isZero)
    : ['', '0', '0s'].includes(String(value))

/** Lists the fields of a struct by path, as deep as the table goes. */
function flatten(struct: object | null, prefix = ''): [path: string, value: unknown][] {
  return Object.entries(struct ?? {}).flatMap(([name, value]) => {
    const path = prefix + name
    const isStruct = knownFields.some((field) => field.startsWith(`${path}.`))
    return isStruct ? flatten(value, `${path}.`) : [[path, value]]
  })
}

export function ignoredFields(file: object): IgnoredFields {
  const fields = flatten(file)
  // In a field of its own, 0 usually turns a limit off.
  const given = fields
    .filter(([, value]) => value === 0 || !isZero(value))
    .filter(([path, value]) => exemptValues.get(path)?.includes(String(value)) === false)
  return {
    unsimulated: given.map(([path]) => path),
    unknown: fields.map(([path]) => path).filter((path) => !knownFields.includes(path)),
  }
}
