import './disks.css'
import { HardDrive, Network } from 'lucide-react'
import { memo } from 'react'
import { countdownText } from '#engine/lab/explanations/caption'
import { objectMatcher } from '../../kinds/cluster/matcher'
import type { DiskItem } from '../../kinds/storage/disks'
import { diskMismatch } from '../../kinds/storage/mismatch'
import { ToneIcon, toneTextClass } from '../../marks/tone-icon'
import { subjectOfPath } from '../../session/objects/object-path'
import { usePage, useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useDerived } from '../../session/sources/hooks'
import { hidesExplanations, spoilersOf, spoilersStore } from '../../session/teaching/spoilers'
import { filterStore } from '../../session/view/filter-state'
import { openMenu, uiStore } from '../../session/view/ui-state'
import { Card } from '../cards/card'
import type { MountedParts } from '../cards/mounted-parts'
import type { PlacedDisk } from '../layout/disk-row'
import { useStageContext } from '../stage-context'
import { StageButton, StageItem } from '../stage-item'
import { usePlacedDisks } from './placed-disks'

/** The most disks that a button's menu lists. The table Disks has them all. */
const CHOICES_MAX = 30
/** A lower card has its name and its state in one line. */
const TWO_LINES = 36

/** The cards of the disks of the workers that are rendered, and of the disks that belong to no single worker. */
export function DiskCards({ mounted }: { readonly mounted: MountedParts }) {
  // A stable order keeps each element in place, so that a disk slides to its next worker.
  const cards = [...usePlacedDisks()].sort(([a], [b]) => (a < b ? -1 : 1))
  return cards.map(([id, card]) => {
    if (card.worker && !mounted.has(card.worker)) return null
    const isFlat = card.worker && card.rect.height < TWO_LINES
    return (
      <Card key={id} rect={card.rect} isMagnified={!card.worker}>
        <div className="h-full" data-flat={isFlat || undefined}>
          {card.button ? (
            <MoreDisks card={card} id={card.button} />
          ) : (
            <DiskCard disk={card.disks[0]!} isBelowWorker={card.worker !== undefined} />
          )}
        </div>
      </Card>
    )
  })
}

function labelOf({ object, name, size, brief, node }: DiskItem): string {
  const kind = object.kind === 'PersistentVolume' ? 'Volume' : 'Claim'
  const place = node && !brief.includes(node) ? `, on ${node}` : ''
  return `${kind} ${name}, ${size}, ${brief}${place}`
}

/** Shortens a disk's state for a narrow card: `db-0` for `Used by db-0`, `Stuck` for `Stuck on worker-1`. */
function shorten(brief: string): string {
  return brief.replace(/^Used by |(?<=^Stuck) on .*|, .*/, '')
}

/** Returns the parts of a disk's card that depend on the machines and the time. */
function useLabFacts(disk: DiskItem) {
  const page = usePage()
  const { lab } = useSession()
  return useDerived(
    () =>
      derive([lab, spoilersStore(page)], () => {
        if (hidesExplanations(spoilersOf(page))) return {}
        const state = lab.get()
        const left = (disk.forcedDetachAt ?? 0) - (state?.time ?? 0)
        const countdown = left > 0 ? countdownText(left) : undefined
        return { countdown, mismatch: state && diskMismatch(disk, state) }
      }),
    [lab, disk],
  )
}

interface Props {
  readonly disk: DiskItem
  readonly isBelowWorker: boolean
}

const DiskCard = memo(function DiskCard({ disk, isBelowWorker }: Props) {
  const { object, path, name, size, brief, node, isAttached, pods } = disk
  const sentence = spoilersStore.use(hidesExplanations) ? brief : disk.sentence
  const { countdown, mismatch } = useLabFacts(disk)
  const matchesFilter = filterStore.use((filter) =>
    objectMatcher(filter)(object, object.kind ?? ''),
  )
  const isOfSelectedPod = uiStore.use(
    ({ selection }) => selection?.kind === 'pod' && pods.includes(selection.key),
  )
  const text = mismatch?.brief ?? (countdown ? `Forced detach in ${countdown}` : brief)
  const tone = mismatch ? 'amber' : disk.tone
  const isShared = !node && tone === 'green'
  const [isIcon, isCalm] = [!!useStageContext().layout.rows, tone === 'green']
  const Icon = isShared ? Network : HardDrive
  return (
    <StageItem
      subject={subjectOfPath(path)}
      className="disk"
      aria-description={mismatch ? `${labelOf(disk)}. ${mismatch.actual}` : labelOf(disk)}
      title={`${object.kind} ${object.metadata.name}\n${mismatch?.actual ?? sentence}`}
      data-testid="disk"
      data-object={`${object.kind}/${object.metadata.name}`}
      data-name={name}
      data-node={node ?? ''}
      data-tone={tone}
      data-attached={isShared || isAttached === true}
      data-cable={isBelowWorker || undefined}
      data-related={isOfSelectedPod || undefined}
      data-dim={!matchesFilter || undefined}
    >
      {isIcon ? (
        <>
          <Icon size={isCalm ? 14 : 11} aria-hidden />
          {!isCalm && <ToneIcon tone={tone} size={11} />}
        </>
      ) : (
        <>
          <span className="disk-line">
            <Icon size="1.15em" aria-hidden className="disk-medium shrink-0" />
            <b className="truncate">{name}</b>
            <span className="disk-wide ml-auto text-muted">{size}</span>
          </span>
          <span className={`disk-line ${toneTextClass[tone]}`}>
            <ToneIcon tone={tone} size={12} />
            <span className="disk-wide truncate">{text}</span>
            <span className="disk-narrow truncate">
              {countdown && <span className="disk-medium">Detach in </span>}
              {countdown ?? shorten(text)}
            </span>
          </span>
        </>
      )}
    </StageItem>
  )
})

/** The button whose menu lists the disks that don't fit. Its icon shows the worst state among them. */
function MoreDisks({ card, id }: { readonly card: PlacedDisk; readonly id: string }) {
  const page = usePage()
  const { disks, worker } = card
  const { tone } = disks[0]!
  return (
    <StageButton
      id={id}
      className="disk nopan items-center"
      aria-haspopup="menu"
      aria-label={`${disks.length} more ${disks.length === 1 ? 'disk' : 'disks'}${worker ? ` on ${worker}` : ''}`}
      title="Show the other disks"
      data-testid="more-disks"
      data-tone={tone}
      data-attached={worker !== undefined}
      data-cable={worker !== undefined || undefined}
      onClick={({ currentTarget }) => {
        const { left, bottom } = currentTarget.getBoundingClientRect()
        const choices = disks.slice(0, CHOICES_MAX).map((disk) => ({
          subject: subjectOfPath(disk.path),
          label: labelOf(disk),
        }))
        openMenu(page, { choices, x: left, y: bottom, opener: currentTarget })
      }}
    >
      <span>+{disks.length}</span>
      <ToneIcon tone={tone} size={12} />
    </StageButton>
  )
}
