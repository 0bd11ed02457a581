// `minikube ip`, `ssh`, `status` and `node`. They read the machines, not the API, so most also work
// while the control plane is down.

import { resourcePath } from '../../../api/object'
import { NODES } from '../../../api/resources'
import { clusterNameOf } from '../../../lab/spec/installers'
import { type Task, wait } from '../../../sim/task'
import { refusedGap } from '../../../std/gap'
import { execProgram } from '../../../userland/shell/child'
import { CliFailure } from '../../cobra/failure'
import { bodyOf } from '../../kubectl/failure'
import type { NodeMachine } from '../installer/host'
import { addWorkers, perform, startNodes, stopNode } from '../installer/lifecycle'
import type { MinikubeCall } from './host'
import { isMinikube, type MinikubeHost, primaryNode } from './host'
import { labelWorkers, requireRunning } from './profile'

/** The bits of the exit code of `minikube status`. */
const statusBits = { hostStopped: 1, clusterStopped: 2, kubeconfigStopped: 4 }

/** Returns the node that `--node` names, or by default the primary node. */
export function selectNode(host: MinikubeHost, name?: string): NodeMachine {
  if (name === undefined || (name === 'minikube' && !isMinikube(host))) {
    const node = primaryNode(host)
    if (!node) throw new CliFailure('No node is running. Power one on first.')
    return node
  }
  // minikube also accepts `m02` for `minikube-m02`.
  const names = [name, `${clusterNameOf(host.spec)}-${name}`]
  const node = host.nodes().find((node) => names.includes(node.name))
  if (!node)
    throw new CliFailure(`Node ${name} does not exist. "minikube node list" lists the nodes.`)
  return node
}

export function* ip({ host, process, flags }: MinikubeCall): Task<number> {
  yield* process.print(`${selectNode(host, flags.get('node')).ip}\n`)
  return 0
}

export function* ssh({ host, process, flags }: MinikubeCall): Task<number> {
  const { name } = selectNode(host, flags.get('node'))
  const workers = host.nodes().filter(({ isMaster }) => !isMaster).length
  // Tutorials for minikube assume that a file on the node is there for every pod.
  if (workers > 1 && !isMinikube(host) && !flags.has('node')) {
    yield* process.reportError(
      `This is ${name}, one of ${workers} workers. Pods on the others don't see its files. To keep new pods here, run "kubectl cordon -l kubernetes.io/hostname!=${name}" on your computer.`,
    )
  }
  const result = yield* execProgram(process, ['/usr/bin/ssh', name, ...flags.operands])
  if (typeof result === 'number') return result
  throw new CliFailure(`ssh: ${result.why}`, result.code)
}

export function* status({ host, process, flags }: MinikubeCall): Task<number> {
  const nodes = flags.has('node') ? [selectNode(host, flags.get('node'))] : host.nodes()
  let code = 0
  for (const node of nodes) {
    const components = node.isMaster ? ['kubelet', 'kube-apiserver'] : ['kubelet']
    if (!node.isOn) code |= statusBits.hostStopped
    if (!components.every((name) => node.isRunning(name))) code |= statusBits.clusterStopped
    const lines = [
      node.name,
      `type: ${node.isMaster ? 'Control Plane' : 'Worker'}`,
      `host: ${stateOf(node.isOn)}`,
      ...components.map((name) => `${name.replace('kube-', '')}: ${stateOf(node.isRunning(name))}`),
    ]
    if (isMinikube(host) && node.isMaster) {
      lines.push(`kubeconfig: ${node.isOn ? 'Configured' : 'Stopped'}`)
      if (!node.isOn) code |= statusBits.kubeconfigStopped
    }
    yield* process.print(`${lines.join('\n')}\n\n`)
  }
  return code
}

const stateOf = (isRunning: boolean) => (isRunning ? 'Running' : 'Stopped')

export function* node(call: MinikubeCall): Task<void> {
  const { host, process, flags } = call
  const [verb = '', name] = flags.operands
  if (verb === 'list') {
    for (const { name, ip } of host.nodes()) yield* process.print(`${name}\t${ip}\n`)
  } else if (!isMinikube(host)) {
    throw new CliFailure(
      refusedGap(
        'program',
        `minikube node ${verb}`,
        'Add, remove, start and stop machines on the stage, or with "lab".',
      ),
    )
  } else if (verb === 'add') yield* addNode(call)
  else if (verb === 'delete' && name) yield* deleteNode(call, selectNode(host, name))
  else if (verb === 'start' && name) {
    yield* startNodes(call, [selectNode(host, name)])
    yield* process.print(`* Successfully started node ${name}!\n`)
  } else if (verb === 'stop' && name) {
    yield* stopNode(call, selectNode(host, name))
    yield* process.print(`* Successfully stopped node ${name}\n`)
  } else
    throw new CliFailure('Usage: minikube node (add | list | start NAME | stop NAME | delete NAME)')
}

const onlyWorkers =
  'Kubarium adds and deletes only workers. "minikube start --ha" creates three control-plane nodes.'

function* addNode(call: MinikubeCall): Task<void> {
  const { host, process, flags, profile } = call
  if (flags.is('control-plane'))
    throw new CliFailure(refusedGap('option', '--control-plane', onlyWorkers))
  requireRunning(call)
  yield* addWorkers(call, 1)
  yield* labelWorkers(host)
  const suffix = host
    .nodes()
    .at(-1)
    ?.name.slice(profile.length + 1)
  yield* process.print(`* Successfully added ${suffix} to ${profile}!\n`)
}

function* deleteNode(call: MinikubeCall, { name, isMaster }: NodeMachine): Task<void> {
  const { host, process } = call
  if (isMaster) throw new CliFailure(refusedGap('operand', name, onlyWorkers))
  requireRunning(call)
  perform(host, { type: 'removeWorker', machine: name })
  const deleted = yield* wait(
    host.server.send({ method: 'DELETE', path: resourcePath(NODES, { name }) }),
  )
  if (deleted.status !== 404) bodyOf(deleted)
  yield* process.print(`* Node ${name} was successfully deleted.\n`)
}
