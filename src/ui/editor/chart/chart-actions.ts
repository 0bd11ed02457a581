import type { ChartPreview, ChartSource } from '#engine/lab/inspections/charts'
import { toByteArray } from '#engine/std/bytes'
import { formatCommandLine } from '#engine/std/command-line'
import { downloadBlob } from '../../base/sharing/download'
import { findIdleShell, typeAndRead } from '../../commands/shell/shell-keyboard'
import { shellStore } from '../../commands/shell/shell-state'
import type { Page } from '../../session/owners/page'
import type { Session } from '../../session/owners/session'
import { arrangementStore } from '../../session/view/arrangement-state'
import { notify } from '../../session/view/ui-state'
import { editorLinkOf } from '../../session/work/editor-link'
import { lastApplyOf } from '../../session/work/last-apply'
import { directoryOf } from '../tabs/tab-storage'
import { activeTab, isUnsaved, tabsStore } from '../tabs/tabs'

/** The directory of a chart or an app, with its unsaved tabs. */
export function sourceOf(page: Page, chart: string): ChartSource {
  const unsaved = tabsStore(page)
    .getState()
    .tabs.filter((tab) => directoryOf(tab) === chart && isUnsaved(tab))
  return { chart, edits: unsaved.map(({ name, text }) => ({ path: name, text })) }
}

/** Renders the chart for one of its files. Undefined if the engine has stopped. */
export async function previewChart(
  { page, engine }: Session,
  chart: string,
  file = activeTab(tabsStore(page).getState()).name,
): Promise<ChartPreview | undefined> {
  const request = { kind: 'chartPreview', ...sourceOf(page, chart), file } as const
  const found = await engine.lab.inspect(request).catch(() => undefined)
  if (found?.kind === 'helmFailure') return { kind: 'chartPreview', error: found }
  return found?.kind === 'chartPreview' ? found : undefined
}

/** The command that installs what the preview shows, or else reports why the chart doesn't load. */
export function helmLine(
  chart: string,
  { release, valuesFile }: ChartPreview,
  verb = release?.isUpgrade ? 'upgrade' : 'install',
): string {
  const inHome = (path: string) => `~/${formatCommandLine([path])}`
  if (!release) return `helm lint ${inHome(chart)}`
  return [
    `helm ${verb} ${formatCommandLine([release.name])}`,
    inHome(chart),
    formatCommandLine(['-n', release.namespace]),
    ...(valuesFile ? ['-f', inHome(valuesFile)] : []),
  ].join(' ')
}

/** Types `helm install` or `helm upgrade` into the terminal, which saves the tabs first. */
export async function installChart(session: Session, chart: string): Promise<void> {
  const preview = await previewChart(session, chart)
  if (!preview) return
  arrangementStore(session.page).getState().endPreview()
  const makeRoom = editorLinkOf(session).makeRoom.get()
  const whole = makeRoom && (await previewChart(session, chart, preview.valuesFile ?? ''))
  if (whole?.rendered && !whole.error) await makeRoom?.(whole.rendered.text)
  const tab = shellStore(session).getState().showWithoutFocus(findIdleShell(session))
  const output = await typeAndRead(session, [helmLine(chart, preview)], { tab })
  if (output === undefined || !preview.release) return
  // The terminal mixes both streams. Helm ends with its error, and the next prompt is the last line.
  const [errors = ''] = /^Error: .*\n/ms.exec(output.replaceAll('\r', '')) ?? []
  // Even a failed install may have used the release's name.
  lastApplyOf(session).set({ line: helmLine(chart, preview, 'upgrade --install'), errors })
}

export async function downloadChart({ page, engine }: Session, chart: string): Promise<void> {
  const found = await engine.lab.inspect({ kind: 'packChart', ...sourceOf(page, chart) })
  if (found?.kind === 'packChart') {
    downloadBlob(found.name, new Blob([toByteArray(found.data)], { type: 'application/gzip' }))
  } else if (found?.kind === 'helmFailure') {
    notify(page, `Couldn't package ${chart}: ${found.message}`, 'bad')
  }
}
