// Lists everything that a copy needs from a real cluster, like client-go's `pager.ListPager`.
import type { Status } from '#engine/api/generated/meta-v1'
import {
  apiVersionOf,
  type KubeObject,
  keyOf,
  type ResourceRef,
  resourcePath,
} from '#engine/api/object'
import { NAMESPACES, SECRETS } from '#engine/api/resources'
import type { ApiResponse } from '#engine/client/request'
import type { Transport } from '#engine/client/transport'
import { templateOf } from '#engine/explain/references/pod-template'
import { referencesOf } from '#engine/explain/references/references'
import type { UnreadResource } from '#engine/import-export/copy/plan'
import { copiedResources, customResourcesOf } from '#engine/import-export/copy/sources'
import { isIntercepted, retryAfterMs } from '../../session/attached/retry-policy'

const PAGE_SIZE = 500
const CONCURRENT_REQUESTS = 3
/** How often a list starts, if its continue token keeps expiring. */
const LIST_ATTEMPTS_MAX = 3
/** How often a request is retried if the API server asks for that: client-go's `maxRetries`. */
const RETRIES_MAX = 10

interface ListBody {
  readonly metadata?: { readonly continue?: string }
  readonly items?: readonly KubeObject[] | null
}

export interface ReadProgress {
  readonly objects: number
  /** The share of the known resources that have been read. */
  readonly fraction: number
  /** The time until the next retry. Undefined unless a request waits for a busy API server. */
  readonly retrySeconds: number | undefined
}

interface ReadOptions {
  /** The namespaces to read one by one, for a resource that can't be listed in all at once. */
  readonly namespaces: readonly string[]
  readonly signal: AbortSignal
  /** Called with each complete list. */
  onObjects(objects: readonly KubeObject[]): void
  onProgress(progress: ReadProgress): void
}

/**
 * Reads a cluster. Its methods reject if it is cancelled, the connection is lost, the credentials
 * expire or the API server stays busy, because the copy would then be arbitrarily incomplete.
 */
export class ClusterReader {
  readonly #transport: Pick<Transport, 'send'>
  readonly #options: ReadOptions
  readonly #unread: UnreadResource[] = []
  /** The resources to read. Those of CRDs are appended once the CRDs are read. */
  readonly #resources: ResourceRef[] = [...copiedResources]
  /** The listed Secrets that haven't been passed on yet. */
  readonly #secrets = new Set<KubeObject>()
  /** The Secrets that pods and pod templates refer to, by `keyOf`. */
  readonly #usedSecrets = new Set<string>()
  /** The seconds for which each throttled request still waits, by path. */
  readonly #waits = new Map<string, number>()
  #secretsRead = Promise.resolve()
  #finished = 0
  #objects = 0

  constructor(transport: Pick<Transport, 'send'>, options: ReadOptions) {
    this.#transport = transport
    this.#options = options
  }

