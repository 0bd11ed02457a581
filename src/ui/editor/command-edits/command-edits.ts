// Lets the page's editor act as `$EDITOR` for terminal commands such as `vi` and `kubectl edit`.

import { digestOf } from '#engine/lab/inspections/charts'
import type { CommandEditText } from '../../session/owners/features'
import type { Page } from '../../session/owners/page'
import { pageStore } from '../../session/owners/stores'
import { lessonTabStore } from '../../session/teaching/lesson-tab'
import { notify } from '../../session/view/ui-state'
import { controllerNames, isScriptName } from '../controller/names'
import { requestEditorAction } from '../editor-commands'
import { keepClosed } from '../tabs/closed-tabs'
import { freeTabName } from '../tabs/earlier-tabs'
import { notifyKept } from '../tabs/notify-kept'
import { removeStoredTab, START_CURSOR, type Tab } from '../tabs/tab-storage'
import { activeTab, findTab, hasUserContent, isEdited, TABS_MAX, tabsStore } from '../tabs/tabs'
import { isEarlierTab } from '../tabs/workshop-tabs'
import { hasLessonStart } from '../text/text-kind'

/** An editor tab that a terminal command is waiting for the user to save or discard. */
export interface CommandEditTab extends CommandEditText {
  readonly tab: string
  /** The text to restore on discard. Undefined if the tab was opened only for the command. */
  readonly before?: string
  /** The text at the last `:w`, which a discard keeps. Undefined if there was none. */
  readonly written?: string
  /** The id of the tab that was active before the command opened its file. */
  readonly previousTab: string
}

export const commandEditStore = pageStore<{ readonly edits: readonly CommandEditTab[] }>(
  () => ({ edits: [] }),
  (_store, page) => tabsStore(page).subscribe(() => discardClosed(page)),
)

export const commandEditIn = (page: Page, tab: string): CommandEditTab | undefined =>
  commandEditStore(page)
    .getState()
    .edits.find((commandEditTab) => commandEditTab.tab === tab)

/** An exam has no tab strip, and each attempt begins without the files of the previous one. */
const areTabsFiles = (page: Page): boolean => lessonTabStore(page).getState().examView !== 'screen'

/**
 * Opens a terminal command's file in a tab. Returns a function to call if the command stops
 * waiting.
 */
export function showCommandEdit(page: Page, requested: CommandEditText): () => void {
  const text = { ...requested, isFile: requested.isFile && areTabsFiles(page) }
  if (text.isFile) freeTabName(page, text.name, text.text)
  const tabs = tabsStore(page).getState()
  const existing = text.isFile ? tabs.tabs.find(({ name }) => name === text.name) : undefined
  if (!existing && tabs.tabs.length >= TABS_MAX) {
    notify(page, `Close a tab to open ${text.name}.`, 'bad')
    text.onEnd(undefined)
    return () => {}
  }
  if (existing) tabs.write(text.name, text.text)
  else tabs.open(text.name, text.text)
  const tab = existing ? findTab(page, text.name)! : activeTab(tabsStore(page).getState())
  const { line, ...rest } = text
  // The editor reads the stored cursor only when it switches tabs. If the tab is already active,
  // pass the line with the focus request instead.
  if (line) tabs.edit(tab.id, { cursor: { ...START_CURSOR, line } })
  const goTo = line && tabs.active === tab.id ? { line } : {}
  tabs.show(tab.id)
  // Remove a temporary file from browser storage, so that it doesn't outlive its command unless the
  // user edits it.
  if (!text.isFile) removeStoredTab(page, tab.id)
  const before = existing ? { before: text.text } : {}
  const added = { ...rest, ...goTo, ...before, tab: tab.id, previousTab: tabs.active }
  commandEditStore(page).setState(({ edits }) => ({ edits: [...edits, added] }))
  requestEditorAction(page, 'focus')
  return () => {
    const commandEdit = commandEditIn(page, tab.id)
    if (!commandEdit) return
    keepEditsOf(page, commandEdit)
    revertTab(page, added)
  }
}

