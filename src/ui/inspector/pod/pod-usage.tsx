import { Clock, Gauge } from 'lucide-react'
import type { Pod } from '#engine/api/generated/core-v1'
import { keyOf } from '#engine/api/object'
import type { PodInspection } from '#engine/lab/inspections/inspection'
import { formatCount } from '../../base/words'
import { usePodQueue } from '../../kinds/load/bottlenecks'
import { pendingResizeOf } from '../../kinds/load/pressure'
import {
  type ContainerUse,
  noMetricsText,
  podUseOf,
  RESOURCE_NAMES,
  type ResourceUse,
  usageText,
} from '../../kinds/load/usage'
import { runningContainers } from '../../kinds/pod/container-view'
import { UsageBar } from '../../marks/usage-bar'
import { useCapability } from '../../session/capabilities'
import { usePodMetrics } from '../../session/objects/metrics'
import { Hint, Section } from '../parts'

interface Props {
  readonly pod: Pod
  readonly inspection: PodInspection | undefined
}

/** What each running container of a pod uses, beside its requests and limits. */
export function PodUsage({ pod, inspection }: Props) {
  const metrics = usePodMetrics(pod.metadata.namespace ?? '', pod.metadata.name)
  const noSample = noMetricsText(metrics, useCapability('xray'))
  const use = podUseOf(pod, metrics.samples.get(keyOf(pod)))
  const resize = pendingResizeOf(pod)
  const queue = usePodQueue(keyOf(pod))
  if (!use && !resize && runningContainers(pod).length === 0) return null
  return (
    <Section title="Usage">
      <div className="space-y-2 text-[13px]" data-testid="pod-usage">
        {resize && (
          <p className="tone-amber rounded-lg px-2.5 py-1.5 wrap-anywhere">{resize.text}</p>
        )}
        {queue && (
          <p className="tone-amber flex gap-1.5 rounded-lg px-2.5 py-1.5" data-testid="pod-queue">
            <Clock size={14} className="mt-0.5 shrink-0" aria-hidden />
            Falling behind, with {formatCount(queue, 'request')} waiting for CPU time.
          </p>
        )}
        {use?.containers.map((container) => (
          <ContainerUsage
            key={container.name}
            use={container}
            isNamed={use.containers.length > 1}
          />
        ))}
        {!use && <Hint>{noSample}</Hint>}
        {inspection?.containers.map(
          ({ name, throttledPercent }) =>
            throttledPercent && (
              <p key={name} className="flex gap-1.5 text-amber" data-testid="throttled">
                <Gauge size={14} className="mt-0.5 shrink-0" aria-hidden />
                <span className="min-w-0 wrap-anywhere">
                  Throttled. Container {name} hit its CPU limit and had to wait in{' '}
                  {throttledPercent}% of its recent 100 ms periods.
                </span>
              </p>
            ),
        )}
      </div>
    </Section>
  )
}

function ContainerUsage({
  use,
  isNamed,
}: {
  readonly use: ContainerUse
  readonly isNamed: boolean
}) {
  return (
    <table className="data-table table-fixed text-right whitespace-nowrap">
      <thead className="text-muted">
        <tr className="*:font-normal">
          <th scope="col" className="truncate text-left" title={use.name}>
            <span className={isNamed ? 'font-semibold text-ink' : 'sr-only'}>{use.name}</span>
          </th>
          <th scope="col">Used</th>
          <th scope="col">Request</th>
          <th scope="col">Limit</th>
        </tr>
      </thead>
      <tbody>
        <ResourceRows use={use.cpu} tone={use.isThrottled ? 'text-amber' : 'text-accent'} />
        <ResourceRows use={use.memory} tone="text-accent" />
      </tbody>
    </table>
  )
}

function ResourceRows({ use, tone }: { readonly use: ResourceUse; readonly tone: string }) {
  const text = (value: number | undefined) =>
    value === undefined ? 'none' : usageText(use.resource, value)
  return (
    <>
      <tr>
        <th scope="row" className="text-left font-normal text-muted">
          {RESOURCE_NAMES[use.resource]}
        </th>
        <td className="font-semibold">{text(use.used)}</td>
        <td>{text(use.request)}</td>
        <td>{text(use.limit)}</td>
      </tr>
      <tr aria-hidden>
        <td colSpan={4}>
          <UsageBar use={use} className={`mt-0.5 mb-1.5 ${tone}`} />
        </td>
      </tr>
    </>
  )
}
