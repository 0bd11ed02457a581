// kubeadm's preflight checks: `RunChecks` in cmd/kubeadm/app/preflight.

import { mustQuantity, quantityValue } from '../../../api/machinery/quantity'
import { kubeletPort } from '../../../client/kubelet-api'
import { type Cri, criServiceName, validateEndpoint } from '../../../node/runtime/cri'
import { type Task, wait } from '../../../sim/task'
import { linuxKernel } from '../../../userland/linux/kernel'
import { forwardingSysctls } from '../../../userland/linux/sysctls'
import { CliFailure } from '../../cobra/failure'
import { isEnabled } from '../unit-files'
import { isListening, type KubeadmCall, manifestPath } from './call'
import { listIn } from './cluster-configuration'

/** A failed check. `--ignore-preflight-errors` takes its name. */
export interface PreflightProblem {
  readonly name: string
  readonly message: string
  readonly isWarning?: boolean
}

const cpusMin = 2
const megabytesMin = 1_700

const pathName = (path: string) => path.replaceAll('/', '-')

export const existingFiles = (
  { process }: KubeadmCall,
  paths: readonly string[],
): PreflightProblem[] =>
  paths
    .filter((path) => process.files.exists(path))
    .map((path) => ({ name: `FileAvailable-${pathName(path)}`, message: `${path} already exists` }))

const usedPorts = (call: KubeadmCall, ports: readonly number[]): PreflightProblem[] =>
  ports
    .filter((port) => isListening(call, port))
    .map((port) => ({ name: `Port-${port}`, message: `Port ${port} is in use` }))

export const missingPrivileges = ({ process }: KubeadmCall): PreflightProblem[] =>
  process.files.user.uid === 0
    ? []
    : [{ name: 'IsPrivilegedUser', message: 'user is not running as root' }]

