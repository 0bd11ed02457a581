// What a workload's card has at every level of detail.
import { CircleX, Drama, TriangleAlert } from 'lucide-react'
import type { CSSProperties, ReactNode } from 'react'
import type { GraphNode } from '../../kinds/graph/graph'
import { useWorkloadQueue } from '../../kinds/load/bottlenecks'
import { WorkloadMark } from '../../marks/workload-mark'
import { StageGroup } from '../stage-item'
import { useCardAttributes } from './card-parts'
import { type MapTrouble, TROUBLE_WORDS } from './trouble'

const TROUBLES = {
  down: { Icon: CircleX, title: 'No pod of this workload can serve requests.' },
  suffering: { Icon: TriangleAlert, title: 'A required call of this workload fails.' },
  unresolved: { Icon: TriangleAlert, title: 'DNS returned no address for a name that it called.' },
}

interface Props {
  readonly node: GraphNode
  readonly label: string
  readonly trouble: MapTrouble | undefined
  /** Whether `children` shows a pod. For a bare Pod, that element is then the selectable one, and the card isn't. */
  readonly hasPodItem: boolean
  /** Whether a failure such as “Down” is shown as a badge on the card's edge, because the card has no room for it. */
  readonly hasBadge?: boolean
  readonly className?: string
  readonly children: ReactNode
}

export function WorkloadFrame(frame: Props) {
  const { node, label, trouble, hasPodItem, hasBadge, className, children } = frame
  const { subject, ...attributes } = useCardAttributes(node)
  const queue = useWorkloadQueue(node.id)
  const props = {
    ...attributes,
    className: `card app-card ${className ?? ''}`,
    'data-trouble': queue?.isBottleneck ? 'overloaded' : trouble,
  }
  return (
    <>
      {subject.kind === 'pod' && hasPodItem ? (
        <div {...props}>{children}</div>
      ) : (
        <StageGroup {...props} subject={subject} aria-label={label}>
          {children}
        </StageGroup>
      )}
      {trouble && !queue && hasBadge ? (
        <TroubleBadge trouble={trouble} />
      ) : (
        <WorkloadMark id={node.id} />
      )}
    </>
  )
}

function TroubleBadge({ trouble }: { readonly trouble: MapTrouble }) {
  const { Icon, title } = TROUBLES[trouble]
  return (
    <span className="chip app-trouble" data-trouble={trouble} title={title}>
      <Icon size={12} strokeWidth={2.75} aria-hidden />
      {TROUBLE_WORDS[trouble]}
    </span>
  )
}

export function StandInMark({ style }: { readonly style?: CSSProperties }) {
  return (
    <span
      className="app-stand-in"
      style={style}
      role="img"
      aria-label="Stand-in"
      title="A stand-in runs in place of this workload's program."
    >
      <Drama size={13} aria-hidden />
    </span>
  )
}
