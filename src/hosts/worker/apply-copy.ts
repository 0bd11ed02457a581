// Carries out a copy's plan as ordinary inputs of a run, so that the run replays like any other.
import type { Service } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import { resultOf } from '#engine/client/result'
import { compareReplicas } from '#engine/import-export/copy/compare-replicas'
import { newNodePorts } from '#engine/import-export/copy/fit-object'
import { Notes } from '#engine/import-export/copy/notes'
import type {
  CopyPlan,
  CopyProgress,
  CopyResult,
  Creation,
  ReplicaComparison,
} from '#engine/import-export/copy/plan'
import { mergePatch } from '#engine/import-export/copy/steps'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { LabChannel } from '#engine/lab/lab'

/** A cluster that was started with a plan's spec. It may still be booting. */
export interface CopyTarget {
  readonly transport: { send(request: ApiRequest): Promise<ApiResponse> }
  readonly lab: Pick<LabChannel, 'state' | 'command' | 'objects'>
}

export interface ApplyOptions {
  readonly onProgress?: ((progress: CopyProgress) => void) | undefined
  readonly signal?: { readonly aborted: boolean } | undefined
}

/** The number of requests that are in flight together. */
const batchSize = 50
const responsePoll = '50ms'
const replicasPollSeconds = 5
const attemptsMax = 3
const retryDelay = '2s'

/**
 * Carries out a plan while the clock is paused, and then restores its speed. Undefined if the
 * caller cancelled. Rejects if the cluster has stopped.
 */
export async function applyCopy(
  plan: CopyPlan,
  target: CopyTarget,
  options: ApplyOptions = {},
): Promise<CopyResult | undefined> {
  const { speed } = await target.lab.state()
  await target.lab.command([{ type: 'speed', speed: 0 }])
  try {
    return await new PlanRunner(plan, target, options).run()
  } finally {
    await target.lab.command([{ type: 'speed', speed }])
  }
}

class PlanRunner {
  readonly #plan: CopyPlan
  readonly #target: CopyTarget
  readonly #options: ApplyOptions
  readonly #notes = new Notes()
  readonly #refused: KubeObject[] = []
  readonly #total: number
  #done = 0

