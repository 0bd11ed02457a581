// Checks the plan of an Add menu entry with the API server's validation and admission, before it is written.
import type { KubeObject } from '#engine/api/object'
import type { App, Plan } from '../additions/addition'
import { AppIndex } from '../additions/app-index'
import type { TriedPlan } from '../protocol'
import { NamespaceAdmission } from './admission'
import { allowNewConnections } from './connections'
import { applyPlan, withAdjustment, withWarnings } from './edit-plan'
import { Quotas } from './quotas'
import { memoryWarnings, sizesToTry, type WrittenObject } from './sizes'

function writtenObjects(app: App, plan: Plan): readonly WrittenObject[] {
  return applyPlan(app, plan).file.flatMap((object, index) =>
    object === app.file[index] ? [] : { index, object, old: app.file[index] },
  )
}

/**
 * Returns the plan with the first sizes that the cluster would accept, and with rules or warnings for
 * the calls that a NetworkPolicy would block. If no sizes pass, returns the reason for the first ones.
 * A reason that the file already had, such as a typing mistake elsewhere in the object, doesn't count.
 */
export function tryPlan(app: App, plan: Plan): TriedPlan {
  const written = writtenObjects(app, plan)
  const olds = written.flatMap(({ old }) => old ?? [])
  // Adding a connection may create a Service in another namespace, so admission and quotas are checked per namespace.
  const namespaces = new Set(written.map(({ object }) => object.metadata.namespace ?? ''))
  const appIndex = new AppIndex(app)
  const judges = [...namespaces].map((namespace) => {
    const admission = new NamespaceAdmission(appIndex, namespace)
    return { admission, quotas: new Quotas(appIndex, admission, olds) }
  })
  const reasonsOf = (objects: readonly KubeObject[]) =>
    judges.flatMap(({ admission, quotas }) => {
      const admitted = objects
        .filter(({ metadata }) => (metadata.namespace ?? '') === admission.namespace)
        .map((object) => admission.admit(object))
      return [...admitted.flat().flatMap(({ reasons }) => reasons), ...quotas.refusalsOf(admitted)]
    })

  const known = new Set(reasonsOf(olds))
  let refusal: string | undefined
  for (const sizes of sizesToTry(written, judges[0]?.admission.ranges ?? [])) {
    const adjusted = sizes.reduce((one, size) => withAdjustment(app, one, size), plan)
    const objects = writtenObjects(app, adjusted)
    const reason = reasonsOf(objects.map(({ object }) => object)).find((one) => !known.has(one))
    if (reason === undefined)
      return { plan: allowNewConnections(app, withWarnings(adjusted, memoryWarnings(objects))) }
    refusal ??= reason
  }
  return { refusal: refusal! }
}
