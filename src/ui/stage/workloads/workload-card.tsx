import './workloads.css'
import { memo, Suspense } from 'react'
import { splitKey } from '#engine/api/object'
import { lazyComponent } from '../../base/loading/lazy-component'
import type { Rect } from '../../base/rect'
import { firstFitting, fitText, pixelWidth, shorten } from '../../base/text-width'
import { useNamespacePrefix } from '../../kinds/objects/name-index'
import { useHue } from '../../kinds/workloads/hues'
import { Card } from '../cards/card'
import { useStageContext } from '../stage-context'
import { StageGroup, StageItem } from '../stage-item'
import { formOf, shownOwned } from './card-form'
import { SocketRow } from './socket-row'
import { Stepper, useCounts } from './stepper'
import { useWorkloadStatus } from './use-workload-status'
import type { Chip, WorkloadChain } from './workload-chains'
import { labelOf } from './workload-chains'

const AutoscalerChip = lazyComponent(() => import('../load/autoscaler-chip'))

/** These must match workloads.css. */
const PADDING = 20
const GAP = 6
const TUCKED_CUBE = 17
const STEPPER_WIDTH = 84
const AUTOSCALER_WIDTH = { brief: 30, wide: 150 }

interface Props {
  readonly chain: WorkloadChain
  readonly rect: Rect
}

/** The card of a workload or another object: its kind and name, an icon for each pod, a status, and scaling buttons. */
export const WorkloadCard = memo(function WorkloadCard({ chain, rect }: Props) {
  const { root, autoscaler } = chain
  const { layout } = useStageContext()
  const hue = useHue('workloads', root.key)
  const prefix = useNamespacePrefix(
    layout.rows ? undefined : splitKey(root.key).namespace,
    root.name,
  )
  const [count] = useCounts(root.subject)
  const status = useWorkloadStatus(root)
  const [width, height] = [rect.width / layout.magnification, rect.height / layout.magnification]
  const form = formOf({ width, height })
  const owned = shownOwned(chain, { width, height })
  const isStacked = form === 'full' || form === 'stacked'
  const hasControl = isStacked || form === 'wide'
  const hasStepper = hasControl && !autoscaler && count?.field === 'replicas'

  // The room beside the name goes first to the − and + buttons or the autoscaler, and the rest to the pods' icons.
  const nameFont = { size: hasControl ? 15 : 13, weight: 620 }
  const autoscalerWidth = autoscaler ? AUTOSCALER_WIDTH[form === 'wide' ? 'wide' : 'brief'] : 0
  const control = isStacked ? 0 : hasStepper ? STEPPER_WIDTH : autoscalerWidth
  const room = width - PADDING - (control && control + GAP)
  const name = shorten(prefix + root.shortName, room, nameFont)
  const nameWidth = pixelWidth(name, nameFont)
  const besideName = room - nameWidth - GAP
  const statusRoom = form === 'line' ? besideName : room
  const statusText = status && (status.tone ? fitText : firstFitting)(status.texts, statusRoom)
  const hasCaption = form !== 'line' && !(form === 'two-lines' && owned[0])
  const caption = !hasCaption ? '' : (form !== 'full' && statusText) || shorten(root.kind, room)
  const textWidth = Math.max(nameWidth, pixelWidth(caption))
  const besideText = form === 'line' && statusText ? 0 : room - textWidth - GAP
  const isTucked =
    form === 'two-lines' &&
    hasCaption &&
    !autoscaler &&
    besideText < (root.replicas?.wanted ?? 0) * TUCKED_CUBE
  const bodyWidth = isStacked ? room : isTucked ? besideName : besideText
  const cube = isTucked
    ? TUCKED_CUBE
    : form === 'full' || form === 'wide'
      ? 28
      : Math.min(21, height - 3)
  const statusLine = (
    <span className="workload-status" data-tone={status?.tone} data-testid={status?.testId}>
      {statusText}
    </span>
  )
  return (
    <Card rect={rect} isMagnified>
      <StageGroup
        {...chipAttributes(root, hue)}
        aria-label={[labelOf(root), status?.tone && status.texts[0]].filter(Boolean).join('. ')}
        className="card workload"
        data-form={form}
        data-tucked={isTucked || undefined}
      >
        <span className="workload-title">
          {caption &&
            (caption === statusText ? (
              statusLine
            ) : (
              <span className="workload-kind">{caption}</span>
            ))}{' '}
          <b>{name}</b>
        </span>{' '}
        {owned[0] ? (
          <span className="workload-owned">
            {owned.map((chip) => (
              <OwnedLine key={chip.key} chip={chip} width={bodyWidth} />
            ))}
          </span>
        ) : (
          root.replicas && <SocketRow replicas={root.replicas} width={bodyWidth} height={cube} />
        )}
        {statusText && (form === 'full' || form === 'line') && statusLine}
        {hasStepper && (
          <Stepper subject={root.subject} count={count} isOnCard>
            <span className="sr-only">wants </span>
            <span className="font-semibold">{root.replicas?.wanted}</span>
          </Stepper>
        )}
        {autoscaler?.autoscalerKey && (
          <Suspense>
            <AutoscalerChip
              subject={autoscaler.subject}
              autoscalerKey={autoscaler.autoscalerKey}
              width={isStacked ? room : autoscalerWidth}
            />
          </Suspense>
        )}
      </StageGroup>
    </Card>
  )
})

/** The height of a line for an owned object, and the width of a revision's label. */
const OWNED_LINE = 17
const OWNED_LABEL_WIDTH = 40

function OwnedLine({ chip, width }: { readonly chip: Chip; readonly width: number }) {
  const { replicas, revision, kind } = chip
  const label = revision?.text ?? (replicas ? kind : `${kind} ${chip.shortName}`)
  const labelWidth = revision ? OWNED_LABEL_WIDTH : pixelWidth(label) + GAP
  const { 'data-hue': _, ...attributes } = chipAttributes(chip, 0)
  return (
    <StageItem
      {...attributes}
      aria-description={labelOf(chip)}
      className="stage-part workload-part"
    >
      {replicas ? (
        <>
          <span style={{ width: labelWidth }}>{label}</span>
          <SocketRow replicas={replicas} width={width - labelWidth} height={OWNED_LINE} />
        </>
      ) : (
        fitText(
          [`${label}: ${chip.briefText}`, `${kind}: ${chip.briefText}`, chip.briefText],
          width,
        )
      )}
    </StageItem>
  )
}

function chipAttributes(chip: Chip, hue: number) {
  const { subject, kind, name, progress, stuck } = chip
  return {
    subject,
    title: stuck && !chip.text.includes(stuck) ? `${labelOf(chip)}: ${stuck}` : labelOf(chip),
    'data-testid': subject.kind === 'deployment' ? 'deployment' : 'workload',
    'data-object': `${kind}/${name}`,
    'data-hue': progress || kind === 'CronJob' ? hue : 0,
    'data-kind': kind,
    'data-name': name,
    'data-tone': chip.tone,
    'data-wanted': progress?.desired,
    'data-ready': progress?.done,
  }
}
