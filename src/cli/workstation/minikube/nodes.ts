// `minikube ip`, `ssh`, `status` and `node list`. They read the machines, not the API, so they also
// work while the control plane is down.

import type { Task } from '../../../sim/task'
import { execProgram } from '../../../userland/shell/child'
import { CliFailure } from '../../cobra/failure'
import type { MinikubeCall } from './host'
import { type MinikubeHost, type NodeMachine, primaryNode } from './host'

/** The bits of the exit code of `minikube status`. */
const statusBits = { hostStopped: 1, clusterStopped: 2 }

/** Returns the node that `--node` names, or by default the primary node. */
export function selectNode(host: MinikubeHost, name?: string): NodeMachine {
  if (name === undefined || name === 'minikube') {
    const node = primaryNode(host)
    if (!node) throw new CliFailure('No node is running. Power one on first.')
    return node
  }
  const node = host.nodes().find((node) => node.name === name)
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
  if (workers > 1 && !flags.has('node')) {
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
    yield* process.print(`${lines.join('\n')}\n\n`)
  }
  return code
}

const stateOf = (isRunning: boolean) => (isRunning ? 'Running' : 'Stopped')

export function* node({ host, process, flags }: MinikubeCall): Task<number> {
  if (flags.operands[0] !== 'list') {
    throw new CliFailure('Add, remove, start and stop machines on the stage, or with "lab".')
  }
  for (const { name, ip } of host.nodes()) yield* process.print(`${name}\t${ip}\n`)
  return 0
}
