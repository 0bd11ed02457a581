// Decides whether a focus, such as a lesson step's objects, hides the rest of the Machines view or only dims it.
import { resolveResource } from '#engine/lab/lessons/stage-targets'
import { type Focus, focusOf } from '../../kinds/cluster/focus'
import { framedNamespacesOf } from '../../kinds/cluster/namespaces'
import { isSystemNamespace } from '../../kinds/objects/system-namespaces'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { type Derived, derive, deriveAsIs } from '../../session/sources/derive'
import { directionStore } from '../../session/view/direction-state'
import { LASTING_KINDS } from '../rows/row'

const HEADING_KINDS = ['Namespace', 'ResourceQuota', 'LimitRange']
/** The kinds that the row layout draws, besides `HEADING_KINDS` and long-running workloads. */
const ROW_KINDS = ['Pod', 'Job', 'Service', 'Ingress', 'Gateway', 'HorizontalPodAutoscaler']

/** Returns the kind and the namespace of each target that names objects. For a Namespace, that is its own name. */
function subjectsOf({ targets }: Focus) {
  return targets
    .filter((target) => target.type === 'objects')
    .map(({ resource, name = '*', namespace = 'default' }) => {
      const kind = resolveResource(resource, [])?.kind ?? ''
      return { kind, namespace: kind === 'Namespace' ? name : namespace }
    })
}

/** Whether a focus names a namespace, its quota or its limits. */
export const namesHeading = (focus: Focus, name: string): boolean =>
  subjectsOf(focus).some(
    ({ kind, namespace }) => HEADING_KINDS.includes(kind) && [name, '*'].includes(namespace),
  )

/** Whether a focus names a namespace or spans several, and the row layout can draw all of its objects. */
function isAboutFrames(focus: Focus): boolean {
  const subjects = subjectsOf(focus)
  const namespaces = new Set(subjects.map(({ namespace }) => namespace))
  const isDrawn = subjects.every(
    ({ kind, namespace }) =>
      !isSystemNamespace(namespace) &&
      (LASTING_KINDS.test(kind) || [...HEADING_KINDS, ...ROW_KINDS].includes(kind)),
  )
  const hasHeading = subjects.some(({ kind }) => HEADING_KINDS.includes(kind))
  return isDrawn && (hasHeading || namespaces.size > 1 || namespaces.has('*'))
}

/** Derives the namespaces that get a frame on the stage. A focus on `default` adds it, even if it is empty or alone. */
export function stageFramesOf(session: Session, showSystem: boolean): Derived<readonly string[]> {
  const [focus, frames] = [focusOf(session), framedNamespacesOf(session, showSystem)]
  return derive([focus, frames], () => {
    const current = focus.get()
    const hasDefault = current && namesHeading(current, 'default')
    return hasDefault ? [...new Set(['default', ...frames.get()])] : frames.get()
  })
}

/** Derives the focus outside which the Machines view hides objects. Undefined without a focus, or if it only dims. */
export const stageFocusOf = perSession((session) => {
  const [focus, frames] = [focusOf(session), stageFramesOf(session, false)]
  const directions = directionStore(session.page)
  return deriveAsIs([focus, frames, directions], () => {
    const current = focus.get()
    const hasRoom = !directions.getState().shown.open
    return current && hasRoom && frames.get()[0] && isAboutFrames(current) ? undefined : current
  })
})
