import { expect, it } from 'vitest'
import type { RecordedRun } from '#engine/lab/runs/run'
import { startEngine } from '#hosts/command/lesson-check'
import { beginExam, finishExam } from '#teaching/lessons/play/exam'
import { playStart, specForStart } from '#teaching/lessons/play/start'
import { serializeResult } from '#teaching/lessons/results/result-file'
import { resultsCsv } from '#teaching/lessons/results/result-rows'
import sample from '../../teaching/lessons/exam/testdata/sample.md?raw'
import { checkText } from '../stored/other-engine'
import { parseValidLesson, type } from '../stored/student'
import { playLesson } from './play-lesson'

it("reports the tasks that break the bot's rules, and no others", async () => {
  const text = `${sample}
## Faulty
### Points: 1
### Do
- Copied \`get('cm copy').kind == 'ConfigMap'\`
- Free \`lab.stepSeconds > 1\`
### Mistake
- Harmless \`lab.seed < 0\`
\`\`\`sh
kubectl create cm copy
\`\`\`
### Solution
\`\`\`sh
kubectl get cm settings && kubectl create cm copy
\`\`\``
  const problems = await playLesson(text)
  expect(problems.map(({ message }) => message.split('. ')[0])).toEqual([
    'The goal "Copied" doesn\'t hold after the solutions in reverse',
    'The goal "Free" earns points with no action',
    'The mistake "Harmless" loses no points',
  ])
})

it('scores a result by replay, without the work after its end', async () => {
  const lesson = parseValidLesson(sample)
  const { lab, close } = startEngine(specForStart(lesson.start, 1))
  await playStart(lab, lesson.start)
  await beginExam(lab, lesson)
  await lab.command([type('kubectl apply -f settings.yaml; kubectl scale deploy web --replicas=2')])
  const unfinished = await lab.run()
  await lab.command([{ type: 'finishExam' }, type('kubectl label node node01 disk=ssd')])
  await finishExam(lab)
  const finished = await lab.run()
  close()
  const claims = {
    name: 'A',
    lesson: lesson.title,
    steps: [],
    sitting: { isTimed: true, points: 8 },
  }
  const check = (run: RecordedRun, engine = 'this engine') =>
    checkText(lesson, serializeResult({ ...claims, runs: [{ ...run, engine }] }))

  expect(resultsCsv(lesson, [await check(finished)])).toContain(
    `"yes",,6,10,60,"The student's page showed 8 of 10 points (self-reported).",4,2,0`,
  )
  expect((await check(finished, 'earlier')).scores?.exam?.points).toBe(6)
  expect((await check(unfinished)).reason).toBe("The exam wasn't finished.")
})

it('refuses lab commands until the exam is judged, and a result that has one', async () => {
  const lesson = parseValidLesson(sample)
  const { lab, close } = startEngine(specForStart(lesson.start, 1))
  const reply = async (line: string) => JSON.stringify(await lab.command([type(line)]))
  await playStart(lab, lesson.start)
  await beginExam(lab, lesson)
  expect(await reply('lab eval 1')).toContain('not available during an exam')
  expect(await reply('ssh node01 lab describeImage a:1')).toContain('not available during an exam')
  await lab.command([{ type: 'powerOff', machine: 'node01' }])
  expect(await reply('lab powerOn node01')).toContain('You ')
  await finishExam(lab)
  expect(await reply(`lab eval "'a' + 'b'"`)).toContain('"stdout":"ab')
  const run = await lab.run()
  close()
  for (const engine of ['this engine', 'earlier']) {
    const result = { name: 'A', lesson: lesson.title, steps: [], runs: [{ ...run, engine }] }
    expect((await checkText(lesson, serializeResult(result))).reason).toContain('"powerOff"')
  }
})
