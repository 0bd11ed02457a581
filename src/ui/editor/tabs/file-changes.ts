// Shows in the tabs what a command has done to their files (SW11).
import { digestOf } from '#engine/lab/inspections/charts'
import type { MergedFile } from '../../session/owners/features'
import type { Page } from '../../session/owners/page'
import { fileTabs } from '../command-edits/command-edits'
import { keepClosed } from './closed-tabs'
import { notifyKept } from './notify-kept'
import { findTab, tabsStore } from './tabs'

export function mergeIntoTab(page: Page, name: string, { text, fileText }: MergedFile): void {
  const tab = findTab(page, name)
  if (!tab) return
  const { write, link } = tabsStore(page).getState()
  if (text === undefined) {
    keepClosed(page, tab)
    notifyKept(page, `A command changed the lines that you edited in ${name}. Your text is kept.`)
  }
  write(name, text ?? fileText)
  link(tab.id, tab, digestOf(fileText))
}

/** `newName` is undefined if the file was removed. */
export function moveTab(page: Page, name: string, newName: string | undefined): void {
  const tab = findTab(page, name)
  if (!tab) return
  const { rename, close } = tabsStore(page).getState()
  if (newName === undefined) {
    close(tab.id)
    notifyKept(page, `The file ${name} is gone, so its tab was closed.`)
    return
  }
  const replaced = fileTabs(page).find((other) => other.name === newName)
  if (replaced) close(replaced.id)
  if (replaced && replaced.text.trim() !== '')
    notifyKept(page, `${name} has replaced ${newName}. The earlier text is kept.`)
  rename(tab.id, newName)
}