/** Connects to `--cri-socket`, or else to the machine's runtime. Returns the error if that fails. */
function dialRuntime({ env, flags, host: { runtimeSocket } }: KubeadmCall): string | undefined {
  const endpoint = (flags.get('cri-socket') ?? runtimeSocket).replace(/^\//, 'unix:///')
  return validateEndpoint(endpoint, env.host.find(criServiceName) ? runtimeSocket : '')
}

export const runtimeOf = (call: KubeadmCall): Cri | undefined =>
  dialRuntime(call) ? undefined : call.env.host.find<Cri>(criServiceName)

function missingRuntime(call: KubeadmCall): PreflightProblem[] {
  const error = dialRuntime(call)
  const context =
    'could not connect to the container runtime: failed to create new CRI runtime service'
  return error ? [{ name: 'CRI', message: `${context}: ${error}` }] : []
}

function disabledKubelet({ process }: KubeadmCall): PreflightProblem[] {
  const message = "kubelet service is not enabled, please run 'systemctl enable kubelet.service'"
  return isEnabled(process.files, 'kubelet')
    ? []
    : [{ name: 'Service-kubelet', message, isWarning: true }]
}

/** The checks of every machine that is to become a node: `addCommonChecks`. */
export const nodeProblems = (call: KubeadmCall): PreflightProblem[] => [
  ...missingRuntime(call),
  ...enabledSwap(call),
  ...disabledKubelet(call),
  ...usedPorts(call, [kubeletPort]),
]

export function* missingResources({ env }: KubeadmCall): Iterable<PreflightProblem> {
  const { cpu = 0, memory = 0 } = env.host.size ?? {}
  const cpus = quantityValue(mustQuantity(cpu))
  const megabytes = Math.floor(quantityValue(mustQuantity(memory)) / 2 ** 20)
  if (cpus < cpusMin) {
    const message = `the number of available CPUs ${cpus} is less than the required ${cpusMin}`
    yield { name: 'NumCPU', message }
  }
  if (megabytes < megabytesMin) {
    const message = `the system RAM (${megabytes} MB) is less than the minimum ${megabytesMin} MB`
    yield { name: 'Mem', message }
  }
}

function enabledSwap({ env }: KubeadmCall): PreflightProblem[] {
  const message =
    'swap is supported for cgroup v2 only. The kubelet must be properly configured to use swap. Please refer to https://kubernetes.io/docs/concepts/architecture/nodes/#swap-memory, or disable swap on the node'
  return linuxKernel(env).swap.active.length > 0 ? [{ name: 'Swap', message, isWarning: true }] : []
}

export function disabledForwarding({ env }: KubeadmCall): PreflightProblem[] {
  if (linuxKernel(env).sysctl(forwardingSysctls.ipv4) === '1') return []
  const path = `/proc/sys/${forwardingSysctls.ipv4}`
  return [{ name: `FileContent-${pathName(path)}`, message: `${path} contents are not set to 1` }]
}

/** The checks of a machine that is to run a control plane. `others` are listed before etcd's. */
export function controlPlaneProblems(
  call: KubeadmCall,
  hasLocalEtcd: boolean,
  others: readonly PreflightProblem[] = [],
): PreflightProblem[] {
  const components = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd']
  const problems = [
    ...usedPorts(call, [6443, 10_259, 10_257]),
    ...existingFiles(call, components.map(manifestPath)),
    ...others,
  ]
  if (!hasLocalEtcd) return problems
  const directory = '/var/lib/etcd'
  const entries = call.process.files.list(directory)
  const name = `DirAvailable-${pathName(directory)}`
  const isUsed = entries.ok && entries.value.length > 0
  const data = isUsed ? [{ name, message: `${directory} is not empty` }] : []
  return [...problems, ...usedPorts(call, [2379, 2380]), ...data]
}

/** Returns the checks that the flag and `--config` ignore: `ValidateIgnorePreflightErrors`. */
export function ignoredChecks({ flags, documents }: KubeadmCall): readonly string[] {
  const configured = [...documents.values()].flatMap((document) =>
    listIn(document.nodeRegistration, 'ignorePreflightErrors'),
  )
  const given = [...configured, flags.get('ignore-preflight-errors')].join().toLowerCase()
  const names = [...new Set(given.split(','))].filter(Boolean).sort()
  if (names.length < 2 || !names.includes('all')) return names
  throw new CliFailure(
    `ignore-preflight-errors: Invalid value: "${names.join()}": don't specify individual checks if 'all' is used`,
  )
}

/** Prints a warning for each problem that the user ignores, and fails if there are others. */
export function* reportProblems(
  call: KubeadmCall,
  problems: readonly PreflightProblem[],
): Task<void> {
  const ignored = ignoredChecks(call)
  let errors = ''
  for (const { name, message, isWarning } of problems) {
    if (isWarning || ignored.includes('all') || ignored.includes(name.toLowerCase())) {
      yield* call.process.errors.write(`\t[WARNING ${name}]: ${message}\n`)
    } else errors += `\t[ERROR ${name}]: ${message}\n`
  }
  if (errors === '') return
  yield* call.process.errors.write(`[preflight] Some fatal errors occurred:
${errors}[preflight] If you know what you are doing, you can make a check non-fatal with \`--ignore-preflight-errors=...\`
`)
  throw new CliFailure('preflight checks failed')
}

/** Pulls an image unless the machine has it. Returns the runtime's error if that fails. */
export function* pullImage(call: KubeadmCall, image: string): Task<string | undefined> {
  const cri = runtimeOf(call)
  if (!cri) return `failed to pull image "${image}": the container runtime is not running`
  const pulled = cri.image(image) ? undefined : yield* wait(cri.pullImage(image))
  return pulled?.ok === false ? `failed to pull image "${image}": ${pulled.error}` : undefined
}

/** Pulls the images of a control plane, as a preflight check of `phase`. */
export function* pullControlPlane(call: KubeadmCall, version: string, phase: string): Task<void> {
  yield* call.process.print(`[${phase}] Pulling images required for setting up a Kubernetes cluster
[${phase}] This might take a minute or two, depending on the speed of your internet connection
[${phase}] You can also perform this action beforehand using 'kubeadm config images pull'
`)
  for (const image of call.host.images(version)) {
    const message = yield* pullImage(call, image)
    if (message !== undefined) yield* reportProblems(call, [{ name: 'ImagePull', message }])
  }
}
