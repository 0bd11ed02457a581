// The kubelet's configuration file: `KubeletConfiguration` in k8s.io/kubelet/config/v1beta1, and
// `SetDefaults_KubeletConfiguration`.
import type { Taint } from '../../api/generated/core-v1'
import { optionNames } from '../../api/machinery/not-simulated'
import { type Micros, seconds } from '../../sim/time'
import { formatGoDuration, parseGoDuration } from '../../std/go-duration'
import { parseYaml } from '../../std/yaml-text'
import { type IgnoredFields, ignoredFields } from './configuration-fields'
import { defaultEvictionHard } from './eviction/thresholds'
import { withParseCache } from './parse-cache'

/** The default of a field that maps any keys to strings. */
const emptyMap: { readonly [key: string]: string } = {}
const noStrings: readonly string[] = []
const zeroShutdownPeriod = { priority: 0, shutdownGracePeriodSeconds: 0 }

/** The simulated fields. A default also gives its field's type. */
const fileDefaults = {
  allowedUnsafeSysctls: noStrings,
  authentication: {
    anonymous: { enabled: false },
    webhook: { enabled: true },
    x509: { clientCAFile: '' },
  },
  authorization: { mode: 'Webhook' },
  clusterDNS: noStrings,
  clusterDomain: '',
  /** The socket of the container runtime. Empty for that of the machine's runtime. */
  containerRuntimeEndpoint: '',
  crashLoopBackOff: { maxContainerRestartPeriod: '5m0s' },
  enableDebuggingHandlers: true,
  enableServer: true,
  enableSystemLogHandler: true,
  evictionHard: emptyMap,
  evictionMaxPodGracePeriod: 0,
  evictionMinimumReclaim: emptyMap,
  evictionPressureTransitionPeriod: '5m0s',
  evictionSoft: emptyMap,
  evictionSoftGracePeriod: emptyMap,
  failSwapOn: true,
  fileCheckFrequency: '20s',
  healthzPort: 10_248,
  kubeReserved: emptyMap,
  /** Infinite if unset. */
  maxParallelImagePulls: Number.POSITIVE_INFINITY,
  maxPods: 110,
  /** `NoSwap`, `LimitedSwap`, or empty for `NoSwap`. */
  memorySwap: { swapBehavior: '' },
  mergeDefaultEvictionSettings: false,
  nodeLeaseDurationSeconds: 40,
  nodeStatusMaxImages: 50,
  nodeStatusReportFrequency: '5m0s',
  nodeStatusUpdateFrequency: '10s',
  podPidsLimit: -1,
  podsPerCore: 0,
  /** The port of the server without authentication, or 0 if there is none. */
  readOnlyPort: 0,
  registerNode: true,
  registerWithTaints: [] as readonly Taint[],
  reservedSystemCPUs: '',
  resolvConf: '/etc/resolv.conf',
  rotateCertificates: false,
  seccompDefault: false,
  serializeImagePulls: true,
  serverTLSBootstrap: false,
  shutdownGracePeriod: '0s',
  shutdownGracePeriodByPodPriority: [] as readonly (typeof zeroShutdownPeriod)[],
  shutdownGracePeriodCriticalPods: '0s',
  /** The directory of the static pods' manifests. Empty if there is none. */
  staticPodPath: '',
  syncFrequency: '1m0s',
  systemReserved: emptyMap,
}

export type KubeletConfiguration = Readonly<typeof fileDefaults>

/** The fields in which a zero selects the default. */
const defaultedIfZero = optionNames(`evictionPressureTransitionPeriod fileCheckFrequency maxPods
  nodeLeaseDurationSeconds nodeStatusReportFrequency nodeStatusUpdateFrequency syncFrequency`)

/** The zero value of an item, by the default of its list. Other lists have strings. */
const zeroItems = new Map<unknown, object>([
  [fileDefaults.registerWithTaints, { key: '', value: '', effect: '' }],
  [fileDefaults.shutdownGracePeriodByPodPriority, zeroShutdownPeriod],
])

/** Converts a duration field, which decoding has checked. */
export const durationOf = (text: string): Micros => Math.round(parseGoDuration(text) as number)

