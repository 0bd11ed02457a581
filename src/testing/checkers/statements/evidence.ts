// What a witness has seen between a result's beginning and one instant.
import type { DaemonSet, Deployment } from '#engine/api/generated/apps-v1'
import type { Node, Pod } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { controllerOf, type KubeObject } from '#engine/api/object'
import { runtimeOf } from '#engine/cluster/observe/inspection'
import type { ApiServer } from '#engine/control-plane/apiserver/server'
import type { StatementKind, StatementOf } from '#engine/explain/statements/statement'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import { kernelNetwork } from '#engine/node/network/kernel'
import type { CauseStep } from '#engine/sim/causes'
import type { Machine } from '#engine/sim/machine'
import type { Micros } from '#engine/sim/time'
import {
  idOf,
  type Named,
  nameOf,
  type ObjectVersion,
  type SeenRequest,
  type Witness,
} from './witness'

/** One check for each kind of a table. A kind without one is a type error. */
export type ChecksOf<Kinds> = {
  readonly [Kind in keyof Kinds & StatementKind]: (
    statement: StatementOf<Kind>,
    evidence: Evidence,
  ) => boolean
}

export const hasEnded = ({ status }: Pod): boolean =>
  /^(Succeeded|Failed)$/.test(status.phase ?? '')

export const isAlive = (pod: Pod | undefined): pod is Pod =>
  pod !== undefined && !pod.metadata.deletionTimestamp && !hasEnded(pod)

export const isUsers = ({ metadata }: KubeObject): boolean => !isSystemNamespace(metadata.namespace)

export const objectIn = <T extends KubeObject>({ before, after }: ObjectVersion<T>): T =>
  (after ?? before)!

export const uidsOf = (objects: readonly KubeObject[]): ReadonlySet<string | undefined> =>
  new Set(objects.map(({ metadata }) => metadata.uid))

export class Evidence {
  readonly witness: Witness
  readonly from: Micros
  readonly at: Micros

  constructor(witness: Witness, from: Micros, at: Micros) {
    this.witness = witness
    this.from = from
    this.at = at
  }

  /** The same cluster, as it was just before the result began. */
  get before(): Evidence {
    return this.asOf(this.from - 1)
  }

  /** The same cluster, since the witness began to watch it. */
  get ever(): Evidence {
    return this.since(0)
  }

  since(time: Micros): Evidence {
    return new Evidence(this.witness, time, this.at)
  }

  asOf(time: Micros): Evidence {
    return new Evidence(this.witness, this.from, time)
  }

