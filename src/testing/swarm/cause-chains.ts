// One seeded run of concurrent rollouts and faults, after which every pod's chain of causes is
// checked. What should have caused a replacement is derived from the lost pod, not from the record.
import type { Pod } from '#engine/api/generated/core-v1'
import { findCondition } from '#engine/api/machinery/conditions'
import { type ResourceRef, resourcePath } from '#engine/api/object'
import { PODS } from '#engine/api/resources'
import { writeOf } from '#engine/client/causes'
import type { ApiRequest } from '#engine/client/request'
import { chainTo } from '#engine/explain/stories/chain'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { CauseStep, StepId } from '#engine/sim/causes'
import { type Random, randomStream } from '#engine/sim/random'
import { millis, seconds } from '#engine/sim/time'
import { type Scenario, scenario } from '../scenario/scenario'
import {
  preemptor,
  priorityClass,
  rollingWorkloads,
  steadyWorkloads,
  workloads,
} from './cause-workloads'

const rounds = 2
/** Long enough for the node's grace period, a change of leader and the pods' toleration. */
const outageTime = seconds(90)
const workers = ['worker-1', 'worker-2', 'worker-3', 'worker-4']

export type Disruption = 'outage' | 'drain' | 'preemption' | 'deletion'

/** Runs one seed, and throws if a chain is wrong. Returns the disruptions behind checked replacements. */
export function checkCauseChains(seed: number): readonly Disruption[] {
  const run = new ChainRun(seed)
  run.play()
  return run.check()
}

class ChainRun {
  readonly #c: Scenario
  readonly #random: Random
  /** The input that caused each disruption, by `<disruption> <node, pod or preemptor>`, oldest first. */
  readonly #inputs: { readonly key: string; readonly step: StepId }[] = []
  #version = 0

  constructor(seed: number) {
    this.#c = scenario({ seed, workers: workers.length, workerCpu: '2' }, { freezes: false })
    this.#random = randomStream(seed, 'cause chains')
  }

