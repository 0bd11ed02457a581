import { expect, it } from 'vitest'
import { optionNames } from '../../api/machinery/not-simulated'
import { flagDefaults, parseConfiguration } from './configuration'
import { kubeletFieldSupport } from './configuration-fields'
import { validateConfiguration } from './configuration-validation'
import { withReservedCpus } from './reserved-cpus'
import { validateSysctlPatterns } from './sysctls'

/** The fields of v1.36, in the order of k8s.io/kubelet/config/v1beta1/types.go. */
const upstreamFields = optionNames(`
  apiVersion kind enableServer staticPodPath podLogsDir syncFrequency fileCheckFrequency
  httpCheckFrequency staticPodURL staticPodURLHeader address port readOnlyPort tlsCertFile
  tlsPrivateKeyFile tlsCipherSuites tlsCurvePreferences tlsMinVersion rotateCertificates
  serverTLSBootstrap authentication.x509.clientCAFile authentication.webhook.enabled
  authentication.webhook.cacheTTL authentication.anonymous.enabled authorization.mode
  authorization.webhook.cacheAuthorizedTTL authorization.webhook.cacheUnauthorizedTTL
  registryPullQPS registryBurst imagePullCredentialsVerificationPolicy
  preloadedImagesVerificationAllowlist eventRecordQPS eventBurst enableDebuggingHandlers
  enableContentionProfiling healthzPort healthzBindAddress oomScoreAdj clusterDomain clusterDNS
  streamingConnectionIdleTimeout nodeStatusUpdateFrequency nodeStatusReportFrequency
  nodeLeaseDurationSeconds imageMinimumGCAge imageMaximumGCAge imageGCHighThresholdPercent
  imageGCLowThresholdPercent volumeStatsAggPeriod kubeletCgroups systemCgroups cgroupRoot
  cgroupsPerQOS cgroupDriver cpuManagerPolicy singleProcessOOMKill cpuManagerPolicyOptions
  cpuManagerReconcilePeriod memoryManagerPolicy topologyManagerPolicy topologyManagerScope
  topologyManagerPolicyOptions qosReserved runtimeRequestTimeout hairpinMode maxPods podCIDR
  podPidsLimit resolvConf runOnce cpuCFSQuota cpuCFSQuotaPeriod nodeStatusMaxImages maxOpenFiles
  contentType kubeAPIQPS kubeAPIBurst serializeImagePulls maxParallelImagePulls evictionHard
  evictionSoft evictionSoftGracePeriod evictionPressureTransitionPeriod evictionMaxPodGracePeriod
  evictionMinimumReclaim mergeDefaultEvictionSettings podsPerCore enableControllerAttachDetach
  protectKernelDefaults makeIPTablesUtilChains iptablesMasqueradeBit iptablesDropBit featureGates
  failSwapOn memorySwap.swapBehavior containerLogMaxSize containerLogMaxFiles
  containerLogMaxWorkers containerLogMonitorInterval configMapAndSecretChangeDetectionStrategy
  systemReserved kubeReserved reservedSystemCPUs showHiddenMetricsForVersion systemReservedCgroup
  kubeReservedCgroup enforceNodeAllocatable allowedUnsafeSysctls volumePluginDir providerID
  kernelMemcgNotification logging enableSystemLogHandler enableSystemLogQuery shutdownGracePeriod
  shutdownGracePeriodCriticalPods shutdownGracePeriodByPodPriority
  crashLoopBackOff.maxContainerRestartPeriod reservedMemory enableProfilingHandler
  enableDebugFlagsHandler seccompDefault memoryThrottlingFactor memoryReservationPolicy
  registerWithTaints registerNode tracing localStorageCapacityIsolation containerRuntimeEndpoint
  imageServiceEndpoint failCgroupV1 userNamespaces`)

const parse = (fields: string) =>
  parseConfiguration(
    `apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n${fields}`,
  )

it('has every field in exactly one list', () => {
  const listed = Object.values(kubeletFieldSupport).flatMap((list) => optionNames(list))
  expect(listed.map((entry) => entry.replace(/=.*/, '')).sort()).toEqual([...upstreamFields].sort())
})

it('decodes exactly the simulated fields', () => {
  const simulated = optionNames(kubeletFieldSupport.simulated).map((path) => path.split('.')[0])
  expect(new Set(simulated)).toEqual(new Set(['apiVersion', 'kind', ...Object.keys(flagDefaults)]))
})

it('separates unsimulated from misspelled fields, and skips defaults', () => {
  const file = parse(
    'cpuManagerPolicy: static\nport: 10250\nlogging: {verbosity: 0}\nmemorySwap: {mode: x}',
  )
  expect(file).toMatchObject({ unsimulated: ['cpuManagerPolicy'], unknown: ['memorySwap.mode'] })
})

it.each([
  ['nodeStatusUpdateFrequency: 90s', { nodeStatusReportFrequency: '1m30s' }],
  ['nodeStatusUpdateFrequency: 0s', { nodeStatusReportFrequency: '5m0s' }],
  ['maxParallelImagePulls: 3', { serializeImagePulls: false }],
  ['syncFrequency: 0s\nsyncFrequency: 5s', { syncFrequency: '5s' }],
])('decodes %j', (fields, configuration) => {
  expect(parse(fields)).toMatchObject({ configuration })
})

it.each([
  ['shutdownGracePeriod: soon', 'time: invalid duration "soon"'],
  ['shutdownGracePeriod: 30', 'cannot unmarshal number'],
  ['shutdownGracePeriodCriticalPods: 10s', '{10s} must be <= shutdownGracePeriod {0s}'],
  ['shutdownGracePeriod: 9s\nshutdownGracePeriodByPodPriority: [{}]', 'Cannot specify both'],
  ['crashLoopBackOff: {maxContainerRestartPeriod: 10m}', '(got: 600 seconds) must be set between'],
  ['registerWithTaints: [{key: a, effect: Never}]', 'invalid taint: {a  Never <nil>}'],
  ['memorySwap: {swapBehavior: UnlimitedSwap}', '"UnlimitedSwap" must be one of'],
])('refuses %j', (fields, message) => {
  const file = parse(fields)
  expect(typeof file === 'string' ? file : validateConfiguration(file.configuration)).toContain(
    message,
  )
})

it("refuses to allow a sysctl of the whole machine, or to reserve a CPU that it doesn't have", () => {
  expect(validateSysctlPatterns(['net.*', 'kernel.msg*', 'vm.swappiness'])).toContain(
    '"vm.swappiness"',
  )
  expect(withReservedCpus({ ...flagDefaults, reservedSystemCPUs: '0,4' }, 4)).toContain(
    'not a subset',
  )
})
