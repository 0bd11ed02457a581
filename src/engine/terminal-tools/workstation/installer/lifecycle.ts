// Creates, stops and deletes the cluster for `minikube` and `kind`. A run has only one cluster, so
// a command either changes that one or requests another run.

import type { Node } from '../../../api/generated/core-v1'
import { formatTime } from '../../../api/machinery/time'
import { resourcePath } from '../../../api/object'
import { NODES } from '../../../api/resources'
import type { LabCommand } from '../../../lab/commands/commands'
import { installerNodesMax } from '../../../lab/spec/installer-limits'
import { clusterNameOf, hasUntaintedMasters } from '../../../lab/spec/installers'
import { parseSpec } from '../../../lab/spec/parse-spec'
import { type Preset, presets, specOf } from '../../../lab/spec/presets'
import { type InstallerName, mastersMax } from '../../../lab/spec/spec'
import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { formatCommandLine } from '../../../std/command-line'
import { refusedGap } from '../../../std/gap'
import { CliFailure } from '../../cobra/failure'
import { bodyOf } from '../../kubectl/failure'
import type { InstallerCall, InstallerHost, NodeMachine } from './host'
import { updateKubeconfig } from './kubeconfig'
import { poll, pollInterval } from './poll'

/**
 * How long a restarted control plane needs after its Node is Ready, mostly for the old leases to
 * expire. Scripts expect Services to work afterwards, because the real tools take longer.
 */
const restartTime = seconds(20)

export interface WantedCluster {
  readonly installer: InstallerName
  readonly name: string
  readonly masters: number
  readonly workers: number
}

/** Returns the name of the cluster that a tool manages. Undefined if it has none. */
export const existingCluster = (
  { spec, state }: InstallerHost,
  installer: InstallerName,
): string | undefined =>
  spec.installer === installer && !state.isDeleted ? clusterNameOf(spec) : undefined

export const workerCount = (host: InstallerHost): number =>
  host.nodes().filter(({ isMaster }) => !isMaster).length

export function perform(host: InstallerHost, command: LabCommand): void {
  const error = host.perform(command)
  if (error) throw new CliFailure(error)
}

/** Whether the running cluster is the wanted one, or becomes it with a first creation's workers. */
function canBecome(host: InstallerHost, { installer, name, masters, workers }: WantedCluster) {
  const { spec, state } = host
  if (spec.installer !== installer || clusterNameOf(spec) !== name || spec.masters !== masters)
    return false
  // kind installs a single node's master without the taint, and every other master with it.
  if (hasUntaintedMasters(spec) !== hasUntaintedMasters({ ...spec, workers })) return false
  if (state.isDeleted && (state.isCreated || host.isUsed())) return false
  return state.isCreated ? workers === workerCount(host) : workers >= workerCount(host)
}

/**
 * Requests another run and fails, unless the running cluster can be the wanted one. `command`
 * creates it in that run.
 */
export function requireCluster(
  { host, process }: InstallerCall,
  wanted: WantedCluster,
  command: string,
): void {
  const { installer, name, masters, workers } = wanted
  if (!parseSpec({ clusterName: name }).ok) {
    const notice = `'${name}' is not a valid cluster name. Use up to 48 lowercase letters, digits and "-", but no host name such as localhost.`
    throw new CliFailure(/^[a-z\d.-]+$/i.test(name) ? refusedGap('operand', name, notice) : notice)
  }
  if (masters > mastersMax || masters + workers > installerNodesMax) {
    throw new CliFailure(
      refusedGap(
        'operand',
        `${masters + workers} nodes`,
        `Kubarium creates at most ${installerNodesMax} nodes here, and ${mastersMax} of the control plane.`,
      ),
    )
  }
  if (canBecome(host, wanted)) return
  const preset = presets.find(({ id }) => id === installer) as Preset
  const { seed, epochMs } = host.spec
  const { cwd } = process.files
  const isBelowHome = cwd.startsWith(`${process.variables.get('HOME')}/`)
  host.state.request = {
    at: host.now(),
    spec: {
      ...specOf(preset, seed),
      epochMs,
      masters,
      workers,
      ...(name !== installer && { clusterName: name }),
    },
    line: isBelowHome ? `${formatCommandLine(['cd', cwd])}; ${command}` : command,
  }
  const flags = [
    `--preset ${installer}`,
    name !== installer && `--cluster-name ${name}`,
    masters > 1 && `--masters ${masters}`,
    workers > 0 && `--workers ${workers}`,
  ]
  throw new CliFailure(
    refusedGap(
      'program',
      installer === 'kind' ? 'kind create cluster' : 'minikube start',
      `This needs a new cluster, and Kubarium runs one at a time.
In the page, choose "Create cluster" below the stage, except in a lesson. Your files are copied.
Without the page, start Kubarium with ${flags.filter(Boolean).join(' ')}, and repeat the command.`,
    ),
  )
}

