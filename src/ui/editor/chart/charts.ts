// The part of the chart editor that is always loaded: it detects charts and apps, and saves their tabs.

import type { LeftOutFile } from '#engine/import-export/app/left-out'
import { digestOf, type HomeChart } from '#engine/lab/inspections/charts'
import { afterPull, writeTabFiles } from '../../commands/shell/synced-tab-contents'
import { isUp } from '../../session/engine/lab-store'
import type { Page } from '../../session/owners/page'
import type { Session } from '../../session/owners/session'
import { runStore } from '../../session/owners/stores'
import { shareStructure } from '../../session/sources/structural-sharing'
import { workshopProgressOf } from '../../session/teaching/open-workshop'
import { notify } from '../../session/view/ui-state'
import { commandEditIn } from '../command-edits/command-edits'
import type { Tab } from '../tabs/tab-storage'
import { activeTab, hasUserContent, isUnsaved, tabsStore } from '../tabs/tabs'
import { isEarlierTab } from '../tabs/workshop-tabs'

const POLL_INTERVAL_MS = 300

interface ChartsState {
  /** The directory that the user opened last. Undefined after a reload. */
  readonly latest?: { readonly path: string; readonly leftOut: readonly LeftOutFile[] }
  /** Undefined until the engine has responded. */
  readonly charts?: readonly HomeChart[]
  /** The panel has room for one section beside the text. Undefined if both are collapsed. */
  readonly section: 'files' | 'rendered' | undefined
}

export const chartsStore = runStore<ChartsState>(() => ({ section: 'rendered' }))

/** Polls the charts in the home directory. Returns the function that stops it. */
export function watchCharts(session: Session): () => void {
  const { page } = session
  let before: readonly HomeChart[] | undefined
  let polled = ''
  let isStopped = false
  const refresh = async () => {
    const found = await session.engine.lab.inspect({ kind: 'charts' })
    if (found?.kind !== 'charts' || isStopped) return
    const { charts: shown, latest } = chartsStore(page.run).getState()
    const charts = shareStructure(shown, found.charts) ?? []
    const previous = before ?? charts
    before = charts
    if (charts !== shown) chartsStore(page.run).setState({ charts })
    if (charts.length + previous.length === 0) return
    const { syncChartTabs, openChartFile } = await import('./chart-tabs')
    await syncChartTabs(session, charts, previous)
    const tab = activeTab(tabsStore(page).getState())
    // The page that opens a link has none of the app's tabs yet.
    const hasTab = ({ path }: HomeChart) =>
      tabsStore(page)
        .getState()
        .tabs.some(({ app }) => app === path)
    const added = shown
      ? charts.find(({ path }) => !previous.some((old) => old.path === path))
      : charts.findLast(
          (one) => one.path === latest?.path || (one.app && !hasTab(one) && !hasUserContent(tab)),
        )
    // A workshop's charts open from its links.
    if (commandEditIn(page, tab.id) || (workshopProgressOf(page) && added?.path !== latest?.path))
      return
    if (added || (!shown && !tab.chart)) chartsStore(page.run).setState({ section: 'files' })
    if (added) await openChartFile(session, charts, firstFileOf(added))
  }
  const poll = async () => {
    if (isStopped) return
    const version = `${session.lab.version} ${tabsStore(page).getState().active}`
    if (version !== polled && isUp(session.lab.get())) {
      polled = version
      // The engine's `onFailure` reports why it doesn't respond.
      await refresh().catch(() => {})
    }
    setTimeout(poll, POLL_INTERVAL_MS)
  }
  void poll()
  return () => {
    isStopped = true
  }
}

function firstFileOf({ path, files, app }: HomeChart): string {
  if (app) {
    const start = app.path ? `${path}/${app.path}` : path
    const inside = files.filter((file) => `${file.path}/`.startsWith(`${start}/`))
    const kustomization = inside.find((file) => /\/kustomization[^/]*$/i.test(file.path))
    return (kustomization ?? inside[0])?.path ?? start
  }
  const values = `${path}/values.yaml`
  return files.some((file) => file.path === values) ? values : `${path}/Chart.yaml`
}

/** The app in a tab's `app` directory. Undefined if this run has none there. */
export const appOf = (
  { charts = [] }: ChartsState,
  directory: string | undefined,
): HomeChart | undefined => charts.find(({ path, app }) => app && path === directory)

export const hasChartFile = ({ charts = [] }: ChartsState, path: string): boolean =>
  charts.some(({ files }) => files.some((file) => file.path === path))

function unsavedTabs(page: Page): readonly Tab[] {
  const { tabs } = tabsStore(page).getState()
  return tabs
    .filter((tab) => isUnsaved(tab) && !commandEditIn(page, tab.id) && !isEarlierTab(page, tab))
    .filter(({ name }) => hasChartFile(chartsStore(page.run).getState(), name))
}

/** Like `writeChartTabs`, once the tabs have what commands did to their files. */
export function saveChartTabs(session: Session): Promise<unknown> | undefined {
  if (unsavedTabs(session.page).length === 0) return undefined
  return afterPull(session, () => writeChartTabs(session))
}

/** Writes the edited tabs to the files of their charts and apps. Undefined if there is nothing to write. */
export function writeChartTabs(session: Session): Promise<unknown> | undefined {
  const { page } = session
  const { link } = tabsStore(page).getState()
  const writes = unsavedTabs(page).map(async (tab) => {
    const [result] = await writeTabFiles(session, [tab])
    if (result?.ok) link(tab.id, tab, digestOf(tab.text))
    else if (result) notify(page, `Couldn't save ${result.error}.`, 'bad')
  })
  return writes.length > 0 ? Promise.all(writes) : undefined
}
