import './stack.css'
import { memo } from 'react'
import { usePointedAt } from '../../session/view/pointed-at'
import type { Cell } from '../pods/cell-allocator'
import { StageButton } from '../stage-item'
import { placedAt } from '../surface/placement'
import { subjectId } from '../surface/surface-geometry'
import { countPodsByState, formatStateCounts } from './stack-counts'
import { StackDetail } from './stack-detail'
import { StackLabel } from './stack-label'
import { stackRevision } from './stack-revision'
import { useStackProps } from './stack-state'

interface Props {
  readonly cell: Cell
  readonly detail: number
  /** True if the stage shows the name of the pods' workload elsewhere, so that the cell can omit it. */
  readonly isOwnerKnown: boolean
}

/**
 * The cell of a stack: several pods shown as a count, colored by the most severe state. Clicking it
 * lists the pods.
 */
export const StackCell = memo(function StackCell({ cell, detail, isOwnerKnown }: Props) {
  const { pods, name = '' } = cell
  const counts = countPodsByState(cell)
  const worst = counts[0]!.state
  const revision = stackRevision(cell)?.text
  const ownerText = [name || 'several owners', revision].filter((part) => part).join(' ')
  const title = `${[name || 'Other pods', revision].filter((part) => part).join(' ')}: ${formatStateCounts(counts)}`
  const isStillRunning = pods.every(({ view }) => view.stillRuns)
  const props = useStackProps(cell)
  const listedCount = usePointedAt(
    ({ listed }) => pods.filter(({ key }) => listed.has(subjectId({ kind: 'pod', key }))).length,
  )
  return (
    <StageButton
      {...props}
      aria-description={`${pods.length} pods of ${ownerText}: ${formatStateCounts(counts)}`}
      title={`${title}\nClick to show all`}
      data-testid="stack"
      data-noun="pod"
      data-name={name}
      data-count={pods.length}
      data-listed={listedCount === pods.length ? '' : listedCount > 0 ? 'some' : undefined}
      data-state={worst}
      data-look={isStillRunning ? 'still-runs' : worst}
      data-hue={name ? pods[0]!.hue : 0}
      data-size={cell.size}
      data-revision={revision}
      data-detail={detail > 1 || undefined}
      data-dim={!pods.some(({ matchesFilter }) => matchesFilter) || undefined}
      className="placed pod-cell pod-stack"
      style={placedAt(cell.rect, cell.scale)}
    >
      {detail > 1 ? (
        <StackDetail cell={cell} counts={counts} maxFactor={detail} />
      ) : (
        <StackLabel cell={cell} counts={counts} isOwnerKnown={isOwnerKnown} />
      )}
    </StageButton>
  )
})
