import './pod-cell.css'
import { Gauge, RotateCw } from 'lucide-react'
import { widthOf } from '../../base/text-width'
import { formatCount } from '../../base/words'
import type { LabTimer } from '../../kinds/kind'
import { waitingText } from '../../kinds/load/bottlenecks'
import type { PodUse } from '../../kinds/load/usage'
import { isContainerRunning, isSidecar } from '../../kinds/pod/containers'
import { nameParts, randomSuffix, shortImages } from '../../kinds/pod/names'
import { Cube } from '../../marks/pod-cube'
import { CELL_ICON } from '../../marks/pod-icon'
import {
  availableNameWidth,
  CELL_METRICS,
  type CellSize,
  PodName,
  RESTARTS_WIDTH,
  STATUS_FONT,
  textWidth,
} from '../../marks/pod-name'
import { RevisionTag } from '../../marks/revision-tag'
import { useCountdown } from '../../marks/timer-hooks'
import { usageLines } from '../load/pod-usage'
import type { ShownPod } from './pod-index'
import { PodStatusIcon } from './pod-status-icon'

/** A pod of a rollout's old revision isn't tagged as new, however young it is. */
export const tagOf = ({ mark, revision }: ShownPod) =>
  mark === 'replaced' ? mark : mark && revision?.latest !== false ? 'new' : undefined

/** Whether a pod is ready or in an ordinary start, so that its icon can stand for its status. */
export const isUneventful = ({ view: { state, word, isBlocked } }: ShownPod): boolean =>
  state === 'ready' || (state === 'creating' && !isBlocked && !word.startsWith('Init:'))

export function podTitle({ pod: { metadata }, view }: ShownPod): string {
  return `${metadata.namespace}/${metadata.name}\n${view.word}${view.reported ? '.' : ':'} ${view.sentence}`
}

/** Returns the attributes of a pod's element. `data-state` is the API's state, `data-look` the drawn one. */
export function podAttributes(entry: ShownPod, use?: PodUse, queue?: number) {
  const { pod, view, hue, revision } = entry
  const { name, namespace } = pod.metadata
  const node = pod.spec?.nodeName ?? ''
  const { state, word } = view.reported ?? view
  const facts = [view.reported && 'off', view.word, use?.isThrottled && 'throttled', view.waitsFor]
  if (queue) facts.push(`${formatCount(queue, 'request')} waiting`)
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
    'data-new': tagOf(entry) === 'new' || undefined,
    'data-replaced': entry.mark === 'replaced' || undefined,
    'data-throttled': use?.isThrottled || undefined,
    'data-queue': queue,
    'data-blocked': view.isBlocked || undefined,
  }
}

interface Props {
  readonly entry: ShownPod
  readonly size: CellSize
  /** The width of the cell, in pixels. */
  readonly width: number
  /** Whether a cell of one line is high enough to put a long status below the name. */
  readonly canWrap?: boolean
  /** A text for the end of the line, such as a rate. It is left out if the name needs the room. */
  readonly note?: string
  readonly timer?: LabTimer
  readonly use?: PodUse
  /** The number of requests that wait in the pod. Undefined if it keeps up. */
  readonly queue?: number
}

const THROTTLED_ICON_SIZE = 14
const NOTE_GAP = 8
const ICON_GAP = 4
/** A state is left out before the workload's name is cut to fewer characters. */
const RECOGNIZABLE_LENGTH = 8
/** How much wider `2 restarts` is than an icon and the number, in pixels. */
const RESTARTS_WORD_WIDTH = 36
const SUFFIX_WIDTH = 44
const TAG_SPACING = 12
const WRAPPED_TEXT_SIZE = 11

/** All digits are measured alike, so that a changing rate doesn't change the form of a label. */
const noteWidth = (text = '') =>
  text ? widthOf(text.replace(/\d/g, '0'), STATUS_FONT.weight) * STATUS_FONT.size + NOTE_GAP : 0
export const wordOf = ({ view }: ShownPod) => (view.word === 'Running' ? 'Not ready' : view.word)

