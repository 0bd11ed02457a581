import type { CustomResourceDefinition } from '#engine/api/generated/apiextensions-v1'
import type { Node } from '#engine/api/generated/core-v1'
import { API_GROUPS } from '#engine/api/machinery/discovery'
import { type KubeObject, keyOf, resourcePath } from '#engine/api/object'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import { compose, isEmpty } from '#engine/cluster/user-actions/partial-object'
import { errorOf } from '#engine/cluster/user-actions/user-actions'
import { isSystemTaint } from '#engine/import-export/manifests/manifest-of'
import type { RestoreProblem, RunOutcome } from '#engine/lab/runs/outcome'
import { seconds } from '#engine/sim/time'
import type { Player } from '../player'
import { findObject } from './find-object'
import { missingFields } from './missing-fields'
import { playAndWait } from './play-and-wait'

/**
 * The maximum number of passes that repair objects after a replay. One may not suffice, because an
 * object may depend on a later one, such as its namespace or service account.
 */
const roundsMax = 3
const roundDelay = seconds(1)

/** A difference between the stored outcome and the replay. */
interface Difference {
  readonly object: KubeObject
  /** The request that repairs the difference, or the reason why none can. */
  readonly repair: ApiRequest | string
}

interface Write {
  readonly method: 'POST' | 'PATCH' | 'DELETE'
  readonly body?: object
}

/**
 * Creates, patches and deletes objects until they are as the user left them. Returns the remaining
 * differences.
 */
export async function repairObjects(
  player: Player,
  outcome: RunOutcome,
): Promise<RestoreProblem[]> {
  const errors = new Map<string, string>()
  let isApiDown = false
  for (let round = 1; ; round++) {
    const objects = player.cluster.objects()
    // While every etcd member is off, the live objects can't be read, so skip the comparison.
    const differences = objects.length > 0 ? compare(objects, outcome) : []
    const canRepair = differences.some(({ repair }) => typeof repair !== 'string')
    if (!canRepair || isApiDown || round > roundsMax) {
      const unexplained = isApiDown
        ? "the API server didn't respond"
        : 'it differs from the original'
      return differences.map(({ object, repair }) => ({
        what: labelOf(object),
        why: typeof repair === 'string' ? repair : (errors.get(labelOf(object)) ?? unexplained),
      }))
    }
    for (const { object, repair: request } of differences) {
      if (typeof request === 'string' || isApiDown) continue
      const response = await playAndWait<ApiResponse>(player, { request })
      isApiDown = !response || response.status === 0 || response.status > 500
      const error = response && errorOf(response)
      if (error) errors.set(labelOf(object), error)
    }
    await player.runFor(roundDelay)
  }
}

function compare(
  live: readonly KubeObject[],
  { objects, state }: RunOutcome,
): readonly Difference[] {
  const differences: Difference[] = []
  const definitions = live.filter(
    ({ kind }) => kind === 'CustomResourceDefinition',
  ) as CustomResourceDefinition[]
  const byName = new Map<string, KubeObject[]>()
  for (const object of live) {
    const sameName = byName.get(object.metadata.name)
    if (sameName) sameName.push(object)
    else byName.set(object.metadata.name, [object])
  }
  const check = (
    list: readonly KubeObject[] | undefined,
    repairOf: (object: KubeObject, found: KubeObject | undefined) => Write | string | undefined,
  ) => {
    for (const object of list ?? []) {
      const write = repairOf(object, findObject(byName.get(object.metadata.name) ?? [], object))
      const repair = typeof write === 'object' ? requestFor(write, object, definitions) : write
      if (repair) differences.push({ object, repair })
    }
  }
  check(state?.deleted, (_, found) => {
    return found && !found.metadata.deletionTimestamp ? { method: 'DELETE' } : undefined
  })
  check(objects, (object, found) => {
    return found ? patchFor(object, found) : { method: 'POST', body: object }
  })
  check(state?.changes, (object, found) => {
    return found ? patchFor(object, found) : "it doesn't exist, so your changes to it are missing"
  })
  return differences
}

/**
 * The write that patches the user's fields into the live object. Undefined if the live object
 * already has them.
 */
function patchFor(desired: KubeObject, live: KubeObject): Write | undefined {
  let patch = missingFields(desired, live)
  if (isEmpty(patch)) return undefined
  const { spec } = patch as Partial<Node>
  if (live.kind === 'Node' && live.apiVersion === 'v1' && spec?.taints !== undefined) {
    const system = (live as Node).spec.taints?.filter(isSystemTaint) ?? []
    patch = compose(patch, { spec: { taints: [...(spec.taints ?? []), ...system] } })
  }
  return { method: 'PATCH', body: patch }
}

function requestFor(
  { method, body }: Write,
  { apiVersion = '', kind, metadata }: KubeObject,
  definitions: readonly CustomResourceDefinition[],
): Difference['repair'] {
  const [version = '', group = ''] = apiVersion.split('/').reverse()
  const crd = definitions.find(({ spec }) => spec.group === group && spec.names.kind === kind)?.spec
  const custom = crd && {
    name: crd.names.plural,
    kind: crd.names.kind,
    namespaced: crd.scope === 'Namespaced',
  }
  const resource =
    custom ??
    API_GROUPS.find(({ name }) => name === group)
      ?.versions.find((apiGroupVersion) => apiGroupVersion.version === version)
      ?.resources.find((apiResource) => apiResource.kind === kind)
  if (!resource) return `this version has no kind ${kind} in ${apiVersion}`
  const { namespace = '', name } = metadata
  const ref = { ...resource, group, version, resource: resource.name }
  const path = resourcePath(ref, method === 'POST' ? { namespace } : { namespace, name })
  if (method !== 'PATCH') return body ? { method, path, body } : { method, path }
  return { method, path, contentType: 'application/merge-patch+json', body }
}

const labelOf = (object: KubeObject) => `${object.kind} ${keyOf(object)}`
