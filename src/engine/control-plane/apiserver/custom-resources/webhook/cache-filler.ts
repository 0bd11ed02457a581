// Converts each object of a CRD with a conversion webhook to every served version as it arrives in
// the watch cache, as the reflectors of upstream's per-version watch caches do.
import type { CustomResourceDefinition } from '../../../../api/generated/apiextensions-v1'
import type { KubeObject } from '../../../../api/object'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../../client/work-queue'
import type { Task } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import { observeResource } from '../../cache/observe'
import type { Backend } from '../../handlers/backend'
import { storagePrefix } from '../../storage/keys'
import { servedVersions } from '../served-versions'

const workers = 5
const retryDelays = { first: seconds(1), max: seconds(30) }

const prefixOf = ({ spec }: CustomResourceDefinition) =>
  storagePrefix(spec.group, spec.names.plural)

export class ConversionCacheFiller {
  readonly #backend: Backend
  readonly #queue: WorkQueue
  /** The objects that have arrived since the last sync of each observed CRD, by the CRD's name. */
  readonly #arrived = new Map<string, KubeObject[]>()

  constructor(backend: Backend) {
    this.#backend = backend
    this.#queue = new WorkQueue(backend.env, retryDelays)
    startWorkers(backend.env, this.#queue, workers, (name) => this.#sync(name))
  }

  onDefinitionChanged(crd: CustomResourceDefinition): void {
    if (crd.spec.conversion?.strategy !== 'Webhook') return
    const { name } = crd.metadata
    this.#queue.add(name)
    if (this.#arrived.has(name)) return
    const arrived: KubeObject[] = []
    this.#arrived.set(name, arrived)
    observeResource(this.#backend, prefixOf(crd), ({ type, object }) => {
      if (type === 'DELETED') return
      arrived.push(object)
      this.#queue.add(name)
    })
  }

  *#sync(name: string): Task<SyncResult> {
    const { cache, resources } = this.#backend
    // An object that has been replaced since it arrived is still in the watches' history.
    const arrived = this.#arrived.get(name)?.splice(0) ?? []
    const crd = resources.definitions.find(({ metadata }) => metadata.name === name)
    if (!crd) return synced
    const current = cache.resource(prefixOf(crd)).objects.list(undefined)
    const objects = [...new Set([...arrived, ...current])]
    let result = synced
    for (const { custom } of servedVersions(crd).values()) {
      const converted =
        custom?.webhook && (yield* custom.webhook.fromCached(this.#backend, objects))
      if (!converted || converted.ok) continue
      result = {
        ok: false,
        error: { code: 500, reason: '', message: converted.status.message ?? '' },
      }
    }
    return result
  }
}
