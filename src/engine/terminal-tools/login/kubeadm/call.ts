// The context and helpers that all kubeadm subcommands share.

import type { ResourceRef } from '../../../api/object'
import type { CertificateHost, KubeadmKubeconfig } from '../../../api/pki/kubeadm'
import { type KubeconfigFields, loadKubeconfig } from '../../../api/pki/kubeconfig'
import { ApiClient } from '../../../client/api-client'
import type { Result } from '../../../client/request'
import { type Task, wait } from '../../../sim/task'
import { type Micros, millis, seconds } from '../../../sim/time'
import { bytesOf, textOf } from '../../../std/bytes'
import { lazyReader } from '../../../userland/files/lazy-file'
import { makePath } from '../../../userland/files/make-path'
import { newLineReader } from '../../../userland/images/servers/lines'
import { formatDate } from '../../../userland/shell/dates'
import { CliFailure, unwrapFile, withPrefix } from '../../cobra/failure'
import type { MachineCall } from '../machine-call'
import { formatColumns } from '../programs/columns'
import type { Networking } from './networking'

/** The phases that create API objects. `admin` binds the user of admin.conf. */
export type ObjectPhase =
  'admin' | 'upload-config' | 'bootstrap-token' | 'addon/coredns' | 'addon/kube-proxy'

/** The settings from which manifests and add-ons are generated. */
export interface ClusterSettings extends Networking {
  readonly kubernetesVersion: string
}

/** What kubeadm knows without asking the cluster: its own release, and the machine's properties. */
export interface KubeadmHost {
  /** The build information that `kubeadm version` prints. */
  readonly build: { readonly [field: string]: string }
  readonly machine: Pick<CertificateHost, 'name' | 'ip'>
  readonly isMaster: boolean
  /** The path of the socket on which the machine's container runtime listens. */
  readonly runtimeSocket: string
  /** The CA's certificate and the YAML configurations of the cluster that the run started with. */
  readonly installed: { readonly [file in 'ca' | 'cluster' | 'kubelet']: string }
  /** The cloud controller manager's kubeconfig. Undefined outside a cloud. */
  readonly cloudKubeconfig: KubeadmKubeconfig | undefined
  /** Returns the images of a Kubernetes release, in the order of `kubeadm config images list`. */
  images(version: string): readonly string[]
  /**
   * Returns the static pod manifests of a release, by component name. Empty on a machine that can't
   * run a control plane.
   */
  manifests(settings: ClusterSettings): { readonly [component: string]: string }
  objects(
    phase: ObjectPhase,
    settings: ClusterSettings,
  ): readonly (readonly [ResourceRef, object])[]
  /** The kubelet's files that are specific to the machine, by path. */
  readonly kubeletFiles: { readonly [path: string]: string }
}

export interface KubeadmCall extends MachineCall {
  readonly host: KubeadmHost
  /** The documents in `--config`, by kind. */
  readonly documents: ReadonlyMap<string, { readonly [field: string]: unknown }>
}

export const kubernetesDirectory = '/etc/kubernetes'
export const caPath = `${kubernetesDirectory}/pki/ca.crt`
export const adminKubeconfigPath = `${kubernetesDirectory}/admin.conf`
export const manifestDirectory = `${kubernetesDirectory}/manifests`
export const etcdDirectory = '/var/lib/etcd'
export const manifestPath = (component: string): string => `${manifestDirectory}/${component}.yaml`

const requestTimeout = seconds(10)
const pollInterval = millis(500)
const anonymous = { user: 'system:anonymous', groups: ['system:unauthenticated'] }

export const listFlag = ({ flags }: KubeadmCall, name: string): readonly string[] =>
  flags.list(name).filter(Boolean)

export const kubeadmVersion = ({ host }: KubeadmCall): string => host.build.gitVersion ?? ''

export const isControlPlane = ({ process }: KubeadmCall): boolean =>
  process.files.exists(manifestPath('kube-apiserver'))

export const isListening = ({ env }: KubeadmCall, port: number): boolean =>
  env.network.listening.some((listener) => listener.port === port)

/** Runs one of kubeadm's phases, and names it in the message if it fails. */
export const runPhase = <T>(name: string, phase: Task<T>): Task<T> =>
  withPrefix(`error execution phase ${name}`, phase)

/** Returns the value of an API response, or throws its error after `context`, if there is one. */
export function unwrapResponse<T>(result: Result<T>, context?: string): T {
  if (result.ok) return result.value
  throw new CliFailure(`${context ? `${context}: ` : ''}${result.error.message}`)
}

export const readFile = ({ process }: KubeadmCall, path: string): string =>
  textOf(unwrapFile(process.files.read(path), `open ${path}`))

