import '../pods/pod-cell.css'
import { memo } from 'react'
import type { Rect } from '../../base/rect'
import { shortMachineName } from '../../kinds/machine/names'
import { nameParts } from '../../kinds/pod/names'
import { CountdownRing } from '../../marks/countdown'
import { PodIcon, podToneClass } from '../../marks/pod-icon'
import { availableNameWidth, CELL_METRICS, PodName } from '../../marks/pod-name'
import { RevisionTag } from '../../marks/revision-tag'
import { useValue } from '../../session/hooks'
import { useSession } from '../../session/session'
import { usePodView } from '../pods/pod-hooks'
import { revisionMarks, templateOf } from '../pods/pod-revisions'
import { StageItem } from '../stage-item'
import { sameRect } from '../surface/culling'

interface Props {
  readonly podKey: string
  readonly rect: Rect
}

/**
 * A single pod in the ownership and traffic arrangements, styled like a pod cell in the machines
 * arrangement.
 */
export const PodChip = memo(function PodChip({ podKey, rect }: Props) {
  const found = usePodView(podKey)
  const marks = useValue(revisionMarks(useSession()))
  if (!found) return null
  const { pod, view } = found
  const { head, tail } = nameParts(pod)
  const node = pod.spec?.nodeName ?? ''
  // The pods of a DaemonSet differ only by node, so show the node's name as the suffix.
  const end = tail === '' && head !== pod.metadata.name ? `·${shortMachineName(node)}` : tail
  const { name, namespace } = pod.metadata
  const ring = view.countdown !== undefined
  const revision = marks.get(templateOf(pod))
  const beside = { ring, restarts: view.restarts, revision: revision !== undefined }
  const nameWidth = availableNameWidth(CELL_METRICS.slim, rect.width, beside)
  return (
    <StageItem
      subject={{ kind: 'pod', key: podKey }}
      aria-description={`Pod ${name}, ${view.word}${node ? `, on ${node}` : ''}`}
      title={`${namespace}/${name}${node ? ` on ${node}` : ''}\n${view.word}: ${view.sentence}`}
      data-testid="pod"
      data-name={name}
      data-namespace={namespace}
      data-state={view.state}
      data-word={view.word}
      data-ready={view.state === 'ready'}
      data-node={node}
      data-revision={revision?.text}
      className={`pod-cell ${podToneClass[view.state]}`}
      style={{
        transform: `translate(${rect.x}px, ${rect.y}px)`,
        width: rect.width,
        height: rect.height,
      }}
    >
      {view.countdown ? (
        <CountdownRing view={view} countdown={view.countdown} />
      ) : (
        <PodIcon view={view} />
      )}
      {revision && <RevisionTag {...revision} />}
      <PodName head={head} tail={end} maxWidth={nameWidth} metrics={CELL_METRICS.slim} />
      {view.restarts > 0 && (
        <span className="pod-restarts" title={`${view.restarts} restarts`}>
          {view.restarts}
        </span>
      )}
    </StageItem>
  )
}, sameProps)

function sameProps(a: Props, b: Props): boolean {
  return a.podKey === b.podKey && sameRect(a.rect, b.rect)
}
