import { expect, it } from 'vitest'
import { findLesson } from '#teaching/lessons/catalog'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { workOf } from './step-work'

const watching = { file: undefined, needsTyping: false, needsTerminal: false }
const typing = { file: undefined, needsTyping: true, needsTerminal: true }

it.each([
  ['a Run button', 'quorum', 0, false, watching],
  ['a file beside a picture of the machines', 'pods', 1, false, watching],
  ['a blank file to write', 'first-manifest', 0, false, { ...watching, file: 'web.yaml' }],
  ['a question that hides its file', 'first-manifest', 1, true, watching],
  ['a question about a script', 'first-controller', 0, true, { ...watching, file: 'podset.js' }],
  [
    "an edit of an earlier step's file",
    'first-controller',
    2,
    true,
    { ...watching, file: 'podset.js' },
  ],
  [
    'a long file with a Run button',
    'network-policy',
    1,
    false,
    { ...watching, file: 'protect-db.yaml' },
  ],
  ["the learner's own turn", 'debugging-pods', 4, false, typing],
  ['a turn that is solved on the stage', 'rush-of-visitors', 3, false, watching],
  ['a challenge', 'healthy-pods-no-site', 0, false, typing],
])('finds the work in a step with %s', async (_, id, step, isQuestionOpen, expected) => {
  const parsed = parseLesson(await findLesson(id)!.loadText())
  expect(parsed.ok && workOf(parsed.lesson, step, isQuestionOpen)).toEqual(expected)
})
