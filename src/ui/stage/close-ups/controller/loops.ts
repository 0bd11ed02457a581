// The model of the controller's close-up: one loop for each controller that works for an object.
import type { AutoscalerReport } from '#engine/api/autoscaler-report'
import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import { controllerOf, type KubeObject } from '#engine/api/object'
import type { ControllerAction, ControllerInspection } from '#engine/lab/inspections/inspection'
import {
  agoText,
  type ComparedState,
  reconcilerOf,
  scaleTargetOf,
} from '../../../kinds/cluster/reconcilers'
import { findObject, ownedDirectly } from '../../../kinds/cluster/related'
import { byAge } from '../../../kinds/objects/by-age'
import { revisionOf } from '../../../kinds/workloads/revisions'
import { pathOfReference } from '../../../session/objects/object-path'
import type { Session } from '../../../session/owners/session'

const LOOPS_MAX = 3

export interface Loop {
  readonly actor: string
  readonly name: string
  /** Undefined while the controller runs. */
  readonly stopped?: 'switched off' | 'not running' | undefined
  /** The wanted and the observed state. Undefined if the page knows only the controller's recorded actions. */
  readonly compared?: ComparedState | undefined
  /** The labels of the comparison's two sides. Undefined for Wanted and Seen. */
  readonly sides?: readonly [string, string]
  /** What the controller has left to do, or else its purpose. Undefined if `latest` shows its work. */
  readonly task?: string
  readonly latest?: ControllerAction & { readonly ago: string }
}

export const isAutoscaler = (object: KubeObject): object is HorizontalPodAutoscaler =>
  object.kind === 'HorizontalPodAutoscaler'

function ownerOf(session: Session, object: KubeObject): KubeObject | undefined {
  const owner = /^(Pod|ReplicaSet|Job)$/.test(object.kind ?? '') && controllerOf(object)
  const { namespace } = object.metadata
  return owner ? findObject(session, pathOfReference({ ...owner, namespace })) : undefined
}

/** Returns the objects through which a change reaches pods, in order: autoscaler, workload, ReplicaSets or Jobs. */
export function chainOf(session: Session, object: KubeObject): readonly KubeObject[] {
  // A deleted object has only its kind and its name.
  if (isAutoscaler(object) && !object.metadata.uid) return [object]
  if (isAutoscaler(object)) return [object, scaleTargetOf(session, object) ?? []].flat()
  const above = ownerOf(session, object)
  const root = (above && ownerOf(session, above)) ?? above ?? object
  const autoscaler = session.cluster.horizontalPodAutoscalers
    .all()
    .find((each) => scaleTargetOf(session, each) === root)
  const hasPods = (each: KubeObject) => ownedDirectly(session, each).length > 0
  const [latest, ...earlier] = ownedDirectly(session, root)
    .filter(reconcilerOf)
    .sort((a, b) => revisionOf(b) - revisionOf(a) || byAge(b, a))
  const inUse = earlier.find((each) => each === object) ?? earlier.find(hasPods)
  const hasAutoscaler = autoscaler && !inUse
  // Sorted by age, the ReplicaSets keep their places in a rollback.
  const owned = [latest, hasAutoscaler ? undefined : (inUse ?? earlier[0])]
  return [
    ...(hasAutoscaler ? [autoscaler] : []),
    root,
    ...owned.filter((each) => !!each).sort(byAge),
  ]
}

/** `inspections` has an entry for each object of `chain`. */
export function loopsOf(
  session: Session,
  chain: readonly KubeObject[],
  {
    inspections,
    report,
  }: { inspections: readonly (ControllerInspection | undefined)[]; report?: AutoscalerReport },
): readonly Loop[] {
  const now = session.lab.get()?.time ?? 0
  const { machine, disabled = [] } = inspections[0] ?? {}
  const actionsAt = (index: number) => inspections[index]?.actions ?? []
  const loopOf = (
    object: KubeObject,
    actor: string,
    actions: readonly ControllerAction[],
  ): Loop => ({
    actor,
    name: object.metadata.name ?? '',
    stopped: disabled.includes(actor) ? 'switched off' : undefined,
    latest: actions
      .filter((action) => action.actor === actor)
      .sort((a, b) => b.time - a.time)
      .map((action) => ({ ...action, ago: agoText(now - action.time) }))[0],
  })
  const loops = chain.flatMap((object, index) => {
    const reconciler = reconcilerOf(object)
    if (!reconciler) return []
    // An autoscaler's resizes are recorded for its target.
    const actions = [...actionsAt(index), ...(isAutoscaler(object) ? actionsAt(index + 1) : [])]
    const loop = loopOf(object, reconciler.actor, actions)
    const stopped = machine ? loop.stopped : ('not running' as const)
    return {
      ...loop,
      stopped,
      compared: reconciler.compare(object, session, { isRunning: !stopped, report }),
    }
  })
  const [first] = chain
  if (!first) return []
  // If the object has its own controller, a second controller is drawn only if it was the last to act on the object.
  const hasOwn = reconcilerOf(first) !== undefined
  const actors = new Set(
    actionsAt(0)
      .slice(0, hasOwn ? 1 : undefined)
      .map(({ actor }) => actor),
  )
  if (hasOwn) actors.delete(loops[0]!.actor)
  const others = [...actors].sort().map((actor) => loopOf(first, actor, actionsAt(0)))
  return (hasOwn ? [...loops, ...others] : [...others, ...loops]).slice(0, LOOPS_MAX)
}
