// The tabs of the files that a lesson provides.

import { demoFile, demoManifest } from '#teaching/lessons/demo/manifest'
import type { Page } from '../../session/owners/page'
import { notify } from '../../session/view/ui-state'
import { focusEditor } from '../editor-commands'
import { firstExample } from '../examples/first'
import { directoryOf } from './tab-storage'
import { findTab, hasUserContent, tabsStore } from './tabs'

const STARTER_NAME = 'web.yaml'

/**
 * Makes `text` the content of the tab `name`, without showing the editor. If that tab holds the
 * user's own text, it is renamed first. Returns false if there is no room for another tab.
 */
export function provideFile(page: Page, name: string, text: string, { line = 1 } = {}): boolean {
  const { open, discard, link, rename, edit } = tabsStore(page).getState()
  const existing = findTab(page, name)
  if (existing?.text === text) {
    // A chart's tab is saved only to an existing file, which a new cluster may not have.
    if (directoryOf(existing)) link(existing.id, {}, existing.origin)
    return true
  }
  // With a hint, even an empty one, a tab counts as an example until the user edits it.
  const placeholder = findPlaceholder(page)
  if (!open(name, text, '')) return false
  if (placeholder && placeholder !== existing) discard(placeholder.id)
  const provided = tabsStore(page).getState().active
  edit(provided, { cursor: { line, column: 1, scrollTop: 0 } })
  if (!existing) return true
  if (hasUserContent(existing)) {
    rename(existing.id, `my-${name}`)
    const renamed = tabsStore(page)
      .getState()
      .tabs.find(({ id }) => id === existing.id)?.name
    notify(page, `This step needs the name ${name}, so your tab is now ${renamed}.`)
  } else discard(existing.id)
  rename(provided, name)
  return true
}

/** Closes the tab that `provideFile` opened, unless the user has edited it. */
export function withdrawFile(page: Page, name: string, text: string): void {
  const tab = findTab(page, name)
  if (tab?.text === text && !hasUserContent(tab)) tabsStore(page).getState().discard(tab.id)
}

/** Closes the first visit's unedited example, which a learner would take for the lesson's manifest. */
export function closeStarter(page: Page): void {
  withdrawFile(page, STARTER_NAME, firstExample.yaml)
  withdrawFile(page, demoFile, demoManifest)
}

/** Opens the first example, if the editor has nothing else. */
export function restoreStarter(page: Page): void {
  const { open, discard } = tabsStore(page).getState()
  const placeholder = findPlaceholder(page)
  if (!placeholder) return
  open(STARTER_NAME, firstExample.yaml, firstExample.watch)
  discard(placeholder.id)
}

/** The empty tab that takes the place of the last closed one. Undefined if the editor has any other. */
function findPlaceholder(page: Page) {
  const [first, ...others] = tabsStore(page).getState().tabs
  return others.length === 0 && first?.text === '' ? first : undefined
}

/** Shows a file's tab, and moves the keyboard focus to its text. */
export function showFile(page: Page, name: string): void {
  const tab = findTab(page, name)
  if (!tab) return
  tabsStore(page).getState().show(tab.id)
  focusEditor(page)
}

/** Puts a lesson's tabs first, and selects the tab `active`. False if there is no such tab. */
export function putFirst(page: Page, names: readonly string[], active?: string): boolean {
  const { moveFirst, show } = tabsStore(page).getState()
  const tab = active === undefined ? undefined : findTab(page, active)
  moveFirst(names)
  if (tab) show(tab.id)
  return tab !== undefined
}