/** The content of a pod's cell or row. A narrow one has a bar in place of its cubes. */
export function PodLabel(props: Props) {
  const { entry, size, width, timer, queue } = props
  const { restarts, countdown } = entry.view
  const isTile = size === 'large' || size === 'tile'
  // On one line, a queue takes the place of the icon for throttling.
  const use = queue && !isTile ? undefined : props.use
  const tileCubes = width >= (restarts > 0 ? 144 : 124) ? 28 : width >= 100 ? 18 : 0
  const cubes = isTile ? tileCubes : width >= 200 ? 15 : 0
  const inner = width - cubes - (use?.isThrottled ? THROTTLED_ICON_SIZE : 0)
  const extras = { ring: !!(timer ?? countdown), restarts, revision: !!entry.revision }
  const room = availableNameWidth(CELL_METRICS[size], inner, extras)
  return (
    <>
      {cubes > 0 && <Cubes entry={entry} size={cubes} />}
      {isTile ? (
        <Tile {...props} width={width - cubes} room={room} />
      ) : (
        <Line {...props} use={use} room={room} />
      )}
    </>
  )
}

/** `room` is the width that the icons leave for text. */
type TextProps = Props & { readonly room: number }

/** A pod on two lines. A state that doesn't fit beside the suffix becomes a tag on the top edge. */
function Tile({ entry, size, width, room, note, timer, use, queue }: TextProps) {
  const { pod, view, revision } = entry
  const metrics = CELL_METRICS[size]
  const parts = nameParts(pod)
  // An ordinal is part of a pod's identity, so only a random suffix is set apart.
  const suffix = randomSuffix(pod)
  const name = suffix ? { head: parts.head, tail: '' } : parts
  const rest = room - (suffix ? SUFFIX_WIDTH : 0) + NOTE_GAP
  const evictedIn = useCountdown(timer?.id.startsWith('toleration ') ? timer.endMicros : undefined)
  const word = view.state === 'ready' ? undefined : wordOf(entry)
  const wanted =
    size === 'large' ? statusLine(entry, use, (rest - NOTE_GAP) / STATUS_FONT.size) : word
  const line = noteWidth(wanted) <= rest ? wanted : undefined
  const urgent = evictedIn ? `eviction in ${evictedIn}` : queue ? waitingText(queue) : undefined
  const state = urgent ?? (line ? undefined : word)
  const tag = tagOf(entry)
  const isTagFirst = tag === 'replaced' || isUneventful(entry)
  const tags = (isTagFirst ? [tag, state] : [state, tag]).filter(Boolean)
  if (noteWidth(tag) + noteWidth(state) > width) tags.splice(1)
  return (
    <span className="pod-words pod-tile flex-1">
      <PodName
        {...name}
        maxWidth={width - metrics.reservedWidth + metrics.iconSize}
        metrics={metrics}
      />
      <span className="flex h-4 items-center gap-[3px]">
        {suffix && <span className="font-mono text-xs font-normal text-muted">{suffix}</span>}
        {revision && <RevisionTag {...revision} />}
        <span className="pod-word flex-1 empty:-ml-[3px]">{line}</span>
        {note && noteWidth(line) + noteWidth(note) <= rest && (
          <span className="pod-word">{note}</span>
        )}
        {rest > -NOTE_GAP && <Warnings entry={entry} use={use} isSpelled={false} />}
        <PodStatusIcon entry={entry} timer={timer} size={metrics.iconSize} />
      </span>
      <span className="absolute -top-2.5 right-1 flex max-w-full flex-row-reverse gap-0.5">
        {tags.map(tagElement)}
      </span>
    </span>
  )
}

