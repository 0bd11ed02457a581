// An exam's grades while the teacher brings the class, reloads and merges, and students take attempts.
import 'fake-indexeddb/auto'
import { expect, it } from 'vitest'
import { randomStream } from '#engine/sim/random'
import type { ClassRules } from '#teaching/lessons/exam/class-rules'
import { serializeResult } from '#teaching/lessons/results/result-file'
import {
  canStartAttempt,
  receiveRules,
  recordReview,
  startAttempt,
} from '../../../lessons/exam/attempts'
import {
  type LessonProgress,
  noLessonProgress,
  parseProgress,
} from '../../../lessons/progress-format'
import { ClassRecord } from './class-record'
import { type RecordFile, type RulesEntry, resultEntryOf, serializeRecord } from './entries'
import { gradeOf } from './grade'
import { parseRecord } from './parse-record'
import { gradeChanges, mergeFile, needsConfirmation, rulesToBring } from './rule-changes'

const id = 'exam'
const firstSeed = Number(process.env.KUBARIUM_SEED ?? 1)
const seeds = Array.from(
  { length: Number(process.env.KUBARIUM_CASES ?? 20) },
  (_, n) => firstSeed + n,
)

/** A student's page, and what the test itself has observed of it. */
class Student {
  progress = noLessonProgress
  round = 0
  hasSeenSolutions = false
  readonly outbox: { text: string; points: number; round: number; isAfterReview: boolean }[] = []
  readonly delivered: Student['outbox'] = []

  /** Every change goes through the stored format, as in a reload. */
  update(changes: Partial<LessonProgress>): void {
    const json = JSON.stringify({ format: 3, lessons: { [id]: { ...this.progress, ...changes } } })
    this.progress = parseProgress(JSON.parse(json))!.lessons[id]!
  }

  follow(rules: ClassRules): void {
    this.update(receiveRules(this.progress, rules))
    if (rules.round > this.round) {
      Object.assign(this, { round: rules.round, hasSeenSolutions: false })
      if (!rules.countsPractice) expect(canStartAttempt(this.progress)).toBe(true)
    } else if (this.progress.sitting?.attempt?.round === this.round) {
      expect(canStartAttempt(this.progress)).toBe(!rules.allowsOneAttempt)
      this.hasSeenSolutions ||= !rules.hidesSolutions
    }
  }

  /** Also takes an attempt that the page would refuse, as a second computer can. */
  attempt(points: number): void {
    this.update(startAttempt(this.progress, true))
    const { sitting } = this.progress
    const text = serializeResult({
      name: '',
      lesson: '',
      lessonId: id,
      steps: [],
      sitting,
      runs: [],
    })
    this.outbox.push({ text, points, round: this.round, isAfterReview: this.hasSeenSolutions })
    this.update(recordReview(this.progress, true))
    this.hasSeenSolutions ||= this.progress.rules?.hidesSolutions === false
  }

  expectedPoints(rules: ClassRules | undefined): number | undefined {
    const points = this.delivered
      .filter(({ round }) => !rules || rules.countsPractice || round >= rules.round)
      .filter(({ isAfterReview }) => !rules || rules.countsAfterReview || !isAfterReview)
      .map((attempt) => attempt.points)
    return rules?.allowsOneAttempt ? points[0] : points.sort((a, b) => b - a)[0]
  }
}

it.each(seeds)('CL23 CL24 hold for seed %i', async (seed) => {
  const random = randomStream(seed, 'grades')
  const flip = () => random.below(2) === 0
  const students = [new Student(), new Student(), new Student()]
  const files: string[] = []
  let record = new ClassRecord(`rules-${seed}`)
  let confirmed: ClassRules | undefined
  const grades = () =>
    students.map((_, at) => {
      const own = record.all('result').filter(({ student }) => student === `${at}`)
      return gradeOf(own, record.rulesOf(id)).score?.points
    })
  const propose = async (entry: RulesEntry) => {
    const announced = grades()
    if (needsConfirmation(record, entry)) {
      if (flip()) return
      for (const { student, after } of gradeChanges(record, entry))
        announced[Number(student)] = after.score?.points
    }
    await record.write([entry])
    confirmed = entry.rules
    expect(grades()).toEqual(announced)
  }
  const bring = async (changes: Partial<ClassRules>) => {
    await propose({ kind: 'rules', id, rules: { ...rulesToBring(record, id, {}), ...changes } })
    for (const student of students) if (confirmed && flip()) student.follow(confirmed)
  }
  const deliver = async (at: number, atMs: number) => {
    const attempt = students[at]!.outbox.shift()
    if (!attempt) return
    const received = { id: `${atMs}`, student: `${at}`, atMs, text: attempt.text }
    const check = { score: { points: attempt.points, pointsMax: 100 }, notes: [] }
    await record.write([], [received])
    await record.write([{ ...resultEntryOf(received), steps: [0], check }])
    students[at]!.delivered.push(attempt)
  }
  const actions: readonly ((at: number, step: number) => unknown)[] = [
    (at) => students[at]!.attempt(random.below(101)),
    deliver,
    deliver,
    () => bring({ allowsOneAttempt: flip(), countsAfterReview: flip(), countsPractice: flip() }),
    (at) => at === 0 && bring({ round: (confirmed?.round ?? 0) + 1 }),
    async () => {
      const before = confirmed && grades()
      await bring(flip() ? {} : { hidesSolutions: flip() })
      if (before) expect(grades()).toEqual(before)
    },
    () => {
      record = new ClassRecord(record.classId)
    },
    async () => {
      files.push(serializeRecord(await record.toFile()))
      const file = parseRecord(files[random.below(files.length)]!) as RecordFile
      for (const entry of (await mergeFile(record, file))!) await propose(entry)
    },
  ]
  await record.loaded
  for (let step = 0; step < 120; step++) {
    await actions[random.below(actions.length)]!(random.below(students.length), step)
    await record.loaded
    expect(record.rulesOf(id)).toEqual(confirmed)
    expect(grades()).toEqual(students.map((student) => student.expectedPoints(confirmed)))
  }
})
