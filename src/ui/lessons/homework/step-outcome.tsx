import { Circle, CircleCheck, CircleSlash } from 'lucide-react'
import type { StepOutcome } from '#teaching/lessons/results/result-rows'

export const OUTCOME_WORDS: { readonly [outcome in StepOutcome]: string } = {
  done: 'Done',
  skipped: 'Skipped',
  'not done': 'Not done',
}

const ICONS = { done: CircleCheck, skipped: CircleSlash, 'not done': Circle } as const

export function OutcomeIcon({ outcome }: { readonly outcome: StepOutcome }) {
  const Icon = ICONS[outcome]
  const tone = outcome === 'done' ? 'text-green' : 'text-muted'
  return <Icon size={15} aria-hidden className={`shrink-0 ${tone}`} />
}