/** Returns the tab's current text to the waiting command, which then resumes. */
export function saveCommandEdit(page: Page, id: string): void {
  const commandEdit = commandEditIn(page, id)
  if (!commandEdit) return
  const { text, chart, app } = tabsStore(page)
    .getState()
    .tabs.find((tab) => tab.id === id) as Tab
  if (chart || app) tabsStore(page).getState().link(id, { chart, app }, digestOf(text))
  removeEdit(page, commandEdit)
  if (!commandEdit.isFile) closeAndGoBack(page, commandEdit)
  commandEdit.onEnd(text)
}

/** Protects the tab's current text from a later discard. The command keeps waiting. */
export function writeCommandEdit(page: Page, id: string): void {
  const { text } = tabsStore(page)
    .getState()
    .tabs.find((tab) => tab.id === id) as Tab
  const withText = (tab: CommandEditTab) => ({
    ...tab,
    written: text,
    ...(tab.isFile && { before: text }),
  })
  commandEditStore(page).setState(({ edits }) => ({
    edits: edits.map((tab) => (tab.tab === id ? withText(tab) : tab)),
  }))
}

/** Discards the tab's edits since it was opened or written. The waiting command resumes. */
export function discardCommandEdit(page: Page, id: string): void {
  const commandEdit = commandEditIn(page, id)
  if (!commandEdit) return
  revertTab(page, commandEdit)
  commandEdit.onEnd(commandEdit.written)
}

/** The command has stopped waiting, and the user didn't ask to discard the edits. */
function keepEditsOf(page: Page, commandEdit: CommandEditTab): void {
  const { tabs } = tabsStore(page).getState()
  const tab = tabs.find(({ id }) => id === commandEdit.tab)
  if (!tab || tab.text === commandEdit.text) return
  keepClosed(page, tab)
  notifyKept(page, `The command ended before you saved ${tab.name}. Your text is kept.`)
}

function revertTab(page: Page, commandEdit: CommandEditTab): void {
  removeEdit(page, commandEdit)
  if (commandEdit.before === undefined) closeAndGoBack(page, commandEdit)
  else tabsStore(page).getState().write(commandEdit.name, commandEdit.before)
}

function removeEdit(page: Page, { tab }: CommandEditTab): void {
  commandEditStore(page).setState(({ edits }) => ({
    edits: edits.filter((commandEditTab) => commandEditTab.tab !== tab),
  }))
}

function closeAndGoBack(page: Page, { tab, previousTab }: CommandEditTab): void {
  const { active, discard, show } = tabsStore(page).getState()
  discard(tab)
  if (
    active === tab &&
    tabsStore(page)
      .getState()
      .tabs.some(({ id }) => id === previousTab)
  )
    show(previousTab)
}

/** Closing a tab that a command is waiting for counts as a discard. */
function discardClosed(page: Page): void {
  const { tabs } = tabsStore(page).getState()
  for (const commandEdit of commandEditStore(page).getState().edits) {
    if (tabs.some(({ id }) => id === commandEdit.tab)) continue
    removeEdit(page, commandEdit)
    commandEdit.onEnd(commandEdit.written)
  }
}

/**
 * The tabs that appear as files on the user's workstation. A tab that a command is waiting for is
 * left out, because its edits are not saved yet. So is a lesson, because its solutions would get into
 * the run, and so into links.
 */
export function fileTabs(page: Page): readonly Tab[] {
  const { tabs } = tabsStore(page).getState()
  return tabs.filter(
    (tab) =>
      areTabsFiles(page) &&
      !commandEditIn(page, tab.id) &&
      !hasLessonStart(tab.text) &&
      !isEarlierTab(page, tab),
  )
}

export function userFileTabs(page: Page): readonly Tab[] {
  return fileTabs(page).filter((tab) => hasUserContent(tab) || hasRunAsController(page, tab))
}

export function writeFileTab(page: Page, name: string, text: string): void {
  const { edits } = commandEditStore(page).getState()
  const isOpen = edits.some((tab) => tab.isFile && tab.name === name)
  freeTabName(page, name, text)
  if (isOpen || !areTabsFiles(page)) return
  const tab = findTab(page, name)
  // The editor can undo the write, but not after a reload.
  if (tab && isEdited(tab) && !text.includes(tab.text)) keepClosed(page, tab)
  tabsStore(page).getState().write(name, text)
}

const hasRunAsController = (page: Page, { name }: Tab): boolean =>
  isScriptName(name) && findTab(page, controllerNames(name).manifest) !== undefined
