import type { PodState, PodView } from '../kinds/pod/state'
import { SpriteIcon, type SpriteIconName } from './sprite-icon'

const ICONS: { readonly [state in Exclude<PodState, 'creating'>]: SpriteIconName } = {
  unscheduled: 'Hourglass',
  running: 'CircleDot',
  ready: 'Check',
  succeeded: 'Flag',
  failed: 'X',
  'backing-off': 'RotateCw',
  terminating: 'Minus',
  unknown: 'CircleHelp',
  off: 'PowerOff',
}

/** The theme.css tone class for each pod state. */
export const podToneClass: { readonly [state in PodState]: string } = {
  unscheduled: 'tone-amber',
  creating: 'tone-blue',
  running: 'tone-blue',
  ready: 'tone-green',
  succeeded: 'tone-green',
  failed: 'tone-red',
  'backing-off': 'tone-red',
  terminating: 'tone-grey',
  unknown: 'tone-grey',
  off: 'tone-grey',
}

/** Renders the icon for a pod's state, or a progress ring while the pod is being created. */
export function PodIcon({ view, size = 14 }: { readonly view: PodView; readonly size?: number }) {
  if (view.state === 'creating')
    return <ProgressRing part={0.15 + 0.85 * (view.progress ?? 0)} size={size} />
  return <SpriteIcon icon={ICONS[view.state]} size={size} />
}

export function ProgressRing({ part, size }: { readonly part: number; readonly size: number }) {
  const length = 2 * Math.PI * 8
  return (
    <svg width={size} height={size} viewBox="0 0 20 20" aria-hidden className="shrink-0">
      <circle
        cx="10"
        cy="10"
        r="8"
        fill="none"
        stroke="currentColor"
        strokeWidth="3"
        opacity="0.25"
      />
      <circle
        cx="10"
        cy="10"
        r="8"
        fill="none"
        stroke="currentColor"
        strokeWidth="3"
        strokeLinecap="round"
        strokeDasharray={`${length * part} ${length}`}
        transform="rotate(-90 10 10)"
      />
    </svg>
  )
}
