import { useState } from 'react'
import { type ClassRules, describeRules } from '#teaching/lessons/exam/class-rules'
import { Button } from '../../../base/controls/button'
import { downloadText } from '../../../base/sharing/download'
import type { ClassRecord } from './class-record'
import type { ResultEntry } from './entries'
import { type Grade, scoreText } from './grade'
import { describeResult, gradesIn } from './grades'

const TONES: { readonly [status: string]: string } = {
  Verified: 'text-green',
  'Not verified': 'text-red',
}

interface Props {
  readonly record: ClassRecord
  readonly showsNames: boolean
  /** The exam whose button gets the focus back. */
  readonly focused: string | undefined
  onChangeRules(exam: string): void
}

export function GradeTable({ record, showsNames, focused, onChangeRules }: Props) {
  const { lessons, days, rows, notesOn } = gradesIn(record, showsNames)
  const [expanded, setExpanded] = useState<string>()
  const save = async (result: ResultEntry) => {
    for (const { text } of await record.read([result])) downloadText('kubarium-result.json', text)
  }
  const cell = (grade: Grade, key: string, rules: ClassRules | undefined) => (
    <td key={key}>
      {grade.status === 'Missing' ? (
        'Missing'
      ) : (
        <button
          type="button"
          className="text-left hover:underline"
          aria-expanded={key === expanded}
          onClick={() => setExpanded(key === expanded ? undefined : key)}
        >
          <b className="font-semibold">{scoreText(grade)}</b>{' '}
          <span className={TONES[grade.status] ?? 'text-muted'}>{grade.status}</span>
        </button>
      )}
      {(key === expanded || grade.isExam || !grade.score) &&
        grade.results.map((result) => (
          <div key={result.id} className="text-xs text-muted">
            {describeResult(result, rules)}
            {key === expanded && <p className="w-60 whitespace-normal">{notesOn(result)}</p>}
            {key === expanded && result.steps && (
              <Button onClick={() => save(result)}>Save result</Button>
            )}
          </div>
        ))}
    </td>
  )
  if (rows.length === 0) return <p className="text-muted">No student has joined yet.</p>
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the table
    <section aria-label="Students by lessons" tabIndex={0} className="max-h-[55vh] overflow-auto">
      <table className="data-table w-auto text-[13px]">
        <thead className="sticky top-0 z-1 bg-surface">
          <tr>
            <th className="sticky left-0 bg-surface">Student</th>
            {lessons.map(({ id, title, rules }) => (
              <th key={id} className="min-w-36">
                {title}
                {rules && (
                  <div className="w-56 text-xs font-normal">
                    <p className="mb-1 text-muted">{describeRules(rules)}</p>
                    <Button
                      aria-label={`Change rules of ${title}`}
                      autoFocus={id === focused}
                      onClick={() => onChangeRules(id)}
                    >
                      Change rules…
                    </Button>
                  </div>
                )}
              </th>
            ))}
            {days.map((day) => (
              <th key={day} className="whitespace-nowrap">
                {day}
              </th>
            ))}
          </tr>
        </thead>
        <tbody className="whitespace-nowrap">
          {rows.map((row) => (
            <tr key={row.id}>
              <th scope="row" className="sticky left-0 bg-surface font-medium">
                <bdi translate="no">{row.label}</bdi>
                {showsNames && <span className="block text-xs text-muted">{row.alias}</span>}
              </th>
              {lessons.map(({ id, rules }, index) =>
                cell(row.grades[index]!, `${row.id}/${id}`, rules),
              )}
              {days.map((day) => (
                <td key={day}>{row.days.includes(day) ? 'Present' : 'Absent'}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}