  constructor(plan: CopyPlan, target: CopyTarget, options: ApplyOptions) {
    this.#plan = plan
    this.#target = target
    this.#options = options
    this.#total = plan.steps.reduce(
      (sum, s) => sum + (s.type === 'create' ? s.creations.length : 0),
      0,
    )
  }

  get #isCancelled(): boolean {
    return this.#options.signal?.aborted === true
  }

  async run(): Promise<CopyResult | undefined> {
    let hasWaited = false
    for (const step of this.#plan.steps) {
      if (this.#isCancelled) return undefined
      if (step.type === 'commands') await this.#perform(step.commands)
      else if (step.type === 'requests') await this.#sendAll(step.requests)
      else if (step.type === 'create') await this.#create(step.creations, !hasWaited)
      else await this.#awaitReplicas(step.stallTimeoutSeconds)
      hasWaited ||= step.type === 'await'
    }
    if (this.#isCancelled) return undefined
    const { namespaces, copied, guessed, leftOut } = this.#plan.report
    const refusedOf = (kind: string) =>
      this.#refused.filter((object) => object.kind === kind).length
    const report = {
      namespaces,
      copied: copied
        .map(({ kind, count }) => ({ kind, count: count - refusedOf(kind) }))
        .filter(({ count }) => count > 0),
      guessed: [...guessed, ...this.#notes.guessed],
      leftOut: [...this.#notes.leftOut, ...leftOut],
    }
    return { report, replicas: compareReplicas(this.#plan.workloads, await this.#workloads()) }
  }

  async #perform(commands: readonly LabCommand[]): Promise<void> {
    for (const result of await this.#target.lab.command(commands)) {
      if (!result.ok && result.error !== 'cancelled') throw new Error(result.error)
    }
  }

  async #create(creations: readonly Creation[], showsProgress: boolean): Promise<void> {
    for (let start = 0; start < creations.length && !this.#isCancelled; start += batchSize) {
      const batch = creations.slice(start, start + batchSize)
      const responses = await this.#sendAll(batch.map(({ path, object }) => post(path, object)))
      for (const [index, creation] of batch.entries()) {
        await this.#handleResponse(creation, responses[index] as ApiResponse)
      }
      this.#done += batch.length
      const progress = { phase: 'creating', done: this.#done, total: this.#total } as const
      if (showsProgress) this.#options.onProgress?.(progress)
    }
  }

  async #handleResponse({ path, object }: Creation, response: ApiResponse): Promise<void> {
    const result = resultOf(response)
    if (result.ok) return
    const { reason, message } = result.error
    if (reason === 'AlreadyExists') {
      // Every cluster has the namespace `default`, whose labels are copied all the same.
      if (object.kind === 'Namespace')
        return void (await this.#sendAll([patchLabels(path, object)]))
      this.#notes.leaveOut('The simulator has its own objects with these names.', object)
    } else if (object.kind === 'Service' && message.includes('port is already allocated')) {
      this.#notes.guess(newNodePorts, object)
      const retry = { path, object: withoutNodePorts(object as Service) }
      const [second] = await this.#sendAll([post(path, retry.object)])
      return this.#handleResponse(retry, second as ApiResponse)
    } else {
      // Without the object's name, the same refusal of many objects is one note.
      const text = message.replace(`"${object.metadata.name}" `, '')
      this.#notes.leaveOut(`The simulator refused these objects: ${text}`, object)
    }
    this.#refused.push(object)
  }

  /** Sends requests, and runs the clock until all have responses. Retries temporary failures. */
  async #sendAll(requests: readonly ApiRequest[], attempt = 1): Promise<readonly ApiResponse[]> {
    let isPending = requests.length > 0
    const all = Promise.all(requests.map((request) => this.#target.transport.send(request)))
    void all.then(() => (isPending = false))
    while (isPending) await this.#perform([{ type: 'advance', by: responsePoll }])
    const responses = await all
    const failed = requests.filter((_, index) => isTemporary(responses[index] as ApiResponse))
    if (failed.length === 0 || attempt === attemptsMax) return responses
    await this.#perform([{ type: 'advance', by: retryDelay }])
    const retried = [...(await this.#sendAll(failed, attempt + 1))]
    return responses.map((old) => (isTemporary(old) ? (retried.shift() as ApiResponse) : old))
  }

  #workloads(): Promise<readonly KubeObject[]> {
    return this.#target.lab.objects([...new Set(this.#plan.workloads.map(({ kind }) => kind))])
  }

  /** Runs the clock until the workloads that exist match twice in a row, or stop changing. */
  async #awaitReplicas(stallTimeoutSeconds: number): Promise<void> {
    const { workloads } = this.#plan
    const seen = new Set<string>()
    let quietSeconds = 0
    let matches = 0
    while (matches < 2 && quietSeconds < stallTimeoutSeconds && !this.#isCancelled) {
      await this.#perform([{ type: 'advance', by: `${replicasPollSeconds}s` }])
      const replicas = compareReplicas(workloads, await this.#workloads())
      const done = replicas.filter(({ isSame }) => isSame).length
      this.#options.onProgress?.({ phase: 'starting', done, total: workloads.length })
      matches = replicas.every(({ isSame, isMissing }) => isSame || isMissing) ? matches + 1 : 0
      // A crash loop repeats earlier counts, which is no progress.
      const before = seen.size
      for (const comparison of replicas) seen.add(stateOf(comparison))
      quietSeconds = seen.size > before ? 0 : quietSeconds + replicasPollSeconds
    }
  }
}

const stateOf = ({ kind, namespace, name, readyInCopy }: ReplicaComparison): string =>
  `${kind} ${namespace}/${name} ${readyInCopy}`

const isTemporary = ({ status }: ApiResponse): boolean =>
  status === 0 || status === 429 || status >= 500

const post = (path: string, body: KubeObject): ApiRequest => ({ method: 'POST', path, body })

const patchLabels = (collection: string, object: KubeObject): ApiRequest =>
  mergePatch(collection, object, { metadata: { labels: object.metadata.labels ?? {} } })

function withoutNodePorts(service: Service): KubeObject {
  const ports = service.spec.ports?.map(({ nodePort: _, ...port }) => port)
  return { ...service, spec: { ...service.spec, ports } } as KubeObject
}
