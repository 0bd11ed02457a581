import { type ClassRules, exclusionOf } from '#teaching/lessons/exam/class-rules'
import { Toggle } from '../../../base/controls/toggle'
import type { ClassRecord } from './class-record'
import type { RulesEntry } from './entries'

interface Props {
  readonly record: ClassRecord
  readonly draft: RulesEntry
  onChange(changes: Partial<ClassRules>): void
}

/** The switches that decide which of an exam's attempts count. Each appears once it can matter. */
export function RuleSwitches({ record, draft: { id, rules }, onChange }: Props) {
  const hasPractice = record
    .all('result')
    .some(
      ({ lesson, sitting }) =>
        lesson === id && sitting && exclusionOf(sitting.attempt, rules) === 'practice',
    )
  const toggle = (rule: Exclude<keyof ClassRules, 'round'>, label: string) => (
    <Toggle isOn={rules[rule]} onChange={(isOn) => onChange({ [rule]: isOn })}>
      {label}
    </Toggle>
  )
  return (
    <>
      {toggle('allowsOneAttempt', 'Allow only one attempt')}
      {!rules.allowsOneAttempt &&
        toggle('countsAfterReview', 'Count retakes after seeing the solutions')}
      {(hasPractice || rules.countsPractice || record.rulesOf(id)?.countsPractice) &&
        toggle('countsPractice', 'Count practice from before the exam was set')}
    </>
  )
}
