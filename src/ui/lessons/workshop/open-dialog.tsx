import { type FormEvent, useEffect, useMemo, useState } from 'react'
import { listScenarios } from '#teaching/workshops/format/scenario'
import { Button } from '../../base/controls/button'
import { DialogFrame } from '../../base/controls/dialog-frame'
import { TextField } from '../../base/controls/fields'
import { usePage } from '../../session/owners/contexts'
import type { WorkshopOptions, WorkshopSource } from '../../session/owners/features'
import type { WorkshopProgress } from '../../session/runs/workshop-progress'
import { notify, openDialog } from '../../session/view/ui-state'
import { FileButton } from '../homework/file-button'
import { servedWorkshops } from './served'
import {
  begunWorkshops,
  continueWorkshop,
  isSameWorkshop,
  type Question,
  questionStore,
  startNewRun,
  startWorkshop,
} from './start'

/** Offers the ways to open a workshop, or asks about the folder that was just opened. */
export default function WorkshopDialog() {
  const page = usePage()
  const { collection, match } = questionStore.use()
  useEffect(() => () => questionStore(page).setState({}, true), [])
  return (
    <DialogFrame
      title={
        match ? 'Continue this workshop?' : collection ? 'Choose a scenario' : 'Open a workshop'
      }
      onClose={() => openDialog(page, undefined)}
    >
      <div className="grid grid-cols-1 gap-4 text-sm" data-testid="workshop-dialog">
        {match ? <Match {...match} /> : collection ? <Scenarios {...collection} /> : <Sources />}
      </div>
    </DialogFrame>
  )
}

function Match({ opened, begun, origin: { openAsApp } }: NonNullable<Question['match']>) {
  const page = usePage()
  const resume = async () => {
    if (!(await continueWorkshop(page, isSameWorkshop(begun), opened)))
      await startNewRun(page, opened)
  }
  const answer = (action: () => Promise<void>) => {
    openDialog(page, undefined)
    action().catch((error) => notify(page, `Couldn't open the workshop. ${error}`, 'bad'))
  }
  return (
    <>
      <p className="wrap-anywhere">
        You are on page {begun.page + 1} of <b className="font-semibold">{begun.title}</b>. Continue
        to keep your cluster and your edits, with the text from these files.
      </p>
      <p>If you start again, you get a new cluster. Your earlier cluster stays in Runs.</p>
      <div className="flex flex-wrap justify-end gap-2">
        {openAsApp && <Button onClick={() => answer(openAsApp)}>Open as an app</Button>}
        <Button onClick={() => answer(() => startNewRun(page, opened))}>Start again</Button>
        <Button variant="primary" autoFocus onClick={() => answer(resume)}>
          Continue
        </Button>
      </div>
    </>
  )
}

function Sources() {
  const page = usePage()
  const [url, setUrl] = useState('')
  const [begun, setBegun] = useState<readonly WorkshopProgress[]>([])
  useEffect(() => void begunWorkshops(page).then(setBegun), [])
  const open = (source: WorkshopSource, options?: WorkshopOptions) => {
    openDialog(page, undefined)
    void page.features.openWorkshop?.(source, options)
  }
  const openFiles = (files: readonly File[]) =>
    open(files.map((file) => new File([file], file.webkitRelativePath || file.name)))
  const submit = (event: FormEvent) => {
    event.preventDefault()
    open({ url: url.trim() })
  }
  const rows: Row[] = [
    ...servedWorkshops().map((served) => ({
      title: served.name,
      detail: 'From this site',
      run: () => open(served),
    })),
    ...begun.map((progress) => ({
      title: progress.title,
      detail: `Continue on page ${progress.page + 1}`,
      async run() {
        if (!(await continueWorkshop(page, isSameWorkshop(progress))))
          throw new Error('Its run was deleted. Open its files again.')
        // Looks for a new version. The URL of a collection would ask for the scenario again.
        if (progress.url && !progress.scenario) open({ url: progress.url }, { keepsPage: true })
      },
    })),
    { title: 'Your first app', detail: 'An example', run: () => open({ url: 'example' }) },
  ]
  return (
    <>
      <p>
        A workshop is your own course in Markdown, or a Killercoda scenario. It starts its own
        cluster.
      </p>
      <Rows rows={rows} />
      <div className="flex flex-wrap gap-2">
        <FileButton
          accept=".zip,.tar,.tgz,.gz,.md,.markdown"
          testId="workshop-file-input"
          onFiles={openFiles}
        >
          Open archive or page…
        </FileButton>
        <FileButton accept="" isFolder testId="workshop-folder-input" onFiles={openFiles}>
          Open folder…
        </FileButton>
      </div>
      <form className="grid grid-cols-[1fr_auto] items-end gap-2" onSubmit={submit}>
        <TextField
          label="URL"
          hint="a GitHub repository or folder, or an archive"
          value={url}
          onChange={setUrl}
        />
        <Button type="submit" className="h-9 px-4" disabled={url.trim() === ''}>
          Open
        </Button>
      </form>
    </>
  )
}

function Scenarios({ source, origin }: NonNullable<Question['collection']>) {
  const page = usePage()
  const [filter, setFilter] = useState('')
  const rows = useMemo(() => listScenarios(source), [source])
    .filter(({ path, title }) =>
      `${title} ${path}`.toLowerCase().includes(filter.trim().toLowerCase()),
    )
    .map(({ path, title }) => ({
      title: title || path || source.name,
      detail: title && path,
      run: () => startWorkshop(page, source, { ...origin, scenario: path }),
    }))
  return (
    <>
      <TextField
        label="Filter"
        hint="a part of the title or the folder's name"
        value={filter}
        autoFocus
        onChange={setFilter}
      />
      {rows.length > 0 ? <Rows rows={rows} /> : <p role="status">No scenario matches.</p>}
    </>
  )
}

interface Row {
  readonly title: string
  readonly detail?: string
  /** The message of its error is shown below the list. */
  run(): unknown
}

function Rows({ rows }: { readonly rows: readonly Row[] }) {
  const [error, setError] = useState<Error>()
  return (
    <>
      <ul className="max-h-[42vh] divide-y divide-line overflow-y-auto rounded-lg border border-line">
        {rows.map(({ title, detail, run }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: titles repeat, and a row has no state
          <li key={index}>
            <button
              type="button"
              className="flex w-full items-baseline justify-between gap-3 px-3 py-2 text-left -outline-offset-2 hover:bg-hover"
              onClick={() => Promise.resolve(run()).catch(setError)}
            >
              <span className="font-medium wrap-anywhere">{title}</span>{' '}
              <span className="max-w-1/2 shrink-0 truncate text-xs text-muted">{detail}</span>
            </button>
          </li>
        ))}
      </ul>
      {error && (
        <p role="alert" className="tone-red rounded-lg p-2 wrap-anywhere">
          {error.message}
        </p>
      )}
    </>
  )
}
