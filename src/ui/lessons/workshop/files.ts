// Saves a page's blocks on the user's computer, and opens that computer's files in the editor.

import { joinPath } from '#engine/std/go-path'
import { ShellConnection } from '../../commands/shell/shell-connection'
import { syncedTabContents } from '../../commands/shell/synced-tab-contents'
import type { Session } from '../../session/owners/session'
import { notify } from '../../session/view/ui-state'
import { isDirectoryPending } from './page-directory'

const homePrefix = /^(~|\/root|\/home\/user)(\/|$)/

const tabOf = ({ page }: Session, path: string) =>
  page.editor.files().find(({ name }) => name === path)

/** Returns the text of a file's tab, or else of the file. Undefined if it is missing or no text. */
export async function readFile(session: Session, path: string): Promise<string | undefined> {
  const found = await session.engine.lab.inspect({ kind: 'fileText', path })
  return tabOf(session, path)?.text ?? (found?.kind === 'fileText' ? found.text : undefined)
}

/** `path` is absolute, or begins at the home directory. */
export async function openFile(session: Session, path: string): Promise<void> {
  const { page } = session
  const text = await readFile(session, path)
  if (text === undefined)
    return notify(page, `${path} was removed, or isn't a text for the editor.`, 'bad')
  await page.editor.freeTabNames()
  if (!tabOf(session, path) && page.editor.provideFile(path, text)) {
    syncedTabContents(session).set(path, text)
    page.run.onClose(() => page.editor.withdrawFile(path, text))
  }
  if (tabOf(session, path)) page.editor.showFile(path)
  else notify(page, `Too many tabs are open. Close one of them to open ${path}.`, 'bad')
}

/** Returns an error message on failure. */
export async function saveFile(
  session: Session,
  path: string,
  text: string,
): Promise<string | undefined> {
  const [result] = await session.engine.lab.command([{ type: 'writeFile', path, text }])
  if (result?.ok) updateTab(session, path, text)
  return result?.ok ? undefined : result?.error
}

/** Shows a file's new text in its tab, if it has one. */
export function updateTab(session: Session, path: string, text: string): void {
  const name = path.replace(homePrefix, '')
  if (!tabOf(session, name)) return
  syncedTabContents(session).set(name, text)
  session.page.editor.writeFile(name, text)
}

/** Resolves a name as the next command will. `pageDirectory` applies until the terminal has gone there. */
export async function resolveName(
  session: Session,
  name: string,
  pageDirectory: string,
): Promise<string> {
  const isPending = isDirectoryPending(session)
  const directory = /^[~/]/.test(name)
    ? ''
    : isPending
      ? pageDirectory
      : await askForDirectory(session)
  return joinPath(directory, name).replace(homePrefix, '')
}

/** Asks a hidden shell that resumes the terminal's, because that one may be busy. */
function askForDirectory(session: Session): Promise<string> {
  return new Promise((resolve) => {
    const decoder = new TextDecoder()
    let output = ''
    const shell = new ShellConnection(session, undefined, {
      keepsDirectory: true,
      write(bytes) {
        output += decoder.decode(bytes, { stream: true })
      },
      onEnd: () => resolve(/<(\/.*)>/.exec(output)?.[1] ?? ''),
    })
    shell.sendInput('echo "<$PWD>"; exit\n')
  })
}
