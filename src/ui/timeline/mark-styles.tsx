import { Check, Crown, Hand, type LucideIcon, RefreshCw, X, Zap } from 'lucide-react'
import type { MarkKind } from '../../lab/explanations/caption'

/** The icon, color classes and label of each kind of timeline mark. */
export const MARK_STYLES: {
  readonly [kind in MarkKind]: {
    readonly icon: LucideIcon
    readonly tone: string
    readonly label: string
  }
} = {
  you: { icon: Hand, tone: 'bg-accent-soft text-accent', label: 'Your action' },
  fault: { icon: Zap, tone: 'tone-red', label: 'Fault' },
  failure: { icon: X, tone: 'tone-red', label: 'Failure' },
  election: { icon: Crown, tone: 'tone-amber', label: 'Election' },
  rollout: { icon: RefreshCw, tone: 'tone-blue', label: 'Rollout' },
  recovery: { icon: Check, tone: 'tone-green', label: 'Recovery' },
}

export const markKinds = Object.keys(MARK_STYLES) as readonly MarkKind[]
