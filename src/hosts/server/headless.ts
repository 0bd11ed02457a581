import { createServer } from 'node:http'
import type { Server } from 'node:net'
import { speedMax } from '../../lab/commands/parse-command'
import { parseNodeGroups } from '../../lab/spec/node-groups'
import { parseSpec } from '../../lab/spec/parse-spec'
import { managedBy, type Preset, presets } from '../../lab/spec/presets'
import { regions } from '../../lab/spec/regions'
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
} from '../../lab/spec/spec'
import { Engine } from '../engine/engine'
import {
  type FlagValues,
  parseFlags,
  parseIntegerFlag,
  parsePortFlag,
  UsageError,
} from './command-line'
import { readDescriptions } from './descriptions'
import { downloadFlags, parseDownloadPolicy } from './download/flags'
import { nodeDownloader } from './download/node-downloader'
import { type HostCertificates, loadHostCertificates } from './host-certificates'
import { createHttpApi } from './http-api'
import { exportLine, writeKubeconfig } from './kubeconfig'
import { listen } from './listen'
import { presetList } from './serve-help'
import { withTls } from './tls-server'

/** The approximate virtual time that a cluster takes to boot, in milliseconds. */
const bootMs = ({ ingress }: ClusterSpec) => (ingress ? 12_000 : 8_000)

function parseSpeed(text: string): number | 'max' {
  if (text === 'max') return text
  const value = Number(text)
  if (text === '' || !(value >= 0 && value <= speedMax)) {
    throw new UsageError(`--speed must be "max" or a number from 0 to ${speedMax}, not "${text}"`)
  }
  return value
}

const formatCount = (count: number, noun: string) => `${count} ${noun}${count === 1 ? '' : 's'}`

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

const serveFlags = {
  port: { type: 'string', default: '8001' },
  preset: { type: 'string' },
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
  speed: { type: 'string', default: '1' },
  ...downloadFlags,
} as const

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

function specFromFlags(options: FlagValues): ClusterSpec {
  const preset = findPreset(String(options.preset ?? 'default'))
  const overrides = Object.entries(flagOverrides).flatMap(([flag, override]) => {
    const value = options[flag]
    return value === undefined || value === false ? [] : [override(String(value))]
  })
  const spec = Object.assign(
    { ...defaultSpec, ...newClusterDefaults, ...preset.spec },
    ...overrides,
  )
  // The boot runs at full speed, so the cluster's clock starts `bootMs` in the past. It then
  // matches the wall clock once the cluster is up.
  const parsed = parseSpec({ ...spec, epochMs: Date.now() - bootMs(spec) })
  if (!parsed.ok) throw new UsageError(parsed.error.replace(/^spec\./, '--'))
  return parsed.spec
}

/**
 * Exits if the port is unavailable, so that the user doesn't wait for the boot only to get an
 * error.
 */
async function checkPortAvailable(port: number): Promise<void> {
  const server = createServer()
  await listen(server, port)
  await new Promise((resolve) => server.close(resolve))
}

/**
 * Runs `kubarium serve`: a cluster without the page, with the Kubernetes API and the lab channel
 * served over HTTP and HTTPS on loopback.
 */
export async function serveHeadless(
  args: readonly string[],
): Promise<{ readonly server: Server; readonly engine: Engine }> {
  const options = parseFlags(args, serveFlags)
  const port = parsePortFlag(String(options.port))
  const spec = specFromFlags(options)
  const speed = parseSpeed(String(options.speed))
  const download = nodeDownloader(parseDownloadPolicy(options))
  await checkPortAvailable(port)
  const loading = loadHostCertificates()
  readDescriptions()
  const engine = new Engine({
    spec,
    speed,
    download,
    catchesProgramErrors: true,
    onFailure: (message) => {
      console.error(`The simulation stopped: ${message}`)
      process.exit(1)
    },
  })
  const booted = await engine.booted
  const certificates = await loading
  const server = withTls(createHttpApi(engine), certificates)
  const url = await listen(server, port)
  const state = booted ? 'is up' : 'is not ready'
  const machines = `${formatCount(spec.masters, 'master')}, ${formatCount(spec.workers, 'worker')}`
  console.log(`Kubarium ${state}: ${machines}, ${url}`)
  console.log(`  ${kubectlHint(url, certificates)}`)
  console.log(`  curl ${url}/lab/v1/state`)
  return { server, engine }
}

/**
 * Writes a kubeconfig and returns the shell commands that use it. Falls back to `--server` if the
 * file can't be written.
 */
function kubectlHint(url: string, certificates: HostCertificates): string {
  try {
    const file = writeKubeconfig(url, certificates)
    return `${exportLine(file)}\n  kubectl get nodes`
  } catch (error) {
    return `kubectl --server ${url} get nodes   (no kubeconfig: ${(error as Error).message})`
  }
}
