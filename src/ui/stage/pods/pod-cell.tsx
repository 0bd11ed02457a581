import './pod-cell.css'
import '../load/load.css'
import { Gauge } from 'lucide-react'
import { type CSSProperties, memo } from 'react'
import { widthOf } from '../../base/text-width'
import { formatCount } from '../../base/words'
import type { LabTimer } from '../../kinds/kind'
import { leadingUse, type PodUse, podUseOf } from '../../kinds/load/usage'
import { shortImages, shortName } from '../../kinds/pod/names'
import { podToneClass } from '../../marks/pod-icon'
import { availableNameWidth, cellMetrics, PodName, STATUS_FONT } from '../../marks/pod-name'
import { RevisionTag } from '../../marks/revision-tag'
import { SpriteIcon } from '../../marks/sprite-icon'
import { UsageBar } from '../../marks/usage-bar'
import type { Sample } from '../../session/metrics-query'
import type { Subject } from '../../session/ui-state'
import { usageLines, usageTitle } from '../load/pod-usage'
import { useStageContext } from '../stage-context'
import { StageItem } from '../stage-item'
import type { Cell } from './cell-allocator'
import { Detail } from './detail'
import { PodDetail, podDetailLines } from './pod-detail'
import type { StagePod } from './pod-index'
import { PodStatusIcon } from './pod-status-icon'

interface Props {
  readonly cell: Cell
  /**
   * The detail factor: how many times smaller the content is drawn, so that more fits. 1 below the
   * detail zoom level.
   */
  readonly detail: number
  /**
   * The cell's CSS `grid-area`. If undefined, the cell is positioned with a transform, and its
   * moves are animated.
   */
  readonly area?: string
  /** The pod's next deadline from the lab, used if the API shows no countdown. */
  readonly timer?: LabTimer
  /** The pod's latest metrics. Undefined if there are none, or if the stage has too many pods. */
  readonly sample?: Sample
}

/**
 * Returns the subject that a pod cell selects. Strips the `@machine` suffix from the key of a pod
 * that exists only on a machine.
 */
export function podSubject(key: string): Subject {
  const end = key.indexOf('@')
  return { kind: 'pod', key: end < 0 ? key : key.slice(0, end) }
}

export function podTitle({ pod: { metadata }, view }: StagePod): string {
  return `${metadata.namespace}/${metadata.name}\n${view.word}: ${view.sentence}`
}

/**
 * The cell of a single pod. The DOM element is reused when the pod is bound, so that it slides from
 * the waiting area to its node.
 */
export const PodCell = memo(function PodCell({ cell, detail, area, timer, sample }: Props) {
  const entry = cell.pods[0]!
  const { pod, view, matchesFilter, mismatch } = entry
  const node = pod.spec?.nodeName ?? ''
  const { size } = cell
  const use = podUseOf(pod, sample)
  const leading = use && leadingUse(use)
  const waitsFor = view.waitsFor ? `, ${view.waitsFor}` : ''
  const throttled = use?.isThrottled ? ', throttled' : ''
  return (
    <StageItem
      subject={podSubject(entry.key)}
      aria-description={`Pod ${pod.metadata.name}, ${view.word}${throttled}${waitsFor}${node ? `, on ${node}` : ''}`}
      title={podTitle(entry) + usageTitle(use)}
      data-testid="pod"
      data-name={pod.metadata.name}
      data-namespace={pod.metadata.namespace}
      data-state={view.state}
      data-word={view.word}
      data-ready={view.state === 'ready'}
      data-node={node}
      data-size={size}
      data-revision={entry.revision?.text}
      data-detail={detail > 1 || undefined}
      data-dim={!matchesFilter || undefined}
      data-throttled={use?.isThrottled || undefined}
      data-blocked={view.isBlocked || undefined}
      data-truth={mismatch}
      className={`pod-cell ${podToneClass[view.state]}${leading ? ' has-usage' : ''}`}
      style={cellStyle(cell, area)}
    >
      {detail > 1 ? (
        <Detail maxFactor={detail} available={cell.rect} lines={podDetailLines(entry)}>
          <PodDetail entry={entry} />
        </Detail>
      ) : (
        <PodLabel entry={entry} timer={timer} cell={cell} use={use} />
      )}
      {leading && <UsageBar use={leading} />}
    </StageItem>
  )
}, sameProps)