/** Writes a file and its directories. Only certificates and YAML outside /etc are world-readable. */
export function writeFile({ process: { files } }: KubeadmCall, path: string, text: string): void {
  const isPublic = path.endsWith('.crt') || !path.startsWith(kubernetesDirectory)
  makePath(files, path.slice(0, path.lastIndexOf('/')))
  unwrapFile(files.write(path, bytesOf(text), isPublic ? 0o644 : 0o600), `open ${path}`)
}

/** Creates an API client. Without `roots`, it doesn't verify the server's certificate. */
export function createClient(
  { env }: KubeadmCall,
  { server: url, roots, keyPair, token }: Partial<KubeconfigFields> & { readonly server: string },
): ApiClient {
  const server = url.replace(/^https?:\/\/|\/$/g, '')
  return new ApiClient(env, {
    server,
    identity: anonymous,
    certificate: keyPair?.certificate,
    token: () => token,
    trust: roots && { roots, host: server.replace(/:\d+$/, '') },
    userAgent: 'kubeadm',
    timeout: requestTimeout,
  })
}

/** Loads the kubeconfig that `--kubeconfig` names, or else the first of `paths` that exists. */
export function findKubeconfig(call: KubeadmCall, paths = [adminKubeconfigPath]): KubeconfigFields {
  const { files } = call.process
  const path = call.flags.get('kubeconfig') ?? paths.find((name) => files.exists(name)) ?? paths[0]
  const kubeconfig = loadKubeconfig(path ?? '', lazyReader(files))
  if (typeof kubeconfig !== 'string') return kubeconfig
  throw new CliFailure(`failed to load admin kubeconfig: ${kubeconfig.replace(/^stat /, 'open ')}`)
}

export const connect = (call: KubeadmCall, paths?: string[]): ApiClient =>
  createClient(call, findKubeconfig(call, paths))

/**
 * Repeats `attempt` until it returns undefined. Throws the last message that it returned if that
 * takes longer than `timeout`.
 */
export function* retry(
  { env, process }: KubeadmCall,
  timeout: Micros,
  attempt: () => Task<string | undefined> | string | undefined,
): Task<void> {
  const deadline = env.clock.monotonic() + timeout
  for (;;) {
    const started = attempt()
    const error = typeof started === 'object' ? yield* started : started
    if (error === undefined) return
    if (env.clock.monotonic() >= deadline) throw new CliFailure(error)
    yield* wait(process.computer.sleep(pollInterval))
  }
}

/** Sends a request until an API server responds, for at most kubeadm's `kubernetesAPICall`. */
export function* request<T>(call: KubeadmCall, send: () => Task<Result<T>>): Task<Result<T>> {
  let result = yield* send()
  const deadline = call.env.clock.monotonic() + seconds(60)
  const isTransient = ({ code = 0, message = '' }) =>
    (code === 0 && !message.includes('x509')) || code >= 500
  while (!result.ok && isTransient(result.error) && call.env.clock.monotonic() < deadline) {
    yield* wait(call.process.computer.sleep(pollInterval))
    result = yield* send()
  }
  return result
}

/** Records a step for the captions and for Explain. `text` continues "kubeadm on master-1 …". */
export function recordStep(
  { env }: KubeadmCall,
  verb: 'resetMachine' | 'initCluster' | 'finishPhase',
  text: string,
): void {
  env.causes.enter({ actor: 'kubeadm', machine: env.self.machine, verb, text })
}

/** Asks the user whether to proceed. */
export function* confirm({ process }: KubeadmCall, phase: string): Task<void> {
  yield* process.print(`[${phase}] Are you sure you want to proceed? [y/N]: `)
  const answer = yield* newLineReader(process.input)()
  if (/^y(es)?$/i.test(answer?.trim() ?? '')) return
  throw new CliFailure("won't proceed; the user didn't answer (Y|y) in order to continue")
}

/** Logs a warning in klog's format. `source` is the upstream file and line. */
export function* warn({ process }: KubeadmCall, source: string, text: string): Task<void> {
  const time = formatDate(process.computer.now(), '%m%d %T.%N').slice(0, -3)
  yield* process.errors.write(`W${time} ${String(process.pid).padStart(7)} ${source}] ${text}\n`)
}

export const formatKubeadmTable = (rows: readonly (readonly string[])[]) =>
  formatColumns(rows, { widthMin: 10, gap: 3 })

/** apimachinery's `ShortHumanDuration`. */
export function formatShortDuration(remaining: Micros): string {
  if (remaining < 0) return '<invalid>'
  const units = [
    ['y', 365 * 86_400],
    ['d', 86_400],
    ['h', 3_600],
    ['m', 60],
  ] as const
  const [unit, size] = units.find(([, size]) => remaining >= seconds(size)) ?? ['s', 1]
  return `${Math.floor(remaining / seconds(size))}${unit}`
}
