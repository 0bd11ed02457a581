import type { Node } from '#engine/api/generated/core-v1'
import { PODS } from '#engine/api/resources'
import { viewsOf } from '../../kinds/cluster/views'
import { useBlindSpot } from '../../kinds/cluster/visibility'
import { noMetricsText, RESOURCE_NAMES, usageText } from '../../kinds/load/usage'
import { allocationOf, amountText } from '../../kinds/machine/allocation'
import { Explanation } from '../../marks/explanation'
import { ShareBar } from '../../marks/usage-bar'
import { useCapability } from '../../session/capabilities'
import { useNodeMetrics } from '../../session/objects/metrics'
import { useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useDerived } from '../../session/sources/hooks'
import { Hint, Section } from '../parts'

/** Compares the requests of a Node's pods, and the Node's usage, with its allocatable resources. */
export function Capacity({ node }: { readonly node: Node }) {
  const views = viewsOf(useSession())
  const { name } = node.metadata
  const { allocatable, requested, pods, podsMax } = allocationOf(
    node,
    useDerived(
      () => derive([views.podsByNode], () => views.podsByNode.get().get(name) ?? []),
      [views, name],
    ),
  )
  const metrics = useNodeMetrics(name)
  const noSample = noMetricsText(metrics, useCapability('xray'))
  const used = metrics.samples.get(name)
  const blindSpot = useBlindSpot(PODS)
  const others = Object.keys(blindSpot ? {} : requested).filter(
    (resource) => !(resource in RESOURCE_NAMES),
  )
  return (
    <Section title="Requests and usage">
      <div className="space-y-2 text-[13px]" data-testid="capacity">
        {(['cpu', 'memory'] as const).map((resource) => {
          const total = allocatable[resource] ?? 0
          const text = (value: number) => usageText(resource, value)
          return (
            <div key={resource}>
              <Heading name={RESOURCE_NAMES[resource]} total={text(total)} />
              {!blindSpot && (
                <Share
                  kind="requested"
                  value={requested[resource] ?? 0}
                  total={total}
                  text={text}
                />
              )}
              {used && <Share kind="used" value={used[resource]} total={total} text={text} />}
            </div>
          )
        })}
        {others.map((resource) => {
          const total = allocatable[resource] ?? 0
          const text = (value: number) => amountText(resource, value).replace(` ${resource}`, '')
          return (
            <div key={resource}>
              <Heading name={resource} total={text(total)} />
              <Share kind="requested" value={requested[resource] ?? 0} total={total} text={text} />
            </div>
          )
        })}
        <Heading name="Pods" total={blindSpot ? `${podsMax}` : `${pods} of ${podsMax}`} />
        {blindSpot && <Hint>The requests are unknown. {blindSpot}</Hint>}
        <Explanation>
          <Hint>{used ? 'The scheduler counts requests, not usage.' : noSample}</Hint>
        </Explanation>
      </div>
    </Section>
  )
}

function Heading({ name, total }: { readonly name: string; readonly total: string }) {
  return (
    <p className="flex justify-between gap-2">
      <b className="min-w-0 font-medium wrap-anywhere">{name}</b>
      <span className="shrink-0 text-muted tabular-nums">{total} allocatable</span>
    </p>
  )
}

interface ShareProps {
  readonly kind: 'requested' | 'used'
  readonly value: number
  readonly total: number
  text(value: number): string
}

function Share({ kind, value, total, text }: ShareProps) {
  const fraction = total === 0 ? 0 : value / total
  return (
    <p className="grid grid-cols-[5.2em_1fr_8em] items-center gap-2">
      <span className="text-muted in-data-translated:truncate">{kind}</span>
      <ShareBar kind={kind} fraction={fraction} />
      <span className="text-right whitespace-nowrap tabular-nums">
        {text(value)} <span className="text-muted">({Math.round(fraction * 100)}%)</span>
      </span>
    </p>
  )
}