  #history<T extends KubeObject>(name: Named): readonly ObjectVersion<T>[] {
    const all = this.witness.versions.get(name.kind)?.get(idOf(name)) ?? []
    return all as ObjectVersion<T>[]
  }

  get<T extends KubeObject>(name: Named): T | undefined {
    return this.#history<T>(name).findLast(({ time }) => time <= this.at)?.after
  }

  /** Like `get`, but also finds an object that is gone. */
  latest<T extends KubeObject>(name: Named): T | undefined {
    const version = this.#history<T>(name).findLast(({ time }) => time <= this.at)
    return version && objectIn(version)
  }

  list<T extends KubeObject>(kind: string): readonly T[] {
    const histories = [...(this.witness.versions.get(kind)?.values() ?? [])]
    return histories.flatMap(
      (all) => (all.findLast(({ time }) => time <= this.at)?.after as T) ?? [],
    )
  }

  #isWithin = ({ time }: { readonly time: Micros }) => this.from <= time && time <= this.at

  writesTo<T extends KubeObject>(name: Named): readonly ObjectVersion<T>[] {
    return this.#history<T>(name).filter(this.#isWithin)
  }

  writesOf<T extends KubeObject>(kind: string): readonly ObjectVersion<T>[] {
    const all = [...(this.witness.versions.get(kind)?.values() ?? [])].flat() as ObjectVersion<T>[]
    return all.filter(this.#isWithin).sort((a, b) => a.time - b.time)
  }

  userWritesTo<T extends KubeObject>(name: Named): readonly ObjectVersion<T>[] {
    return this.writesTo<T>(name).filter(({ step }) => step?.actor === 'user')
  }

  get inputs(): readonly CauseStep[] {
    return this.witness.inputs.filter(this.#isWithin)
  }

  get happenings(): readonly CauseStep[] {
    return this.witness.happenings.filter(this.#isWithin)
  }

  /** Those that ended since `from`. */
  requests(from = this.from): readonly SeenRequest[] {
    return this.witness.requests.filter(({ endedAt }) => from <= endedAt && endedAt <= this.at)
  }

  /** Whether a pod is a workload, or that controls it at any depth. */
  belongs(object: KubeObject, workload: Named): boolean {
    if (idOf(nameOf(object)) === idOf(workload)) return true
    const owner = controllerOf(object)
    if (!owner) return false
    const name = { ...owner, namespace: object.metadata.namespace }
    const found = this.latest(name)
    return found ? this.belongs(found, workload) : idOf(name) === idOf(workload)
  }

  /** Without those that have ended, or are Terminating. */
  podsOf(workload: Named): readonly Pod[] {
    return this.list<Pod>('Pod').filter((pod) => isAlive(pod) && this.belongs(pod, workload))
  }

  /** Those that are Ready in the API, and whose machine runs them. */
  readyPodsOf(workload: Named): readonly Pod[] {
    return this.podsOf(workload).filter((pod) => isReady(pod) && this.runs(pod))
  }

  podWritesOf(workload: Named): readonly ObjectVersion<Pod>[] {
    const isOwn = ({ before, after }: ObjectVersion<Pod>) =>
      [before, after].some((pod) => pod && this.belongs(pod, workload))
    return this.writesOf<Pod>('Pod').filter(isOwn)
  }

  endsOf(workload: Named): readonly ObjectVersion<Pod>[] {
    return this.podWritesOf(workload).filter(
      ({ before, after }) => isAlive(before) && !isAlive(after),
    )
  }

  creationsOf(workload: Named): readonly ObjectVersion<Pod>[] {
    return this.podWritesOf(workload).filter(({ before }) => !before)
  }

  /** How many pods a workload asks for. */
  wanted(workload: Named): number {
    if (workload.kind === 'DaemonSet')
      return this.get<DaemonSet>(workload)?.status?.desiredNumberScheduled ?? 0
    const found = this.get<Deployment>(workload)
    return found ? (found.spec.replicas ?? 1) : 0
  }

  /** Machines have no history, so this is the present. */
  machine(name: string | undefined): Machine | undefined {
    return this.witness.cluster.sim.machine(name ?? '')
  }

  runsProcess(machine: string, process: string): boolean {
    const found = this.machine(machine)?.process(process)
    // An API server that shuts down, or still connects to etcd, does no work.
    return found?.status === 'running' && (found.program as Partial<ApiServer>).isServing !== false
  }

  /** Whether a machine's kubelet runs, and no master, load balancer or link has a fault. */
  sendsHeartbeats(name: string): boolean {
    const { machines, links } = this.witness.cluster.sim
    const isSound = (machine: Machine) =>
      machine.spec.role === 'worker' && machine.id !== name
        ? true
        : machine.alive &&
          machines.every((to) => !links.fault(machine, to) && !links.fault(to, machine))
    const runsAll = ({ id, spec }: Machine) =>
      spec.role !== 'master' || ['etcd', 'kube-apiserver'].every((one) => this.runsProcess(id, one))
    return (
      this.runsProcess(name, 'kubelet') && machines.every((one) => isSound(one) && runsAll(one))
    )
  }

  /** Whether nothing keeps a machine from reporting its pods. */
  isInTouch(name: string): boolean {
    const machine = this.machine(name)
    const isNodeReady = isReady(this.get<Node>({ kind: 'Node', name }))
    return !!machine && !!runtimeOf(machine) && isNodeReady && this.sendsHeartbeats(name)
  }

  runs({ metadata, spec }: Pod): boolean {
    const machine = this.machine(spec.nodeName)
    if (!machine?.alive) return false
    const containers = runtimeOf(machine)?.pod(metadata.uid ?? '').containers
    if (containers) return containers.some(({ state }) => state === 'running')
    // Containers outlive their runtime's process, but can't be listed without it.
    const { pods } = kernelNetwork(machine.host(machine.bootOwner))
    return (
      spec.hostNetwork === true || [...pods.values()].some(({ name }) => name === metadata.name)
    )
  }

  /** Whether a duration fits between the result's beginning and now. */
  spans(micros: Micros | undefined): boolean {
    return micros === undefined || (0 <= micros && micros <= this.at - this.from)
  }
}
