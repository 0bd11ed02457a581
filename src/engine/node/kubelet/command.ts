// The start of the kubelet from the files on its machine: `NewKubeletCommand` in cmd/kubelet/app,
// and `LoadClientConfig` in pkg/kubelet/certificate/bootstrap.

import { ignoredOptions } from '../../api/machinery/not-simulated'
import { mustQuantity, quantityValue } from '../../api/machinery/quantity'
import { formatTime } from '../../api/machinery/time'
import { type FileContent, loadCertificates, type PkiFileReader } from '../../api/pki/files'
import { type KubeconfigFields, loadKubeconfig } from '../../api/pki/kubeconfig'
import {
  kubeletKubeconfigPath,
  loadKubeletKubeconfig,
  servingCertificatePath,
  servingKeyPath,
} from '../../api/pki/kubelet-files'
import { mergeCauses, unknownCause } from '../../sim/causes'
import { recordComponentGap, reportNotice } from '../../sim/notices'
import type { ProcessEnv, ProcessFactory } from '../../sim/process'
import { refusedGap } from '../../std/gap'
import { goQuote } from '../../std/go-text'
import { lazyReader } from '../../userland/files/lazy-file'
import { machineFilesIfUsed } from '../../userland/files/machine-files'
import { root } from '../../userland/files/user'
import { linuxKernel, settingKey } from '../../userland/linux/kernel'
import { type Cri, criServiceName, validateEndpoint } from '../runtime/cri'
import { flagDefaults, type KubeletConfiguration, parseConfiguration } from './configuration'
import { validateConfiguration } from './configuration-validation'
import { evictionPolicy } from './eviction/thresholds'
import { kubelet } from './kubelet'
import type { KubeletOptions } from './options'
import { withReservedCpus } from './reserved-cpus'
import { validateSysctlPatterns } from './sysctls'

export const configurationPath = '/var/lib/kubelet/config.yaml'
const summaryLengthMax = 160
const swapError =
  'failed to run Kubelet: running with swap on is not supported, please disable swap or set --fail-swap-on flag to false'

/** The options that the kubelet takes from its files. */
type FileOptions = Pick<
  KubeletOptions,
  'server' | 'maxPods' | 'configuration' | 'eviction' | 'kubeconfig' | 'clientRoots' | 'rootCa'
>

export type CommandOptions = Omit<KubeletOptions, keyof FileOptions>

/** The kubelet's parsed flags. A path is undefined if its flag is absent. */
export interface KubeletFlags extends Pick<KubeletOptions, 'cloudProvider' | 'labels'> {
  readonly configPath: string | undefined
  readonly kubeconfigPath: string | undefined
  readonly bootstrapPath: string | undefined
  /** Applies the flags that take precedence over the configuration file. */
  override(configuration: KubeletConfiguration): KubeletConfiguration
  /** The flags that have no effect. */
  readonly unsimulated: readonly string[]
}

/** What the kubelet finds on its machine when systemd starts it. */
export interface KubeletInstallation {
  /** The parsed flags, or the error for an invalid one. */
  readonly commandLine: KubeletFlags | string
  readonly runtime: Pick<Cri, 'process' | 'socket'>
  /** Returns the files of a machine whose disk is untouched, which saves building the file system. */
  files(): ReadonlyMap<string, FileContent>
}

/**
 * Creates the kubelet as kubeadm's systemd unit starts it. It exits at once if its flags, its
 * configuration or its credentials are missing or invalid, or if the container runtime is down.
 */
export function kubeletCommand(
  options: CommandOptions,
  { commandLine, runtime, files: installed }: KubeletInstallation,
): ProcessFactory {
  return (env) => {
    const fail = (
      error: string,
      saw = `couldn't start (${summarize(error)})`,
      cause = unknownCause,
    ) => ({
      start: () => {
        env.note('program.output', `E run.go:72] "command failed" err=${goQuote(error)}`)
        env.causes.current = { ...mergeCauses(cause, env.causes.current), decision: { saw } }
        env.exit(1)
      },
    })
    if (typeof commandLine === 'string') return fail(commandLine)
    const files = machineFilesIfUsed(env)
    const open = files ? lazyReader(files.for(root)) : openIn(installed())
    const loaded = loadOptions(env, open, commandLine)
    if (typeof loaded === 'string') return fail(loaded)
    const endpoint = loaded.configuration.containerRuntimeEndpoint || `unix://${runtime.socket}`
    const error = validateEndpoint(endpoint, runtime.socket)
    if (error !== undefined) return fail(`failed to run Kubelet: ${error}`)
    if (!env.host.find(criServiceName)) {
      const exit = env.causes.faults.lastExit(env.self.machine, runtime.process)
      const saw = 'found that the container runtime is down'
      return fail(`failed to run Kubelet: ${validateEndpoint(endpoint, '')}`, saw, exit)
    }
    const { failSwapOn, memorySwap } = loaded.configuration
    const swapBytes = linuxKernel(env).swap.totalBytes
    if (swapBytes > 0 && failSwapOn) {
      const swapon = env.causes.find(settingKey(env.self.machine, 'swap'))
      return fail(swapError, 'found that swap is on', swapon)
    }
    if (swapBytes > 0 && memorySwap.swapBehavior === 'LimitedSwap')
      reportNotice(env, ignoredOptions(['LimitedSwap'], undefined, 'field'))
    const { cloudProvider } = commandLine
    const labels = { ...options.labels, ...commandLine.labels }
    const servingFile = open(servingKeyPath) && open(servingCertificatePath)
    return kubelet({ ...options, ...loaded, servingFile, labels, swapBytes, cloudProvider })(env)
  }
}

