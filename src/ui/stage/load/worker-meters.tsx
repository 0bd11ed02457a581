import './load.css'
import { PODS } from '#engine/api/resources'
import { viewsOf } from '../../kinds/cluster/views'
import { useBlindSpot } from '../../kinds/cluster/visibility'
import { type Resource, usageText } from '../../kinds/load/usage'
import { type Capacity, capacityOf } from '../../kinds/machine/capacity'
import { wasOomKilled } from '../../kinds/pod/containers'
import type { MachineFacts } from '../../marks/machine-hooks'
import { useNodeMetrics } from '../../session/objects/metrics'
import type { PodMetricsUsage } from '../../session/objects/metrics-query'
import { useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useDerived } from '../../session/sources/hooks'
import { RequestBar, useRequestShares } from './request-bar'
import { BUSY_CPU_SHARE, BUSY_MEMORY_SHARE } from './worker-load'

export function useCapacity({ machine: { id }, node }: MachineFacts): Capacity {
  const { podsByNode } = viewsOf(useSession())
  return useDerived(
    () => derive([podsByNode], () => capacityOf(node, podsByNode.get().get(id) ?? [])),
    [podsByNode, node, id],
  )
}

const LABELS: { readonly [resource in Resource]: string } = { cpu: 'cpu', memory: 'mem' }

/** The requested and used shares of a Node's fuller resource, or of its memory if a pod was OOMKilled. */
export function WorkerMeters({ facts }: { readonly facts: MachineFacts }) {
  const { id } = facts.machine
  const capacity = useCapacity(facts)
  const shares = useRequestShares(facts)
  const metrics = useNodeMetrics(id)
  const podBlindSpot = useBlindSpot(PODS)
  const total = { cpu: capacity.cpuMilliTotal, memory: capacity.memoryBytesTotal }
  const requested = { cpu: capacity.cpuMilli, memory: capacity.memoryBytes }
  const used = metrics.samples.get(id)
  const cpuShare = Math.max(requested.cpu, used?.cpu ?? 0) / total.cpu
  const usedMemory = (used?.memory ?? 0) > total.memory * BUSY_MEMORY_SHARE ? used!.memory : 0
  const memoryShare = Math.max(requested.memory, usedMemory) / total.memory
  const { podsByNode } = viewsOf(useSession())
  const hasOomKill = useDerived(
    () => derive([podsByNode], () => podsByNode.get().get(id)?.some(wasOomKilled)),
    [podsByNode, id],
  )
  const fuller = hasOomKill || memoryShare > cpuShare ? 'memory' : 'cpu'
  const percentOf = (amounts: PodMetricsUsage) =>
    Math.round((100 * amounts[fuller]) / (total[fuller] || 1))
  const meter = (kind: 'requested' | 'used', amounts: PodMetricsUsage) => (
    <span
      className="tabular-nums"
      title={`${usageText(fuller, amounts[fuller])} of ${usageText(fuller, total[fuller])} ${fuller} ${kind}`}
      data-testid="meter"
      data-meter={`${kind} ${fuller}`}
    >
      {percentOf(amounts)}% {kind}{' '}
    </span>
  )
  // A narrow card has room for one figure, so the one that explains the load comes first.
  const isBusy = used && used[fuller] > Math.max(requested[fuller], total[fuller] * BUSY_CPU_SHARE)
  return (
    <>
      <span className="flex flex-auto items-center gap-1.5">
        {LABELS[fuller]} {!podBlindSpot && <RequestBar shares={shares[fuller]} />}
      </span>
      {shares[fuller].isFull && <b className="text-amber">too full </b>}
      {isBusy && meter('used', used)}
      {!podBlindSpot && meter('requested', requested)}
      {used && !isBusy && meter('used', used)}
    </>
  )
}
