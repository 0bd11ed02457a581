// Shows the picture of a manifest's field: a close-up, a rule's wires, or a role's permissions.

import type { KubeObject } from '#engine/api/object'
import { type FieldPicture, pictureOf } from '#engine/explain/references/field-pictures'
import type { FieldPath } from '#engine/lab/diagnosis/diagnosis'
import type { CloseUp, RuleMark, StageDirection } from '#engine/lab/lessons/stage-direction'
import { jsonEqual } from '#engine/std/json-equal'
import { supports } from '../session/capabilities'
import { subjectOf, targetOfObject } from '../session/objects/object-path'
import type { Session } from '../session/owners/session'
import { markRule, openCloseUp, stageView, toggleTables } from '../session/view/direction-state'
import { select, showDetails } from '../session/view/ui-state'
import { needsOfCloseUp } from './close-up-actions'

/** A picture, and the object whose field it shows. */
export type Pictured = FieldPicture & { readonly object: KubeObject }

const targetOf = ({ kind, metadata }: KubeObject) => targetOfObject({ kind, ...metadata })

/** Undefined unless the picture is a close-up. */
export function closeUpOfPicture({ object, ...picture }: Pictured): CloseUp | undefined {
  if (picture.kind === 'wires' || picture.kind === 'permissions') return undefined
  return { ...picture, objects: targetOf(object) }
}

/** Undefined unless the picture is a rule's wires. */
export const ruleOfPicture = ({ kind, mark, object }: Pictured): RuleMark | undefined =>
  kind === 'wires' ? { objects: targetOf(object), mark } : undefined

/** False for a close-up that needs the simulator, on a real cluster. */
export function canShowPicture(session: Session, picture: Pictured): boolean {
  const closeUp = closeUpOfPicture(picture)
  return !closeUp || supports(session, needsOfCloseUp(closeUp))
}

export function isPictureShown({ open, beside, rule }: StageDirection, picture: Pictured): boolean {
  const own = closeUpOfPicture(picture) ?? ruleOfPicture(picture)
  return own !== undefined && [open, beside, rule].some((shown) => jsonEqual(shown, own))
}

/** The keyboard's focus stays where it is, so that the user can go on typing. */
export function showPicture({ page }: Session, picture: Pictured): void {
  if (picture.kind === 'permissions') {
    showDetails(page, subjectOf(picture.object))
    return
  }
  select(page, undefined)
  if (stageView(page) === 'tables') toggleTables(page)
  const rule = ruleOfPicture(picture)
  if (rule) markRule(page, rule)
  else openCloseUp(page, closeUpOfPicture(picture))
}

/** Does nothing if the field has no picture on the stage. */
export function showFieldPicture(session: Session, object: KubeObject, field: FieldPath): void {
  const found = pictureOf(object, field)
  const picture = found && found.kind !== 'permissions' && { ...found, object }
  if (picture && canShowPicture(session, picture)) showPicture(session, picture)
}
