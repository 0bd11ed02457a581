import { type ReactNode, useId, useState } from 'react'
import { useStore } from 'zustand'
import { describeRules, openRules } from '#teaching/lessons/exam/class-rules'
import { Button } from '../../../base/controls/button'
import { formatCount } from '../../../base/words'
import type { ClassRecord } from './class-record'
import type { RulesEntry } from './entries'
import { type Grade, scoreText } from './grade'
import { gradesIn } from './grades'
import { gradeChanges } from './rule-changes'

interface Props {
  readonly record: ClassRecord
  readonly draft: RulesEntry
  readonly showsNames: boolean
  /** Whether the grades appear only on request, because this window is on the projector. */
  readonly isListHidden?: boolean
  readonly submitLabel: string
  readonly children?: ReactNode
  onConfirm(): void
  onCancel(): void
}

const gradeText = (grade: Grade): string => scoreText(grade) || grade.status

/** Shows whose grades other rules would change. It follows new results, and other windows. */
export function ConfirmRules(props: Props) {
  const { record, draft, isListHidden } = props
  const [isRevealed, setRevealed] = useState(false)
  useStore(record.store)
  const headingId = useId()
  const { lessons, rows } = gradesIn(record, props.showsNames)
  const title = lessons.find(({ id }) => id === draft.id)?.title ?? draft.id
  const current = record.rulesOf(draft.id) ?? openRules
  const changes = gradeChanges(record, draft)
  return (
    <section aria-labelledby={headingId} className="grid gap-3 wrap-anywhere">
      <h3 id={headingId} className="font-semibold">
        Change the rules of “{title}”?
      </h3>
      {props.children}
      <dl className="grid grid-cols-[max-content_1fr] gap-x-4 gap-y-1">
        <dt className="text-muted">Now</dt>
        <dd>{describeRules(current)}</dd>
        <dt className="text-muted">New</dt>
        <dd className="font-medium">{describeRules(draft.rules)}</dd>
      </dl>
      <div
        role="status"
        className={`rounded-lg p-3 ${changes.length > 0 ? 'bg-amber-soft' : 'bg-grey-soft'}`}
      >
        <p className="font-semibold">
          This changes {changes.length > 0 ? formatCount(changes.length, 'grade') : 'no grade'}.
        </p>
        {isListHidden && changes.length > 0 && (
          <Button
            className="mt-2"
            aria-expanded={isRevealed}
            onClick={() => setRevealed(!isRevealed)}
          >
            {isRevealed ? 'Hide grades' : 'Show grades'}
          </Button>
        )}
        <ul hidden={isListHidden && !isRevealed} className="columns-2xs tabular-nums empty:hidden">
          {rows.map(({ id, label }) => {
            const change = changes.find(({ student }) => student === id)
            return (
              change && (
                <li key={id} className="pt-1">
                  <bdi translate="no">{label}</bdi>: from {gradeText(change.before)} to{' '}
                  <b className="font-semibold">{gradeText(change.after)}</b>
                </li>
              )
            )
          })}
        </ul>
      </div>
      <p className="text-muted">
        Every attempt stays in the record.{' '}
        {draft.rules.round > current.round &&
          "Attempts so far become practice, which can't be undone. "}
        {current.hidesSolutions &&
          !draft.rules.hidesSolutions &&
          "Showing the solutions can't be undone."}
      </p>
      <div className="flex flex-wrap gap-2">
        {/* The double click that opens this view must not also confirm it. */}
        <Button variant="primary" onClick={(event) => event.detail < 2 && props.onConfirm()}>
          {props.submitLabel}
        </Button>
        <Button autoFocus onClick={props.onCancel}>
          Keep rules
        </Button>
      </div>
    </section>
  )
}
