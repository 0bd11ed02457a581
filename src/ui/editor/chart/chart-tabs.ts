// Keeps the tabs of charts and apps in sync with the user's computer. A tab's `origin` is the digest
// of its file: an unedited tab follows the file, and an edited one is saved before the next command.
import { digestOf, type HomeChart } from '#engine/lab/inspections/charts'
import { syncedTabContents } from '../../commands/shell/synced-tab-contents'
import type { Session } from '../../session/owners/session'
import { notify } from '../../session/view/ui-state'
import { commandEditIn } from '../command-edits/command-edits'
import { notifyTabLimit } from '../editor-commands'
import { directoryOf, type TabOwner } from '../tabs/tab-storage'
import { findTab, isUnsaved, tabsStore } from '../tabs/tabs'

/** Updates the tabs after the charts have changed from `before` to `charts`. */
export async function syncChartTabs(
  session: Session,
  charts: readonly HomeChart[],
  before: readonly HomeChart[],
): Promise<void> {
  const { page } = session
  const { tabs, link, close, write } = tabsStore(page).getState()
  const followsFile = (name: string) => {
    const tab = findTab(page, name)
    return tab && directoryOf(tab) !== undefined && !isUnsaved(tab) && !commandEditIn(page, tab.id)
  }
  for (const { id, name, origin, chart, app } of tabs) {
    const file = findFile(charts, name)
    if (!file) {
      if (findFile(before, name) && followsFile(name)) close(id)
    } else if (file.digest !== origin || file.chart !== chart || file.app !== app) {
      const text = followsFile(name) ? await readText(session, name) : undefined
      // The user may have typed meanwhile.
      if (!followsFile(name)) link(id, file, file.digest)
      else if (text === undefined) close(id)
      else write(name, text, file)
    }
    if (file && followsFile(name)) syncedTabContents(session).set(name, findTab(page, name)!.text)
  }
}

function findFile(
  charts: readonly HomeChart[],
  path: string,
): (TabOwner & { digest: string }) | undefined {
  const chart = charts.find((candidate) => path.startsWith(`${candidate.path}/`))
  const file = chart?.files.find((candidate) => candidate.path === path)
  return chart && file && { [chart.app ? 'app' : 'chart']: chart.path, digest: file.digest }
}

async function readText({ engine }: Session, path: string): Promise<string | undefined> {
  const found = await engine.lab.inspect({ kind: 'fileText', path })
  return found?.kind === 'fileText' ? found.text : undefined
}

/** Shows a chart's or an app's file in a tab. Resolves to false, after a notice, if it can't be opened. */
export async function openChartFile(
  session: Session,
  charts: readonly HomeChart[],
  path: string,
): Promise<boolean> {
  const { page } = session
  const text = findTab(page, path)?.text ?? (await readText(session, path))
  if (text === undefined) {
    notify(page, `${path} is binary or too large for the editor.`)
    return false
  }
  const { open, link } = tabsStore(page).getState()
  const isNew = !findTab(page, path)
  const isOpen = open(path, text)
  if (!isOpen) notifyTabLimit(page, path)
  else if (isNew) {
    link(tabsStore(page).getState().active, findFile(charts, path) ?? {}, digestOf(text))
    syncedTabContents(session).set(path, text)
  }
  return isOpen
}
