import '../lesson-panel.css'
import './workshop.css'
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { OpenError } from '#engine/import-export/app/limits'
import type { LinesInspection } from '#engine/lab/inspections/lines'
import { parsePage } from '#teaching/workshops/format/parse-page'
import { readWorkshop } from '#teaching/workshops/format/read-workshop'
import { commandsOf, type Workshop } from '#teaching/workshops/format/workshop'
import { foreseeRefusals } from '#teaching/workshops/play/foresee'
import { Button } from '../../base/controls/button'
import { UnshowablePage } from '../../base/html/limits'
import { useInspection } from '../../session/engine/use-inspection'
import { useRun } from '../../session/owners/contexts'
import type { Run } from '../../session/owners/run'
import { updateWorkshopProgress, workshopStore } from '../../session/teaching/open-workshop'
import { raisePanel } from '../../session/view/panel-order'
import { persistentStorageStore, requestPersistence } from '../progress'
import { Warning } from './code-block'
import { Footer } from './footer'
import { Header } from './header'
import { renderPage } from './page-text'
import { preparationStore, preparePage } from './prepare'
import { ReadingContext, readingStore } from './reading'
import { exitWorkshop } from './start'
import { loadFiles } from './stored-files'
import { cancelQueued } from './typing'

/** The Workshop tab: one page of a teacher's own course. */
export default function WorkshopPanel({ isHidden }: { readonly isHidden: boolean }) {
  const run = useRun((run) => run)
  const workshop = workshopStore.use((state) => state.workshop)
  const page = workshopStore.use(({ progress }) => progress?.page ?? 0)
  const isRewind = useRun((run) => run.isRewind)
  const [failure, setFailure] = useState<Error>()
  useEffect(() => void load(run).catch(setFailure), [run])
  return (
    <section
      className="panel lesson-panel"
      aria-label="Workshop"
      data-testid="workshop"
      data-page={workshop && page + 1}
      hidden={isHidden}
    >
      {workshop && (
        <Reader
          run={run}
          workshop={workshop}
          page={Math.min(page, workshop.pages.length - 1)}
          isHidden={isHidden}
        />
      )}
      {failure && !workshop && (
        <div className="grid justify-items-start gap-3 p-4" role="alert">
          {failure.message}
          <Button onClick={() => exitWorkshop(run.page)}>Exit workshop</Button>
        </div>
      )}
      {/* An earlier moment would have to replay the run to respond. */}
      {!isRewind && <LinesPoll run={run} />}
    </section>
  )
}

async function load(run: Run): Promise<void> {
  const { progress, workshop } = workshopStore(run).getState()
  if (!progress || workshop) return
  raisePanel(run.page, 'lesson')
  const source = await loadFiles(run.page, progress.id)
  // A new version may have been opened meanwhile.
  if (workshopStore(run).getState().workshop) return
  if (!source)
    throw new OpenError(
      `This browser no longer has the pages of ${progress.title}. Open it again from Learn.`,
    )
  workshopStore(run).setState({ workshop: readWorkshop(source, progress.scenario) })
}

function LinesPoll({ run }: { readonly run: Run }) {
  const lines = useInspection<LinesInspection>({ kind: 'lines', after: 0 })?.lines
  useEffect(() => lines && readingStore(run).setState({ lines }), [run, lines])
  return null
}

function readPage(workshop: Workshop, path: string) {
  try {
    const parsed = parsePage(workshop, path)
    return { parsed, text: renderPage(parsed) }
  } catch (error) {
    if (!(error instanceof OpenError || error instanceof UnshowablePage)) throw error
    return {
      parsed: parsePage(workshop, ''),
      text: <p className="callout tone-red lesson-problem">{error.message}</p>,
    }
  }
}

interface ReaderProps {
  readonly run: Run
  readonly workshop: Workshop
  readonly page: number
  readonly isHidden: boolean
}

function Reader({ run, workshop, page, isHidden }: ReaderProps) {
  const { path, title } = workshop.pages[page]!
  const body = useRef<HTMLElement>(null)
  /** The latest anchor that the user chose. Undefined after a reload. */
  const [target, setTarget] = useState<{ readonly anchor: string }>()
  const reading = useMemo(() => {
    const goTo = (next: number, anchor = '') => {
      cancelQueued(run.present)
      void requestPersistence(run.page)
      updateWorkshopProgress(run, { page: next, scrollTop: 0 })
      setTarget({ anchor })
    }
    return { run, workshop, path, goTo, ...readPage(workshop, path) }
  }, [run, workshop, path])
  const { parsed, text } = reading
  const present = useRun((run) => run.present)
  const mayBeErased = persistentStorageStore.use((state) => state.isRefused)
  const isBusy = preparationStore.use((state) => state.isBusy)
  useEffect(
    () => preparePage(present, page, parsed.blocks.size > 0 ? parsed : undefined),
    [present, page, parsed],
  )
  useEffect(() => {
    if (isBusy !== false) return
    // The engine's `onFailure` reports why it doesn't respond.
    foreseeRefusals(run.present.engine.lab, commandsOf([...parsed.blocks.values()])).then(
      (gaps) => readingStore(run).setState({ gaps }),
      () => {},
    )
  }, [run, parsed, isBusy])
  useEffect(() => void (!isHidden && restoreScroll(run, body.current!)), [run, isHidden])
  useLayoutEffect(() => target && showAnchor(body.current!, target.anchor), [target])
  // Opening replaces the whole page, with the button that had the focus.
  useEffect(() => void (document.activeElement === document.body && body.current?.focus()), [])
  const hasHeading = parsed.tree.children.slice(0, 3).some(({ type }) => type === 'heading')
  return (
    <ReadingContext value={reading}>
      <Header page={page} />
      <article
        key={page}
        ref={body}
        className="lesson-body scrolling"
        aria-label={title}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
        tabIndex={0}
        onScroll={({ currentTarget: { scrollTop } }) =>
          !isHidden && updateWorkshopProgress(run, { scrollTop })
        }
      >
        {page === 0 && workshop.warnings.length > 0 && (
          <Warning>{workshop.warnings.join('\n')}</Warning>
        )}
        <div className="lesson-text workshop-text" lang={workshop.language}>
          {!hasHeading && <h2>{title}</h2>}
          {text}
        </div>
        {mayBeErased && (
          <p className="mt-4 text-[13px] text-muted">
            This browser may delete your work. To keep a copy, save this run under Runs.
          </p>
        )}
      </article>
      <Footer key={present.id} page={page} />
    </ReadingContext>
  )
}

async function restoreScroll(run: Run, body: HTMLElement): Promise<void> {
  const { scrollTop = 0 } = workshopStore(run).getState().progress ?? {}
  await Promise.allSettled(
    [...body.querySelectorAll('img')].map(async (picture) => picture.decode()),
  )
  body.scrollTop = scrollTop
}

/** Without such an anchor, it shows the top. */
function showAnchor(body: HTMLElement, anchor: string): void {
  const found = [...body.querySelectorAll<HTMLElement>('[data-anchor]')].find(
    ({ dataset }) => dataset.anchor?.toLowerCase() === anchor.toLowerCase(),
  )
  const element = found ?? body
  element.closest('details')?.setAttribute('open', '')
  element.focus({ preventScroll: true })
  body.scrollTop = 0
  found?.scrollIntoView({ block: 'start' })
}
