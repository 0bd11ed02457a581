import { Footprints } from 'lucide-react'
import { kindOfPlural, partsOfPath, pathOfSubject } from '../session/objects/object-path'
import type { Session } from '../session/owners/session'
import type { Subject } from '../session/subject'
import { hidesExplanations, spoilersOf } from '../session/teaching/spoilers'
import { storyStore } from '../session/teaching/story-state'
import type { ObjectAction } from './action'

/**
 * Returns Explain for any API object. A machine stands for its Node. An Event has no such action,
 * because the cause record skips Events.
 */
export function storyActions({ page }: Session, subject: Subject): readonly ObjectAction[] {
  const parts = partsOfPath(pathOfSubject(subject) ?? '')
  const kind = parts && kindOfPlural(parts.resource, parts.group)
  if (!parts || kind === undefined || kind === 'Event' || hidesExplanations(spoilersOf(page)))
    return []
  const object = { kind, namespace: parts.namespace, name: parts.name }
  const noun = subject.kind === 'machine' || subject.kind === 'pod' ? subject.kind : kind
  const label = `Explain this ${noun}`
  const run = () => storyStore(page).getState().explain({ type: 'objectState', object })
  return [{ id: 'why', opensPanel: true, label, icon: Footprints, section: 'look', run }]
}
