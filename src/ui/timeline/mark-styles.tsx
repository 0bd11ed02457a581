import { Check, Crown, Hand, type LucideIcon, RefreshCw, X, Zap } from 'lucide-react'
import type { MarkKind } from '#engine/lab/explanations/caption'

/** The icon and the label of each kind of timeline mark. */
export const MARK_STYLES: {
  readonly [kind in MarkKind]: {
    readonly icon: LucideIcon
    readonly label: string
  }
} = {
  you: { icon: Hand, label: 'Your action' },
  fault: { icon: Zap, label: 'Fault' },
  failure: { icon: X, label: 'Failure' },
  election: { icon: Crown, label: 'Election' },
  rollout: { icon: RefreshCw, label: 'Rollout' },
  recovery: { icon: Check, label: 'Recovery' },
}

export const markKinds = Object.keys(MARK_STYLES) as readonly MarkKind[]
