// Turns a "Did you mean …?" into an edit of the active tab.
import { notifyDone } from '../../commands/undo-history'
import type { Session } from '../../session/owners/session'
import { notify } from '../../session/view/ui-state'
import type { Correction } from '../../session/work/editor-link'
import type { Tab } from '../tabs/tab-storage'
import { findTab } from '../tabs/tabs'

/** Both spellings are a word, or a selector such as `app=web,tier=db` that begins at or below `line`. */
interface Typo {
  readonly line: number
  readonly wrong: string
  readonly right: string
}

/** Returns the corrected text. Undefined if a word is missing, or occurs twice on its line. */
export function correctText(text: string, { line, wrong, right }: Typo): string | undefined {
  const lines = text.split('\n')
  const terms = wrong.split(',')
  const last = wrong.includes('=') ? line + terms.length + 1 : line
  for (const [index, term] of terms.entries()) {
    const words = term.replace(/[^\w=]/g, '\\$&').replace('=', `(["']?: *["']?)`)
    const pattern = new RegExp(`(?<![\\w.-])${words}(?![\\w-])`, 'g')
    const at = lines.findIndex((one, at) => at >= line - 1 && at < last && one.match(pattern))
    if (lines[at]?.match(pattern)?.length !== 1) return undefined
    const [key = '', value] = right.split(',')[index]?.split('=') ?? []
    lines[at] = lines[at].replace(pattern, (_, colon) => (value ? key + colon + value : key))
  }
  return lines.join('\n')
}

/** Undefined if the tab's text can't be corrected safely. */
export function correctionOf(session: Session, tab: Tab, typo: Typo): Correction | undefined {
  const { name, text: before } = tab
  const after = correctText(before, typo)
  if (after === undefined) return undefined
  const [done, undone] = [`Changed ${typo.wrong} to ${typo.right}`, `Restored ${typo.wrong}`]
  const lines = before.split('\n')
  const changedLine = after.split('\n').findIndex((text, at) => text !== lines[at]) + 1 || typo.line
  return {
    ...typo,
    changedLine,
    run: () => editTab(session, name, { before, after, done, undone }),
  }
}

/** Replaces a tab's text as one Undo. `done` and `undone` begin the notices. */
export async function editTab(
  session: Session,
  name: string,
  { before, after, done, undone }: Record<'before' | 'after' | 'done' | 'undone', string>,
): Promise<void> {
  const { enqueue, replaceText } = await import('./replace-text')
  const replace = (texts: readonly [string, string]) =>
    enqueue(session.page, async () => {
      // A second press of the same button finds its edit already made.
      const isMade = findTab(session.page, name)?.text === texts[1]
      return !isMade && replaceText(session, name, texts)
    })
  const undo = async () => {
    if (await replace([after, before])) notify(session.page, `${undone} in ${name}.`)
  }
  if (!(await replace([before, after]))) return
  const text = `${done} in ${name}. It takes effect at Apply.`
  notifyDone(session, { text, isEdit: true, undo: { undoes: `restore ${name}`, undo } })
}
