import {
  Check,
  CircleDot,
  CircleHelp,
  Flag,
  Hourglass,
  type LucideIcon,
  Minus,
  PowerOff,
  RotateCw,
  X,
} from 'lucide-react'
import type { Tone } from '../kinds/kind'
import type { PodState, PodView } from '../kinds/pod/state'

const ICONS: { readonly [state in Exclude<PodState, 'creating'>]: LucideIcon } = {
  unscheduled: Hourglass,
  running: CircleDot,
  ready: Check,
  succeeded: Flag,
  failed: X,
  'backing-off': RotateCw,
  terminating: Minus,
  unknown: CircleHelp,
  off: PowerOff,
}

/** The color of each pod state, for elements and for canvases. tokens.css has the values. */
export const POD_TONES: { readonly [state in PodState]: Tone } = {
  unscheduled: 'amber',
  creating: 'blue',
  running: 'blue',
  ready: 'green',
  succeeded: 'green',
  failed: 'red',
  'backing-off': 'red',
  terminating: 'grey',
  unknown: 'grey',
  off: 'grey',
}

export function podToneClass(state: PodState): string {
  return `tone-${POD_TONES[state]}`
}

/** The props of an icon inside a pod's cell. */
export const CELL_ICON = { strokeWidth: 2.5, 'aria-hidden': true, className: 'shrink-0' } as const

/** Renders the icon for a pod's state, or a progress ring while the pod is being created. */
export function PodIcon({ view, size = 14 }: { readonly view: PodView; readonly size?: number }) {
  if (view.state === 'creating')
    return <ProgressRing part={0.15 + 0.85 * (view.progress ?? 0)} size={size} />
  const Icon = ICONS[view.state]
  return <Icon size={size} {...CELL_ICON} />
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
