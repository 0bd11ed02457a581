// Lets the page's editor act as `$EDITOR` for terminal commands such as `vi` and `kubectl edit`.

import { digestOf } from '../../../lab/charts'
import { pageStore } from '../../base/stores'
import type { AwaitedText } from '../../commands/editor-registry'
import { useLessonTab } from '../../session/lesson-tab'
import { useUi } from '../../session/ui-state'
import { controllerNames, isScriptName } from '../controller/names'
import { requestEditorAction } from '../editor-commands'
import { removeStoredTab, START_CURSOR, type Tab } from '../tabs/tab-storage'
import { activeTab, findTab, hasUserContent, TABS_MAX, useTabs } from '../tabs/tabs'
import { hasLessonStart } from '../text/text-kind'

/** An editor tab that a terminal command is waiting for the user to save or discard. */
export interface AwaitedTab extends AwaitedText {
  readonly tab: string
  /** The text to restore on discard. Undefined if the tab was opened only for the command. */
  readonly before?: string
  /** The text at the last `:w`, which a discard keeps. Undefined if there was none. */
  readonly written?: string
  /** The id of the tab that was active before the command opened its file. */
  readonly previousTab: string
}

export const useAwaited = pageStore<{ readonly awaited: readonly AwaitedTab[] }>(() => ({
  awaited: [],
}))

export const awaitedIn = (tab: string): AwaitedTab | undefined =>
  useAwaited.getState().awaited.find((awaitedTab) => awaitedTab.tab === tab)

/** An exam has no tab strip, and each attempt begins without the files of the previous one. */
const areTabsFiles = (): boolean => useLessonTab.getState().examView !== 'screen'

/**
 * Opens a terminal command's file in a tab. Returns a function to call if the command stops
 * waiting.
 */
export function showAwaited(requested: AwaitedText): () => void {
  const text = { ...requested, isFile: requested.isFile && areTabsFiles() }
  const tabs = useTabs.getState()
  const existing = text.isFile ? tabs.tabs.find(({ name }) => name === text.name) : undefined
  if (!existing && tabs.tabs.length >= TABS_MAX) {
    useUi.getState().notify(`Close a tab to open ${text.name}.`, 'bad')
    text.onEnd(undefined)
    return () => {}
  }
  if (existing) tabs.write(text.name, text.text)
  else tabs.open(text.name, text.text)
  const tab = existing ? findTab(text.name)! : activeTab(useTabs.getState())
  const { line, ...rest } = text
  // The editor reads the stored cursor only when it switches tabs. If the tab is already active,
  // pass the line with the focus request instead.
  if (line) tabs.edit(tab.id, { cursor: { ...START_CURSOR, line } })
  const goTo = line && tabs.active === tab.id ? { line } : {}
  tabs.show(tab.id)
  // Remove a temporary file from browser storage, so that it doesn't outlive its command unless the
  // user edits it.
  if (!text.isFile) removeStoredTab(tab.id)
  const before = existing ? { before: text.text } : {}
  const added = { ...rest, ...goTo, ...before, tab: tab.id, previousTab: tabs.active }
  useAwaited.setState(({ awaited }) => ({ awaited: [...awaited, added] }))
  requestEditorAction('focus')
  return () => {
    if (awaitedIn(tab.id)) revertTab(added)
  }
}

/** Returns the tab's current text to the waiting command, which then resumes. */
export function saveAwaited(id: string): void {
  const awaited = awaitedIn(id)
  if (!awaited) return
  const { text, chart, app } = useTabs.getState().tabs.find((tab) => tab.id === id) as Tab
  if (chart || app) useTabs.getState().link(id, { chart, app }, digestOf(text))
  stopAwaiting(awaited)
  if (!awaited.isFile) closeAndGoBack(awaited)
  awaited.onEnd(text)
}

/** Protects the tab's current text from a later discard. The command keeps waiting. */
export function writeAwaited(id: string): void {
  const { text } = useTabs.getState().tabs.find((tab) => tab.id === id) as Tab
  const withText = (tab: AwaitedTab) => ({
    ...tab,
    written: text,
    ...(tab.isFile && { before: text }),
  })
  useAwaited.setState(({ awaited }) => ({
    awaited: awaited.map((tab) => (tab.tab === id ? withText(tab) : tab)),
  }))
}

/** Discards the tab's edits since it was opened or written. The waiting command resumes. */
export function discardAwaited(id: string): void {
  const awaited = awaitedIn(id)
  if (!awaited) return
  revertTab(awaited)
  awaited.onEnd(awaited.written)
}

function revertTab(awaited: AwaitedTab): void {
  stopAwaiting(awaited)
  if (awaited.before === undefined) closeAndGoBack(awaited)
  else useTabs.getState().write(awaited.name, awaited.before)
}

function stopAwaiting({ tab }: AwaitedTab): void {
  useAwaited.setState(({ awaited }) => ({
    awaited: awaited.filter((awaitedTab) => awaitedTab.tab !== tab),
  }))
}

function closeAndGoBack({ tab, previousTab }: AwaitedTab): void {
  const { active, close, show } = useTabs.getState()
  close(tab)
  if (active === tab && useTabs.getState().tabs.some(({ id }) => id === previousTab))
    show(previousTab)
}

// Closing a tab that a command is waiting for counts as a discard.
useTabs.subscribe(({ tabs }) => {
  for (const awaited of useAwaited.getState().awaited) {
    if (tabs.some(({ id }) => id === awaited.tab)) continue
    stopAwaiting(awaited)
    awaited.onEnd(awaited.written)
  }
})

/**
 * The tabs that appear as files on the user's workstation. A tab that a command is waiting for is
 * left out, because its edits are not saved yet. So is a lesson, because its solutions would get into
 * the run, and so into links.
 */
export const fileTexts = {
  all: (): readonly Tab[] =>
    useTabs
      .getState()
      .tabs.filter(({ id, text }) => areTabsFiles() && !awaitedIn(id) && !hasLessonStart(text)),
  withUserContent: (): readonly Tab[] =>
    fileTexts.all().filter((tab) => hasUserContent(tab) || hasRunAsController(tab)),
  write: (name: string, text: string): void => {
    const isOpen = useAwaited.getState().awaited.some((tab) => tab.isFile && tab.name === name)
    if (!isOpen && areTabsFiles()) useTabs.getState().write(name, text)
  },
}

const hasRunAsController = ({ name }: Tab): boolean =>
  isScriptName(name) && findTab(controllerNames(name).manifest) !== undefined
