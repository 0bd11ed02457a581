import { Fragment } from 'react'
import type { Pod } from '#engine/api/generated/core-v1'
import type { InspectedDecision } from '#engine/lab/inspections/inspection'
import { compareNaturally } from '#engine/std/natural-order'
import { Button } from '../../base/controls/button'
import { clockText } from '../../base/time'
import { formatCount } from '../../base/words'
import { viewsOf } from '../../kinds/cluster/views'
import { decisionSentence, type NeededChange, neededChanges } from '../../kinds/pod/scheduling'
import { ToneIcon } from '../../marks/tone-icon'
import { targetOfObject } from '../../session/objects/object-path'
import { usePage, useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useDerived } from '../../session/sources/hooks'
import { hiddenReason, spoilersStore } from '../../session/teaching/spoilers'
import { openCloseUp, stageView, toggleTables } from '../../session/view/direction-state'
import { Breakable, ExpandableList, Hint, Section, StatusSummary, SubjectLink } from '../parts'

interface Props {
  readonly pod: Pod
  readonly decision?: InspectedDecision
}

/**
 * The Scheduling tab: the scheduler's last decision for a pod, with each node's score or reason for
 * rejection.
 */
export function Scheduling({ pod, decision }: Props) {
  const page = usePage()
  const reason = spoilersStore.use(hiddenReason)
  if (reason) return <Hint>{reason}</Hint>
  if (!decision) return <NoDecision pod={pod} />
  const open = () => {
    if (stageView(page) === 'tables') toggleTables(page)
    openCloseUp(page, {
      kind: 'scheduler',
      objects: targetOfObject({ kind: 'Pod', ...pod.metadata }),
    })
  }
  const isScheduled = decision.node !== undefined
  return (
    <div data-testid="decision" data-node={decision.node ?? ''}>
      <StatusSummary
        tone={isScheduled ? 'tone-green' : 'tone-amber'}
        word={`At ${clockText(decision.at)}`}
      >
        {decisionSentence(decision)}
        {decision.message && (
          <span translate="no" className="mt-1 block">
            {decision.message}
          </span>
        )}
      </StatusSummary>
      <Button className="mt-2" onClick={open}>
        Open the scheduler
      </Button>
      {!isScheduled && decision.rejected.length > 0 && (
        <NeededChanges pod={pod} decision={decision} />
      )}
      {decision.scores.length > 1 && <Scores decision={decision} />}
      {decision.rejected.length > 0 && (
        <Section title={`Rejected (${decision.nodes - decision.feasible})`}>
          <ExpandableList
            items={byNode(decision.rejected)}
            what="rejected nodes"
            first={8}
            className="space-y-1.5"
          >
            {({ node, plugin, reasons }) => (
              <li key={node} className="flex gap-1.5" data-testid="rejected" data-node={node}>
                <span className="mt-0.5">
                  <ToneIcon tone="red" size={13} />
                </span>
                <div className="min-w-0">
                  <SubjectLink subject={{ kind: 'machine', key: node }}>{node}</SubjectLink>
                  <span className="text-muted"> by {plugin}</span>
                  <p translate="no" className="text-xs wrap-anywhere text-muted">
                    {reasons.join('; ')}
                  </p>
                </div>
              </li>
            )}
          </ExpandableList>
        </Section>
      )}
    </div>
  )
}

function byNode(rejected: InspectedDecision['rejected']): InspectedDecision['rejected'] {
  return [...rejected].sort((a, b) => compareNaturally(a.node, b.node))
}

function NoDecision({ pod }: { readonly pod: Pod }) {
  const node = pod.spec?.nodeName
  const isStatic = pod.metadata.ownerReferences?.some(({ kind }) => kind === 'Node')
  if (isStatic) {
    return (
      <Hint>
        This is a static pod. The kubelet on {node} runs it from a file, without the scheduler.
      </Hint>
    )
  }
  if (!node) return <Hint>The scheduler hasn't processed it yet.</Hint>
  return <Hint>Scheduled to {node}. Details of this decision are no longer available.</Hint>
}

/** Lists, for each node, what would have to change for an unschedulable pod to fit on it. */
export function NeededChanges({
  pod,
  decision,
}: {
  readonly pod: Pod
  readonly decision: InspectedDecision
}) {
  const session = useSession()
  const { cluster } = session
  const views = viewsOf(session)
  const needed = useDerived(
    () =>
      derive([cluster.nodes, views.podsByNode], () =>
        neededChanges(decision, pod, cluster.nodes.all(), views.podsByNode.get()),
      ),
    [cluster, views, decision, pod],
  )
  return (
    <Section title="What would make it fit">
      <p className="mb-1.5 text-xs text-muted">One of these is enough, with the current usage.</p>
      <ExpandableList items={needed} what="nodes" first={8} className="space-y-1.5">
        {(change) => <NeededLine key={change.nodes.join()} change={change} />}
      </ExpandableList>
    </Section>
  )
}

const NAMED_MAX = 4

function NeededLine({ change }: { readonly change: NeededChange }) {
  const shown = change.nodes.slice(0, NAMED_MAX)
  const more = change.nodes.length - shown.length
  return (
    <li data-testid="needed" data-nodes={change.nodes.join(' ')} className="wrap-anywhere">
      {shown.map((node, index) => (
        <Fragment key={node}>
          {index > 0 && ', '}
          <SubjectLink subject={{ kind: 'machine', key: node }}>{node}</SubjectLink>
        </Fragment>
      ))}
      {more > 0 && ` and ${more} more nodes`}
      {change.nodes.length > 1 && ', each'} <Breakable text={`${change.changes.join('; and ')}.`} />
    </li>
  )
}

function Scores({ decision: { scores } }: { readonly decision: InspectedDecision }) {
  return (
    <Section title={`Scores (${formatCount(scores.length, 'node')})`}>
      <ExpandableList items={scores} what="nodes" first={6} className="space-y-2">
        {({ node, total, points }) => (
          <li key={node} data-testid="score" data-node={node} data-total={total}>
            <SubjectLink subject={{ kind: 'machine', key: node }}>{node}</SubjectLink> {total}
            <p className="text-xs text-muted">
              {Object.entries(points)
                .map((entry) => entry.join(' '))
                .join(', ')}
            </p>
          </li>
        )}
      </ExpandableList>
    </Section>
  )
}
