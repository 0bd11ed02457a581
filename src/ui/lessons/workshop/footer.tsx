import { ArrowLeft, ArrowRight, Check, CircleHelp, X } from 'lucide-react'
import { useState } from 'react'
import { describeGap, distinctGaps } from '#engine/lab/inspections/gaps'
import type { Workshop } from '#teaching/workshops/format/workshop'
import { shellWord } from '#teaching/workshops/play/install'
import { excerptOf } from '#teaching/workshops/play/lines'
import { type ScriptResult, verify } from '#teaching/workshops/play/scripts'
import { Button } from '../../base/controls/button'
import { ManualLink } from '../../base/controls/manual-link'
import { saveTabs } from '../../commands/shell/tab-files'
import type { Session } from '../../session/owners/session'
import { updateWorkshopProgress, workshopStore } from '../../session/teaching/open-workshop'
import { Warning } from './code-block'
import { preparationStore } from './prepare'
import { presentOf, readingStore, useReading } from './reading'
import { EditedFiles } from './update-files'

const verdicts = {
  passed: { Icon: Check, text: 'The check passed.', tone: 'text-green' },
  failed: { Icon: X, text: 'The check failed.', tone: 'text-red' },
  'not-simulated': {
    Icon: CircleHelp,
    text: "This step can't be checked here.",
    tone: 'text-amber',
  },
}

async function runCheck(
  session: Session,
  workshop: Workshop,
  script: string,
): Promise<ScriptResult> {
  await saveTabs(session)
  return verify(session.engine.lab, workshop, script)
}

/** The state of the setup, a step's check, and the buttons to the pages around this one. */
export function Footer({ page }: { readonly page: number }) {
  const { run, workshop, goTo } = useReading()
  const [previous, current, next] = [-1, 0, 1].map((offset) => workshop.pages[page + offset])
  const isBusy = preparationStore.use((state) => state.isBusy !== false)
  const hasPassed = workshopStore.use(({ progress }) => progress?.passed?.includes(page))
  /** `result` is undefined while the check runs. */
  const [latest, setLatest] = useState<{ readonly page: number; readonly result?: ScriptResult }>()
  const isChecking = latest && !latest.result
  const result =
    latest?.page === page
      ? latest.result
      : hasPassed
        ? ({ verdict: 'passed', detail: '' } as const)
        : undefined
  const check = async (script: string) => {
    const session = presentOf(run)
    const running = { page }
    setLatest(running)
    const result = await runCheck(session, workshop, script)
    const others =
      workshopStore(run)
        .getState()
        .progress?.passed?.filter((other) => other !== page) ?? []
    updateWorkshopProgress(run, {
      passed: result.verdict === 'passed' ? [...others, page] : others,
    })
    setLatest((old) => (old === running ? { page, result } : old))
  }
  const cancel = () => {
    setLatest(undefined)
    run.present.engine.lab.cancel()
  }
  const script = current?.verify
  return (
    <div className="lesson-footer">
      <div className="overflow-y-auto px-1.5 not-empty:pt-2" role="status">
        <EditedFiles />
        <SetupNotes page={page} />
        {result && <Verdict {...result} />}
      </div>
      <div className="flex shrink-0 gap-1.5 p-2 empty:hidden">
        {previous && (
          <Button icon={ArrowLeft} title={previous.title} onClick={() => goTo(page - 1)}>
            Back
          </Button>
        )}
        {script && (
          <Button
            variant={hasPassed ? undefined : 'primary'}
            disabled={isBusy}
            onClick={({ detail: clickCount }) =>
              clickCount < 2 && (isChecking ? cancel() : check(script))
            }
          >
            {isChecking ? 'Cancel check' : 'Check'}
          </Button>
        )}
        {next && (
          <Button
            variant={hasPassed ? 'primary' : undefined}
            className="ml-auto min-w-0 shrink"
            data-testid="workshop-next"
            onClick={() => goTo(page + 1)}
          >
            <span className="truncate">Next: {next.title}</span>
            <ArrowRight size={14} aria-hidden className="shrink-0" />
          </Button>
        )}
      </div>
    </div>
  )
}

function Verdict({ verdict, detail }: ScriptResult) {
  const { Icon, text, tone } = verdicts[verdict]
  return (
    <p className="workshop-note" data-testid="workshop-verdict" data-verdict={verdict}>
      <Icon size={14} aria-hidden className={`h-[1lh] shrink-0 ${tone}`} />
      <span className="min-w-0 whitespace-pre-line">
        <b className={`font-semibold ${tone}`}>{text}</b> {verdict !== 'passed' && detail}{' '}
        {verdict === 'not-simulated' && <ManualLink topic="limits" />}
      </span>
    </p>
  )
}

/** The scripts of this page and the earlier ones that still run, or that didn't do all of their work. */
function SetupNotes({ page }: { readonly page: number }) {
  const { workshop } = useReading()
  const { isBusy, error } = preparationStore.use()
  const lines = readingStore.use((state) => state.lines)
  const { setup, pages } = workshop
  const isStarting = workshopStore.use(({ progress }) => progress?.preparedAt.files === undefined)
  if (isBusy && isStarting) return <p className="workshop-note text-muted">Setting up…</p>
  const scripts = new Set([
    setup,
    ...pages.slice(0, page + 1).flatMap((one) => [one.background, one.foreground]),
  ])
  const notes = [...scripts].map((path) => {
    const outcome =
      path &&
      lines.findLast(
        ({ line }) => line.includes(shellWord(workshop, path)) && !line.startsWith('chmod '),
      )
    const gaps = distinctGaps(outcome ? outcome.gaps : []).filter(
      ({ handling }) => handling === 'refused',
    )
    const hasGap = gaps.length > 0
    if (!outcome || (outcome.code === 0 && !hasGap)) return null
    const name = path.slice(workshop.scenario ? workshop.scenario.length + 1 : 0)
    if (outcome.code === undefined && !hasGap)
      return (
        <p key={path} className="workshop-note text-muted">
          The setup script {name} is still running.
        </p>
      )
    return (
      <details key={path} className="px-2.5 pb-1.5 text-[13px]" data-testid="workshop-setup">
        <summary className="text-amber">
          The setup script {name}{' '}
          {outcome.code
            ? `failed with code ${outcome.code}`
            : "needs something that isn't simulated"}
          .
        </summary>
        <p className="whitespace-pre-line">
          {[outcome.code && excerptOf(outcome.output), ...gaps.map(describeGap)]
            .filter(Boolean)
            .join('\n')}
          {'\n'}The cluster may differ from the text. {hasGap && <ManualLink topic="limits" />}
        </p>
      </details>
    )
  })
  return (
    <>
      {error && <Warning>{error}</Warning>}
      {notes}
    </>
  )
}
