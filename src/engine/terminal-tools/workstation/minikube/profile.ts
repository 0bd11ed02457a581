// The commands that start, stop and delete minikube's own cluster.

import { ignoredOptions } from '../../../api/machinery/not-simulated'
import { clusterNameOf, minikubeLabels } from '../../../lab/spec/installers'
import type { Task } from '../../../sim/task'
import { formatCommandLine } from '../../../std/command-line'
import { defineFlags, type Flags } from '../../../std/pflag/flags'
import { parseFlagSet } from '../../../std/pflag/parse'
import { reportGap, reportUnsimulated } from '../../../userland/shell/options'
import { isSpellingOf } from '../../cobra/dispatch'
import { CliFailure } from '../../cobra/failure'
import { updateKubeconfig } from '../installer/kubeconfig'
import {
  createCluster,
  deleteCluster,
  existingCluster,
  patchNode,
  requireCluster,
  stopNode,
  type WantedCluster,
  workerCount,
} from '../installer/lifecycle'
import { setAddOn } from './addons'
import type { MinikubeCall, MinikubeHost } from './host'
import { formatTable } from './table'

const startFlags = defineFlags({ bool: 'ha', int: 'n|nodes', strings: 'addons' })
const haMasters = 3
/** The warnings of minikube's `updateExistingConfigFromFlags`, by flag. */
const fixedFlags = {
  nodes:
    "You cannot change the number of nodes for an existing minikube cluster. Please use 'minikube node add' to add nodes to an existing cluster.",
  ha: "Changing the HA (multi-control plane) mode of an existing minikube cluster is not currently supported. Please first delete the cluster and use 'minikube start --ha' to create new one.",
}
/** minikube's `ExGuestNotRunning` and `ExGuestNotFound`. */
const exitCodes = { notRunning: 83, notFound: 85 }
const startAdvice = 'To start a cluster, run: "minikube start"'

const exists = ({ host, profile }: MinikubeCall) => existingCluster(host, 'minikube') === profile

export function requireProfile(call: MinikubeCall): void {
  if (exists(call)) return
  const problem = `Profile "${call.profile}" not found. Run "minikube profile list" to view all profiles.`
  throw new CliFailure(`${problem}\n${startAdvice}`, exitCodes.notFound)
}

export function requireRunning({ host, profile }: MinikubeCall): void {
  if (host.nodes().some(({ isMaster, isOn }) => isMaster && isOn)) return
  const problem = `The control-plane node ${profile} host is not running: state=Stopped`
  throw new CliFailure(`${problem}\n${startAdvice}`, exitCodes.notRunning)
}

const flagNamesIn = (args: readonly string[]) =>
  args.filter((arg) => arg.startsWith('-')).map((arg) => arg.replace(/=.*|(?<=^-n)\d+/s, ''))

const isUnknown = (name: string) => !startFlags.some((flag) => isSpellingOf(flag, name))

/** The preset has Docker as its driver and its runtime, so the flags that ask for it get no notice. */
export function ignoredStartFlags(args: readonly string[]): readonly string[] {
  const asksForDocker = (arg: string, index: number) =>
    /^(-d|--(vm-)?driver|--container-runtime)=docker(=|$)/.test(`${arg}=${args[index + 1]}`)
  return flagNamesIn(args.filter((arg, index) => !asksForDocker(arg, index))).filter(isUnknown)
}

export function* start(call: MinikubeCall): Task<void> {
  const { host, process, profile } = call
  const args = call.flags.operands
  if (!host.spec.installer) return yield* reportRunning(call, flagNamesIn(args))
  const unknown = flagNamesIn(args).filter(isUnknown)
  const { flags, error } = parseFlagSet(
    startFlags,
    args.filter((arg) => !unknown.includes(arg.replace(/=.*/s, ''))),
  )
  if (error) throw new CliFailure(error.message)
  const wanted = yield* wantedCluster(call, flags)
  requireCluster(call, wanted, formatCommandLine(['minikube', ...process.args.slice(1)]))
  yield* reportUnsimulated(process, ignoredStartFlags(args))
  yield* process.print(
    `* Starting "${profile}" primary control-plane node in "${profile}" cluster\n`,
  )
  yield* createCluster(call, wanted)
  host.state.hasPolicyPlugin ||= /--cni[= ]\S*(calico|cilium)/.test(args.join(' '))
  yield* labelWorkers(host)
  for (const name of flags.list('addons')) {
    if (typeof host.addOns(undefined)[name] === 'object') yield* setAddOn(call, name, 'enable')
    else yield* reportUnsimulated(process, [name], 'addon')
  }
  yield* process.print(
    `* Done! kubectl is now configured to use "${profile}" cluster and "default" namespace by default\n`,
  )
}

