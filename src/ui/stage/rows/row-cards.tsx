// The left column of the row layout, with a card for each workload's desired state.

import './rows.css'
import { Suspense } from 'react'
import { lazyComponent } from '../../base/loading/lazy-component'
import type { Rect } from '../../base/rect'
import { fitText } from '../../base/text-width'
import { useValue } from '../../session/sources/hooks'
import { Card } from '../cards/card'
import { WAITING } from '../pods/pod-index'
import { useCells, useStageContext } from '../stage-context'
import { WorkloadCard } from '../workloads/workload-card'
import { MoreButton } from '../workloads/workload-cards'
import type { PlacedRow } from './row'
import { shareLabel } from './row'
import { chainsByRow, objectsWithoutRow } from './row-chips'
import { RowScroll } from './row-scroll'

const FrameCards = lazyComponent(() => import('./frame-cards'))

export function RowCards() {
  const stage = useStageContext()
  const { views, layout } = stage
  const chains = chainsByRow(useValue(views.chains))
  const { shown, frames, rowOf } = layout.rows!
  const waiting = useCells().locations.get(WAITING)?.cells
  const hasPending = ({ id }: PlacedRow) => waiting?.some(({ pods }) => rowOf(pods[0]!.pod) === id)
  useValue(views.disks)
  const others = objectsWithoutRow(stage)
  return (
    <>
      {others[0] && <MoreButton choices={others} rect={layout.moreChips!} />}
      <RowScroll />
      <Suspense>{frames.size > 0 && <FrameCards />}</Suspense>
      {[...shown.values()].map((row) => {
        const chain = chains.get(row.id)
        const rect = hasPending(row) ? shareLabel(row).label : row.label
        if (chain) return <WorkloadCard key={row.id} chain={chain} rect={rect} />
        return row.kind && <Outline key={row.id} row={row} rect={rect} />
      })}
    </>
  )
}

const OUTLINE_PADDING = 20

/** A name-only card for a row without a workload's card: a planned, deleted or system workload, or bare pods. */
function Outline({ row: { kind, name }, rect }: { readonly row: PlacedRow; readonly rect: Rect }) {
  const forms = [name, name.replace(/-controller$/, '')]
  return (
    <Card rect={rect}>
      <p
        className="card workload row-outline"
        title={`${kind} ${name}`}
        data-testid="workload"
        data-name={name}
      >
        {fitText(forms, rect.width - OUTLINE_PADDING)}
      </p>
    </Card>
  )
}
