import { type ReactNode, useEffect, useState } from 'react'
import type { CopyPlan, UnreadResource } from '#engine/import-export/copy/plan'
import type { NamespaceChoice } from '#engine/import-export/copy/sources'
import { ErrorNote } from '../error-note'
import { NamespacePicker } from '../namespace-picker'
import { Progress, type TransferProgress } from '../progress'
import { messageOf, TransferClient } from '../transfer-client'
import { ReportSections } from './report-sections'

interface ReadContext {
  /** The worker to which the objects are added. */
  readonly client: TransferClient
  readonly signal: AbortSignal
  onProgress(progress: TransferProgress): void
}

/** Reads what only the chosen namespaces need, and returns everything that couldn't be read. */
type FinishRead = (namespaces: readonly string[]) => Promise<readonly UnreadResource[]>

/** Reads a copy's objects. Rejects with a message for the user. */
export type SourceReader = (context: ReadContext) => Promise<FinishRead>

interface Source {
  readonly client: TransferClient
  readonly namespaces: readonly NamespaceChoice[]
  readonly finish: FinishRead
}

interface Props {
  /** A new function starts a new read. */
  readonly read: SourceReader
  /** Renders the control that starts the copy. `plan` is undefined while there is none to start. */
  renderStart(plan: CopyPlan | undefined): ReactNode
  /** The buttons that are shown in every state, such as Cancel. */
  readonly children: ReactNode
}

/** Reads the source of a copy, then lets the user choose namespaces and previews the report. */
export function CopyForm({ read, renderStart, children }: Props) {
  const [source, setSource] = useState<Source | Error>()
  const [progress, setProgress] = useState<TransferProgress>({ label: 'Reading…' })
  useEffect(() => {
    const closed = new AbortController()
    const { signal } = closed
    const client = new TransferClient(signal)
    const load = async () => {
      const finish = await read({ client, signal, onProgress: setProgress })
      return { client, finish, namespaces: await client.call('namespaces', undefined) }
    }
    setSource(undefined)
    load().then(setSource, (error) => {
      if (!signal.aborted) setSource(new Error(messageOf(error)))
      closed.abort()
    })
    return () => closed.abort()
  }, [read])
  if (source && !(source instanceof Error)) {
    return (
      <PlanForm source={source} progress={progress} renderStart={renderStart}>
        {children}
      </PlanForm>
    )
  }
  return (
    <>
      {source ? <ErrorNote text={source.message} /> : <Progress {...progress} />}
      <div className="flex flex-wrap gap-2">{children}</div>
    </>
  )
}

interface Preview {
  /** The selection for which `plan` was made. */
  readonly namespaces: readonly string[]
  readonly plan: CopyPlan | Error
}

type PlanProps = Omit<Props, 'read'> & {
  readonly source: Source
  readonly progress: TransferProgress
}

function PlanForm({ source, progress, renderStart, children }: PlanProps) {
  const { client, finish, namespaces: choices } = source
  const [namespaces, setNamespaces] = useState<readonly string[]>(() =>
    choices.filter(({ isSystem }) => !isSystem).map(({ name }) => name),
  )
  const [preview, setPreview] = useState<Preview>()
  const [pendingReads, setPendingReads] = useState(0)
  useEffect(() => {
    setPendingReads((count) => count + 1)
    finish(namespaces)
      .finally(() => setPendingReads((count) => count - 1))
      .then((unread) => client.call('plan', { namespaces, unread }))
      .catch((error) => new Error(`Couldn't plan the copy because ${messageOf(error)}.`))
      .then((plan) => setPreview({ namespaces, plan }))
  }, [client, namespaces, finish])
  const isCurrent = preview?.namespaces === namespaces
  const plan = preview?.plan instanceof Error ? undefined : preview?.plan
  return (
    <>
      <div className="grid gap-5 md:grid-cols-[minmax(0,1fr)_minmax(0,2fr)]">
        <NamespacePicker choices={choices} selected={namespaces} onChange={setNamespaces} />
        <section
          aria-label="Preview of the report"
          aria-busy={!isCurrent}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a long report must scroll by keyboard
          tabIndex={0}
          data-testid="copy-preview"
          className="fit-dialog grid content-start gap-3 overflow-auto rounded-lg border border-line bg-stage p-3 aria-busy:opacity-60"
        >
          {pendingReads > 0 && <Progress label={progress.label} />}
          {!preview && <p>Planning the copy…</p>}
          {preview?.plan instanceof Error && <ErrorNote text={preview.plan.message} />}
          {plan && <ReportSections report={plan.report} />}
        </section>
      </div>
      <div className="flex flex-wrap items-center gap-2">
        {renderStart(isCurrent ? plan : undefined)}
        {children}
      </div>
    </>
  )
}
