// Derives the table of students by lessons from a record, for the page and the CSV file.

import { groupBy } from '#engine/std/group-by'
import { findLesson } from '#teaching/lessons/catalog'
import {
  type ClassRules,
  describeRules,
  exclusionOf,
  openRules,
} from '#teaching/lessons/exam/class-rules'
import { formatScore, percentOf } from '#teaching/lessons/exam/score'
import { formatCsv } from '#teaching/lessons/results/csv'
import { formatCount } from '../../../base/words'
import type { ClassRecord } from './class-record'
import type { ResultEntry } from './entries'
import { gradeOf } from './grade'

const EXCLUDED = { practice: 'Practice, not counted.', afterReview: 'Not counted.' }

export function describeResult(result: ResultEntry, rules: ClassRules | undefined): string {
  const exclusion = result.sitting && exclusionOf(result.sitting.attempt, rules)
  return exclusion ? `${describeWork(result)} ${EXCLUDED[exclusion]}` : describeWork(result)
}

function describeWork({ steps, sitting, check }: ResultEntry): string {
  const untimed = sitting?.isTimed ? '' : ', untimed'
  const attempt = sitting ? `Attempt ${sitting.attempt?.number ?? 1}${untimed}: ` : ''
  if (!steps) return sitting ? `${attempt}not finished.` : 'Opened, with no step done.'
  if (check?.steps)
    return `${check.steps.length} of ${formatCount(check.score!.pointsMax, 'step')}.`
  const when = sitting?.attempt?.isAfterReview === false ? 'in practice' : 'before'
  const shown = sitting?.attempt?.wereSolutionsShown ? ` Solutions shown ${when}.` : ''
  if (check?.score)
    return `${attempt}${percentOf(check.score)}%, ${formatScore(check.score)}.${shown}`
  const claim = sitting
    ? formatCount(sitting.points ?? 0, 'point')
    : formatCount(steps.length, 'step')
  return `${attempt}${claim} (self-reported).`
}

const byLabel = new Intl.Collator(undefined, { numeric: true }).compare

export function gradesIn(record: ClassRecord, showsNames: boolean) {
  const results = record.all('result')
  const dated = [...record.all('lesson'), ...results].sort((a, b) => a.atMs - b.atMs)
  const byLesson = groupBy(dated, (entry) => (entry.kind === 'lesson' ? entry.id : entry.lesson))
  const lessons = Array.from(byLesson, ([id, entries]) => {
    const copy = record.find('lesson', id)
    const hasAttempts = entries.some((entry) => entry.kind === 'result' && entry.sitting)
    const rules = record.rulesOf(id) ?? (hasAttempts ? openRules : undefined)
    return { id, rules, title: (findLesson(id) ?? copy ?? entries.at(-1)!).title }
  })
  const byStudent = groupBy(results, ({ student }) => student)
  const students = record.all('student').filter((one) => !one.isRemoved || byStudent.has(one.id))
  const rows = students.map((student) => {
    const own = groupBy(byStudent.get(student.id) ?? [], ({ lesson }) => lesson)
    const grades = lessons.map((one) => gradeOf(own.get(one.id) ?? [], one.rules))
    // Each of the teacher's browsers numbers the students itself.
    const isShared = students.some((other) => other !== student && other.alias === student.alias)
    const alias = isShared ? `${student.alias} (${student.id.slice(0, 4)})` : student.alias
    return { ...student, alias, label: showsNames ? student.name : alias, grades }
  })
  const notesOn = ({ lesson, student, check }: ResultEntry) => {
    const twins = byLesson.get(lesson)!.flatMap((other) => {
      if (other.kind === 'lesson' || other.student === student) return []
      const isTwin = other.check?.fingerprints?.some((one) => check?.fingerprints?.includes(one))
      return isTwin ? `Identical run: ${rows.find(({ id }) => id === other.student)?.label}.` : []
    })
    return [...(check?.notes ?? []), ...new Set(twins)].join(' ')
  }
  const days = [...new Set(rows.flatMap((row) => row.days))].sort()
  return { lessons, days, rows: rows.sort((a, b) => byLabel(a.label, b.label)), notesOn }
}

export function gradesCsv(record: ClassRecord): string {
  const { lessons, days, rows, notesOn } = gradesIn(record, true)
  const columns = ['verified score', 'out of', 'status', 'details']
  const titles = lessons.flatMap(({ title }) => columns.map((column) => `${title}: ${column}`))
  const lines = rows.map((row) => [
    row.name,
    row.alias,
    ...days.map((day) => (row.days.includes(day) ? 'Present' : 'Absent')),
    ...row.grades.flatMap(({ score, status, results }, column) => {
      const { rules } = lessons[column]!
      const details = results.map((one) => `${describeResult(one, rules)} ${notesOn(one)}`.trim())
      if (rules) details.push(`Rules: ${describeRules(rules)}`)
      return [score?.points, score?.pointsMax, status, details.join(' ')]
    }),
  ])
  return formatCsv([['Name', 'Alias', ...days, ...titles], ...lines])
}