/** The shortest period of a loop, so that a field such as `1ns` can't stall the simulation. */
const periodMin = seconds(1)

export const periodOf = (text: string): Micros => Math.max(periodMin, durationOf(text))

/** The configuration of a kubelet without `--config`, which lets every client in. */
export const flagDefaults: KubeletConfiguration = {
  ...fileDefaults,
  authentication: {
    ...fileDefaults.authentication,
    anonymous: { enabled: true },
    webhook: { enabled: false },
  },
  authorization: { mode: 'AlwaysAllow' },
  evictionHard: defaultEvictionHard,
  staticPodPath: '/etc/kubernetes/manifests',
}

const apiVersion = 'kubelet.config.k8s.io/v1beta1'

class DecodeError extends Error {}

const jsonType = (value: unknown): string =>
  Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value

const goTypes: { readonly [jsonType: string]: string } = {
  array: '[]string',
  number: 'int32',
  object: 'struct',
}

/** Returns the fields of `defaults`, with the values from a file. Ignores all other fields. */
function decode<T>(value: unknown, defaults: T, path: string): T {
  if (value === undefined || value === null) return defaults
  const type = jsonType(defaults)
  if (jsonType(value) !== type || (type === 'number' && !Number.isInteger(value))) {
    const field = `Go struct field ${path} of type ${goTypes[type] ?? type}`
    throw new DecodeError(`json: cannot unmarshal ${jsonType(value)} into ${field}`)
  }
  if (Array.isArray(value)) {
    return value.map((item) => decode(item, zeroItems.get(defaults) ?? '', path)) as T
  }
  if (type === 'string' && typeof parseGoDuration(String(defaults)) === 'number') {
    const duration = parseGoDuration(String(value))
    if (typeof duration === 'string') throw new DecodeError(duration)
    return formatGoDuration(Math.round(duration * 1000)) as T
  }
  if (type !== 'object') return value as T
  if (defaults === emptyMap) {
    const entries = Object.entries(value).map(([key, text]) => [key, decode(text, '', path)])
    return Object.fromEntries(entries) as T
  }
  const fields = Object.entries(defaults as object).map(([name, fallback]) => {
    const given = (value as { readonly [name: string]: unknown })[name]
    return [name, decode(given, fallback, `${path}.${name}`)]
  })
  return Object.fromEntries(fields) as T
}

/** Decodes a file, with the defaults that replace a zero or depend on other fields. */
function decodeFile(file: object): KubeletConfiguration {
  const given = Object.fromEntries(
    Object.entries(file).filter(
      ([name, value]) => !defaultedIfZero.includes(name) || !/^0[hms]?$/.test(String(value)),
    ),
  )
  given.nodeStatusReportFrequency ??= given.nodeStatusUpdateFrequency
  given.serializeImagePulls ??= (given.maxParallelImagePulls ?? 1) < 2
  const configuration = decode(given, fileDefaults, 'KubeletConfiguration')
  const { evictionHard, mergeDefaultEvictionSettings } = configuration
  // A file that sets one hard threshold turns the others off, unless it asks to merge them.
  if (evictionHard !== emptyMap && !mergeDefaultEvictionSettings) return configuration
  return { ...configuration, evictionHard: { ...defaultEvictionHard, ...evictionHard } }
}

interface ConfigurationFile extends IgnoredFields {
  readonly configuration: KubeletConfiguration
}

/** Parses a configuration file. Returns the kubelet's error message if it can't be decoded. */
export const parseConfiguration = withParseCache((text): ConfigurationFile | string => {
  const parsed = parseYaml(text)
  if (!parsed.ok) return `failed to decode: ${parsed.error}`
  const header = (parsed.value ?? {}) as { readonly apiVersion?: unknown; readonly kind?: unknown }
  if (header.kind === undefined) return "failed to decode: Object 'Kind' is missing"
  if (header.kind !== 'KubeletConfiguration' || header.apiVersion !== apiVersion) {
    return `failed to decode: no kind "${header.kind}" is registered for version "${header.apiVersion ?? ''}"`
  }
  try {
    return { configuration: decodeFile(header), ...ignoredFields(header) }
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
    return `failed to decode: ${error.message}`
  }
})
