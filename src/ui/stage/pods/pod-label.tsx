import './pod-cell.css'
import { Gauge, RotateCw } from 'lucide-react'
import { widthOf } from '../../base/text-width'
import { formatCount } from '../../base/words'
import type { LabTimer } from '../../kinds/kind'
import type { PodUse } from '../../kinds/load/usage'
import { isSidecar } from '../../kinds/pod/containers'
import { nameParts, shortImages } from '../../kinds/pod/names'
import { Cube } from '../../marks/pod-cube'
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
import { useCountdown } from '../../marks/timer-hooks'
import { usageLines } from '../load/pod-usage'
import type { ShownPod } from './pod-index'
import { PodStatusIcon } from './pod-status-icon'

const tagOf = (mark: ShownPod['mark']) => (mark === 'born' ? 'new' : mark)

export function podTitle({ pod: { metadata }, view }: ShownPod): string {
  return `${metadata.namespace}/${metadata.name}\n${view.word}${view.reported ? '.' : ':'} ${view.sentence}`
}

/** Returns the attributes of a pod's element. `data-state` is the API's state, `data-look` the drawn one. */
export function podAttributes({ pod, view, hue, revision, mark }: ShownPod, use?: PodUse) {
  const { name, namespace } = pod.metadata
  const node = pod.spec?.nodeName ?? ''
  const { state, word } = view.reported ?? view
  const throttled = use?.isThrottled && 'throttled'
  const facts = [view.reported && 'off', view.word, throttled, view.waitsFor, tagOf(mark)]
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
    'data-new': tagOf(mark) === 'new' || undefined,
    'data-replaced': mark === 'replaced' || undefined,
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

/** The widths of a tile's suffix, of a tag's padding, and of a line's cubes, in pixels. */
const SUFFIX_WIDTH = 41
const TAG_SPACING = 12
const LINE_CUBES_WIDTH = 14
/** A narrower line has a bar in place of the cubes. */
const CUBED_WIDTH_MIN = 200

/** All digits are measured alike, so that a changing rate doesn't change the form of a label. */
const noteWidth = (text = '') =>
  text ? widthOf(text.replace(/\d/g, '0'), STATUS_FONT.weight) * STATUS_FONT.size + NOTE_GAP : 0
const wordOf = ({ view }: ShownPod) => (view.word === 'Running' ? 'Not ready' : view.word)

/** The content of a pod's cell or row. */
export function PodLabel(props: Props) {
  return props.size === 'large' || props.size === 'tile' ? <Tile {...props} /> : <Line {...props} />
}

/** A pod on two lines. A state that doesn't fit beside the suffix becomes a tag on the top edge. */
function Tile({ entry, size, width, note, timer, use }: Props) {
  const { pod, view, revision } = entry
  const metrics = CELL_METRICS[size]
  const isLarge = size === 'large'
  const parts = nameParts(pod)
  // An ordinal is part of a pod's identity, so only a random suffix is set apart.
  const suffix = pod.metadata.generateName && /\w{5}$/.exec(parts.tail)?.[0]
  const nameWidth = width - metrics.reservedWidth - (isLarge && suffix ? SUFFIX_WIDTH : 0)
  const extras = {
    ring: !!(timer ?? view.countdown),
    restarts: view.restarts,
    revision: !!revision,
  }
  const icons = metrics.iconSize + (use?.isThrottled ? THROTTLED_ICON_SIZE : 0)
  const room =
    availableNameWidth(metrics, width - icons, extras) - (!isLarge && suffix ? SUFFIX_WIDTH : 0)
  const word = view.state === 'ready' ? undefined : wordOf(entry)
  const line = isLarge
    ? statusLine(entry, use, room / STATUS_FONT.size)
    : [word ?? note ?? (suffix ? '' : view.word)].find((text) => noteWidth(text) <= room + NOTE_GAP)
  const [tag, stateTag] = [tagOf(entry.mark), line ? undefined : word]
  const fitsBoth = noteWidth(tag) + noteWidth(stateTag) + TAG_SPACING <= width
  const prefersTag = tag === 'replaced' || (tag && view.state === 'creating' && !view.isBlocked)
  const small = suffix && <span className="pod-suffix">{suffix}</span>
  return (
    <>
      <Cubes entry={entry} size={28} />
      <span className="pod-words">
        <span>
          <PodName
            {...(suffix ? { head: parts.head, tail: '' } : parts)}
            maxWidth={nameWidth}
            metrics={metrics}
          />
          {isLarge && small}
          {isLarge && noteWidth(note) + textWidth(parts.head, metrics) <= nameWidth && (
            <span className="pod-note">{note}</span>
          )}
        </span>
        <span>
          {!isLarge && small}
          {revision && <RevisionTag {...revision} />}
          <span className="pod-word">{line}</span>
          <Warnings entry={entry} use={use} />
          <PodStatusIcon entry={entry} timer={timer} size={metrics.iconSize} />
        </span>
      </span>
      <span className="pod-tags">
        {timer?.id.startsWith('toleration ') ? (
          <EvictionTag timer={timer} />
        ) : (
          stateTag && (fitsBoth || !prefersTag) && <span className="pod-tag">{stateTag}</span>
        )}
        {tag && (fitsBoth || prefersTag) && <Tag text={tag} />}
      </span>
    </>
  )
}

/** A pod on one line. Any state but Ready takes the place of the note. */
function Line({ entry, size, width, note, timer, use }: Props) {
  const { pod, view, revision } = entry
  const metrics = CELL_METRICS[size]
  const hasCubes = width >= CUBED_WIDTH_MIN
  const icons = (use?.isThrottled ? THROTTLED_ICON_SIZE : 0) + (hasCubes ? LINE_CUBES_WIDTH : 0)
  const room = availableNameWidth(metrics, width - icons, {
    ring: timer !== undefined || view.countdown !== undefined,
    restarts: view.restarts,
    revision: revision !== undefined,
  })
  const parts = nameParts(pod)
  const tag = tagOf(entry.mark)
  const isReady = view.state === 'ready'
  const end = tag === 'replaced' ? undefined : isReady ? note : wordOf(entry)
  const head = isReady ? parts.head : parts.head.slice(0, RECOGNIZABLE_LENGTH)
  const beside = room - textWidth(`${head}…${parts.tail.slice(1)}`, metrics)
  const endWidth = noteWidth(end) <= beside ? noteWidth(end) : 0
  const hasTag = tag && endWidth + noteWidth(tag) + TAG_SPACING <= beside
  const nameWidth = room - endWidth - (hasTag ? noteWidth(tag) + TAG_SPACING : 0)
  const spare = nameWidth - textWidth(pod.metadata.name, metrics)
  // If both would cut off the name's suffix, a ready pod keeps its revision, and any other its icon.
  const hasRoomForBoth = !revision || textWidth(`…${parts.tail}`, metrics) <= room
  return (
    <>
      {hasCubes && <Cubes entry={entry} size={15} />}
      {(hasRoomForBoth || !isReady) && (
        <PodStatusIcon entry={entry} timer={timer} size={metrics.iconSize} />
      )}
      {revision && (hasRoomForBoth || isReady) && <RevisionTag {...revision} />}
      {size === 'narrow' && parts.tail ? (
        <span className="pod-words">
          <PodName {...parts} tail="" maxWidth={nameWidth} metrics={metrics} />
          <span className="pod-name">{parts.tail}</span>
        </span>
      ) : (
        <PodName {...parts} maxWidth={nameWidth} metrics={metrics} />
      )}
      {hasTag && <Tag text={tag} />}
      {endWidth > 0 && <span className="pod-note">{end}</span>}
      <Warnings entry={entry} use={use} isSpelled={spare >= RESTARTS_WORD_WIDTH} />
    </>
  )
}

function Tag({ text }: { readonly text: string }) {
  return (
    <span className="pod-tag" data-tag={text}>
      {text}
    </span>
  )
}

function EvictionTag({ timer }: { readonly timer: LabTimer }) {
  const left = useCountdown(timer.endMicros)
  return (
    <span className="pod-tag" data-tag="eviction">
      {left ? `evicted in ${left}` : 'evicted now'}
    </span>
  )
}

/** A cube for each container in a square of `size` pixels. It is filled while the container runs. */
function Cubes({ entry: { pod, view }, size }: Pick<Props, 'entry'> & { readonly size: number }) {
  const sidecars = pod.spec.initContainers?.filter(({ name }) => isSidecar(pod.spec, name)) ?? []
  const containers = [...pod.spec.containers, ...sidecars]
  const { containerStatuses = [], initContainerStatuses = [] } = pod.status ?? {}
  const running = [...containerStatuses, ...initContainerStatuses].filter((c) => c.state?.running)
  const runs = (name: string) => view.state !== 'off' && running.some((c) => c.name === name)
  const width = size / Math.ceil(Math.sqrt(containers.length))
  return (
    <span className="pod-cubes" style={{ width: size }}>
      {containers.map(({ name }) => (
        <Cube key={name} state={runs(name) ? 'full' : 'starting'} width={width} />
      ))}
    </span>
  )
}

function Warnings({
  entry,
  use,
  isSpelled,
}: Pick<Props, 'entry' | 'use'> & { readonly isSpelled?: boolean }) {
  const { restarts } = entry.view
  const text = formatCount(restarts, 'restart')
  return (
    <>
      {use?.isThrottled && (
        <Gauge size={THROTTLED_ICON_SIZE} className="pod-throttled" aria-hidden />
      )}
      {restarts > 0 && (
        <span className="pod-restarts" title={text}>
          {!isSpelled && <RotateCw size={10} {...CELL_ICON} />}
          {isSpelled ? text : restarts}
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
