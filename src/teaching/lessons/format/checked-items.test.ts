import { expect, it } from 'vitest'
import { parseLesson } from './parse-lesson'

it.each([
  "serves('deploy/web', 'http://a')",
  "can('get pods --as=jo')",
  "connection('a=b', 'a=c') == 'denied'",
  "always(file('a').contains('b'))",
  'newRights().all(r, false)',
])('reads %s as a goal, not as an instruction', (check) => {
  const goals = `- One \`${check}\`\n- Two \`lab.settled\``
  const parsed = parseLesson(
    `# A\n### Start: single\n## B\n### Do\n\`\`\`sh\nls\n\`\`\`\n${goals}\n`,
  )
  expect(parsed).toMatchObject({
    lesson: { steps: [{ goals: [{ check }, { check: 'lab.settled' }] }] },
  })
})
