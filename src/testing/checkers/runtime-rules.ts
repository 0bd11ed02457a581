import type { Pod } from '#engine/api/generated/core-v1'
import type { Containerd } from '#engine/node/runtime/containerd'
import type { PodRuntimeStatus } from '#engine/node/runtime/cri'
import { runtimeProcess } from '#engine/node/runtime/runtime-kind'
import type { Machine } from '#engine/sim/machine'
import type { Simulation } from '#engine/sim/simulation'
import { type Micros, seconds } from '#engine/sim/time'
import type { EtcdHistory } from './etcd-history'
import type { InvariantReporter } from './reporter'

/** Undefined if the machine's container runtime isn't running. */
export function runtimeOf(machine: Machine): Containerd | undefined {
  const process = runtimeProcess(machine)
  return process?.status === 'running' ? (process.program as Containerd) : undefined
}

/** Yields each pod in each machine's container runtime, as its machine, uid and runtime status. */
export function* runtimePods(sim: Simulation): Generator<[Machine, string, PodRuntimeStatus]> {
  for (const machine of sim.machines) {
    const runtime = runtimeOf(machine)
    if (!runtime) continue
    for (const uid of runtime.podUids()) yield [machine, uid, runtime.pod(uid)]
  }
}

const isRunning = ({ state }: { readonly state: string }): boolean => state === 'running'

/**
 * Checks the container runtimes. KL1: a pod runs on only one machine. KL2: a pod has at most one
 * ready sandbox and one running container of each name, and attempt numbers never decrease.
 *
 * The restart count in the API may briefly decrease: a status update that an API server held while
 * etcd had no leader is written late, and the kubelet then corrects it.
 */
export class RuntimeRules {
  readonly #reporter: InvariantReporter
  readonly #sim: Simulation
  /** The highest attempt number seen running, by pod uid and container name. */
  readonly #attempts = new Map<string, number>()

  constructor(reporter: InvariantReporter, sim: Simulation) {
    this.#reporter = reporter
    this.#sim = sim
  }

  check(): void {
    const machineByUid = new Map<string, string>()
    for (const [machine, uid, pod] of runtimePods(this.#sim)) {
      const name = pod.sandboxes[0]?.config.name ?? uid
      this.#checkNoDuplicates(`${name} on ${machine.id}`, pod)
      const running = pod.containers.filter(isRunning)
      for (const { config } of running)
        this.#checkAttempt(`${uid} ${config.name}`, config.attempt, name)
      if (running.length === 0) continue
      const other = machineByUid.get(uid)
      const message = () => `${name} runs on ${other} and ${machine.id}`
      this.#reporter.assert(other === undefined, 'KL1', message)
      machineByUid.set(uid, machine.id)
    }
  }

  #checkNoDuplicates(name: string, { sandboxes, containers }: PodRuntimeStatus): void {
    const ready = sandboxes.filter((sandbox) => sandbox.ready)
    this.#reporter.assert(ready.length <= 1, 'KL2', () => `${name} has ${ready.length} sandboxes`)
    const running = containers.filter(isRunning).map(({ config }) => config.name)
    const duplicate = running.find((container, index) => running.indexOf(container) !== index)
    this.#reporter.assert(
      duplicate === undefined,
      'KL2',
      () => `container ${duplicate} of ${name} runs twice`,
    )
  }

  #checkAttempt(container: string, attempt: number, name: string): void {
    const highest = this.#attempts.get(container) ?? 0
    const message = () => `${name}: attempt ${attempt} of ${container} runs after ${highest}`
    // A power cut can erase the record of a static pod's last attempt, and the kubelet has no other
    // source for it. Only a static pod's uid has no hyphen.
    const isStatic = /^\w+ /.test(container)
    this.#reporter.assert(attempt >= highest || isStatic, 'KL2', message)
    this.#attempts.set(container, Math.max(highest, attempt))
  }
}

/**
 * Checks KL4: a Pod object is removed only after its containers have stopped. Mirror pods, and pods
 * whose container runtime is not running, are skipped.
 */
export function checkPodRemovals(
  reporter: InvariantReporter,
  sim: Simulation,
  history: EtcdHistory,
): void {
  history.onRevision((_, events) => {
    for (const { type, kv, prevKv } of events) {
      if (type !== 'delete' || !kv.key.startsWith('/registry/pods/')) continue
      const pod = prevKv?.value as Pod
      if (pod.metadata.annotations?.['kubernetes.io/config.mirror']) continue
      const machine = sim.machine(pod.spec.nodeName ?? '')
      const remaining = machine && runtimeOf(machine)?.pod(pod.metadata.uid ?? '').containers
      const alive = remaining?.filter(isRunning).map(({ config }) => config.name) ?? []
      const message = () => `${kv.key} was removed while ${alive} ran on ${machine?.id}`
      reporter.assert(alive.length === 0, 'KL4', message)
    }
  })
}

/**
 * For this long after an API server restarts, clients may be retrying requests that took effect but
 * got no response.
 */
const lostResponseWindow: Micros = seconds(10)

/** Whether an API server has crashed recently, so that its pending responses may have been lost. */
export function responsesLost(sim: Simulation): boolean {
  return sim.machines.some((machine) => {
    const server = machine.process('kube-apiserver')
    if (!server || server.restarts === 0) return false
    return server.status !== 'running' || sim.now - server.startedAt < lostResponseWindow
  })
}
