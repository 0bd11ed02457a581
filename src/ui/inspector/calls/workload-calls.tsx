import { Cable } from 'lucide-react'
import type { KubeObject } from '#engine/api/object'
import { templateOf } from '#engine/explain/references/pod-template'
import { callsAnnotation } from '#engine/lab/calls/annotation'
import { Button } from '../../base/controls/button'
import { canEditCalls, openAddCall } from '../../commands/workloads/call-actions'
import { annotationErrors } from '../../kinds/graph/call-edit'
import { standInsOf } from '../../kinds/graph/calls'
import { idOf } from '../../kinds/graph/node-id'
import { callSubject } from '../../kinds/graph/relation-subject'
import { graphOf } from '../../kinds/graph/source'
import { supports } from '../../session/capabilities'
import { usePage, useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import { editorLinkOf } from '../../session/work/editor-link'
import { ExpandableList, Hint, Section, StatusSummary, SubjectLink } from '../parts'

const ERRORS_MAX = 3

interface Props {
  readonly object: KubeObject
}

/** The section Calls of a stand-in, or of another workload that has the annotation. */
export function WorkloadCalls({ object }: Props) {
  const session = useSession()
  const hasCalls = session.spec.calls === true || !supports(session, 'xray')
  const isStandIn = standInsOf(object).length > 0
  if (isStandIn && hasCalls) return <CallList object={object} />
  if (templateOf(object)?.metadata?.annotations?.[callsAnnotation] === undefined) return null
  return (
    <Section title="Calls">
      <Hint>
        The annotation {callsAnnotation} has no effect here.{' '}
        {isStandIn
          ? 'This cluster was created without calls.'
          : "It applies only to stand-ins, whose programs Kubarium doesn't know."}
      </Hint>
    </Section>
  )
}

function CallList({ object }: Props) {
  const page = usePage()
  const session = useSession()
  const { nodes, edges } = useValue(graphOf(session).declared)
  const drafts = useValue(editorLinkOf(session).drafts)
  const id = idOf(object)
  const node = nodes.find((each) => each.id === id)
  // A workload's pods and ReplicaSets have no nodes.
  if (!node) return null
  const draft = drafts.find((each) => idOf(each.object) === id)?.object ?? object
  const errors = new Set([object, draft].flatMap(annotationErrors))
  const calls = edges.filter(({ from, call }) => from === id && call)
  return (
    <Section title="Calls">
      {errors.size > 0 && (
        <StatusSummary tone="tone-red" word={`Invalid ${callsAnnotation}`}>
          {[...errors].slice(0, ERRORS_MAX).join(' ')}
        </StatusSummary>
      )}
      {calls.length === 0 && <Hint>No calls.</Hint>}
      <ExpandableList items={calls} what="calls">
        {(edge) => (
          <li key={edge.id} className="flex flex-wrap items-baseline justify-between gap-x-2">
            <SubjectLink subject={callSubject(edge)}>{edge.call!.host}</SubjectLink>
            <span className={`text-xs ${edge.problem ? 'text-red' : 'text-muted'}`}>
              {edge.problem?.brief ?? edge.label}
              {edge.isDraft && ', not applied'}
              {edge.afterApply && `, ${edge.afterApply} after Apply`}
            </span>
          </li>
        )}
      </ExpandableList>
      {canEditCalls(session) && !node.owner && (
        <Button icon={Cable} className="mt-2" onClick={() => openAddCall(page, id)}>
          Add a call…
        </Button>
      )}
    </Section>
  )
}
