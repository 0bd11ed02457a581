import { isDockerfile } from '#engine/lab/commands/dockerfile'
import type { Page } from '../../session/owners/page'
import { commandEditIn } from '../command-edits/command-edits'
import type { Tab } from '../tabs/tab-storage'
import { isEdited, tabsStore } from '../tabs/tabs'

const NAME = /\bmetadata"?:[\s\S]*?[\s{,"]name"?: *["']?([\w.-]+)/

/** Names a manifest after its first workload, or else its first object. Undefined if it has none. */
export function fileNameOf(text: string): string | undefined {
  const workload = text.split(/^---/m).find((document) => /\bcontainers"?:/.test(document))
  const name = NAME.exec(workload ?? text)?.[1]
  return name && `${name}.yaml`
}

/**
 * Gives an unedited example or a new tab the name of the app or Dockerfile that replaces its text.
 * A lesson's file has no hint, and keeps its name, because the lesson's commands use it.
 */
export function renameForPaste(page: Page, tab: Tab, text: string): void {
  const hasDefaultName = tab.watch || /^(welcome|untitled(-\d+)?)\.yaml$/.test(tab.name)
  if (!hasDefaultName || isEdited(tab) || text === tab.text || commandEditIn(page, tab.id)) return
  const name = isDockerfile('', text) ? 'Dockerfile' : fileNameOf(text)
  if (!name) return
  tabsStore(page).getState().rename(tab.id, name)
  tabsStore(page).getState().dismissHint(tab.id)
}
