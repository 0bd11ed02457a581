// A draft ends with its session, so its text is also among the closed tabs (SW10).
import { perSession } from '../../session/owners/stores'
import { openWorkOf } from '../../session/runs/open-work'
import { draftsStore } from './drafts'
import { editableText, fileNameOf } from './yaml-text'

/** Keeps a copy of each edited draft, from now on. The copy goes when the user applies or discards it. */
export const keepDrafts = perSession((session) => {
  const { editor } = session.page.features
  if (!editor) return
  const store = draftsStore(session)
  /** The key among the closed tabs, by the key of each draft that has a copy. */
  const copies = new Map<string, string>()
  const updateCopy = (key: string) => {
    const [draft, copy] = [store.getState().drafts[key], copies.get(key)]
    if (draft && draft.text !== editableText(draft.base))
      copies.set(key, editor.keepClosed(fileNameOf(draft.base), draft.text, copy))
    else if (copy && copies.delete(key)) editor.deleteClosed(copy)
  }
  store.subscribe(({ drafts }, before) => {
    for (const key of Object.keys({ ...before.drafts, ...drafts }))
      if (drafts[key]?.text !== before.drafts[key]?.text) updateCopy(key)
  })
  const storeAgain = (isErased: boolean) => {
    for (const key of isErased ? [...copies.keys()] : []) updateCopy(key)
    return true
  }
  const openWork = openWorkOf(session.page.home).add(storeAgain)
  session.onClose(() => openWork.delete(storeAgain))
})
