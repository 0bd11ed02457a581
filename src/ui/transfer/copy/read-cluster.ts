// Lists everything that a copy needs from a real cluster, like client-go's `pager.ListPager`.
import type { Status } from '../../../api/generated/meta-v1'
import { apiVersionOf, type KubeObject, type ResourceRef, resourcePath } from '../../../api/object'
import { NAMESPACES } from '../../../api/resources'
import type { ApiResponse } from '../../../client/request'
import type { Transport } from '../../../client/transport'
import type { UnreadResource } from '../../../transfer/copy/plan'
import { copiedResources, customResourcesOf } from '../../../transfer/copy/sources'

const PAGE_SIZE = 500
const CONCURRENT_LISTS = 3
/** How often a list starts, if its continue token keeps expiring. */
const LIST_ATTEMPTS_MAX = 3

interface ListBody {
  readonly metadata?: { readonly continue?: string }
  readonly items?: readonly KubeObject[] | null
}

export interface ReadProgress {
  readonly objects: number
  /** The share of the known resources that have been read. */
  readonly fraction: number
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
 * Reads a cluster, and returns the lists that couldn't be read. Rejects if it is cancelled, the
 * connection is lost or the credentials expire, because the copy would then be arbitrarily incomplete.
 */
export function readCluster(
  transport: Pick<Transport, 'send'>,
  options: ReadOptions,
): Promise<readonly UnreadResource[]> {
  return new ClusterReader(transport, options).read()
}

class ClusterReader {
  readonly #transport: Pick<Transport, 'send'>
  readonly #options: ReadOptions
  readonly #unread: UnreadResource[] = []
  /** The resources to read. Those of CRDs are appended once the CRDs are read. */
  readonly #resources: ResourceRef[] = [...copiedResources]
  #started = 0
  #finished = 0
  #objects = 0

  constructor(transport: Pick<Transport, 'send'>, options: ReadOptions) {
    this.#transport = transport
    this.#options = options
  }

  async read(): Promise<readonly UnreadResource[]> {
    const readRemaining = async () => {
      while (this.#started < this.#resources.length) {
        await this.#readResource(this.#resources[this.#started++] as ResourceRef)
        this.#finished += 1
        this.#reportProgress(0)
      }
    }
    await Promise.all(Array.from({ length: CONCURRENT_LISTS }, readRemaining))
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
      const response = await this.#get(path, token)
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
    this.#options.onObjects(objects)
    return undefined
  }

  async #get(path: string, token: string): Promise<ApiResponse> {
    const { signal } = this.#options
    signal.throwIfAborted()
    const query = { limit: String(PAGE_SIZE), ...(token !== '' && { continue: token }) }
    const response = await this.#transport.send({ method: 'GET', path, query }, signal)
    signal.throwIfAborted()
    if (response.status === 0 || response.status === 401) throw new Error(statusMessageOf(response))
    return response
  }

  #reportProgress(pending: number): void {
    const fraction = this.#finished / this.#resources.length
    this.#options.onProgress({ objects: this.#objects + pending, fraction })
  }
}

function statusMessageOf({ status, body }: ApiResponse): string {
  return (body as Status | undefined)?.message ?? `the API server responded with ${status}`
}

/** The message of a 403 names the user, and a report may be shared. */
function reasonOf(response: ApiResponse): string {
  return response.status === 403 ? 'forbidden' : statusMessageOf(response)
}