/** A pod on one line. A queue, or any state but Ready, takes the place of the note. */
function Line({ entry, size, note, timer, use, queue, ...props }: TextProps) {
  const { pod, view, revision } = entry
  const metrics = CELL_METRICS[size]
  const parts = nameParts(pod)
  const tag = tagOf(entry)
  const isReady = view.state === 'ready'
  const hasIcon = !(isReady && queue)
  const room = props.room + (hasIcon ? 0 : metrics.iconSize + ICON_GAP)
  const calmEnd = tag === 'replaced' ? undefined : isReady ? note : wordOf(entry)
  const head = queue ? '' : isReady ? parts.head : parts.head.slice(0, RECOGNIZABLE_LENGTH)
  const beside = room - textWidth(`${head}…${parts.tail.slice(1)}`, metrics)
  const fittingQueue = (count: number) =>
    noteWidth(waitingText(count)) <= beside ? waitingText(count) : `${count} wait`
  const end = queue ? fittingQueue(queue) : calmEnd
  const calmWidth = noteWidth(end) <= beside ? noteWidth(end) : 0
  const endWidth = queue ? noteWidth(end) - ICON_GAP : calmWidth
  const hasTag = tag && endWidth + noteWidth(tag) + TAG_SPACING <= beside
  if (props.canWrap && !isUneventful(entry) && !endWidth && !(hasTag && tag === 'replaced'))
    return <WrappedLine {...props} entry={entry} size={size} timer={timer} />
  const nameWidth = room - endWidth - (hasTag ? noteWidth(tag) + TAG_SPACING : 0)
  const spare = nameWidth - textWidth(parts.head + parts.tail, metrics)
  // If both would cut off the name's suffix, a ready pod keeps its revision, and any other its icon.
  const hasRoomForBoth = !revision || textWidth(`…${parts.tail}`, metrics) <= room
  return (
    <>
      {hasIcon && (hasRoomForBoth || !isReady) && (
        <PodStatusIcon entry={entry} timer={timer} size={metrics.iconSize} />
      )}
      {revision && (hasRoomForBoth || isReady) && <RevisionTag {...revision} />}
      <PodName {...parts} maxWidth={nameWidth} metrics={metrics} />
      {hasTag && tagElement(tag)}
      {endWidth > 0 && <span className="pod-note">{end}</span>}
      <Warnings entry={entry} use={use} isSpelled={spare >= RESTARTS_WORD_WIDTH} />
    </>
  )
}

/** A low cell with its status below its name. The count of restarts yields to the status. */
function WrappedLine({ entry, size, timer, room }: TextProps) {
  const metrics = { ...CELL_METRICS[size], size: WRAPPED_TEXT_SIZE }
  const word = entry.mark === 'replaced' ? entry.mark : wordOf(entry)
  const dropsRestarts = entry.view.restarts > 0 && textWidth(word, metrics) > room
  const maxWidth = room + (dropsRestarts ? RESTARTS_WIDTH : 0)
  return (
    <>
      <PodStatusIcon entry={entry} timer={timer} size={metrics.iconSize} />
      <span className="pod-wrapped" style={{ fontSize: metrics.size }}>
        <span>
          {entry.revision && `${entry.revision.text} `}
          <PodName {...nameParts(entry.pod)} maxWidth={maxWidth} metrics={metrics} />
        </span>
        <span className="pod-status">{word}</span>
      </span>
      {!dropsRestarts && <Warnings entry={entry} isSpelled={false} />}
    </>
  )
}

const tagElement = (text = '') => (
  <span key={text} className="pod-tag" data-tag={text}>
    {text}
  </span>
)

/** A cube for each container in a square of `size` pixels. It is filled while the container runs. */
function Cubes({ entry: { pod, view }, size }: Pick<Props, 'entry'> & { readonly size: number }) {
  const { containers, initContainers = [] } = pod.spec
  const all = [...containers, ...initContainers.filter(({ name }) => isSidecar(pod.spec, name))]
  const runs = (name: string) => view.state !== 'off' && isContainerRunning(pod, name)
  const width = size / Math.ceil(Math.sqrt(all.length))
  return (
    <span
      data-noun="container"
      className="pod-cubes flex flex-none flex-wrap justify-center"
      style={{ width: size }}
    >
      {all.map(({ name }) => (
        <Cube key={name} state={runs(name) ? 'full' : 'starting'} width={width} />
      ))}
    </span>
  )
}

function Warnings(props: Pick<Props, 'entry' | 'use'> & { readonly isSpelled: boolean }) {
  const { restarts } = props.entry.view
  const text = formatCount(restarts, 'restart')
  return (
    <>
      {props.use?.isThrottled && (
        <Gauge size={THROTTLED_ICON_SIZE} className="pod-throttled" aria-hidden />
      )}
      {restarts > 0 && (
        <span className="pod-restarts" title={text}>
          {!props.isSpelled && <RotateCw size={10} {...CELL_ICON} />}
          {props.isSpelled ? text : restarts}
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
