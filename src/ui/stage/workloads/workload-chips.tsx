import './workloads.css'
import { ArrowRight } from 'lucide-react'
import { memo, Suspense, useMemo } from 'react'
import { controllerOf } from '../../../api/object'
import { lazyWithRetry } from '../../base/lazy-with-retry'
import type { Rect } from '../../base/rect'
import { RevisionTag } from '../../marks/revision-tag'
import { ToneIcon, toneTextClass } from '../../marks/tone-icon'
import { derive } from '../../session/derive'
import { useValue } from '../../session/hooks'
import { useUi } from '../../session/ui-state'
import { Card } from '../cards/card'
import { Magnified } from '../cards/magnified'
import { ARROW_WIDTH, MORE_BUTTON } from '../layout/workload-row'
import { WAITING } from '../pods/pod-index'
import { useStageContext } from '../stage-context'
import { StageButton, StageItem } from '../stage-item'
import { subjectId } from '../surface/surface-geometry'
import type { Chain, Chip } from './workload-chains'

const AutoscalerChip = lazyWithRetry(() => import('../load/autoscaler-chip'))

/** The chips of the workload row, and the arrows from each owner to what it owns. */
export const WorkloadChips = memo(function WorkloadChips() {
  const { views, layout } = useStageContext()
  const chains = useValue(views.chains)
  const placeOf = (chip: Chip) => layout.chips.get(subjectId(chip.subject))
  const hidden = chains.filter(({ root }) => !placeOf(root))
  const last = chains.at(-1)
  return (
    <>
      {layout.moreChips && <MoreButton chains={hidden} rect={layout.moreChips} />}
      {chains.flatMap(({ autoscaler, root, owned }) => {
        const isFolded = owned.length > 0 && !owned.some(placeOf)
        return [...(autoscaler ? [autoscaler] : []), root, ...owned].map((chip) => {
          const place = placeOf(chip)
          return (
            place && (
              <Card key={subjectId(chip.subject)} rect={place.rect}>
                <Magnified rect={place.rect}>
                  {place.hasArrow && <Arrow />}
                  {chip.autoscalerKey ? (
                    <Suspense>
                      <AutoscalerChip subject={chip.subject} autoscalerKey={chip.autoscalerKey} />
                    </Suspense>
                  ) : (
                    <WorkloadChip chip={chip} isFolded={isFolded} />
                  )}
                </Magnified>
              </Card>
            )
          )
        })
      })}
      {last && <ArrowToPods owner={last.owned.at(-1) ?? last.root} />}
    </>
  )
})

function Arrow() {
  return (
    <span className="workload-arrow" style={{ width: ARROW_WIDTH }}>
      <ArrowRight size={14} aria-hidden />
    </span>
  )
}

/** The arrow from the last chip to the waiting area beside it, if it owns all pending pods. */
function ArrowToPods({ owner }: { readonly owner: Chip }) {
  const { views, layout } = useStageContext()
  const { podIndex } = views
  const source = useMemo(
    () =>
      derive([podIndex], () => {
        const pending = podIndex.get().locations.get(WAITING)?.pods
        return pending?.every(({ pod }) => controllerOf(pod)?.uid === owner.uid) ?? false
      }),
    [podIndex, owner.uid],
  )
  const isBeside = layout.chips.get(subjectId(owner.subject))?.rect.y === layout.waiting.y
  if (!useValue(source) || !isBeside) return null
  return (
    <Card rect={layout.waiting}>
      <Magnified rect={layout.waiting}>
        <Arrow />
      </Magnified>
    </Card>
  )
}

interface ChipProps {
  readonly chip: Chip
  /** True if the row has no room for the objects that this one owns. */
  readonly isFolded: boolean
}

const WorkloadChip = memo(function WorkloadChip({ chip, isFolded }: ChipProps) {
  const { subject, kind, name, shortName, tone, progress, revision } = chip
  return (
    <StageItem
      subject={subject}
      className="workload"
      aria-description={labelOf(chip)}
      title={labelOf(chip)}
      data-testid={subject.kind === 'deployment' ? 'deployment' : 'workload'}
      data-kind={kind}
      data-name={name}
      data-tone={tone}
      data-wanted={progress?.desired}
      data-ready={progress?.done}
    >
      <span className="workload-line">
        <span className={shortName ? 'workload-kind' : 'truncate'}>{kind}</span>
        {shortName && <b className="truncate">{shortName}</b>}
        {revision && <RevisionTag {...revision} />}
      </span>
      <span className={`workload-line ${toneTextClass[tone ?? 'grey']}`}>
        {tone && <ToneIcon tone={tone} size={12} />}
        <span className="truncate">{isFolded ? chip.foldedText : chip.text}</span>
      </span>
    </StageItem>
  )
})

function labelOf({ kind, name, foldedText }: Chip): string {
  return `${kind} ${name}, ${foldedText}`
}

/** The button whose menu lists the chains that don't fit, newest first. */
function MoreButton({ chains, rect }: { readonly chains: readonly Chain[]; readonly rect: Rect }) {
  const openMenu = useUi((state) => state.openMenu)
  const choices = chains.map(({ root }) => ({ subject: root.subject, label: labelOf(root) }))
  return (
    <Card rect={rect}>
      <Magnified rect={rect}>
        <StageButton
          id={MORE_BUTTON}
          className="workload nopan items-center text-muted"
          aria-haspopup="menu"
          aria-label={`${chains.length} more`}
          title="Show the other objects"
          data-testid="more-deployments"
          onClick={({ currentTarget }) => {
            const { left, bottom } = currentTarget.getBoundingClientRect()
            openMenu({ choices: choices.toReversed(), x: left, y: bottom, opener: currentTarget })
          }}
        >
          +{chains.length}
        </StageButton>
      </Magnified>
    </Card>
  )
}
