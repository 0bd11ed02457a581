import './pod-cell.css'
import { Gauge, RotateCw } from 'lucide-react'
import { widthOf } from '../../base/text-width'
import { formatCount } from '../../base/words'
import type { LabTimer } from '../../kinds/kind'
import type { PodUse } from '../../kinds/load/usage'
import { nameParts, shortImages } from '../../kinds/pod/names'
import { CELL_ICON } from '../../marks/pod-icon'
import {
  availableNameWidth,
  CELL_METRICS,
  type CellSize,
  PodName,
  STATUS_FONT,
  textWidth,
} from '../../marks/pod-name'
import { RevisionTag } from '../../marks/revision-tag'
import { usageLines } from '../load/pod-usage'
import type { ShownPod } from './pod-index'
import { PodStatusIcon } from './pod-status-icon'

export function podTitle({ pod: { metadata }, view }: ShownPod): string {
  return `${metadata.namespace}/${metadata.name}\n${view.word}${view.reported ? '.' : ':'} ${view.sentence}`
}

/** Returns the attributes of a pod's element. `data-state` is the API's state, `data-look` the drawn one. */
export function podAttributes({ pod, view, hue, revision }: ShownPod, use?: PodUse) {
  const { name, namespace } = pod.metadata
  const node = pod.spec?.nodeName ?? ''
  const { state, word } = view.reported ?? view
  const facts = [view.reported && 'off', view.word, use?.isThrottled && 'throttled', view.waitsFor]
  return {
    'aria-description': [`Pod ${name}`, ...facts, node && `on ${node}`].filter(Boolean).join(', '),
    'data-testid': 'pod',
    'data-object': `Pod/${name}`,
    'data-name': name,
    'data-namespace': namespace,
    'data-node': node,
    'data-state': state,
    'data-word': word,
    'data-ready': state === 'ready',
    'data-look': view.state,
    'data-hue': hue,
    'data-revision': revision?.text,
    'data-throttled': use?.isThrottled || undefined,
    'data-blocked': view.isBlocked || undefined,
  }
}

interface Props {
  readonly entry: ShownPod
  readonly size: CellSize
  /** The width of the cell, in pixels. */
  readonly width: number
  /** A text for the end of the line, such as a rate. It is left out if the name needs the room. */
  readonly note?: string
  readonly timer?: LabTimer
  readonly use?: PodUse
}

const THROTTLED_ICON_SIZE = 14
const NOTE_GAP = 8
/** A state is left out before the workload's name is cut to fewer characters. */
const RECOGNIZABLE_LENGTH = 8
/** How much wider `2 restarts` is than an icon and the number, in pixels. */
const RESTARTS_WORD_WIDTH = 36

/**
 * The content of a pod's cell or row: its state icon, name and note. A large cell has the state on
 * a second line. In the others, any state but Ready takes the place of the note.
 */
export function PodLabel({ entry, size, width, note, timer, use }: Props) {
  const { pod, view, revision } = entry
  const metrics = CELL_METRICS[size]
  const hasTwoLines = size === 'large' || size === 'tall'
  const room = availableNameWidth(metrics, width - (use?.isThrottled ? THROTTLED_ICON_SIZE : 0), {
    ring: timer !== undefined || view.countdown !== undefined,
    restarts: view.restarts,
    revision: revision !== undefined,
  })
  const parts = nameParts(pod)
  const showsState = view.state !== 'ready' && !hasTwoLines
  const word = view.word === 'Running' ? 'Not ready' : view.word
  const end = showsState ? word : note
  // All digits are measured alike, so that a changing rate doesn't change the form of the name.
  const endWidth = end
    ? widthOf(end.replace(/\d/g, '0'), STATUS_FONT.weight) * STATUS_FONT.size + NOTE_GAP
    : 0
  const head = showsState ? parts.head.slice(0, RECOGNIZABLE_LENGTH) : parts.head
  const shortestName = `${head}…${parts.tail.slice(1)}`
  const endFits = textWidth(shortestName, metrics) + endWidth <= room
  const nameWidth = endFits ? room - endWidth : room
  const restarts = formatCount(view.restarts, 'restart')
  const spare = nameWidth - textWidth(pod.metadata.name, metrics)
  const spellsRestarts = spare >= RESTARTS_WORD_WIDTH
  const name = <PodName {...parts} maxWidth={nameWidth} metrics={metrics} />
  // If both would cut off the name's suffix, a ready pod keeps its revision, and any other its icon.
  const hasRoomForBoth = !revision || textWidth(`…${parts.tail}`, metrics) <= room
  const isReady = view.state === 'ready'
  return (
    <>
      {(hasRoomForBoth || !isReady) && (
        <PodStatusIcon entry={entry} timer={timer} size={metrics.iconSize} />
      )}
      {revision && (hasRoomForBoth || isReady) && <RevisionTag {...revision} />}
      {hasTwoLines ? (
        <span className="pod-words">
          {name}
          <span className="pod-word">{statusLine(entry, use, nameWidth / STATUS_FONT.size)}</span>
        </span>
      ) : size === 'narrow' && parts.tail ? (
        <span className="pod-words">
          <PodName {...parts} tail="" maxWidth={nameWidth} metrics={metrics} />
          <span className="pod-name">{parts.tail}</span>
        </span>
      ) : (
        name
      )}
      {end && endFits && <span className="pod-note">{end}</span>}
      {use?.isThrottled && (
        <Gauge size={THROTTLED_ICON_SIZE} className="pod-throttled" aria-hidden />
      )}
      {view.restarts > 0 && (
        <span className="pod-restarts" title={restarts}>
          {!spellsRestarts && <RotateCw size={10} {...CELL_ICON} />}
          {spellsRestarts ? restarts : view.restarts}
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
  { pod, view, revision }: ShownPod,
  use: PodUse | undefined,
  widthEm: number,
): string {
  if (view.state === 'off') return `Off · ${view.word}`
  const images = `${view.word} · ${shortImages(pod)}`
  const usage = usageLines(pod, view.word, use)
  // All amounts of CPU are measured alike, so that the pods of one workload get the same form.
  const emOf = (line: string) => widthOf(line.replace(/\d+m used/, '000m used'), STATUS_FONT.weight)
  const details = revision ? [images, ...usage] : [...usage, images]
  const lines = view.waitsFor ? [`${view.word} · ${view.waitsFor}`] : details
  return lines.find((line) => emOf(line) <= widthEm) ?? view.waitsFor ?? view.word
}
