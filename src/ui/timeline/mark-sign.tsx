import { Check, Crown, Hand, type LucideIcon, RefreshCw, X, Zap } from 'lucide-react'
import type { MarkKind } from '../kinds/activity/caption'

/** The icon, color classes and label of each kind of timeline mark. */
export const MARK_SIGNS: {
  readonly [kind in MarkKind]: {
    readonly icon: LucideIcon
    readonly tone: string
    readonly word: string
  }
} = {
  you: { icon: Hand, tone: 'bg-accent-soft text-accent', word: 'Your action' },
  fault: { icon: Zap, tone: 'tone-red', word: 'Fault' },
  failure: { icon: X, tone: 'tone-red', word: 'Failure' },
  election: { icon: Crown, tone: 'tone-amber', word: 'Election' },
  rollout: { icon: RefreshCw, tone: 'tone-blue', word: 'Rollout' },
  recovery: { icon: Check, tone: 'tone-green', word: 'Recovery' },
}

export const markKinds = Object.keys(MARK_SIGNS) as readonly MarkKind[]