/** A profile that has been started before keeps its nodes. Any other takes them from the flags. */
function* wantedCluster(call: MinikubeCall, flags: Flags): Task<WantedCluster> {
  const { host, process, profile: name } = call
  if (!/^[a-z\d][a-z\d-]*$/i.test(name))
    throw new CliFailure(`'${name}' is not a valid cluster name. Use letters, digits and "-".`)
  const isFixed = exists(call) && host.state.isCreated
  for (const [flag, warning] of Object.entries(fixedFlags))
    if (isFixed && flags.has(flag)) yield* process.errors.write(`! ${warning}\n`)
  const masters = flags.is('ha') && !isFixed ? haMasters : exists(call) ? host.spec.masters : 1
  const kept = exists(call) ? workerCount(host) : 0
  const workers =
    flags.has('nodes') && !isFixed ? Math.max(0, flags.number('nodes') - masters) : kept
  return { installer: 'minikube', name, masters, workers }
}

/** `minikube start` in one of Kubarium's own clusters. */
function* reportRunning({ host, process }: MinikubeCall, given: readonly string[]): Task<void> {
  const gap = ignoredOptions(given)
  if (gap) yield* reportGap(process, { ...gap, notice: `${gap.notice} in this cluster.` })
  const nodes = host.nodes()
  const stopped = nodes.find(({ isOn }) => !isOn)
  if (stopped) throw new CliFailure(`${stopped.name} is off. Run "lab powerOn ${stopped.name}".`)
  const count = `${nodes.length} ${nodes.length === 1 ? 'node' : 'nodes'}`
  yield* process.print(`The cluster is already running with ${count}, and kubectl is set up.
For minikube's own names and defaults, choose "minikube" under "New cluster", or --preset minikube.
`)
}

export function* labelWorkers(host: MinikubeHost): Task<void> {
  for (const { name, isMaster, isOn } of host.nodes()) {
    if (isOn && !isMaster)
      yield* patchNode(host, name, { metadata: { labels: minikubeLabels(host.spec, name) } })
  }
}

export function* stop(call: MinikubeCall): Task<void> {
  const nodes = call.host.nodes()
  for (const node of nodes.toReversed()) {
    yield* call.process.print(`* Stopping node "${node.name}"  ...\n`)
    yield* stopNode(call, node)
  }
  if (!call.flags.is('keep-context-active')) updateKubeconfig(call, 'remove')
  yield* call.process.print(`* ${nodes.length} ${nodes.length === 1 ? 'node' : 'nodes'} stopped.\n`)
}

export function* remove(call: MinikubeCall): Task<void> {
  if (exists(call)) yield* deleteCluster(call)
  yield* call.process.print(`* Removed all traces of the "${call.profile}" cluster.\n`)
}

export function updateContext(call: MinikubeCall): Task<void> {
  updateKubeconfig(call, 'add')
  return call.process.print(`* Current context is "${call.profile}"\n`)
}

/** `minikube profile`. The run's only cluster is always the active profile. */
export function* showProfile(call: MinikubeCall): Task<void> {
  const { host, process, flags } = call
  const [name = call.profile] = flags.operands
  if (name !== 'list') {
    requireProfile({ ...call, profile: name })
    return yield* process.print(`* ${name}\n`)
  }
  if (!existingCluster(host, 'minikube'))
    throw new CliFailure(`No minikube profile was found.\n${startAdvice}`)
  const nodes = host.nodes()
  const status = nodes.some((node) => node.isRunning('kube-apiserver')) ? 'OK' : 'Stopped'
  const row = [clusterNameOf(host.spec), host.spec.runtimes[0], nodes[0]?.ip, status, nodes.length]
  yield* process.print(
    formatTable([['PROFILE', 'RUNTIME', 'IP', 'STATUS', 'NODES'], row.map(String)]),
  )
}
