import type { LineEdit } from '#manifest/protocol'
import { withLineEdit } from '#manifest/repair/line-edit'
import type { Session } from '../../session/owners/session'
import { editTab } from '../edits/correction'
import { activeTab, tabsStore } from '../tabs/tabs'

/** Makes an offered edit in the active tab, whose text is `before`. */
export function makeEdit(session: Session, before: string, edit: LineEdit): Promise<void> {
  const { name } = activeTab(tabsStore(session.page).getState())
  return editTab(session, name, {
    before,
    after: withLineEdit(before, edit),
    done: `Changed line ${edit.line}`,
    undone: `Restored line ${edit.line}`,
  })
}
