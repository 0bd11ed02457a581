// Recognizes the objects that open the close-up of a user's own controller.
import type { KubeObject } from '#engine/api/object'
import { templateOf } from '#engine/explain/references/pod-template'
import { controllerImage } from '#engine/lab/inspections/scripts'
import type { CloseUp, ObjectsTarget } from '#engine/lab/lessons/stage-direction'
import { customKindFor } from '../../session/objects/object-path'

/** A ReplicaSet doesn't count, so that it still opens the controllers that keep the script running. */
export function runsScript(object: KubeObject): boolean {
  const containers = object.kind === 'ReplicaSet' ? [] : templateOf(object)?.spec?.containers
  return containers?.some(({ image = '' }) => image.split(/[:@]/)[0] === controllerImage) === true
}

export function concernsScript(object: KubeObject): boolean {
  return runsScript(object) || customKindFor(object) !== undefined
}

/** Undefined for a close-up that can't show a script, such as that of a master's controllers. */
export function scriptTargetOf({ kind, machine, objects }: CloseUp): ObjectsTarget | undefined {
  return kind === 'controller' && !machine ? objects : undefined
}
