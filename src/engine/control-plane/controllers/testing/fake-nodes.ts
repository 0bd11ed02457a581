import type { Pod } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { formatMicroTime, formatTime } from '../../../api/machinery/time'
import { keyOf } from '../../../api/object'
import { LEASES, NODES, PODS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { Informer } from '../../../client/informer'
import type { MachineProcess, ProcessEnv } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import { millis, seconds } from '../../../sim/time'

/**
 * Returns the exit code of a fake container that exits immediately, based on its image: `true`,
 * `false` or `exit:42`. `fails:1,3` fails for those completion indexes and succeeds for the others;
 * `ends:1,3` succeeds for those and keeps the others running. Undefined if the container keeps
 * running.
 */
function exitCodeOf({ metadata, spec }: Pod): number | undefined {
  const [program, argument = ''] = (spec.containers[0]?.image ?? '').split(':')
  if (program === 'true') return 0
  if (program === 'false') return 1
  if (program === 'exit') return Number(argument)
  if (program !== 'fails' && program !== 'ends') return undefined
  const index = metadata.annotations?.['batch.kubernetes.io/job-completion-index'] ?? ''
  const isListed = argument.split(',').includes(index)
  if (program === 'ends') return isListed ? 0 : undefined
  return isListed ? 1 : 0
}

/**
 * A fake scheduler and fake kubelets for tests, with nodes `node-1`, `node-2` and so on. Binds pods
 * round-robin or by node affinity, but never pods with a node selector. A bound pod becomes Running
 * after 100 ms, and Ready unless it has the label `broken`. A terminating pod is removed after 50
 * ms. A node in `unresponsive` does nothing, as if it were unplugged.
 */
export class FakeNodes implements MachineProcess {
  readonly unresponsive = new Set<string>()
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #count: number
  readonly #pods: Informer<Pod>
  readonly #busy = new Set<string>()
  #nextNode = 0
  #nextAddress = 1

  constructor(env: ProcessEnv, client: ApiClient, count: number) {
    this.#env = env
    this.#client = client
    this.#count = count
    this.#pods = new Informer(env, client, PODS)
  }

  start(): void {
    for (let i = 1; i <= this.#count; i++) this.#env.spawn(this.#runNode(`node-${i}`, i))
    const syncPod = (pod: Pod) => this.#syncPod(pod)
    this.#pods.store.addHandler({ onAdd: syncPod, onUpdate: syncPod })
    this.#pods.start()
  }

  resume(name: string): void {
    this.unresponsive.delete(name)
    for (const pod of this.#pods.store.values()) this.#syncPod(pod)
  }

  *#runNode(name: string, index: number): Task<void> {
    const now = () => formatTime(this.#env.clock.wall())
    const zone = `zone-${index % 2}`
    const labels = { 'kubernetes.io/hostname': name, 'topology.kubernetes.io/zone': zone }
    yield* this.#client.create(NODES, { metadata: { name, labels } })
    const lease = { metadata: { name, namespace: 'kube-node-lease' } }
    yield* this.#client.create(LEASES, {
      ...lease,
      spec: { holderIdentity: name, renewTime: formatMicroTime(this.#env.clock.wall()) },
    })
    let wasUnresponsive = true
    for (;;) {
      const unresponsive = this.unresponsive.has(name)
      if (!unresponsive) {
        if (wasUnresponsive) {
          const time = { lastHeartbeatTime: now(), lastTransitionTime: now() }
          const ready = { type: 'Ready', status: 'True', reason: 'KubeletReady', ...time }
          const body = { status: { conditions: [ready] } }
          const where = { name, subresource: 'status' }
          yield* this.#client.patch(NODES, where, 'strategic-merge', body)
        }
        const renewTime = formatMicroTime(this.#env.clock.wall())
        const where = { namespace: 'kube-node-lease', name }
        yield* this.#client.patch(LEASES, where, 'merge', { spec: { renewTime } })
      }
      wasUnresponsive = unresponsive
      yield* wait(this.#env.clock.sleep(seconds(10), 'fake.heartbeat'))
    }
  }

  #syncPod(pod: Pod): void {
    const { nodeName } = pod.spec
    const key = `${keyOf(pod)}/${pod.metadata.uid}`
    if (this.#busy.has(key) || (nodeName && this.unresponsive.has(nodeName))) return
    const work = this.#workFor(pod)
    if (!work) return
    this.#busy.add(key)
    this.#env.spawn(work).onDone((done) => {
      this.#busy.delete(key)
      const resync = () => {
        const latest = this.#pods.store.get(keyOf(pod))
        if (latest) this.#syncPod(latest)
      }
      const isNewer =
        this.#pods.store.get(keyOf(pod))?.metadata.resourceVersion !== pod.metadata.resourceVersion
      if (isNewer) resync()
      else if (!done) this.#env.clock.after(seconds(1), resync, 'fake.retry')
    })
  }

  #workFor(pod: Pod): Task<boolean> | undefined {
    if (!pod.spec.nodeName) return pod.spec.nodeSelector ? undefined : this.#bind(pod)
    if (pod.metadata.deletionTimestamp) return this.#finishDeletion(pod)
    const wasMarkedNotReady =
      pod.status?.phase === 'Running' && !isReady(pod) && !pod.metadata.labels?.broken
    return pod.status?.phase === 'Pending' || wasMarkedNotReady ? this.#runPod(pod) : undefined
  }

  *#bind({ metadata, spec }: Pod): Task<boolean> {
    const { namespace, name } = metadata
    const live: string[] = []
    for (let i = 1; i <= this.#count; i++) {
      if (!this.unresponsive.has(`node-${i}`)) live.push(`node-${i}`)
    }
    const [term] =
      spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
        ?.nodeSelectorTerms ?? []
    const chosen = term?.matchFields?.[0]?.values?.[0] ?? live[this.#nextNode++ % live.length]
    const target = { kind: 'Node', name: chosen }
    const where = { namespace, name, subresource: 'binding' }
    return (yield* this.#client.createSubresource(PODS, where, { metadata, target })).ok
  }

  *#runPod(pod: Pod): Task<boolean> {
    const { metadata, spec, status: before } = pod
    yield* wait(this.#env.clock.sleep(millis(100), 'fake.run'))
    const now = formatTime(this.#env.clock.wall())
    const exitCode = exitCodeOf(pod)
    const isRunning = exitCode === undefined
    const isReady = metadata.labels?.broken === undefined && isRunning ? 'True' : 'False'
    const conditions = [{ type: 'Ready', status: isReady, lastTransitionTime: now }]
    const podIP = before?.podIP ?? `10.244.${this.#nextAddress >> 8}.${this.#nextAddress++ & 255}`
    const observedGeneration = metadata.generation
    const status = {
      observedGeneration,
      phase: isRunning ? 'Running' : exitCode === 0 ? 'Succeeded' : 'Failed',
      podIP,
      podIPs: [{ ip: podIP }],
      conditions,
      startTime: now,
      ...(!isRunning && {
        containerStatuses: spec.containers.map(({ name, image }) => ({
          name,
          image,
          imageID: '',
          ready: false,
          restartCount: 0,
          state: { terminated: { exitCode, finishedAt: now, startedAt: now } },
        })),
      }),
    }
    const { namespace, name } = metadata
    const where = { namespace, name, subresource: 'status' }
    return (yield* this.#client.patch(PODS, where, 'strategic-merge', { status })).ok
  }

  *#finishDeletion({ metadata }: Pod): Task<boolean> {
    yield* wait(this.#env.clock.sleep(millis(50), 'fake.finish'))
    const { namespace, name, uid } = metadata
    const options = { gracePeriodSeconds: 0, preconditions: { uid } }
    return (yield* this.#client.delete(PODS, { namespace, name }, options)).ok
  }
}
