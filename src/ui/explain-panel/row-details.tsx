import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import type {
  FieldChange,
  StepDetails,
  StepEvidence,
  StoryRow,
} from '#engine/lab/explanations/story'
import { useSession } from '../session/owners/contexts'
import { playbackStore } from './playback-state'
import { RequestStages } from './request-stages'

type Section = 'stages' | 'table' | 'written' | 'messages' | 'evidence'

/** The links below the current row, and the expanded section. A refusal starts with its stages. */
export function RowDetails({ step, isRefused }: Pick<StoryRow, 'step' | 'isRefused'>) {
  const details = useStepDetails(step)
  const [expanded, setExpanded] = useState<Section | undefined>(isRefused ? 'stages' : undefined)
  const element = useRef<HTMLDivElement>(null)
  // biome-ignore lint/correctness/useExhaustiveDependencies: these change the row's height
  useLayoutEffect(() => {
    const visible = expanded ? element.current : element.current?.parentElement
    visible?.scrollIntoView({ block: 'nearest' })
  }, [details, expanded])
  if (!details) return null
  const { written, table, messages, stages, forbiddenUser, evidence } = details
  const link = (section: Section, label: string) => (
    <button
      type="button"
      className="link min-h-6"
      aria-expanded={expanded === section}
      onClick={() => setExpanded(expanded === section ? undefined : section)}
    >
      {label}
    </button>
  )
  return (
    <div ref={element} className="follow-details" data-testid="follow-details">
      <div className="flex flex-wrap gap-x-3">
        {table && link('table', table.title)}
        {evidence && link('evidence', 'Evidence')}
        {stages && link('stages', 'Checks')}
        {written && written.length > 0 && link('written', 'What was written')}
        {messages && messages.length > 0 && link('messages', 'Messages')}
      </div>
      {expanded === 'stages' && stages && (
        <RequestStages stages={stages} forbiddenUser={forbiddenUser} />
      )}
      {expanded === 'evidence' && evidence && <EvidenceList evidence={evidence} />}
      {expanded === 'table' && table && <DecisionTable {...table} />}
      {expanded === 'written' && written && <Written changes={written} />}
      {expanded === 'messages' && (
        <ol className="follow-section list-decimal">
          {messages?.map(({ text }) => (
            <li key={text}>{text}</li>
          ))}
        </ol>
      )}
    </div>
  )
}

/** Loads a step's details. Undefined until they arrive, and if the step is no longer recorded. */
function useStepDetails(step: StoryRow['step']): StepDetails | undefined {
  const shown = useSession()
  const source = playbackStore.use((state) => state.source)
  const session = source && !source.ended.aborted ? source : shown
  const [details, setDetails] = useState<StepDetails>()
  useEffect(() => {
    let isCurrent = true
    session.engine.lab.stepDetails(step).then(
      (loaded) => isCurrent && setDetails(loaded),
      () => {},
    )
    return () => {
      isCurrent = false
    }
  }, [session, step])
  return details
}

function DecisionTable({ title, columns, rows }: NonNullable<StepDetails['table']>) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a wide table must be scrollable by keyboard
    <section className="follow-section overflow-x-auto" aria-label={title} tabIndex={0}>
      <table className="data-table">
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((cells) => (
            <tr key={cells.join()}>
              {columns.map((column, index) => (
                <td key={column}>{cells[index]}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}

function EvidenceList({ evidence }: { readonly evidence: readonly StepEvidence[] }) {
  return (
    <dl className="follow-section" data-testid="follow-evidence">
      {evidence.map(({ source, text }) => (
        <div key={`${source} ${text}`} className="py-0.5">
          <dt className="inline text-muted">{source}: </dt>
          <dd className="inline">{text}</dd>
        </div>
      ))}
    </dl>
  )
}

function Written({ changes }: { readonly changes: readonly FieldChange[] }) {
  return (
    <dl className="follow-section font-mono">
      {changes.map(({ path, before, after }) => (
        <div key={path} className="py-0.5">
          <dt className="inline text-muted">{path}: </dt>
          <dd className="inline">
            {before !== undefined && <del>{before}</del>}
            {before !== undefined && ' → '}
            {after === undefined ? <i>removed</i> : <ins className="no-underline">{after}</ins>}
          </dd>
        </div>
      ))}
    </dl>
  )
}
