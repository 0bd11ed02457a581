// The kubelet's configuration file: `KubeletConfiguration` in k8s.io/kubelet/config/v1beta1, and
// `SetDefaults_KubeletConfiguration`.
import { optionNames } from '../../api/machinery/not-simulated'
import { parseYaml } from '../../std/yaml-text'
import { defaultEvictionHard, type EvictionConfiguration } from './eviction/thresholds'
import { withParseCache } from './parse-cache'

/** The fields of the configuration that have an effect here. */
export interface KubeletConfiguration extends EvictionConfiguration {
  readonly authentication: {
    readonly anonymous: { readonly enabled: boolean }
    readonly webhook: { readonly enabled: boolean }
    readonly x509: { readonly clientCAFile: string }
  }
  readonly authorization: { readonly mode: string }
  readonly clusterDNS: readonly string[]
  /** The socket of the container runtime. Empty for that of the machine's runtime. */
  readonly containerRuntimeEndpoint: string
  readonly enableDebuggingHandlers: boolean
  /** Whether the kubelet serves its API on port 10250. It runs its pods either way. */
  readonly enableServer: boolean
  readonly failSwapOn: boolean
  readonly healthzPort: number
  readonly maxPods: number
  /** `NoSwap`, `LimitedSwap`, or empty for `NoSwap`. */
  readonly memorySwap: { readonly swapBehavior: string }
  /** The port of the server without authentication, or 0 if there is none. */
  readonly readOnlyPort: number
  readonly rotateCertificates: boolean
  /** The directory of the static pods' manifests. Empty if there is none. */
  readonly staticPodPath: string
}

/** The default of a field that maps any keys to strings. */
const emptyMap = {}

const fileDefaults: KubeletConfiguration = {
  authentication: {
    anonymous: { enabled: false },
    webhook: { enabled: true },
    x509: { clientCAFile: '' },
  },
  authorization: { mode: 'Webhook' },
  clusterDNS: [],
  containerRuntimeEndpoint: '',
  enableDebuggingHandlers: true,
  enableServer: true,
  evictionHard: emptyMap,
  evictionMaxPodGracePeriod: 0,
  evictionMinimumReclaim: emptyMap,
  evictionPressureTransitionPeriod: '5m0s',
  evictionSoft: emptyMap,
  evictionSoftGracePeriod: emptyMap,
  failSwapOn: true,
  healthzPort: 10_248,
  kubeReserved: emptyMap,
  maxPods: 110,
  memorySwap: { swapBehavior: '' },
  mergeDefaultEvictionSettings: false,
  readOnlyPort: 0,
  rotateCertificates: false,
  staticPodPath: '',
  systemReserved: emptyMap,
}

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
const portMax = 65_535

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
  if (jsonType(value) !== type) {
    const field = `Go struct field ${path} of type ${goTypes[type] ?? type}`
    throw new DecodeError(`json: cannot unmarshal ${jsonType(value)} into ${field}`)
  }
  if (type === 'array') return (value as unknown[]).map((item) => decode(item, '', path)) as T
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

/** Applies the defaults that replace an empty value. */
function withDefaults(configuration: KubeletConfiguration): KubeletConfiguration {
  const { maxPods, evictionHard, mergeDefaultEvictionSettings } = configuration
  // A file that sets one hard threshold turns the others off, unless it asks to merge them.
  const hasDefaults = evictionHard === emptyMap || mergeDefaultEvictionSettings
  const period = configuration.evictionPressureTransitionPeriod
  return {
    ...configuration,
    evictionHard: hasDefaults ? { ...defaultEvictionHard, ...evictionHard } : evictionHard,
    evictionPressureTransitionPeriod:
      period === '0s' ? fileDefaults.evictionPressureTransitionPeriod : period,
    maxPods: maxPods || fileDefaults.maxPods,
  }
}

/**
 * The fields whose real effect already holds: with any value, or with the one after `=`. The
 * simulated machines have no swap.
 */
const redundantFields =
  optionNames(`apiVersion kind cgroupDriver=systemd clusterDomain=cluster.local
  healthzBindAddress=127.0.0.1 resolvConf=/etc/resolv.conf`)

/** Returns the paths of the fields that a file sets to no effect. A zero value selects a default. */
function unsimulatedFields(value: unknown, defaults: unknown, path: string): string[] {
  if (defaults === emptyMap || (defaults !== undefined && jsonType(defaults) !== 'object'))
    return []
  if (value !== null && jsonType(value) === 'object') {
    const known = new Map(Object.entries(defaults ?? {}))
    return Object.entries(value as object).flatMap(([name, field]) =>
      unsimulatedFields(field, known.get(name), path ? `${path}.${name}` : name),
    )
  }
  const isZero = value === null || ['', '0', '0s'].includes(String(value))
  const isRedundant = [path, `${path}=${value}`].some((entry) => redundantFields.includes(entry))
  return isZero || isRedundant ? [] : [path]
}

interface ConfigurationFile {
  readonly configuration: KubeletConfiguration
  /** The paths of the fields that have no effect. */
  readonly unsimulated: readonly string[]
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
    const configuration = withDefaults(decode(header, fileDefaults, 'KubeletConfiguration'))
    return { configuration, unsimulated: unsimulatedFields(header, fileDefaults, '') }
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
    return `failed to decode: ${error.message}`
  }
})

/** The kubelet's `ValidateKubeletConfiguration`. Undefined if the configuration is valid. */
export function validateConfiguration(configuration: KubeletConfiguration): string | undefined {
  const { healthzPort, readOnlyPort, maxPods } = configuration
  const ports = [
    ['healthzPort (--healthz-port)', healthzPort],
    ['readOnlyPort (--read-only-port)', readOnlyPort],
  ] as const
  for (const [name, port] of ports) {
    if (Number.isInteger(port) && port >= 0 && port <= portMax) continue
    return `invalid configuration: ${name} ${port} must be between 0 and ${portMax}, inclusive`
  }
  return Number.isInteger(maxPods) && maxPods >= 0
    ? undefined
    : `invalid configuration: maxPods (--max-pods) ${maxPods} must not be a negative number`
}
