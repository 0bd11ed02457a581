// Creates etcd from its flags, in a static pod or as a systemd unit: etcd's `etcdmain`.
import { loadCertificates, type PkiFileReader } from '../../api/pki/files'
import { defaultClusterToken, parseInitialCluster } from '../../control-plane/etcd/initial-cluster'
import { type EtcdOptions, etcdServer } from '../../control-plane/etcd/server'
import type { ServerTls } from '../../control-plane/etcd/tls'
import type { ClusterSpec } from '../../lab/spec/spec'
import type { ProcessFactory } from '../../sim/process'
import type { FileList } from '../../userland/files/build'
import { lazyReader, newLazyFile } from '../../userland/files/lazy-file'
import { machineFiles } from '../../userland/files/machine-files'
import { newFile } from '../../userland/files/node'
import { root } from '../../userland/files/user'
import { type EtcdHost, etcdHosts } from '../addresses'
import { listenEtcdHttp } from '../etcd-http'
import type { WriteRecorder } from '../write-recorder'
import { type ComponentFactory, failingProcess } from './command'
import { loadFlaggedKeyPair } from './etcd-client-flags'
import { openDataDirectory } from './etcd-data-directory'
import { flagConflict } from './etcd-flag-conflicts'
import { type ComponentFlags, parseFlags } from './flags'
import { etcdFlags } from './manifests'
import { installedAt, installedCertificates } from './pki'
import { checkRequiredFiles } from './required-files'
import type { StartupFailure } from './startup-failure'
import { reportUnsimulatedFlags } from './unsimulated-flags'

/** The variables of etcd's systemd unit, as in Debian's package. */
const environmentFile = '/etc/default/etcd'
const defaultPeerUrl = 'http://localhost:2380'

interface EtcdDeps {
  readonly spec: ClusterSpec
  readonly writes: WriteRecorder
}

function fatal(msg: string, error: string): StartupFailure {
  return { output: JSON.stringify({ level: 'fatal', msg, error }), exitCode: 1 }
}

