// Applies a plan to the app's objects, and changes values in a plan.
import type { KubeObject } from '#engine/api/object'
import { jsonEqual } from '#engine/std/json-equal'
import { withField } from '#engine/std/plain-object'
import type { App, FieldEdit, FieldPlace, Plan, PlanPath } from '../additions/addition'

/** A value that `tryPlan` changes so that the cluster accepts a plan, with a note that gives the user the reason. */
export interface Adjustment extends FieldEdit, FieldPlace {
  readonly note: { readonly path: PlanPath; readonly text: string }
}

/** Returns the app as it is after a plan. The new objects are at the end of its file. */
export function applyPlan(app: App, { fields, objects }: Plan): App {
  const withNamespace = (object: KubeObject) =>
    object.kind === 'Namespace' || object.metadata.namespace
      ? object
      : withField(object, ['metadata', 'namespace'], app.defaultNamespace)
  let file: unknown = [...app.file, ...objects.map(withNamespace)]
  for (const { object, path, value } of fields) file = withField(file, [object, ...path], value)
  return { ...app, file: file as readonly KubeObject[] }
}

/** Whether the field `inner` is the field `outer`, or a part of it. */
const isInside = (inner: FieldPlace, outer: FieldPlace): boolean =>
  inner.object === outer.object && outer.path.every((step, at) => inner.path[at] === step)

/** Sets a value inside what the plan already writes, or else as a further edit of the file. */
export function withAdjustment(app: App, plan: Plan, { note, ...edit }: Adjustment): Plan {
  const { object, path, value } = edit
  const others = plan.notes.filter(
    (one) => one.object !== object || !jsonEqual(one.path, note.path),
  )
  const noted = { ...plan, notes: [...others, { object, ...note }] }
  if (object >= app.file.length) {
    const objects = withField(plan.objects, [object - app.file.length, ...path], value)
    return { ...noted, objects: objects as Plan['objects'] }
  }
  const at = plan.fields.findIndex((field) => isInside(edit, field))
  if (at < 0) return { ...noted, fields: [...plan.fields, edit] }
  const rest = path.slice(plan.fields[at]!.path.length)
  const fields = withField(plan.fields, [at, 'value', ...rest], value)
  return { ...noted, fields: fields as Plan['fields'] }
}

export function withWarnings(plan: Plan, warnings: readonly string[]): Plan {
  const warning = [...new Set([plan.warning ?? '', ...warnings])].join(' ').trim()
  return { ...plan, warning: warning || undefined }
}
