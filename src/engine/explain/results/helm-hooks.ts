// Names the hooks that Helm runs, which would otherwise read as the user's own Jobs and pods.
import type { Job } from '../../api/generated/batch-v1'
import type { Pod } from '../../api/generated/core-v1'
import { hasCondition } from '../../api/machinery/conditions'
import type { KubeObject } from '../../api/object'
import type { MaybeStatement } from '../statements/statement'
import type { ActionGroup } from './action-group'
import { subjectOf } from './inputs'

/** Returns when Helm runs an object, such as `pre-install`. Empty unless Helm wrote it as a hook. */
function hookEventsOf({ kind, metadata }: KubeObject): readonly string[] {
  const isHelms = metadata.managedFields?.some(({ manager }) => manager === 'helm')
  const events = isHelms && /^(Job|Pod)$/.test(kind ?? '') && metadata.annotations?.['helm.sh/hook']
  return events ? events.split(',').map((event) => event.trim().toLowerCase()) : []
}

/** Returns a statement about the last Helm hook that the latest action wrote. Undefined if it wrote none. */
export function hookStatement({ changes, step }: ActionGroup): MaybeStatement {
  const change = [...changes.values()].findLast(({ object }) => hookEventsOf(object)[0])
  if (!change || change.step.action !== step.action) return undefined
  const hook = { hook: subjectOf(change), events: hookEventsOf(change.object) }
  const isOver =
    ['Complete', 'Failed'].some((type) => hasCondition(change.object as Job, type)) ||
    /^(Succeeded|Failed)$/.test((change.object as Pod).status?.phase ?? '')
  const isAwaited = change.verb === 'created' && !isOver && !step.action?.hasEnded
  return { kind: isAwaited ? 'awaitsHook' : 'isHook', ...hook }
}
