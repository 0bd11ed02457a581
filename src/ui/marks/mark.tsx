import {
  Check,
  CircleCheck,
  CircleDashed,
  CircleDot,
  CircleHelp,
  CircleX,
  Crown,
  Flag,
  Hourglass,
  Info,
  type LucideIcon,
  Minus,
  Plug,
  Power,
  RotateCw,
  TriangleAlert,
  Unplug,
  X,
} from 'lucide-react'
import type { PodState } from '../kinds/pod/state'

const ICONS = {
  alert: TriangleAlert,
  arc: CircleDashed,
  check: Check,
  crown: Crown,
  cross: X,
  dot: CircleDot,
  flag: Flag,
  hourglass: Hourglass,
  info: Info,
  loop: RotateCw,
  minus: Minus,
  notReady: CircleX,
  plug: Plug,
  power: Power,
  question: CircleHelp,
  ready: CircleCheck,
  torn: Unplug,
} as const satisfies { readonly [sign: string]: LucideIcon }

/**
 * A status indicator. The icon (`sign`) and the label (`word`) carry the meaning, and the color
 * only reinforces it.
 */
export interface Mark {
  readonly sign: keyof typeof ICONS
  readonly tone: 'green' | 'blue' | 'amber' | 'red' | 'grey'
  readonly word: string
}

/** The icon and tone of each pod state for use in lists. They match the icons on the stage. */
export const podMarks: { readonly [state in PodState]: Omit<Mark, 'word'> } = {
  unscheduled: { sign: 'hourglass', tone: 'amber' },
  creating: { sign: 'arc', tone: 'blue' },
  running: { sign: 'dot', tone: 'blue' },
  ready: { sign: 'check', tone: 'green' },
  succeeded: { sign: 'flag', tone: 'green' },
  failed: { sign: 'cross', tone: 'red' },
  'backing-off': { sign: 'loop', tone: 'red' },
  terminating: { sign: 'minus', tone: 'grey' },
  unknown: { sign: 'question', tone: 'grey' },
  off: { sign: 'plug', tone: 'grey' },
}

export function MarkChip({ mark }: { readonly mark: Mark }) {
  const Icon = ICONS[mark.sign]
  return (
    <span className={`chip max-w-full tone-${mark.tone}`}>
      <Icon size={12} strokeWidth={2.5} aria-hidden className="shrink-0" />
      <span className="truncate">{mark.word}</span>
    </span>
  )
}