  play(): void {
    const c = this.#c
    c.boot()
    this.#send({
      method: 'POST',
      path: '/apis/scheduling.k8s.io/v1/priorityclasses',
      body: priorityClass,
    })
    c.apply(workloads.map(({ object }) => object))
    c.advance(seconds(20))
    for (let round = 0; round < rounds; round++) this.#playRound(round)
  }

  /** Takes one worker out, and meanwhile rolls out, deletes, drains, preempts and kills at random. */
  #playRound(round: number): void {
    const c = this.#c
    const machine = this.#pick(workers)
    const others = workers.filter((worker) => worker !== machine)
    const drained = this.#pick(others)
    const isPowerCut = this.#random.chance(600)
    const actions = [
      ...rollingWorkloads.map(
        ({ ref, name }) =>
          () =>
            this.#rollOut(ref, name),
      ),
      () => this.#deletePod(),
      () => this.#deletePod(),
      () => this.#killComponent(),
      () =>
        this.#type(
          `drain ${drained}`,
          `kubectl drain ${drained} --ignore-daemonsets --force --timeout=40s`,
        ),
      () =>
        this.#input(`preemption urgent-${round}`, () => this.#create(round, this.#pick(others))),
      () =>
        this.#input(`outage ${machine}`, () =>
          this.#perform({ type: isPowerCut ? 'powerOff' : 'isolate', machine }),
        ),
    ]
    while (actions.length > 0) {
      actions.splice(this.#random.below(actions.length), 1)[0]?.()
      c.advance(
        millis(this.#random.chance(500) ? 1 + this.#random.below(20) : this.#random.below(4_000)),
      )
    }
    c.advance(outageTime)
    this.#perform({ type: isPowerCut ? 'powerOn' : 'reconnect', machine })
    this.#type('uncordon', `kubectl uncordon ${drained}`)
    this.#send({
      method: 'DELETE',
      path: resourcePath(PODS, { namespace: 'default', name: `urgent-${round}` }),
    })
    c.advance(seconds(30))
  }

  #pick<T>(from: readonly T[]): T {
    return from[this.#random.below(from.length)] as T
  }

  /** Performs an input, and notes its step under `key`. */
  #input(key: string, perform: () => void): void {
    const { causes } = this.#c.sim
    const before = causes.lastId
    perform()
    // A shell records a line when it reads it.
    this.#c.advance(millis(1))
    for (let step = before + 1; step <= causes.lastId; step++) {
      const { actor, because } = causes.step(step) as CauseStep
      if (actor !== 'user' || because.length > 0) continue
      this.#inputs.push({ key, step })
      return
    }
  }

  #perform(command: LabCommand): void {
    this.#c.inject('lab.command', () => this.#c.tryPerform(command))
  }

  #send(request: ApiRequest): void {
    this.#c.sendRaw(request)
  }

  #type(key: string, line: string): void {
    const c = this.#c
    const session = `shell-${this.#version++}`
    this.#input(key, () => c.inject('lab.command', () => c.cluster.type({ session, line })))
  }

  #create(round: number, node: string): void {
    const path = resourcePath(PODS, { namespace: 'default' })
    this.#send({ method: 'POST', path, body: preemptor(`urgent-${round}`, node) })
  }

  #rollOut(ref: ResourceRef, name: string): void {
    const annotations = { version: String(++this.#version) }
    this.#send({
      method: 'PATCH',
      path: resourcePath(ref, { namespace: 'default', name }),
      contentType: 'application/merge-patch+json',
      body: { spec: { template: { metadata: { annotations } } } },
    })
  }

  #deletePod(): void {
    const pods = this.#c
      .view(PODS)
      .all.filter(
        ({ metadata }) =>
          steadyWorkloads.has(metadata.labels?.app ?? '') && !metadata.deletionTimestamp,
      )
    const { name, uid } = this.#pick(pods).metadata
    const path = resourcePath(PODS, { namespace: 'default', name })
    this.#input(`deletion ${uid}`, () => this.#send({ method: 'DELETE', path }))
  }

  #killComponent(): void {
    const process = this.#pick(['kube-controller-manager', 'kube-scheduler', 'kubelet'])
    const machine = process === 'kubelet' ? this.#pick(workers) : this.#c.leaseHolder(process)
    if (machine) this.#perform({ type: 'crashProcess', machine, process })
  }

  check(): readonly Disruption[] {
    const { causes } = this.#c.sim
    this.#c.expect('the record holds the whole run', causes.firstId === 1)
    /** The inputs that cost each steady workload a pod that it hasn't replaced yet. */
    const awaited = new Map([...steadyWorkloads].map((app) => [app, [] as Loss[]]))
    const checked: Disruption[] = []
    for (let id = 1; id <= causes.lastId; id++) {
      const step = causes.step(id) as CauseStep
      const write = step.object?.kind === 'Pod' ? writeOf(step) : undefined
      const losses = write && awaited.get(workloadOf(step) ?? '')
      if (write && !write.before) {
        const first = this.#checkChain(step)
        if (losses) checked.push(...this.#checkReplacement(step, first, losses))
      } else if (write && isDeletion(step)) losses?.push(this.#lossOf(step))
    }
    return checked
  }

  /** Checks where a pod's chain ends and which workloads it enters. Returns its first step. */
  #checkChain(creation: CauseStep): CauseStep {
    const { steps, origin } = chainTo(this.#c.sim.causes, creation)
    if (origin === 'unknown' || origin === 'forgotten')
      this.#fail(creation, `has an ${origin} origin`)
    let workload = workloadOf(creation)
    let mayEnter = false
    for (const step of steps.toReversed()) {
      const next = workloadOf(step) ?? workload
      if (next !== workload && !mayEnter) this.#fail(creation, `enters the workload ${next}`)
      workload = next
      mayEnter = step.actor === 'kube-scheduler' && step.verb === 'delete'
    }
    return steps[0] as CauseStep
  }

  /** Checks that a steady workload's pod goes back to its creation, or to an unreplaced loss. */
  #checkReplacement(creation: CauseStep, first: CauseStep, losses: Loss[]): readonly Disruption[] {
    const index = losses.findIndex(({ input }) => input === first.id)
    if (index >= 0) return losses.splice(index, 1).map(({ disruption }) => disruption)
    const isOriginal = first.verb === 'create' && workloadOf(first) === workloadOf(creation)
    if (isOriginal && creation.id < (this.#inputs[0]?.step ?? 0)) return []
    return this.#fail(
      creation,
      `should go back to one of the steps ${losses.map(({ input }) => input)}`,
    )
  }

  #lossOf(deletion: CauseStep): Loss {
    const { before, after } = writeOf(deletion) ?? {}
    const pod = (after ?? before) as Pod
    const disruptions: { readonly [reason: string]: readonly [Disruption, string] } = {
      DeletionByTaintManager: ['outage', `outage ${pod.spec.nodeName}`],
      EvictionByEvictionAPI: ['drain', `drain ${pod.spec.nodeName}`],
      PreemptionByScheduler: ['preemption', 'preemption'],
    }
    const reason =
      deletion.verb === 'evict'
        ? 'EvictionByEvictionAPI'
        : findCondition(pod, 'DisruptionTarget')?.reason
    const isDirect = deletion.actor === 'user' && deletion.verb === 'delete'
    const [disruption, key] = (!isDirect && disruptions[reason ?? '']) || [
      'deletion',
      `deletion ${pod.metadata.uid}`,
    ]
    const input = this.#inputs.findLast(
      (input) => input.key.startsWith(key) && input.step <= deletion.id,
    )
    return { disruption, input: input?.step }
  }

  #fail(creation: CauseStep, problem: string): never {
    const lines = chainTo(this.#c.sim.causes, creation).steps.map(
      ({ id, time, actor, verb, object, text }) =>
        `  ${id} at ${time / seconds(1)} s: ${actor} ${verb} ${object?.kind ?? ''} ${object?.name ?? ''} ${text ?? ''}`,
    )
    throw new Error(`The chain of ${creation.object?.name} ${problem}:\n${lines.join('\n')}`)
  }
}

interface Loss {
  readonly disruption: Disruption
  /** The step of the input behind the loss. Undefined if no input explains it. */
  readonly input: StepId | undefined
}

function isDeletion(step: CauseStep): boolean {
  const isFirst = writeOf(step)?.before?.metadata.deletionTimestamp === undefined
  return isFirst && (step.verb === 'delete' || step.verb === 'evict')
}

const workloadKinds = new Set(['Pod', 'ReplicaSet', ...workloads.map(({ ref }) => ref.kind)])

/** Returns the workload whose object a step concerns. Undefined for a Node or a machine. */
function workloadOf({ object }: CauseStep): string | undefined {
  if (!object || !workloadKinds.has(object.kind)) return undefined
  const own = workloads.find(({ name }) => `${object.name}-`.startsWith(`${name}-`))
  return own?.name ?? object.name.split('-')[0]
}
