import { useMemo } from 'react'
import type { Node } from '../../../api/generated/core-v1'
import { viewsOf } from '../../kinds/cluster/views'
import { allocationOf, amountText } from '../../kinds/machine/capacity'
import { derive } from '../../session/derive'
import { useValue } from '../../session/hooks'
import { useSession } from '../../session/session'
import { Section } from '../parts'

/**
 * Compares the resource requests of a Node's pods with its allocatable resources. The scheduler
 * counts requests, not actual usage.
 */
export function Capacity({ node }: { readonly node: Node }) {
  const views = viewsOf(useSession())
  const { name } = node.metadata
  const source = useMemo(
    () => derive([views.podsByNode], () => views.podsByNode.get().get(name) ?? []),
    [views, name],
  )
  const { allocatable, requested, pods, podsMax } = allocationOf(node, useValue(source))
  const names = [
    'cpu',
    'memory',
    ...Object.keys(requested).filter((r) => !['cpu', 'memory'].includes(r)),
  ]
  return (
    <Section title="Requested / allocatable">
      <div className="space-y-1.5 text-[13px]">
        {names.map((resource) => (
          <Bar
            key={resource}
            label={resource === 'cpu' ? 'CPU' : resource}
            used={requested[resource] ?? 0}
            total={allocatable[resource] ?? 0}
            text={(value) => amountText(resource, value).replace(` ${resource}`, '')}
          />
        ))}
        <Bar label="pods" used={pods} total={podsMax} text={String} />
      </div>
    </Section>
  )
}

interface BarProps {
  readonly label: string
  readonly used: number
  readonly total: number
  text(value: number): string
}

function Bar({ label, used, total, text }: BarProps) {
  const fraction = total === 0 ? 0 : Math.min(1, used / total)
  return (
    <div>
      <div className="flex justify-between gap-2">
        <span className="text-muted">{label}</span>
        <span className="tabular-nums">
          {text(used)} of {text(total)}
          <span className="ml-1 text-muted">({Math.round(fraction * 100)}%)</span>
        </span>
      </div>
      <div className="mt-0.5 h-1.5 rounded bg-grey-soft" aria-hidden>
        <div
          className={`h-1.5 rounded ${fraction > 0.9 ? 'bg-amber' : 'bg-accent'}`}
          style={{ width: `${fraction * 100}%` }}
        />
      </div>
    </div>
  )
}