export function etcdComponent({ spec, writes }: EtcdDeps): ComponentFactory {
  const hosts = etcdHosts(spec)
  return (flags, _read, open, hostPathOf = (path) => path) => {
    const error = flagConflict(flags) ?? validateFlags(flags)
    if (error) return fatal('failed to verify flags', error)
    const [clientTls, peerTls] = [loadTls(flags, '', open), loadTls(flags, 'peer-', open)]
    if (typeof clientTls === 'string') return fatal('listener failed', clientTls)
    if (typeof peerTls === 'string') return fatal('creating peer listener failed', peerTls)
    const options = optionsOf(flags)
    const dataDir = (flags.text('data-dir') ?? `${options.name}.etcd`).replace(/^\/*|\/+$/g, '')
    const metricsUrls = flags.list('listen-metrics-urls')
    const server = etcdServer({
      ...options,
      clientTls,
      peerTls,
      dataDirectory: (env) => openDataDirectory(env, hostPathOf(`/${dataDir}`)),
      machineAt: (host) => hosts.find(({ ip }) => ip === host)?.name ?? host,
      exitsOnPanic: true,
      onWrite: (write) => writes.record(write),
    })
    return (env) => {
      const bindError = listenEtcdHttp(env, metricsUrls)
      return bindError ? failingProcess(fatal('discovery failed', bindError))(env) : server(env)
    }
  }
}

function optionsOf(flags: ComponentFlags): EtcdOptions {
  const name = flags.text('name') ?? 'default'
  const peerUrls = (flags.text('initial-advertise-peer-urls') ?? defaultPeerUrl).split(',')
  const cluster = flags.text('initial-cluster') ?? peerUrls.map((url) => `${name}=${url}`).join()
  const token = flags.text('initial-cluster-token') ?? defaultClusterToken
  const snapshotCount = Math.max(1, flags.number('snapshot-count') || 10_000)
  const progress =
    flags.duration('watch-progress-notify-interval') ??
    flags.duration('experimental-watch-progress-notify-interval')
  const quota = flags.number('quota-backend-bytes') || undefined
  return {
    name,
    clientUrls: (flags.text('advertise-client-urls') ?? 'http://localhost:2379').split(','),
    initialCluster: parseInitialCluster({ name, peerUrls, cluster, token }),
    joinsExisting: flags.text('initial-cluster-state') === 'existing',
    forcesNewCluster: flags.boolean('force-new-cluster') ?? false,
    checksReconfiguration: flags.boolean('strict-reconfig-check') ?? true,
    // A negative quota turns the check off.
    quotaBytes: quota !== undefined && quota < 0 ? Number.MAX_SAFE_INTEGER : quota,
    snapshotCount,
    catchUpEntries: Math.floor(snapshotCount / 2),
    heartbeatMs: flags.number('heartbeat-interval'),
    electionMs: flags.number('election-timeout'),
    watchProgressMs: progress ? Math.max(100, Math.round(progress / 1_000)) : undefined,
  }
}

/** etcd's `Config.Validate`. Undefined if the flags are valid. */
function validateFlags(flags: ComponentFlags): string | undefined {
  const state = flags.text('initial-cluster-state') ?? 'new'
  const heartbeat = flags.number('heartbeat-interval') ?? 100
  const election = flags.number('election-timeout') ?? 1_000
  if (state !== 'new' && state !== 'existing') {
    return `invalid value "${state}" for flag -initial-cluster-state`
  }
  if (heartbeat <= 0) return `--heartbeat-interval must be >0 (set to ${heartbeat}ms)`
  return election < 5 * heartbeat
    ? `--election-timeout[${election}ms] should be at least as 5 times as --heartbeat-interval[${heartbeat}ms]`
    : undefined
}

/** Loads the TLS settings of a port. Returns Go's error, or undefined for plain HTTP. */
function loadTls(
  flags: ComponentFlags,
  prefix: '' | 'peer-',
  open: PkiFileReader,
): ServerTls | string | undefined {
  const [certificateFile, keyFile, caFile] = ['cert', 'key', 'trusted-ca'].map((name) =>
    flags.text(`${prefix}${name}-file`),
  )
  const pair = loadFlaggedKeyPair(open, certificateFile, keyFile)
  if (typeof pair === 'string') return pair
  if (!pair) return missingTlsError(flags, prefix)
  // etcd requires client certificates as soon as it has a trusted CA, even without the flag.
  const checksClients = flags.boolean(`${prefix}client-cert-auth`) || caFile
  const authorities = checksClients ? loadCertificates(open(caFile ?? '')) : undefined
  return { certificate: pair.certificate, authorities }
}

/** Returns etcd's error for a port without a certificate. Undefined unless it is to serve HTTPS. */
function missingTlsError(flags: ComponentFlags, prefix: '' | 'peer-'): string | undefined {
  const urls = flags.list(prefix ? 'listen-peer-urls' : 'listen-client-urls')
  const url = urls.find((one) => one.startsWith('https://'))
  if (url === undefined) return undefined
  return prefix
    ? `cannot listen on TLS for ${url.slice('https://'.length)}: KeyFile and CertFile are not presented`
    : `TLS key/cert (--cert-file, --key-file) must be provided for client url ${url} with HTTPS scheme`
}

/** etcd as a systemd unit, which reads its settings from /etc/default/etcd at every start. */
export function etcdUnit(deps: EtcdDeps): ProcessFactory {
  return (env) => {
    const files = machineFiles(env).for(root)
    const open = lazyReader(files)
    const parsed = parseFlags('etcd', argsFromEnvironment(open(environmentFile)?.toString() ?? ''))
    if (!parsed.ok) return failingProcess({ output: parsed.error, exitCode: 2 })(env)
    const program =
      checkRequiredFiles('etcd', parsed.flags, (path) => files.exists(path)) ??
      etcdComponent(deps)(parsed.flags, () => undefined, open)
    if (typeof program !== 'function') return failingProcess(program)(env)
    reportUnsimulatedFlags(env, 'etcd', parsed.flags)
    return program(env)
  }
}

/** Converts lines such as `ETCD_NAME="a"` to flags such as `--name=a`. */
function argsFromEnvironment(text: string): string[] {
  return text.split('\n').flatMap((line) => {
    const [, name, value = ''] = /^ETCD_(\w+)=["']?([^"']*)/.exec(line.trim()) ?? []
    return name ? `--${name.toLowerCase().replaceAll('_', '-')}=${value}` : []
  })
}

/** The settings of the etcd unit on a machine. */
export function etcdEnvironmentFile(spec: ClusterSpec, host: EtcdHost): FileList {
  const lines = etcdFlags(spec, host).map((flag) => {
    const [name = '', ...value] = flag.split('=')
    return `ETCD_${name.toUpperCase().replaceAll('-', '_')}="${value.join('=')}"\n`
  })
  return { [environmentFile.slice(1)]: newFile(lines.join(''), { modified: installedAt(spec) }) }
}

/** The certificates on a dedicated etcd machine. It doesn't have the key of etcd's CA. */
export function etcdCertificateFiles(spec: ClusterSpec, host: EtcdHost): FileList {
  const certificates = installedCertificates(spec, host, (name) => name.startsWith('etcd-'))
  certificates.delete('pki/etcd/ca.key')
  const entries = [...certificates].map(([path, content]) => {
    const metadata = { modified: installedAt(spec), mode: path.endsWith('.crt') ? 0o644 : 0o600 }
    return [`etc/kubernetes/${path}`, newLazyFile(content, metadata)]
  })
  return Object.fromEntries(entries)
}
