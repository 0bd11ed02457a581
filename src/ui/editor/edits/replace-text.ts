// Changes the text of the user's files, one edit at a time.
import { ManifestClient } from '../../commands/manifest/manifest-client'
import type { Page } from '../../session/owners/page'
import type { Session } from '../../session/owners/session'
import { perPage } from '../../session/owners/stores'
import { notify } from '../../session/view/ui-state'
import { findTab, tabsStore } from '../tabs/tabs'
import type { LineSpan } from '../text/text-editor'
import { showFile } from './find-manifest'

export const queueOf = perPage(() => ({
  client: new ManifestClient(),
  latest: Promise.resolve<unknown>(0),
}))

/** Runs one task at a time, because each edit builds on the last, and the client holds one text. */
export function enqueue<T>(page: Page, task: () => Promise<T>): Promise<T> {
  const queue = queueOf(page)
  const result = queue.latest.then(task, task)
  queue.latest = result
  return result
}

/** Replaces a file's text as one step of the editor's undo. Returns false if it isn't `before`. */
export async function replaceText(
  session: Session,
  file: string,
  [before, after, written]: readonly [before: string, after: string, written?: readonly LineSpan[]],
): Promise<boolean> {
  const { page } = session
  const editor = await showFile(session, file)
  if (!editor) return false
  if (withLf(editor.text()) !== withLf(before)) {
    notify(page, `${file} has changed meanwhile, so it stays as it is.`, 'bad')
    return false
  }
  editor.replace(after, written)
  // The editor has turned any CRLF into LF.
  tabsStore(page).getState().edit(findTab(page, file)!.id, { text: after })
  const lines = before.split('\n')
  const line = after.split('\n').findIndex((text, at) => text !== lines[at]) + 1
  if (line > 0) editor.reveal({ first: line, last: line })
  return true
}

const withLf = (text: string) => text.replaceAll('\r\n', '\n')
