// The left column of the rows: what the user wants.
import { SOCKETS_MAX } from '../../kinds/workloads/sockets'
import './rows.css'
import { Fragment, memo, Suspense } from 'react'
import { formatCount } from '../../base/words'
import { useHue } from '../../kinds/workloads/hues'
import { KindIcon } from '../../marks/kind-icon'
import { ToneIcon } from '../../marks/tone-icon'
import { WorkloadMark } from '../../marks/workload-mark'
import { useValue } from '../../session/sources/hooks'
import { Card } from '../cards/card'
import { usePlacedDisks } from '../disks/placed-disks'
import { estimateWidth } from '../layout/sizes'
import { useCells, useStageContext } from '../stage-context'
import { StageItem } from '../stage-item'
import { SOCKET_PITCH_MIN, SocketRow } from '../workloads/socket-row'
import type { Chip } from '../workloads/workload-chains'
import { AutoscalerChip, chipAttributes, MoreButton } from '../workloads/workload-chips'
import type { PlacedRow } from './row'
import { freeSpan } from './row-cells'
import { chipsByRow, objectsWithoutRow } from './row-chips'
import { RowScroll } from './row-scroll'

/** The width of a card's icon, gaps and padding. It must match rows.css. */
const CARD_SPACING = 34
/** A card of this height has its kind above its name. */
const TWO_LINES_HEIGHT = 32

export function RowCards() {
  const stage = useStageContext()
  const { views, layout } = stage
  const chips = chipsByRow(useValue(views.chains))
  const cells = [...useCells().locations.values()].flatMap(({ cells }) => cells)
  const taken = [...cells, ...usePlacedDisks().values()].map(({ rect }) => rect)
  const others = objectsWithoutRow(stage)
  return (
    <>
      {others[0] && (
        <MoreButton choices={others} rect={layout.moreChips!}>
          +{formatCount(others.length, 'object')}
        </MoreButton>
      )}
      <RowScroll />
      {[...layout.rows!.shown.values()].map((row) => {
        const [chip, autoscaler] = chips.get(row.id) ?? []
        return (
          <Fragment key={row.id}>
            <Card rect={row.heading}>
              <p className="row-heading" data-noun="Namespace">
                Namespace <b>{row.namespace}</b>
              </p>
            </Card>
            {row.kind && (
              <Card rect={row.label}>
                {chip ? <WorkloadLabel chip={chip} row={row} /> : <Outline row={row} />}
                <WorkloadMark id={row.id} />
              </Card>
            )}
            {autoscaler?.autoscalerKey && (
              <Card rect={row.autoscaler}>
                <Suspense>
                  <AutoscalerChip
                    subject={autoscaler.subject}
                    autoscalerKey={autoscaler.autoscalerKey}
                    isBrief
                  />
                </Suspense>
              </Card>
            )}
            {(chip?.stuck || chip?.note) && (
              <Card
                rect={freeSpan(
                  row,
                  taken.filter(({ y }) => y === row.pods.y),
                )}
              >
                <p className="row-note" data-tone={chip.tone}>
                  ← {chip.stuck ?? chip.note.slice(2)}
                </p>
              </Card>
            )}
          </Fragment>
        )
      })}
    </>
  )
}

const WorkloadLabel = memo(function WorkloadLabel({ chip, row }: { chip: Chip; row: PlacedRow }) {
  const { kind, name, replicas, progress, tone } = chip
  const { width, height } = row.label
  const room = Math.max(3 * SOCKET_PITCH_MIN + 3, width - CARD_SPACING - estimateWidth(name))
  const hasSockets =
    replicas &&
    replicas.wanted > 0 &&
    replicas.wanted <= Math.min(SOCKETS_MAX, (room - 3) / SOCKET_PITCH_MIN)
  return (
    <StageItem
      {...chipAttributes(chip, useHue('workloads', chip.key))}
      className="workload row-label"
    >
      {!hasSockets && (tone === 'red' || tone === 'amber') ? (
        <ToneIcon tone={tone} size={14} />
      ) : (
        <KindIcon kind={kind} />
      )}
      <span className="mr-auto grid leading-3.5">
        {height >= TWO_LINES_HEIGHT && <span className="text-[11px]">{kind}</span>}
        <b className="truncate">{name}</b>
      </span>
      {hasSockets ? (
        <SocketRow replicas={replicas} width={room} height={Math.min(24, height - 1)} />
      ) : (
        progress && `${progress.done}/${progress.desired}`
      )}
    </StageItem>
  )
})

/** The label of a workload that is yet to be created, was deleted or is the system's, and of bare pods. */
function Outline({ row: { kind, name } }: { readonly row: PlacedRow }) {
  return (
    <p className="workload row-label row-outline" data-testid="workload" data-name={name}>
      <KindIcon kind={kind} />
      <span className="mr-auto truncate">{name}</span>
    </p>
  )
}
