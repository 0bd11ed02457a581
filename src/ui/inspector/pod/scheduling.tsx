import { Fragment, useMemo } from 'react'
import type { Pod } from '../../../api/generated/core-v1'
import type { SchedulingDecision } from '../../../lab/inspection'
import { compareNaturally } from '../../../std/natural-order'
import { clockText } from '../../base/time'
import { formatCount } from '../../base/words'
import { viewsOf } from '../../kinds/cluster/views'
import { decisionSentence, type NeededChange, neededChanges } from '../../kinds/pod/scheduling'
import { ToneIcon } from '../../marks/tone-icon'
import { derive } from '../../session/derive'
import { useValue } from '../../session/hooks'
import { useSession } from '../../session/session'
import { hiddenReason, useSpoilers } from '../../session/spoilers'
import { Breakable, ExpandableList, Hint, Section, StatusSummary, SubjectLink } from '../parts'

interface Props {
  readonly pod: Pod
  readonly decision?: SchedulingDecision
}

/**
 * The Scheduling tab: the scheduler's last decision for a pod, with each node's score or reason for
 * rejection.
 */
export function Scheduling({ pod, decision }: Props) {
  const reason = useSpoilers(hiddenReason)
  if (reason) return <Hint>{reason}</Hint>
  if (!decision) return <NoDecision pod={pod} />
  const isScheduled = decision.node !== undefined
  return (
    <div data-testid="decision" data-node={decision.node ?? ''}>
      <StatusSummary
        tone={isScheduled ? 'tone-green' : 'tone-amber'}
        word={`At ${clockText(decision.at)}`}
      >
        {decisionSentence(decision)}
        {decision.message && <span className="mt-1 block">{decision.message}</span>}
      </StatusSummary>
      <FilterFunnel decision={decision} />
      {!isScheduled && decision.rejected.length > 0 && (
        <NeededChanges pod={pod} decision={decision} />
      )}
      {decision.scores.length > 0 && <Scores decision={decision} />}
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
                  <p className="text-xs wrap-anywhere text-muted">{reasons.join('; ')}</p>
                </div>
              </li>
            )}
          </ExpandableList>
        </Section>
      )}
    </div>
  )
}

function byNode(rejected: SchedulingDecision['rejected']): SchedulingDecision['rejected'] {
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

/** Shows how many nodes each filter plugin rejected, in the order in which the plugins ran. */
function FilterFunnel({ decision }: { readonly decision: SchedulingDecision }) {
  const steps = Object.entries(decision.rejectedBy)
  if (steps.length === 0) return null
  const total = Math.max(1, decision.nodes)
  let remaining = decision.nodes
  return (
    <Section title="Filters">
      <ul className="space-y-1 text-[13px]">
        {steps.map(([plugin, rejectedCount]) => {
          remaining -= rejectedCount
          return (
            <li key={plugin} className="grid grid-cols-[1fr_auto] items-center gap-x-2">
              <span className="truncate" title={plugin}>
                {plugin}
              </span>
              <span className="text-xs text-muted tabular-nums">
                −{rejectedCount}, {remaining} left
              </span>
              <span className="col-span-2 h-1 rounded bg-grey-soft" aria-hidden>
                <span
                  className="block h-1 rounded bg-accent"
                  style={{ width: `${(remaining / total) * 100}%` }}
                />
              </span>
            </li>
          )
        })}
      </ul>
    </Section>
  )
}

/** Lists, for each node, what would have to change for an unschedulable pod to fit on it. */
export function NeededChanges({
  pod,
  decision,
}: {
  readonly pod: Pod
  readonly decision: SchedulingDecision
}) {
  const session = useSession()
  const { cluster } = session
  const views = viewsOf(session)
  const source = useMemo(
    () =>
      derive([cluster.nodes, views.podsByNode], () =>
        neededChanges(decision, pod, cluster.nodes.all(), views.podsByNode.get()),
      ),
    [cluster, views, decision, pod],
  )
  const needed = useValue(source)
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

const BAR_TONES = ['bg-accent', 'bg-green', 'bg-blue', 'bg-amber', 'bg-line-strong', 'bg-red']

/**
 * Shows each node's score as a bar stacked by plugin. The longest bar is the highest-scoring node.
 */
function Scores({ decision }: { readonly decision: SchedulingDecision }) {
  const { scores } = decision
  const best = Math.max(1, ...scores.map(({ total }) => total))
  const plugins = [...new Set(scores.flatMap(({ points }) => Object.keys(points)))].filter(
    (plugin) => scores.some(({ points }) => (points[plugin] ?? 0) > 0),
  )
  const toneOf = (plugin: string) => BAR_TONES[plugins.indexOf(plugin) % BAR_TONES.length]!
  return (
    <Section title={`Scores (${formatCount(scores.length, 'node')})`}>
      <ExpandableList items={scores} what="nodes" first={6} className="space-y-2">
        {({ node, total, points }) => (
          <li key={node} data-testid="score" data-node={node} data-total={total}>
            <div className="flex items-baseline gap-1.5">
              <SubjectLink subject={{ kind: 'machine', key: node }}>{node}</SubjectLink>
              {node === decision.node && <span className="chip tone-green">chosen</span>}
              <span className="ml-auto font-medium tabular-nums">{total}</span>
            </div>
            <div className="mt-1 flex h-2 gap-px overflow-hidden rounded bg-grey-soft" aria-hidden>
              {plugins.map((plugin) => (
                <span
                  key={plugin}
                  className={toneOf(plugin)}
                  style={{ width: `${((points[plugin] ?? 0) / best) * 100}%` }}
                />
              ))}
            </div>
            <details className="mt-0.5">
              <summary className="text-xs text-muted">Scores by plugin</summary>
              <ul className="text-xs">
                {Object.entries(points).map(([plugin, value]) => (
                  <li key={plugin} className="flex items-center gap-1.5">
                    <span
                      className={`size-2 rounded-sm ${value > 0 ? toneOf(plugin) : 'bg-grey-soft'}`}
                      aria-hidden
                    />
                    <span className="truncate">{plugin}</span>
                    <span className="ml-auto tabular-nums">{value}</span>
                  </li>
                ))}
              </ul>
            </details>
          </li>
        )}
      </ExpandableList>
    </Section>
  )
}
