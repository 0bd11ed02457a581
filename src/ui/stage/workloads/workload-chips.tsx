import './workloads.css'
import { ArrowRight } from 'lucide-react'
import { memo, Suspense } from 'react'
import { lazyComponent } from '../../base/lazy-component'
import type { Rect } from '../../base/rect'
import { useHue } from '../../kinds/workloads/hues'
import { KindIcon } from '../../marks/kind-icon'
import { RevisionTag } from '../../marks/revision-tag'
import { ToneIcon } from '../../marks/tone-icon'
import { WeakSpot } from '../../marks/weak-spot'
import { usePage } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import { openMenu } from '../../session/view/ui-state'
import { Card } from '../cards/card'
import { ARROW_WIDTH, MORE_BUTTON } from '../layout/workload-row'
import { useStageContext } from '../stage-context'
import { StageButton, StageItem } from '../stage-item'
import { subjectId } from '../surface/surface-geometry'
import type { Chain, Chip } from './workload-chains'

const AutoscalerChip = lazyComponent(() => import('../load/autoscaler-chip'))

/** The chips of the workload row, and the arrows from each owner to what it owns. */
export const WorkloadChips = memo(function WorkloadChips() {
  const { views, layout } = useStageContext()
  const chains = useValue(views.chains)
  const placeOf = (chip: Chip) => layout.chips.get(subjectId(chip.subject))
  const hidden = chains.filter(({ root }) => !placeOf(root))
  return (
    <>
      {layout.moreChips && <MoreButton chains={hidden} rect={layout.moreChips} />}
      {chains.flatMap(({ autoscaler, root, owned }) => {
        const textOfRoot = rootText(root, owned, owned.some(placeOf))
        return [...(autoscaler ? [autoscaler] : []), root, ...owned].map((chip) => {
          const place = placeOf(chip)
          return (
            place && (
              <Card key={subjectId(chip.subject)} rect={place.rect} isMagnified>
                {place.hasArrow && <Arrow />}
                {chip.autoscalerKey ? (
                  <Suspense>
                    <AutoscalerChip
                      subject={chip.subject}
                      autoscalerKey={chip.autoscalerKey}
                      isBrief={place.isBrief}
                    />
                  </Suspense>
                ) : (
                  <WorkloadChip
                    chip={chip}
                    isBrief={place.isBrief}
                    rootText={chip === root ? textOfRoot : undefined}
                  />
                )}
                {chip === root && <WeakSpot id={`${root.kind} ${root.key}`} />}
              </Card>
            )
          )
        })
      })}
    </>
  )
})

function Arrow() {
  return (
    <span className="workload-arrow" style={{ width: ARROW_WIDTH }}>
      <ArrowRight size={12} aria-hidden />
    </span>
  )
}

/** A Deployment leaves the counts to its ReplicaSets' chips. Without them, it shows its rollout. */
function rootText(root: Chip, owned: readonly Chip[], showsOwned: boolean): string {
  if (root.kind !== 'Deployment') return root.briefText
  if (showsOwned) return `wants ${root.progress?.desired}${root.note}`
  const [from, to] = [owned[0]?.revision, owned.at(-1)?.revision]
  return from && to ? `${from.text} → ${to.text}${root.note}` : root.briefText
}

interface ChipProps {
  readonly chip: Chip
  readonly isBrief: boolean
  /** The state to show. Undefined for an owned object. */
  readonly rootText: string | undefined
}

const WorkloadChip = memo(function WorkloadChip({ chip, isBrief, rootText }: ChipProps) {
  const { subject, kind, name, shortName, tone, progress, revision } = chip
  const hue = useHue('workloads', chip.key)
  const isCalm = tone === undefined || tone === 'green' || tone === 'grey'
  return (
    <StageItem
      subject={subject}
      className="workload"
      aria-description={labelOf(chip)}
      title={labelOf(chip)}
      data-testid={subject.kind === 'deployment' ? 'deployment' : 'workload'}
      data-object={`${kind}/${name}`}
      data-hue={progress || kind === 'CronJob' ? hue : 0}
      data-kind={kind}
      data-name={name}
      data-tone={tone}
      data-wanted={progress?.desired}
      data-ready={progress?.done}
    >
      {revision ? (
        <RevisionTag {...revision} />
      ) : isCalm ? (
        <KindIcon kind={kind} />
      ) : (
        <ToneIcon tone={tone} size={14} />
      )}
      {!isBrief && <span>{kind}</span>}
      {shortName && (rootText !== undefined || !isBrief) && <b className="truncate">{shortName}</b>}
      <span className="truncate">{rootText ?? (isBrief ? chip.briefText : chip.text)}</span>
    </StageItem>
  )
})

function labelOf({ kind, name, text }: Chip): string {
  return `${kind} ${name}, ${text}`
}

/** The button whose menu lists the chains that don't fit, newest first. */
function MoreButton({ chains, rect }: { readonly chains: readonly Chain[]; readonly rect: Rect }) {
  const page = usePage()
  const choices = chains.map(({ root }) => ({ subject: root.subject, label: labelOf(root) }))
  return (
    <Card rect={rect} isMagnified>
      <StageButton
        id={MORE_BUTTON}
        className="workload nopan"
        aria-haspopup="menu"
        aria-label={`${chains.length} more`}
        title="Show the other objects"
        data-testid="more-deployments"
        onClick={({ currentTarget }) => {
          const { left, bottom } = currentTarget.getBoundingClientRect()
          openMenu(page, {
            choices: choices.toReversed(),
            x: left,
            y: bottom,
            opener: currentTarget,
          })
        }}
      >
        +{chains.length}
      </StageButton>
    </Card>
  )
}
