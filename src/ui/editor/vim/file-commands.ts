import type { Page } from '../../session/owners/page'
import { awaitedIn, discardAwaited, saveAwaited, writeAwaited } from '../awaited/awaited'
import { activeTab, tabsStore } from '../tabs/tabs'

export type FileCommand = 'write' | 'quit' | 'write and quit'

/**
 * Runs `:w`, `:q` or `:wq` on the active tab. `argument` is what follows the command, such as `!`.
 * Returns a message for the status bar, or undefined if there is none.
 */
export function runFileCommand(
  page: Page,
  command: FileCommand,
  argument: string,
): string | undefined {
  const { id, text } = activeTab(tabsStore(page).getState())
  const awaited = awaitedIn(page, id)
  if (argument !== '' && argument !== '!')
    return "A file name isn't supported. Use cp in the terminal."
  if (!awaited) return 'This tab is saved as you type. To leave the editor, press Escape, then Tab.'
  if (command === 'write') {
    writeAwaited(page, id)
    return 'This text is written when you quit.'
  }
  if (command === 'write and quit') saveAwaited(page, id)
  else if (argument === '!' || text === (awaited.written ?? awaited.text)) discardAwaited(page, id)
  else return 'E37: No write since last change (add ! to override)'
  return undefined
}
