// The objects that are in focus: those that a direction names, and those that they lead to.

import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import type { Pod, Service } from '#engine/api/generated/core-v1'
import type { NetworkPolicy } from '#engine/api/generated/networking-v1'
import type { PodDisruptionBudget } from '#engine/api/generated/policy-v1'
import { selectorMatches } from '#engine/api/machinery/selectors'
import { serviceSelects } from '#engine/api/networking/service-selector'
import { controllerOf, type KubeObject } from '#engine/api/object'
import { typeOf } from '#engine/explain/references/object-type'
import type { StageDirection, StageTarget } from '#engine/lab/lessons/stage-direction'
import { matchesMachine, resolveResource } from '#engine/lab/lessons/stage-targets'
import { groupBy } from '#engine/std/group-by'
import { customKindFor, pathOf } from '../../session/objects/object-path'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { derive, deriveAsIs } from '../../session/sources/derive'
import { directionStore, openedTarget } from '../../session/view/direction-state'
import { idOf, nameOf, nodeId } from '../graph/node-id'
import { isSystemNamespace } from '../objects/system-namespaces'
import { concernsScript, scriptTargetOf } from '../others/scripts'
import { visitorsOf } from '../traffic/visitors'
import { targetObjects, targetTables } from './targets'
import { viewsOf } from './views'

export interface Focus {
  readonly targets: readonly StageTarget[]
  /** The kind of each target that names objects, or '' while it is unknown. */
  readonly kinds: readonly string[]
  /** Why each object is in focus, by `idOf`. */
  readonly objects: { readonly [id: string]: 'named' | 'related' }
  /** How many of the user's pods on each node aren't in focus. */
  readonly otherPods: { readonly [node: string]: number }
}

const USER_PODS: StageTarget = { type: 'objects', resource: 'pods' }

/** A close-up adds its own card. Without a focus, it also adds Visitors and what it is about. */
function targetsOf(session: Session, direction: StageDirection): readonly StageTarget[] {
  const { focus, open, beside } = direction
  if (!open) return focus
  const { cluster } = session
  const visitors: StageTarget[] = visitorsOf(session).get() ? [{ type: 'visitors' }] : []
  const script = scriptTargetOf(open)
  if (script && targetObjects(cluster, script).some(concernsScript)) {
    // A script runs in a pod, so the controller manager stays folded.
    const custom = new Set(cluster.customObjects.all().flatMap((one) => customKindFor(one) ?? []))
    const kinds = Array.from(custom, ({ resource }): StageTarget => ({ type: 'objects', resource }))
    return [...(focus.length > 0 ? focus : [...kinds, ...visitors]), script]
  }
  const subjects = focus.length > 0 ? focus : [open.objects ?? USER_PODS, ...visitors]
  return [
    ...new Set([...subjects, ...(beside?.objects ? [beside.objects] : []), openedTarget(open)]),
  ]
}

/** Derives a session's focus. Its value is undefined while the stage shows everything. */
export const focusOf = perSession((session) => {
  const { cluster, lab } = session
  const [tables, visitors] = [targetTables(cluster), visitorsOf(session)]
  const directions = directionStore(session.page)
  const direction = deriveAsIs([directions], () => directions.getState().shown)
  let previousDirection: StageDirection | undefined
  return derive<Focus | undefined>([direction, visitors, ...tables], (previous) => {
    const shown = direction.get()
    const targets = targetsOf(session, shown)
    if (targets.length === 0) return undefined
    const all = new Map(
      tables.flatMap((table) => table.all().map((one) => [idOf(one), one] as const)),
    )
    const owned = groupBy([...all.values()], (one) => controllerOf(one)?.uid)
    const ofObjects = targets.filter((target) => target.type === 'objects')
    const named = new Set(ofObjects.flatMap((target) => targetObjects(cluster, target).map(idOf)))
    const kinds = ofObjects.map(
      ({ resource }) => resolveResource(resource, cluster.definitions.all())?.kind ?? '',
    )
    const machines = lab
      .get()
      ?.machines.filter((machine) =>
        targets.some((one) => one.type === 'machines' && matchesMachine(one, machine)),
      )
    const userPods = cluster.pods.all().filter((pod) => !isSystemNamespace(pod.metadata.namespace))
    // A close-up without a focus keeps all pods.
    const isKept = ({ spec }: Pod) =>
      shown.focus.length === 0 || machines?.some(({ id }) => id === spec.nodeName)
    const entrances = targets.some(({ type }) => type === 'visitors')
      ? visitors.get()?.entrances
      : []
    // A pod that loses its owner or its label must not look deleted.
    const kept = shown === previousDirection ? previous?.objects : undefined
    previousDirection = shown
    const ids = new Set([
      ...named,
      ...Object.keys(kept ?? {}),
      ...(entrances ?? []).map(({ id }) => id),
      ...userPods.filter(isKept).map(idOf),
    ])
    const objects: Record<string, Focus['objects'][string]> = {}
    for (const id of ids) {
      const object = all.get(id)
      // A Gateway's card stands for its proxy.
      if (!object || (controllerOf(object)?.kind === 'Gateway' && !named.has(id))) continue
      objects[id] = named.has(id) ? 'named' : 'related'
      for (const dependent of owned.get(object.metadata.uid ?? '') ?? []) ids.add(idOf(dependent))
      for (const next of ledTo(session, object)) ids.add(next)
    }
    const others = groupBy(
      userPods.filter((pod) => !ids.has(idOf(pod))),
      ({ spec }) => spec.nodeName ?? '',
    )
    const otherPods = Object.fromEntries([...others].map(([node, { length }]) => [node, length]))
    return { targets, kinds, objects, otherPods }
  })
})

/** Returns the IDs of the objects that an object selects, scales, routes to or is mounted by. */
function ledTo(session: Session, object: KubeObject): readonly string[] {
  const { namespace, name } = nameOf(object)
  const pods = (matches: (pod: Pod) => boolean | undefined) =>
    session.cluster.pods
      .all()
      .filter((pod) => pod.metadata.namespace === namespace && matches(pod))
      .map(idOf)
  const selected = (selector: Parameters<typeof selectorMatches>[0]) =>
    pods(({ metadata }) => selectorMatches(selector, metadata.labels))
  switch (typeOf(object)) {
    case 'Service':
      return pods(({ metadata }) => serviceSelects(object as Service, metadata))
    case 'NetworkPolicy':
      return selected((object as NetworkPolicy).spec?.podSelector)
    case 'PodDisruptionBudget':
      return selected((object as PodDisruptionBudget).spec?.selector)
    case 'PersistentVolumeClaim':
      return pods(({ spec }) =>
        spec.volumes?.some((one) => one.persistentVolumeClaim?.claimName === name),
      )
    case 'HorizontalPodAutoscaler': {
      const target = (object as HorizontalPodAutoscaler).spec.scaleTargetRef
      return [nodeId({ type: typeOf(target), namespace, name: target.name })]
    }
    case 'Ingress':
    case 'Gateway': {
      const entryPoint = viewsOf(session).entryPoints.get().get(pathOf(object))
      return entryPoint?.backends.map(({ service }) => `Service ${service}`) ?? []
    }
    default:
      return []
  }
}

/** Whether an object is in focus. Undefined if there is no focus. */
export function isInFocus(
  focus: Pick<Focus, 'objects'> | undefined,
  object: KubeObject,
): boolean | undefined {
  return focus && idOf(object) in focus.objects
}
