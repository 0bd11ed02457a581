import { useEffect } from 'react'
import type { ServiceCall } from '#engine/lab/calls/call'
import { ManualLink } from '../../base/controls/manual-link'
import { CorrectionButton, useCorrection } from '../../commands/correction-button'
import { type GraphEdge, type GraphNode, problemText } from '../../kinds/graph/graph'
import { callEdgeId } from '../../kinds/graph/relation-subject'
import { graphOf } from '../../kinds/graph/source'
import { ToneIcon } from '../../marks/tone-icon'
import { useCapability } from '../../session/capabilities'
import { usePage, useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import type { Subject } from '../../session/subject'
import { select } from '../../session/view/ui-state'
import { PanelFrame } from '../panel-frame'
import { Actions, type Fact, Facts, Section, StatusSummary, SubjectLink } from '../parts'
import { CallSource } from './call-source'

const BASES: { readonly [type in ServiceCall['source']['type']]: string } = {
  annotation: "The pod's annotation lists this call.",
  demo: "This call is a guess from Kubarium's table of well-known demos.",
  variable: 'This call is a guess from an environment variable.',
  argument: "This call is a guess from the container's arguments.",
  file: 'This call is a guess from a mounted file.',
}

const PLANS = {
  new: 'This call is only in the editor. Apply adds it.',
  removed: 'Apply removes this call.',
  optional: 'Apply makes this call optional.',
  required: 'Apply makes this call required.',
}

/** The inspector panel for a call's wire. It closes when the graph no longer has the call. */
export default function CallPanel({ subject }: { readonly subject: Subject }) {
  const page = usePage()
  const { nodes, edges } = useValue(graphOf(useSession()).graph)
  const isSimulated = useCapability('xray')
  const edge = edges.find(({ id }) => id === callEdgeId(subject.key))
  const correction = useCorrection(edge?.problem)
  const isGone = !edge
  useEffect(() => {
    if (isGone) select(page, undefined)
  }, [isGone])
  if (!edge) return null
  const nodeAt = (end: string) => nodes.find(({ id }) => id === end)!
  const [from, to] = [nodeAt(edge.from), nodeAt(edge.to)]
  const { call, problem } = edge
  const link = ({ subject, kind, name }: GraphNode) => (
    <SubjectLink subject={subject}>
      {kind} {name}
    </SubjectLink>
  )
  const facts: Fact[] = [
    ['From', link(from)],
    ['To', link(to)],
  ]
  if (call?.port) facts.push(['Port', call.port])
  const plan = edge.isDraft ? 'new' : edge.afterApply
  const content = () => (
    <div data-testid="call-details">
      {problem && (
        <StatusSummary
          tone="tone-red"
          word={
            <>
              <ToneIcon tone="red" /> {problem.brief}
            </>
          }
        >
          {problemText(problem)}
          <CorrectionButton correction={correction} />
        </StatusSummary>
      )}
      <StatusSummary tone="tone-grey" word={wordOf(edge, isSimulated)} isObserved>
        {call ? BASES[call.source.type] : `${from.name} sent these requests in the last minute.`}{' '}
        {call && isSimulated && effectOf(call, from.name)} {call && <ManualLink topic="calls" />}
      </StatusSummary>
      {plan && (
        <StatusSummary tone="tone-blue" word="Not applied" isObserved>
          {PLANS[plan]}
        </StatusSummary>
      )}
      <Actions subject={subject} />
      <Section title="Overview">
        <Facts facts={facts} />
      </Section>
      {call && (
        <Section title="Source">
          <CallSource edge={edge} />
        </Section>
      )}
    </div>
  )
  return (
    <PanelFrame
      kind="Call"
      name={`${from.name} → ${to.name}`}
      subtitle={from.namespace}
      tabs={[{ id: 'overview', label: 'Overview', content }]}
    />
  )
}

function wordOf({ call }: GraphEdge, isSimulated: boolean): string {
  if (!call) return 'Observed'
  const basis = call.source.type === 'annotation' ? 'Annotated' : 'Guessed'
  if (call.target.type !== 'not simulated')
    return `${basis}, ${call.isOptional ? 'optional' : 'required'}`
  return isSimulated ? `${basis}, not simulated` : basis
}

function effectOf({ target, isOptional }: ServiceCall, caller: string): string {
  if (target.type === 'not simulated')
    return "No pod serves this host, so the call isn't made and fails nothing."
  return isOptional
    ? `If it fails, requests to ${caller} still succeed.`
    : `If it fails, requests to ${caller} fail too.`
}