/** Adds the missing workers, sets up kubectl, and waits until every node is on and Ready. */
export function* createCluster(call: InstallerCall, { workers }: WantedCluster): Task<void> {
  const { host } = call
  updateKubeconfig(call, 'add')
  Object.assign(host.state, { isCreated: true, isDeleted: false, request: undefined })
  const nodes = host.nodes()
  yield* startNodes(call, nodes)
  if (!nodes.some(({ isMaster, isOn }) => isMaster && isOn)) {
    yield* call.process.print('Waiting for the control plane...\n')
    yield* wait(call.process.computer.sleep(restartTime))
  }
  yield* addWorkers(call, workers - workerCount(host))
}

/** Powers the machines off. Their disks stay, so only an unused cluster can be created again. */
export function* deleteCluster(call: InstallerCall): Task<void> {
  const { host } = call
  updateKubeconfig(call, 'remove')
  host.state.isDeleted = true
  for (const { name, isOff } of host.nodes())
    if (!isOff) perform(host, { type: 'powerOff', machine: name })
  yield* call.process.reportError('Kubarium shows the machines as off, until you create a cluster.')
}

export function* addWorkers(call: InstallerCall, count: number): Task<void> {
  const { host } = call
  const known = host.nodes().length
  if (known + count > installerNodesMax)
    throw new CliFailure(
      refusedGap(
        'program',
        'minikube node add',
        `Kubarium creates at most ${installerNodesMax} nodes here.`,
      ),
    )
  for (let added = 0; added < count; added++) perform(host, { type: 'addWorker' })
  yield* startNodes(call, host.nodes().slice(known))
}

export function* startNodes(
  { host, process }: InstallerCall,
  nodes: readonly NodeMachine[],
): Task<void> {
  const startedAt = formatTime(process.computer.now())
  for (const { name, isOff } of nodes) if (isOff) perform(host, { type: 'powerOn', machine: name })
  for (const { name, isOn } of nodes) {
    yield* poll(process, `node ${name} to be Ready`, function* () {
      const node = yield* getNode(host, name)
      const ready = node?.status?.conditions?.find(({ type }) => type === 'Ready')
      // A Node that stopped with its control plane still has its old condition.
      return ready?.status === 'True' && (isOn || (ready.lastHeartbeatTime ?? '') > startedAt)
    })
  }
}

export function* stopNode(
  { host, process }: InstallerCall,
  { name, isOff }: NodeMachine,
): Task<void> {
  if (isOff) return
  perform(host, { type: 'powerOff', machine: name, how: 'graceful' })
  while (host.nodes().some((node) => node.name === name && !node.isOff && !node.isOn)) {
    yield* wait(process.computer.sleep(pollInterval))
  }
}

/** Undefined if the Node doesn't exist, or the API doesn't respond. */
function* getNode(host: InstallerHost, name: string): Task<Node | undefined> {
  const response = yield* wait(
    host.server.send<Node>({ method: 'GET', path: resourcePath(NODES, { name }) }),
  )
  return response.status === 200 ? bodyOf(response) : undefined
}

export function* patchNode(host: InstallerHost, name: string, body: object): Task<void> {
  const path = resourcePath(NODES, { name })
  const contentType = 'application/merge-patch+json'
  bodyOf(yield* wait(host.server.send({ method: 'PATCH', path, contentType, body })))
}
