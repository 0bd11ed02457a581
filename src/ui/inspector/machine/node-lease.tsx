import { quorumOf } from '#engine/lab/quorum'
import { clockText, durationText, microsOf } from '../../base/time'
import { readyStatusOf } from '../../kinds/machine/state'
import { Explanation } from '../../marks/explanation'
import { TimeRing } from '../../marks/time-ring'
import { useCountdown } from '../../marks/timer-hooks'
import { useCapability } from '../../session/capabilities'
import { subjectOfPath } from '../../session/objects/object-path'
import { useSession } from '../../session/owners/contexts'
import { useLab, useObject } from '../../session/sources/hooks'
import { Section, SubjectLink } from '../parts'
import { useEpoch, useNow } from '../use-now'

interface Props {
  readonly id: string
  /** When the Node becomes NotReady. Undefined if no controller is counting its grace period. */
  readonly deadline: number | undefined
}

/**
 * The node heartbeat: when the kubelet last renewed its Lease, and when the Node becomes NotReady
 * without another renewal.
 */
export function NodeLease({ id, deadline }: Props) {
  const { cluster } = useSession()
  const lease = useObject(cluster.leases, `kube-node-lease/${id}`)
  const node = useObject(cluster.nodes, id)
  const isReady = readyStatusOf(node) === 'True'
  const epochMs = useEpoch()
  const now = useNow()
  const left = useCountdown(deadline)
  const isWriting = useLab((state) => {
    return !state || quorumOf(state).holds
  }, [])
  // The grace period is a flag of the controller manager, which no API reports.
  const hasDeadline = useCapability('xray')
  const renewed = microsOf(lease?.spec?.renewTime, epochMs)
  if (renewed === undefined || !node) return null
  const path = `/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/${id}`
  const isCountingDown = isReady && isWriting && deadline !== undefined
  return (
    <Section title="Heartbeat">
      <p className="flex gap-1.5 text-[13px] tabular-nums" data-testid="lease">
        <span className="mt-0.5" hidden={!hasDeadline}>
          <Explanation>
            <TimeRing part={isCountingDown ? (deadline - now) / (deadline - renewed) : 0} />
          </Explanation>
        </span>
        <span>
          Its <SubjectLink subject={subjectOfPath(path)}>lease</SubjectLink> was renewed{' '}
          {durationText(now - renewed)} ago, at {clockText(renewed, 0)}.{' '}
          {hasDeadline && (
            <Explanation>
              {!isWriting &&
                "Without an etcd quorum, it can't be renewed and the Node's status can't change."}
              {isWriting && !isReady && 'The Node is NotReady. See its conditions.'}
              {isCountingDown &&
                `Without a renewal, the Node becomes NotReady ${left ? `in ${left}` : 'any moment now'}.`}
            </Explanation>
          )}
        </span>
      </p>
    </Section>
  )
}
