// Takes an addition out of its tab, without losing what the user has written since (SW12).
import { type TextChange, undoEdit } from '#engine/std/merge-edits'
import type { Session } from '../../session/owners/session'
import { notify } from '../../session/view/ui-state'
import { enqueue, replaceText } from '../edits/replace-text'
import { keepClosed } from '../tabs/closed-tabs'
import { notifyKept } from '../tabs/notify-kept'
import { tabWithId } from '../tabs/tabs'

export function undoAddition(session: Session, tabId: string, change: TextChange): Promise<void> {
  const { page } = session
  return enqueue(page, async () => {
    const tab = tabWithId(page, tabId)
    if (!tab) return notify(page, 'That tab is closed, so it stays as it is.', 'bad')
    const { name, text } = tab
    const undone = undoEdit(change, text)
    if (!undone) {
      notify(page, `You have rewritten those lines of ${name}. Undo that in the editor.`, 'bad')
      return
    }
    if (undone.dropsText) keepClosed(page, tab)
    if (!(await replaceText(session, name, [text, undone.text]))) return
    const result = `Removed those lines from ${name}. The cluster hasn't changed.`
    if (undone.dropsText) notifyKept(page, `${result} Your edits of them are in a closed tab.`)
    else notify(page, result)
  })
}
