import type { Page } from '../../session/owners/page'
import {
  commandEditIn,
  discardCommandEdit,
  saveCommandEdit,
  writeCommandEdit,
} from '../command-edits/command-edits'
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
  const commandEdit = commandEditIn(page, id)
  if (argument !== '' && argument !== '!')
    return "A file name isn't supported. Use cp in the terminal."
  if (!commandEdit)
    return 'This tab is saved as you type. To leave the editor, press Escape, then Tab.'
  if (command === 'write') {
    writeCommandEdit(page, id)
    return 'This text is written when you quit.'
  }
  if (command === 'write and quit') saveCommandEdit(page, id)
  else if (argument === '!' || text === (commandEdit.written ?? commandEdit.text))
    discardCommandEdit(page, id)
  else return 'E37: No write since last change (add ! to override)'
  return undefined
}
