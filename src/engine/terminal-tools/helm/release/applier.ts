import { upgradeManagers } from '../../../api/apply/from-client-side'
import type { ManagedFieldsEntry } from '../../../api/generated/meta-v1'
import { type KubeObject, resourcePath } from '../../../api/object'
import { threeWayMergePatch, threeWayPatch } from '../../../api/patch/strategic-diff'
import type { ApiRequest } from '../../../client/request'
import type { Task } from '../../../sim/task'
import { statusOf } from '../../kubectl/failure'
import { typeOfObject } from '../../kubectl/writing/local-patch'
import { contentTypes, type PatchFlavor } from '../../kubectl/writing/writing'
import type { HelmCall } from '../call'
import { HelmError } from '../chart/error'
import { failureOf, forEachJoined, inContext } from '../errors'
import type { Release } from './release'
import { deleteTargets, findTarget, isKept, pathOf, type ReleaseObject, readLive } from './targets'

const fieldManager = 'helm'

/** Writes objects with one apply method, like `Create` and `Update` of Helm's `kube.Client`. */
export class ReleaseApplier {
  /** The objects that `update` has created, for `--cleanup-on-fail`. */
  readonly created: ReleaseObject[] = []
  readonly #call: HelmCall
  readonly #isServerSide: boolean

  constructor(call: HelmCall, method: Release['apply_method']) {
    this.#call = call
    this.#isServerSide = method === 'ssa'
  }

  /** Returns the targets with their final names, which differ for `generateName`. */
  *create(targets: readonly ReleaseObject[]): Task<ReleaseObject[]> {
    const created: ReleaseObject[] = []
    yield* forEachJoined(targets, '\n', (target) => this.#create(target, created))
    return created
  }

  /** Creates or updates `targets`, and then deletes the `originals` that are not among them. */
  *update(originals: readonly ReleaseObject[], targets: readonly ReleaseObject[]): Task<void> {
    const call = this.#call
    if (this.#isServerSide && (call.flags.is('force-replace') || call.flags.is('force'))) {
      throw new HelmError(
        'invalid operation: cannot use server-side apply and force replace together',
      )
    }
    if (!this.#isServerSide && call.flags.is('force-conflicts')) {
      throw new HelmError(
        'invalid client update option(s): forceConflicts enabled when serverSideApply disabled',
      )
    }
    const errors: string[] = []
    for (const target of targets) {
      const live = yield* inContext(
        'could not get information about the resource',
        readLive(call, target),
      )
      if (live) {
        const original = findTarget(originals, target)?.object ?? target.object
        const error = yield* failureOf(this.#update(target, original, live))
        if (error) errors.push(error)
      } else yield* inContext('failed to create resource', this.#create(target, this.created))
    }
    if (errors.length > 0) throw new HelmError(errors.join(' && '))
    for (const original of originals.filter((target) => !findTarget(targets, target))) {
      const live = yield* readLive(call, original)
      if (live && !isKept(live)) yield* deleteTargets(call, [original])
    }
  }

  *#create(target: ReleaseObject, created: ReleaseObject[]): Task<void> {
    const path = resourcePath(target.resource, { namespace: target.namespace })
    const { metadata } = yield* this.#isServerSide
      ? this.#apply(target)
      : this.#write({ method: 'POST', path, body: target.object })
    created.push({ ...target, name: metadata.name })
  }

  *#update(target: ReleaseObject, original: KubeObject, live: KubeObject): Task<void> {
    const { object, name } = target
    if (this.#isServerSide) {
      yield* this.#migrateToServerSide(target, live)
      yield* this.#apply(target)
    } else if (this.#call.flags.is('force-replace') || this.#call.flags.is('force')) {
      const { resourceVersion } = live.metadata
      const body = { ...object, metadata: { ...object.metadata, resourceVersion } }
      yield* inContext(
        'failed to replace object',
        this.#write({ method: 'PUT', path: pathOf(target), body }),
      )
    } else {
      const type = typeOfObject(object)
      // The patch of a custom resource ignores changes to the live object, unless Helm adopts it.
      const current = type || this.#call.flags.is('take-ownership') ? live : original
      const sides = { original, modified: object, current }
      const patch = type
        ? this.#patch(target, 'strategic', threeWayPatch(type, sides))
        : this.#patch(target, 'merge', threeWayMergePatch(sides))
      yield* inContext(`cannot patch "${name}" with kind ${object.kind}`, patch)
    }
  }

  *#apply(target: ReleaseObject): Task<KubeObject> {
    const force = String(this.#call.flags.is('force-conflicts'))
    const { status, body } = yield* this.#call.client.send<KubeObject>({
      method: 'PATCH',
      path: pathOf(target),
      query: { fieldManager, fieldValidation: 'Strict', force },
      contentType: contentTypes.apply,
      body: target.object,
    })
    if (status === 200 || status === 201) return body as KubeObject
    const { group, version, kind } = target.resource
    const problem =
      status === 409 ? 'conflict occurred while applying' : 'server-side apply failed for'
    throw new HelmError(
      `${problem} object ${target.namespace}/${target.name} ${group}/${version}, Kind=${kind}: ${statusOf(status, body).message}`,
    )
  }

  /** Takes over the fields that Helm wrote with client-side apply, which would otherwise conflict. */
  *#migrateToServerSide(target: ReleaseObject, { metadata }: KubeObject): Task<void> {
    const isClientSide = ({ manager, operation }: ManagedFieldsEntry) =>
      manager === fieldManager && operation === 'Update'
    if (!metadata.managedFields?.some(isClientSide)) return
    const value = upgradeManagers(metadata.managedFields, fieldManager, isClientSide)
    yield* this.#patch(target, 'json', [{ op: 'replace', path: '/metadata/managedFields', value }])
  }

  #patch(target: ReleaseObject, type: PatchFlavor, body: unknown): Task<KubeObject> {
    return this.#write({
      method: 'PATCH',
      path: pathOf(target),
      contentType: contentTypes[type],
      body,
    })
  }

  #write(request: ApiRequest): Task<KubeObject> {
    return this.#call.client.request({ ...request, query: { fieldManager } })
  }
}