interface LabelProps {
  readonly entry: StagePod
  readonly timer?: LabTimer
  readonly cell: Cell
  readonly use: PodUse | undefined
}

export function cellStyle({ rect, scale }: Cell, area?: string): CSSProperties {
  if (area) return { gridArea: area }
  const scaling = scale === 1 ? '' : ` scale(${scale})`
  return {
    width: rect.width / scale,
    height: rect.height / scale,
    transform: `translate(${rect.x}px, ${rect.y}px)${scaling}`,
  }
}

/** How much wider `2 restarts` is than an icon and the number, in pixels. */
const RESTARTS_WORD_WIDTH = 34
const THROTTLED_ICON_SIZE = 14

/** The content of a pod cell: the state icon and the name, plus a status line on large cells. */
function PodLabel({ entry, timer, cell, use }: LabelProps) {
  const { pod, view, revision } = entry
  const { size } = cell
  const { minTextSize = 0 } = useStageContext().layout
  const metrics = cellMetrics(size, minTextSize)
  const ring = timer !== undefined || view.countdown !== undefined
  const width = cell.rect.width / cell.scale - (use?.isThrottled ? THROTTLED_ICON_SIZE : 0)
  const beside = { ring, restarts: view.restarts, revision: revision !== undefined }
  const availableWidth = availableNameWidth(metrics, width, beside)
  const statusWidth = availableNameWidth(metrics, width, { ...beside, restarts: 0 })
  const { head, tail } = shortName(pod)
  const name = <PodName head={head} tail={tail} maxWidth={availableWidth} metrics={metrics} />
  const restarts = formatCount(view.restarts, 'restart')
  const hasRoomForWord =
    view.restarts > 0 &&
    widthOf(head + tail, metrics.weight) * metrics.size + RESTARTS_WORD_WIDTH <= availableWidth
  return (
    <>
      <PodStatusIcon entry={entry} timer={timer} size={metrics.iconSize} />
      {revision && <RevisionTag {...revision} />}
      {size === 'large' || size === 'tall' ? (
        <span className="pod-words">
          {name}
          <span className="pod-word">
            {statusLine(entry, use, statusWidth / Math.max(STATUS_FONT.size, minTextSize))}
          </span>
        </span>
      ) : (
        name
      )}
      {use?.isThrottled && (
        <Gauge size={THROTTLED_ICON_SIZE} className="pod-throttled" aria-hidden />
      )}
      {view.restarts > 0 && (
        <span className="pod-restarts" title={restarts}>
          {hasRoomForWord ? (
            restarts
          ) : (
            <>
              <SpriteIcon icon="RotateCw" size={10} />
              {view.restarts}
            </>
          )}
        </span>
      )}
    </>
  )
}

/**
 * Returns a pod's status line: its state, followed by its usage or its images if they fit. During a
 * rollout, the images come first. A pod that waits for a volume shows that instead.
 */
function statusLine(
  { pod, view, revision }: StagePod,
  use: PodUse | undefined,
  widthEm: number,
): string {
  const images = `${view.word} · ${shortImages(pod)}`
  const usage = usageLines(pod, view.word, use)
  // All amounts of CPU are measured alike, so that the pods of one workload get the same form.
  const emOf = (line: string) => widthOf(line.replace(/\d+m used/, '000m used'), STATUS_FONT.weight)
  const details = revision ? [images, ...usage] : [...usage, images]
  const lines = view.waitsFor ? [`${view.word} · ${view.waitsFor}`] : details
  return lines.find((line) => emOf(line) <= widthEm) ?? view.waitsFor ?? view.word
}

function sameProps(a: Props, b: Props): boolean {
  return (
    a.detail === b.detail &&
    a.area === b.area &&
    a.timer === b.timer &&
    a.sample === b.sample &&
    a.cell.pods[0] === b.cell.pods[0] &&
    a.cell.size === b.cell.size &&
    a.cell.scale === b.cell.scale &&
    a.cell.rect.x === b.cell.rect.x &&
    a.cell.rect.y === b.cell.rect.y &&
    a.cell.rect.width === b.cell.rect.width &&
    a.cell.rect.height === b.cell.rect.height
  )
}
