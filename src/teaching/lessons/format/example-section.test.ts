import { expect, it } from 'vitest'
import { applyChange } from './file-changes'
import { filesOf } from './moves'
import { parseLesson } from './parse-lesson'

const example = `<!-- kubarium-lesson: 3 -->
# Scale

### Example
- asked: How do I scale?

### Start: single
\`\`\`yaml web.yaml
kind: Deployment
replicas: 1
\`\`\`

## Scale up

### Do: Ask for two
\`\`\`diff web.yaml
-replicas: 1
+replicas: 2
\`\`\`
- It has two pods \`true\`
`

function problemsOf(text: string): string {
  const parsed = parseLesson(text)
  return parsed.ok ? '' : parsed.problems.map(({ line, message }) => `${line}: ${message}`).join()
}

it.each([example, `\ufeff${example.replaceAll('\n', '\r\n')}`])('parses an example', (text) => {
  const parsed = parseLesson(text)
  if (!parsed.ok) expect.fail(JSON.stringify(parsed.problems))
  const [step] = parsed.lesson.steps
  expect(parsed.lesson.example?.asked).toEqual(['How do I scale?'])
  expect(step?.button).toBe('Ask for two')
  expect(filesOf(step!.instructions)[0]?.text).toBe('kind: Deployment\nreplicas: 2\n')
})

it.each([
  ['- asked:', '- askd:', '5: Begin the line with "asked:".'],
  ['Do: Ask for two', 'Do', "Say what this step's button does"],
  ['-replicas: 1', '-replicas: 9', '17: The file has no such lines.'],
  ['diff web.yaml', 'diff app.yaml', 'There is no earlier file app.yaml'],
  ['<!-- kubarium-lesson: 3 -->', '', 'kubarium-lesson: 3'],
  ['`true`\n', '`true`\n### Hints\n- Look\n', 'has no Hints'],
])('reports %j changed to %j', (from, to, problem) => {
  expect(problemsOf(example.replace(from, to))).toContain(problem)
})

it('searches each part of a change from the end of the one before it', () => {
  expect(applyChange('a\nx\nb\nx\n', ' b\n@@\n-x\n+y\n+z\n')).toEqual({
    text: 'a\nx\nb\ny\nz\n',
    change: { before: 'a\nx\nb\nx\n', removed: [4], added: [4, 5] },
  })
})
