import { withoutEncryptionKey } from '../../api/machinery/encryption-at-rest'
import { requestInfo } from '../../api/machinery/request-info'
import { controllerOf, type KubeObject } from '../../api/object'
import { applyMergePatch } from '../../api/patch/merge-patch'
import { mergeDiff, onlyNulls } from '../../api/patch/strategic-diff'
import type { ApiRequest, ApiResponse } from '../../client/request'
import { storagePrefix } from '../../control-plane/apiserver/storage/keys'
import type { EtcdMember } from '../../control-plane/etcd/member'
import { manifestOf } from '../../import-export/manifests/manifest-of'
import type { FinalState, RunOutcome } from '../../lab/runs/outcome'
import type { UserObject, UserObjectsInspection } from '../../lab/runs/user-objects'
import type { Fields } from '../../std/plain-object'
import { compose, isEmpty, select, withIdentity } from './partial-object'

type UserWrites = Pick<RunOutcome, 'objects'> & Pick<FinalState, 'changes' | 'deleted'>

/** The accumulated effect of the user's requests on one object. */
interface Entry {
  /** The object as the user's last request left it. */
  readonly object: KubeObject
  /**
   * The object's manifest when the user created it. Undefined if the cluster created the object.
   */
  readonly created?: KubeObject | undefined
  /** All of the user's updates to the object, combined into one merge patch. */
  readonly patch: Fields
  readonly isDeleted?: true
  /** The request that created the object. Undefined if the cluster created it. */
  readonly createdBy?: ApiRequest | undefined
  /** See `UserObject.updateBodies`. Undefined if there are none. */
  readonly updateBodies?: readonly unknown[] | undefined
}

/** How many of the user's updates of one Service are kept. */
const updateBodiesMax = 20

/**
 * Records which fields of which objects the user wrote, as opposed to controllers. It reads etcd's
 * memory directly and doesn't affect the run.
 */
export class ObjectWrites {
  /** Returns the most up-to-date etcd member, or undefined while no member runs. */
  readonly #etcd: () => EtcdMember | undefined
  /** The objects that the user wrote or deleted, by etcd key. */
  readonly #entries = new Map<string, Entry>()

  constructor(etcd: () => EtcdMember | undefined) {
    this.#etcd = etcd
  }

  get isEmpty(): boolean {
    return this.#entries.size === 0
  }

  /**
   * Starts tracking a request that the user is sending. The caller passes a successful response to
   * the returned function.
   */
  track(request: ApiRequest): (response: ApiResponse) => void {
    if (request.method === 'GET' || request.query?.dryRun) return () => {}
    const revision = this.#etcd()?.revision ?? 0
    if (request.method !== 'DELETE') {
      return (response) => this.#recordWrite(request, response, revision)
    }
    const { group, resource, namespace, name } = requestInfo(request.method, request.path)
    const scope = namespace && resource !== 'namespaces' ? `${namespace}/` : ''
    const key = storagePrefix(group, resource) + scope + name
    const object = this.#etcd()?.get(key) as KubeObject | undefined
    return () => object && this.#recordDeletion(key, object)
  }

  /**
   * Returns the user's writes that are still in effect. Fields and objects that a controller has
   * since changed or deleted are omitted.
   */
  describe(): UserWrites {
    const etcd = this.#etcd()
    const objects: KubeObject[] = []
    const changes: KubeObject[] = []
    const deleted: KubeObject[] = []
    for (const [key, { object, created, patch, isDeleted }] of this.#entries) {
      const live = etcd ? (etcd.get(key) as KubeObject | undefined) : object
      const isSame = live?.metadata.uid === object.metadata.uid
      if (isDeleted && (!live || isSame)) deleted.push(withIdentity(object))
      if (isDeleted || !live || !isSame || live.metadata.deletionTimestamp) continue
      const manifest = manifestOf(live)
      const isUserCreated = created !== undefined && !live.metadata.ownerReferences?.length
      if (isUserCreated) {
        const written = applyMergePatch(created, patch) as Fields
        objects.push(withIdentity(live, select(manifest, written, true)))
      }
      const change = select(manifest, isUserCreated ? onlyNulls(patch) : patch, true)
      if (!isEmpty(change)) changes.push(withIdentity(live, change))
    }
    return { objects, changes, deleted }
  }

  /** Returns the objects that the user created, and those of the cluster that the user changed. */
  userObjects(): Pick<UserObjectsInspection, 'objects' | 'changed'> {
    const etcd = this.#etcd()
    const objects: UserObject[] = []
    const changed: KubeObject[] = []
    for (const [key, entry] of this.#entries) {
      const { object, created, createdBy, patch, isDeleted, updateBodies = [] } = entry
      const stored = etcd ? (etcd.get(key) as KubeObject | undefined) : object
      if (isDeleted || !stored || stored.metadata.uid !== object.metadata.uid) continue
      // `minikube addons enable` creates an add-on's objects on the user's behalf.
      if (stored.metadata.deletionTimestamp || createdBy?.userAgent === 'minikube') continue
      const live = withoutEncryptionKey(stored)
      if (created)
        objects.push({ live, created, patch, requestBody: createdBy?.body, updateBodies })
      else if (!isEmpty(select(fieldsOf(live), patch, true))) changed.push(withIdentity(live))
    }
    return { objects, changed }
  }

  /**
   * Records a successful create or update. `since` is etcd's revision when the request was sent: a
   * no-op update returns a resourceVersion that is no newer, and is ignored.
   */
  #recordWrite(request: ApiRequest, { body }: ApiResponse, since: number): void {
    const { uid, resourceVersion } = (body as Partial<KubeObject> | undefined)?.metadata ?? {}
    const revision = Number(resourceVersion)
    if (!uid || !(revision > since)) return
    const event = this.#etcd()
      ?.changesSince(revision - 1)
      ?.find(({ kv }) => (kv.value as Partial<KubeObject> | undefined)?.metadata?.uid === uid)
    if (!event) return
    const { key } = event.kv
    const object = withoutEncryptionKey(event.kv.value as KubeObject)
    const before = event.prevKv?.value as KubeObject | undefined
    if (!before) {
      this.#entries.set(key, { object, created: manifestOf(object), createdBy: request, patch: {} })
      return
    }
    const existing = this.#entries.get(key)
    const entry: Omit<Entry, 'object'> =
      existing?.object.metadata.uid === uid ? existing : { patch: {} }
    const change = mergeDiff(fieldsOf(withoutEncryptionKey(before)), fieldsOf(object))
    const updateBodies =
      object.kind === 'Service'
        ? [...(entry.updateBodies ?? []), request.body].slice(-updateBodiesMax)
        : undefined
    this.#entries.set(key, { ...entry, object, patch: compose(entry.patch, change), updateBodies })
  }

  #recordDeletion(key: string, object: KubeObject): void {
    // Don't record the deletion of an object that has a controller, which replaces it under another
    // name.
    if (controllerOf(object)) this.#entries.delete(key)
    else this.#entries.set(key, { object, patch: {}, isDeleted: true })
    if (object.kind !== 'Namespace') return
    for (const [other, entry] of this.#entries) {
      if (entry.object.metadata.namespace === object.metadata.name) this.#entries.delete(other)
    }
  }
}

const fieldsOf = (object: KubeObject) => manifestOf(object) as unknown as Fields