/** Shortens an error for a caption. Go puts the innermost cause last. */
function summarize(error: string): string {
  const text = error.replace(/^failed to run Kubelet: |^.*, error: /, '')
  return text.length > summaryLengthMax ? `…${text.slice(-summaryLengthMax)}` : text
}

const openIn =
  (files: ReadonlyMap<string, FileContent>): PkiFileReader =>
  (path) =>
    files.get(path)

function loadOptions(
  env: ProcessEnv,
  open: PkiFileReader,
  flags: KubeletFlags,
): FileOptions | string {
  const given = loadConfiguration(env, open, flags)
  if (typeof given === 'string') return given
  const cpuCount = quantityValue(mustQuantity(env.host.size?.cpu ?? 1))
  const configuration = withReservedCpus(given, cpuCount)
  if (typeof configuration === 'string') return `failed to run Kubelet: ${configuration}`
  const { authentication, authorization, podsPerCore } = configuration
  const { clientCAFile } = authentication.x509
  const caFile = clientCAFile === '' ? undefined : open(clientCAFile)
  const clientRoots = loadCertificates(caFile)
  if (clientCAFile !== '' && clientRoots.length === 0) {
    const reason = caFile
      ? 'data does not contain any valid RSA or ECDSA certificates'
      : `open ${clientCAFile}: no such file or directory`
    return `failed to construct kubelet dependencies: unable to load client CA file ${clientCAFile}: ${reason}`
  }
  const kubeconfig = loadClientConfig(env, open, flags)
  if (typeof kubeconfig === 'string') return `failed to run Kubelet: ${kubeconfig}`
  if (authorization.mode !== 'Webhook' && authorization.mode !== 'AlwaysAllow') {
    return `failed to run Kubelet: unknown authorization mode ${authorization.mode}`
  }
  const eviction = evictionPolicy(configuration)
  if (typeof eviction === 'string') return `failed to run Kubelet: ${eviction}`
  const sysctlError = validateSysctlPatterns(configuration.allowedUnsafeSysctls)
  if (sysctlError) return `failed to run Kubelet: failed to create kubelet: ${sysctlError}`
  const server = kubeconfig.server.replace(/^https?:\/\/|\/$/g, '')
  const maxPods = Math.min(configuration.maxPods, podsPerCore * cpuCount || configuration.maxPods)
  const rootCa = kubeconfig.roots[0]?.pem
  return { server, rootCa, maxPods, configuration, eviction, kubeconfig, clientRoots }
}

function loadConfiguration(
  env: ProcessEnv,
  open: PkiFileReader,
  { configPath: path, override, unsimulated }: KubeletFlags,
): KubeletConfiguration | string {
  const file = path === undefined ? undefined : open(path)
  const withoutFile =
    path === undefined
      ? { configuration: { ...flagDefaults, staticPodPath: '' }, unsimulated: [], unknown: [] }
      : `failed to load Kubelet config file ${path}, error failed to read kubelet config file "${path}", error: open ${path}: no such file or directory`
  const parsed = file ? parseConfiguration(file.toString()) : withoutFile
  if (typeof parsed === 'string') {
    return `failed to load kubelet config file, path: ${path}, error: ${parsed}`
  }
  if (parsed.unknown.length > 0) {
    const fields = parsed.unknown.map((name) => `unknown field "${name}"`).join(', ')
    const message = 'Using lenient decoding as strict decoding failed'
    const error = goQuote(`strict decoding error: ${fields}`)
    env.note('program.output', `I codec.go:100] "${message}" err=${error}`)
  }
  reportNotice(env, ignoredOptions([...unsimulated, ...parsed.unsimulated]))
  const configuration = override(parsed.configuration)
  const error = validateConfiguration(configuration)
  return error === undefined
    ? configuration
    : `failed to validate kubelet configuration, error: ${error}, path: ${path}`
}

/** Loads kubelet.conf if its certificate is still valid, and the bootstrap kubeconfig otherwise. */
function loadClientConfig(
  env: ProcessEnv,
  open: PkiFileReader,
  { kubeconfigPath: path, bootstrapPath }: KubeletFlags,
): KubeconfigFields | string {
  if (!path)
    return recordComponentGap(
      env,
      refusedGap(
        'option',
        'a kubelet without --kubeconfig',
        "Kubarium doesn't simulate the standalone mode; set --kubeconfig",
      ),
    )
  const logError = (message: string) =>
    env.note('program.output', `E bootstrap.go:266] "Unhandled Error" err=${goQuote(message)}`)
  if (open(path) !== undefined) {
    const current = loadKubeletKubeconfig((name) =>
      open(name === kubeletKubeconfigPath ? path : name),
    )
    const notAfter = typeof current === 'string' ? undefined : current.keyPair?.certificate.notAfter
    if (notAfter !== undefined && env.clock.wall() <= notAfter) return current
    const subject = 'existing bootstrap client'
    if (notAfter !== undefined) {
      const time = formatTime(notAfter).replace('T', ' ').replace('Z', ' +0000 UTC')
      logError(`part of the ${subject} certificate in ${path} is expired: ${time}`)
    } else {
      const reason = typeof current === 'string' ? current : 'no client certificate'
      logError(`unable to read ${subject} config from ${path}: ${reason}`)
    }
  }
  if (!bootstrapPath) return `no valid client certificate in ${path}, and no --bootstrap-kubeconfig`
  const bootstrap = loadKubeconfig(bootstrapPath, open)
  return typeof bootstrap === 'string'
    ? `unable to load bootstrap kubeconfig: ${bootstrap}`
    : { ...bootstrap, keyPair: undefined }
}
