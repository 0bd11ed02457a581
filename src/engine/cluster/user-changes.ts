import { refusalOf, writeOf } from '../client/causes'
import type { StoryAnchor } from '../lab/explanations/story'
import type { UserChange, UserChangesInspection } from '../lab/inspections/inspection'
import type { CauseRecord } from '../sim/causes'

/** Lists the user's latest write or lab command for each object, among the recorded steps. */
export function inspectUserChanges(record: CauseRecord): UserChangesInspection {
  const latest = new Map<string, UserChange>()
  for (let id = record.firstId; id <= record.lastId; id++) {
    const step = record.step(id)
    if (step?.actor !== 'user' || !step.object || refusalOf(step)) continue
    const { object } = step
    const anchor: StoryAnchor = writeOf(step) ? { type: 'object', object } : { type: 'step', id }
    const key = `${object.kind}/${object.namespace}/${object.name}`
    latest.delete(key)
    latest.set(key, { object, anchor })
  }
  return { kind: 'userChanges', changes: [...latest.values()] }
}
