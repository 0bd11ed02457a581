import { ChevronRight, CircleX, Download, Play } from 'lucide-react'
import { type RefObject, Suspense, useEffect, useState } from 'react'
import type { ChartPreview } from '#engine/lab/inspections/charts'
import { Button } from '../../base/controls/button'
import { Tip } from '../../base/controls/tip'
import { lazyComponent } from '../../base/loading/lazy-component'
import { bindKeys } from '../../commands/keys'
import { usePage, useSession } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import type { TabsState } from '../tabs/tabs'
import { activeTab, findTab, tabsStore } from '../tabs/tabs'
import { rangeOfLine, type TextEditor } from '../text/text-editor'
import { downloadChart, helmLine, installChart, previewChart } from './chart-actions'
import { openChartFile } from './chart-tabs'
import { chartsStore, hasChartFile, saveChartTabs } from './charts'
import './chart.css'

const RenderedText = lazyComponent(() => import('./rendered-text'))

const DEBOUNCE_MS = 250

interface Props {
  readonly chart: string
  readonly editor: RefObject<TextEditor | undefined>
  readonly isCommandEdit: boolean
}

/** The rendered manifest and the footer below a chart's file. */
export default function ChartPanel({ chart, editor, isCommandEdit }: Props) {
  const page = usePage()
  const session = useSession()
  const name = tabsStore.use((state) => activeTab(state).name)
  const isMissing = chartsStore.use((state) => state.charts && !hasChartFile(state, name))
  const isOpen = chartsStore.use(({ section }) => section === 'rendered')
  const preview = usePreview(chart)
  const { error, rendered, release, reusedValues = [] } = preview ?? {}
  useEffect(() => {
    const tab = error?.path && findTab(page, error.path)
    if (!tab || !error.line) return
    editor.current?.markErrors(tab.id, [{ range: rangeOfLine(error.line), message: error.message }])
    return () => editor.current?.markErrors(tab.id, [])
  }, [error, editor])
  useEffect(
    () => tabsStore(page).subscribe((tabs, before) => showRenderedOnEdit(page, tabs, before)),
    [],
  )
  useEffect(() => {
    const save = (event: KeyboardEvent) => {
      event.preventDefault()
      void saveChartTabs(session)
    }
    return bindKeys(page, { '$mod+KeyS': save })
  }, [session])
  const goToError = async () => {
    const { charts = [] } = chartsStore(page.run).getState()
    if (!error?.path || !(await openChartFile(session, charts, error.path))) return
    requestAnimationFrame(() => editor.current?.goTo(rangeOfLine(error.line ?? 1)))
  }
  let verb = release?.isUpgrade ? 'Upgrade' : 'Install'
  if (preview && !release) verb = 'Lint'
  if (isMissing) {
    return (
      <p role="status" className="border-t border-line bg-amber-soft px-3 py-2 text-xs text-amber">
        ~/{name} doesn't exist in this run, so this tab isn't saved to a chart.
      </p>
    )
  }
  return (
    <>
      <div
        className={`flex min-h-0 flex-col border-t border-line ${isOpen ? 'flex-[0.75]' : 'max-h-[25%] shrink-0'}`}
        data-testid="chart-preview"
      >
        <button
          type="button"
          className="chart-heading bg-page"
          aria-expanded={isOpen}
          onClick={() =>
            chartsStore(page.run).setState({ section: isOpen ? undefined : 'rendered' })
          }
        >
          <ChevronRight size={14} aria-hidden />
          Rendered{' '}
          <span>
            {error && !error.isInOutput
              ? 'Out of date'
              : rendered && (rendered.template ?? 'All templates')}
          </span>
        </button>
        <div role="status" className="max-h-32 overflow-y-auto">
          {error && (
            <p className="flex gap-2 bg-red-soft px-2 py-1.5 text-xs text-red">
              <CircleX size={14} aria-hidden className="mt-px shrink-0" />
              <span className="whitespace-pre-wrap wrap-anywhere">
                {error.path && (
                  <button
                    type="button"
                    className="block text-left font-semibold underline"
                    onClick={goToError}
                  >
                    {error.path.slice(chart.length + 1)}
                    {error.isInOutput && ' renders invalid YAML'}
                    {error.line && `, line ${error.line}`}
                  </button>
                )}
                {error.message}
              </span>
            </p>
          )}
        </div>
        {isOpen && !error && reusedValues.length > 0 && (
          <p className="border-b border-line px-3 py-1 text-xs text-muted">
            The release overrides values.yaml for: {reusedValues.join(', ')}
          </p>
        )}
        {rendered &&
          (editor.current?.plain ? (
            <pre hidden={!isOpen} className="overflow-auto px-3 text-xs">
              {rendered.text}
            </pre>
          ) : (
            <Suspense>
              <RenderedText
                key={rendered.template}
                text={rendered.text}
                namespace={release?.isUpgrade ? release.namespace : undefined}
                isHidden={!isOpen}
              />
            </Suspense>
          ))}
      </div>
      <div
        className="flex h-12 shrink-0 items-center gap-1.5 border-t border-line px-2"
        hidden={isCommandEdit}
      >
        <Tip text={preview ? `Run ${helmLine(chart, preview)}` : 'Run helm'}>
          <Button
            variant="primary"
            className="min-w-0"
            onClick={() => installChart(session, chart)}
            data-testid="install-chart"
          >
            <Play size={14} aria-hidden className="shrink-0" />
            <span className="truncate">
              {verb} {release?.name}
            </span>
          </Button>
        </Tip>
        <Tip text="Save the chart as a .tgz file">
          <Button onClick={() => downloadChart(session, chart)}>
            <Download size={14} aria-hidden /> Download
          </Button>
        </Tip>
      </div>
    </>
  )
}

function showRenderedOnEdit(page: Page, tabs: TabsState, before: TabsState): void {
  const isEdit = tabs.active === before.active && activeTab(tabs).text !== activeTab(before).text
  if (isEdit && chartsStore(page.run).getState().section)
    chartsStore(page.run).setState({ section: 'rendered' })
}

/** Renders the chart shortly after each change. While Helm fails, the last output stays. */
function usePreview(chart: string): ChartPreview | undefined {
  const page = usePage()
  const session = useSession()
  const [preview, setPreview] = useState<ChartPreview>()
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    const render = async () => {
      const next = await previewChart(session, chart)
      if (next) setPreview((old) => ({ rendered: old?.rendered, ...next }))
    }
    const schedule = () => {
      clearTimeout(timer)
      timer = setTimeout(render, DEBOUNCE_MS)
    }
    void render()
    const subscriptions = [
      tabsStore(page).subscribe(schedule),
      chartsStore(page.run).subscribe(schedule),
      session.cluster.secrets.subscribe(schedule),
    ]
    return () => {
      clearTimeout(timer)
      for (const unsubscribe of subscriptions) unsubscribe()
    }
  }, [session, chart])
  return preview
}