  /** Lists all resources, and passes on every object but the Secrets. */
  list(): Promise<void> {
    return forEachConcurrently(this.#resources, async (ref) => {
      await this.#readResource(ref)
      this.#finished += 1
      this.#reportProgress(0)
    })
  }

  /**
   * Passes on the Secrets of these namespaces, and downloads only those that a workload uses.
   * Returns everything that couldn't be read so far.
   */
  async readSecrets(namespaces: readonly string[]): Promise<readonly UnreadResource[]> {
    const read = async (secret: KubeObject) => {
      const { name, namespace = '' } = secret.metadata
      if (!namespaces.includes(namespace)) return
      this.#secrets.delete(secret)
      if (!this.#usedSecrets.has(keyOf(secret))) return this.#options.onObjects([secret])
      const response = await this.#get(SECRETS, resourcePath(SECRETS, { name, namespace }))
      if (response.status === 200) this.#options.onObjects([response.body as KubeObject])
      else this.#unread.push({ resource: `secrets/${name}`, namespace, reason: reasonOf(response) })
    }
    this.#secretsRead = this.#secretsRead.then(() => forEachConcurrently([...this.#secrets], read))
    await this.#secretsRead
    return this.#unread
  }

  async #readResource(ref: ResourceRef): Promise<void> {
    const { resource } = ref
    const { namespaces } = this.#options
    const isNamespaces = ref.group === '' && resource === NAMESPACES.resource
    const failure = await this.#read(ref, resourcePath(ref))
    if (!failure) return
    if (failure.status !== 403 || !(ref.namespaced || isNamespaces) || namespaces.length === 0) {
      this.#unread.push({ resource, reason: reasonOf(failure) })
      return
    }
    for (const namespace of namespaces) {
      const path = resourcePath(ref, isNamespaces ? { name: namespace } : { namespace })
      const failed = await this.#read(ref, path)
      if (failed) this.#unread.push({ resource, namespace, reason: reasonOf(failed) })
    }
  }

  /** Reads a list or one object. Returns the failed response, or undefined on success or a 404. */
  async #read(ref: ResourceRef, path: string, attempt = 1): Promise<ApiResponse | undefined> {
    const objects: KubeObject[] = []
    let token = ''
    do {
      const query = { limit: String(PAGE_SIZE), ...(token !== '' && { continue: token }) }
      const response = await this.#get(ref, path, query)
      if (response.status === 404) return undefined
      if (response.status === 410 && attempt < LIST_ATTEMPTS_MAX) {
        return this.#read(ref, path, attempt + 1)
      }
      if (response.status !== 200) return response
      const body = response.body as ListBody
      const page = 'items' in body ? (body.items ?? []) : [body as KubeObject]
      for (const item of page) {
        objects.push({ ...item, apiVersion: apiVersionOf(ref), kind: ref.kind })
      }
      token = body.metadata?.continue ?? ''
      this.#reportProgress(objects.length)
    } while (token !== '')
    this.#objects += objects.length
    if (ref.kind === 'CustomResourceDefinition') this.#resources.push(...customResourcesOf(objects))
    if (ref.group === '' && ref.kind === 'Secret') {
      for (const secret of objects) this.#secrets.add(secret)
    } else this.#options.onObjects(objects)
    if (isBuiltIn(ref)) for (const key of objects.flatMap(secretsUsedBy)) this.#usedSecrets.add(key)
    return undefined
  }

  async #get(ref: ResourceRef, path: string, query = {}): Promise<ApiResponse> {
    const { signal } = this.#options
    for (let retries = 0; ; retries += 1) {
      signal.throwIfAborted()
      const response = await this.#transport.send({ method: 'GET', path, query }, signal)
      signal.throwIfAborted()
      const { status } = response
      if (status === 0 || status === 401) throw new Error(statusMessageOf(response))
      const waitSeconds = Math.ceil(retryAfterMs(response) / 1000)
      const isBusy = status === 429 || (status >= 500 && waitSeconds > 0)
      if (!isBusy) return response
      if (retries < RETRIES_MAX) await this.#wait(path, waitSeconds || retries + 1)
      // A custom kind whose conversion webhook is down is throttled for good.
      else if (!isBuiltIn(ref)) return response
      else throw new Error(`the API server is too busy to send the ${ref.resource} (${status})`)
    }
  }

  async #wait(path: string, seconds: number): Promise<void> {
    for (let left = seconds; left > 0; left -= 1) {
      this.#waits.set(path, left)
      this.#reportProgress(0)
      await new Promise((resolve) => setTimeout(resolve, 1000))
      this.#options.signal.throwIfAborted()
    }
    this.#waits.delete(path)
    this.#reportProgress(0)
  }

  #reportProgress(pending: number): void {
    const fraction = this.#finished / this.#resources.length
    const retrySeconds = this.#waits.size > 0 ? Math.min(...this.#waits.values()) : undefined
    this.#options.onProgress({ objects: this.#objects + pending, fraction, retrySeconds })
  }
}

/** `action` may append to `items`. */
async function forEachConcurrently<T>(items: readonly T[], action: (item: T) => Promise<void>) {
  let started = 0
  const work = async () => {
    while (started < items.length) await action(items[started++] as T)
  }
  await Promise.all(Array.from({ length: CONCURRENT_REQUESTS }, work))
}

const isBuiltIn = (ref: ResourceRef): boolean => ref === SECRETS || copiedResources.includes(ref)

function secretsUsedBy(object: KubeObject): readonly string[] {
  if (!templateOf(object)) return []
  return [...referencesOf(object)].flatMap((used) =>
    'type' in used && used.type === 'Secret' ? `${object.metadata.namespace}/${used.name}` : [],
  )
}

function statusMessageOf(response: ApiResponse): string {
  const message = (response.body as Status | undefined)?.message
  if (isIntercepted(response)) return `something other than the API server responded: ${message}`
  return message ?? `the API server responded with ${response.status}`
}

/** The message of a 403 names the user, and a report may be shared. */
function reasonOf(response: ApiResponse): string {
  return response.status === 403 ? 'forbidden' : statusMessageOf(response)
}
