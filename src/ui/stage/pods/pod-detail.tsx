import { Check, CircleDashed, CircleDot, Flag, type LucideIcon, RotateCw, X } from 'lucide-react'
import { formatCount } from '../../base/words'
import { type ContainerView, containerViews } from '../../kinds/pod/container-view'
import { podIp } from '../../kinds/pod/phase'
import { CountdownText } from '../../marks/countdown'
import { cubeOf } from '../../marks/looks'
import { Cube } from '../../marks/pod-cube'
import type { StagePod } from './pod-index'
import { isOld } from './pod-status'

/**
 * The content of a pod cell at the detail zoom level: the pod's status, and each container's state,
 * restarts and probes.
 */
export function PodDetail({ entry }: { readonly entry: StagePod }) {
  const { pod, view } = entry
  const ip = podIp(pod)
  return (
    <>
      <span className="detail-title">
        <Cube look={cubeOf(view, isOld(entry))} size={16} />
        {entry.revision?.text}
        <b className="detail-word">{pod.metadata.name}</b>
        <span className="shrink-0">{view.word}</span>
      </span>
      {view.countdown && (
        <span className="detail-line">
          <CountdownText countdown={view.countdown} />
        </span>
      )}
      {view.state !== 'off' &&
        containerViews(pod).map((view) => <ContainerLine key={view.container.name} view={view} />)}
      {ip && <span className="detail-line font-mono">{ip}</span>}
    </>
  )
}

/** Returns the content of `PodDetail` as plain text lines, for measuring the space it needs. */
export function podDetailLines(entry: StagePod): readonly string[] {
  const { pod, view } = entry
  return [
    `${entry.revision?.text ?? ''} ${pod.metadata.name} ${view.word}`,
    ...(view.countdown ? [`${view.countdown.label} in 10 s, at 00:00:00.`] : []),
    ...containerViews(pod).map((view) => {
      const { container, word, probes } = view
      return `${container.name} ${word} ${restartsText(view)} ${probes.join(' · ')}`
    }),
    podIp(pod) ?? '',
  ]
}

const STATE_ICONS: { readonly [state in ContainerView['state']]: LucideIcon } = {
  waiting: CircleDashed,
  'backing-off': RotateCw,
  running: CircleDot,
  ready: Check,
  succeeded: Flag,
  failed: X,
}

function restartsText({ restarts }: ContainerView): string {
  return restarts === 0 ? 'no restarts' : formatCount(restarts, 'restart')
}

function ContainerLine({ view }: { readonly view: ContainerView }) {
  const { container, state, word, probes } = view
  const Icon = STATE_ICONS[state]
  return (
    <span className="detail-line" title={container.image} data-noun="container">
      <Icon size={11} strokeWidth={2.5} aria-hidden className="shrink-0" />
      <span className="detail-word">{container.name}</span>
      <span className="shrink-0">{word}</span>
      <span className="shrink-0 tabular-nums">{restartsText(view)}</span>
      {probes.length > 0 && <span className="detail-word">· {probes.join(' · ')}</span>}
    </span>
  )
}
