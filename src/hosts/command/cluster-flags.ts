// The flags that describe a new cluster, for `serve` and `what-if`.
import { installerOf } from '#engine/lab/spec/installers'
import { parseNodeGroups } from '#engine/lab/spec/node-groups'
import { parseSpec } from '#engine/lab/spec/parse-spec'
import { managedBy, type Preset, presets } from '#engine/lab/spec/presets'
import { regions } from '#engine/lab/spec/regions'
import {
  type ClusterSpec,
  defaultSpec,
  expanderNames,
  managedNames,
  mastersMax,
  newClusterDefaults,
  providerNames,
  withoutAddOns,
  workersMax,
} from '#engine/lab/spec/spec'
import { type FlagValues, parseIntegerFlag, UsageError } from './command-line'
import { presetList } from './serve-help'

export const clusterFlags = {
  preset: { type: 'string' },
  'cluster-name': { type: 'string' },
  masters: { type: 'string' },
  workers: { type: 'string' },
  etcd: { type: 'string' },
  hosted: { type: 'boolean' },
  managed: { type: 'string' },
  'bare-metal': { type: 'boolean' },
  provider: { type: 'string' },
  region: { type: 'string' },
  zones: { type: 'string' },
  'own-workers': { type: 'string' },
  'node-groups': { type: 'string' },
  expander: { type: 'string' },
  latency: { type: 'string' },
  'edge-latency': { type: 'string' },
  'dual-stack': { type: 'boolean' },
  seed: { type: 'string' },
} as const

const parseChoice = <T extends string>(name: string, choices: readonly T[], text: string): T => {
  const found = choices.find((choice) => choice === text)
  if (found) return found
  const choiceList = `${choices.slice(0, -1).join(', ')} or ${choices.at(-1)}`
  throw new UsageError(`--${name} must be ${choiceList}, not "${text}"`)
}

function findPreset(name: string): Preset {
  const found = presets.find(({ id }) => id === name)
  if (found) return found
  throw new UsageError(`Unknown preset "${name}". Choose one of these:\n${presetList()}\n`)
}

function parseNodeGroupsFlag(text: string): ClusterSpec['nodeGroups'] {
  const groups = parseNodeGroups(text)
  if (typeof groups !== 'string') return groups
  throw new UsageError(`--node-groups: ${groups}`)
}

const latencyMaxMs = 1_000

/**
 * Parses a flag's value in milliseconds and returns microseconds. Fractions such as 0.5 are
 * allowed.
 */
function parseLatencyMicros(name: string, text: string): number {
  if (!/^\d+(\.\d+)?$/.test(text) || Number(text) > latencyMaxMs) {
    const expected = `milliseconds from 0 to ${latencyMaxMs}, such as 0.5`
    throw new UsageError(`--${name} must be ${expected}, not "${text}"`)
  }
  return Math.round(Number(text) * 1_000)
}

/**
 * Maps each flag to the spec fields that it overrides in the preset. Later entries take precedence.
 */
const flagOverrides: { readonly [flag: string]: (text: string) => Partial<ClusterSpec> } = {
  'cluster-name': (clusterName) => ({ clusterName }),
  masters: (text) => ({ masters: parseIntegerFlag('masters', text, 1, mastersMax) }),
  workers: (text) => ({ workers: parseIntegerFlag('workers', text, 0, workersMax) }),
  etcd: (text) => ({ etcdMachines: parseIntegerFlag('etcd', text, 0, mastersMax) }),
  hosted: () => ({ hosted: true, provider: 'cloud' }),
  managed: (text) => managedBy(parseChoice('managed', managedNames, text)),
  'bare-metal': () => withoutAddOns,
  provider: (text) => ({ provider: parseChoice('provider', providerNames, text) }),
  region: (text) => {
    const allRegions = Object.values(regions).flat()
    const zones = allRegions.find(({ name }) => name === text)?.zones
    return { region: text, ...(zones ? { zones } : {}) }
  },
  zones: (text) => ({ zones: text.split(',').filter((zone) => zone !== '') }),
  'own-workers': (text) => ({ ownWorkers: parseIntegerFlag('own-workers', text, 0, workersMax) }),
  'node-groups': (text) => ({ nodeGroups: parseNodeGroupsFlag(text) }),
  expander: (text) => ({ expander: parseChoice('expander', expanderNames, text) }),
  latency: (text) => ({ latencyMicros: Math.max(1, parseLatencyMicros('latency', text)) }),
  'edge-latency': (text) => ({ edgeLatencyMicros: parseLatencyMicros('edge-latency', text) }),
  'dual-stack': () => ({ dualStack: true }),
  seed: (text) => ({ seed: parseIntegerFlag('seed', text, 0, Number.MAX_SAFE_INTEGER) }),
}

export function specFromFlags(options: FlagValues): ClusterSpec {
  const preset = findPreset(String(options.preset ?? 'default'))
  const overrides = Object.entries(flagOverrides).flatMap(([flag, override]) => {
    const value = options[flag]
    return value === undefined || value === false ? [] : [override(String(value))]
  })
  const spec = Object.assign(
    { ...defaultSpec, ...newClusterDefaults, ...preset.spec },
    ...overrides,
  )
  if (spec.clusterName !== undefined && !installerOf(spec)?.contextName) {
    throw new UsageError('--cluster-name needs --preset minikube or --preset kind')
  }
  const parsed = parseSpec(spec)
  if (!parsed.ok) throw new UsageError(parsed.error.replace(/^spec\./, '--'))
  return parsed.spec
}
