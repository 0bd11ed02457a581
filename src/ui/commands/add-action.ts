import { Plus } from 'lucide-react'
import { idOf } from '../kinds/graph/node-id'
import { graphOf } from '../kinds/graph/source'
import type { Session } from '../session/owners/session'
import { type Subject, sameSubject } from '../session/subject'
import type { OpenMenu } from '../session/view/ui-state'
import { addMenuStore, isAddOffered } from '../session/work/add-menu'
import { editorLinkOf } from '../session/work/editor-link'
import type { ObjectAction } from './action'

/** The ID of an object that has additions. The additions themselves load only when they are needed. */
const ADDABLE_ID =
  /^(Deployment|StatefulSet|DaemonSet|ReplicaSet|Job|CronJob|Pod|Service|Namespace) (?:.*\/)?(.+)/

/** Returns Add for the menu of a card whose manifest is in the editor. A pod stands for its workload. */
export function addActions(
  session: Session,
  subject: Subject,
  { x, y, opener }: OpenMenu,
): readonly ObjectAction[] {
  const { page } = session
  if (!page.features.editor || !isAddOffered(page)) return []
  const { declared, workloadOfPod } = graphOf(session)
  const id =
    subject.kind === 'pod'
      ? workloadOfPod(subject.key)
      : declared.get().nodes.find((node) => sameSubject(node.subject, subject))?.id
  const [, kind, name] = ADDABLE_ID.exec(id ?? '') ?? []
  if (!kind || !name) return []
  const drafts = editorLinkOf(session).drafts.get()
  const isInEditor =
    drafts.some(({ object }) => idOf(object) === id) ||
    page.editor.files().some(({ text }) => text.includes(kind) && text.includes(name))
  const run = () => addMenuStore(page).setState({ request: { id, x, y, opener } })
  const label = `Add to ${name}…`
  return isInEditor ? [{ id: 'add', label, icon: Plus, section: 'object', common: true, run }] : []
}
