import { describe, expect, it } from 'vitest'
import type { Lesson, Step } from './lesson'
import { lessonLengthMax, lineLengthMax, stepsMax } from './limits'
import { mistakeMoves, solutionMoves } from './moves'
import { parseLesson } from './parse-lesson'
import { plainText } from './plain-text'
import { splitCommands } from './script'
import { withoutSolutions } from './without-solutions'

const check = "get('deploy web').spec.replicas == 2"
const goal = `- Two pods \`${check}\``
const block = (info: string, text: string): string => `\`\`\`${info}\n${text}\n\`\`\``
/** A lesson whose only step has the given sections, from line 4 on. */
const withStep = (...lines: readonly string[]): string =>
  ['# Title', '### Start: single', '## Step', ...lines].join('\n')

function lessonOf(text: string): Lesson {
  const parsed = parseLesson(text)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems))
  return parsed.lesson
}

const stepOf = (...lines: readonly string[]): Step => lessonOf(withStep(...lines)).steps[0]!

function problemsOf(text: string): readonly string[] {
  const parsed = parseLesson(text)
  return parsed.ok ? [] : parsed.problems.map(({ line, message }) => `${line}: ${message}`)
}

const complete = `# Fix it: no pods
An intro.
### Start: default
${block('yaml web.yaml', 'kind: Deployment')}
${block('bash', 'kubectl apply -f web.yaml')}
## Scale
### Predict
How many?
- One \`lab.time == 1\`
- Two \`lab.time == 2\`
### Do
${block('yaml more.yaml', 'replicas: 2')}
${goal}
### Hints
- Scale.
<!-- teacher: secret -->
### Mistake
- Too many \`lab.time == 3\`
${block('sh', 'echo secret mistake')}
### Mistake
- Too few \`lab.time == 4\`
  \`\`\`shell
  echo secret mistake
  \`\`\`
### Solution
The secret is:
${block('sh', 'echo secret solution')}
### Why
Because.
## Again
### Start: single
### Do
${goal}
`

describe('a correct lesson', () => {
  it('has every section, with its lines', () => {
    const lesson = lessonOf(complete)
    expect(lesson).toMatchObject({ title: 'Fix it: no pods', isChallenge: true })
    expect(lesson.start.moves).toEqual([
      { type: 'file', name: 'web.yaml', text: 'kind: Deployment\n', line: 5 },
      { type: 'script', text: 'kubectl apply -f web.yaml', line: 8 },
    ])
    const [step, second] = lesson.steps
    expect(step?.prediction?.choices.map(({ line }) => line)).toEqual([13, 14])
    expect(step?.goals).toEqual([
      { sentence: [{ type: 'text', text: 'Two pods' }], check, line: 19 },
    ])
    expect(step?.hints).toHaveLength(1)
    expect(solutionMoves(step!).map(({ line }) => line)).toEqual([17, 36])
    const mistakes = step!.mistakes.map((mistake) => mistakeMoves(step!, mistake))
    expect(mistakes.map((moves) => moves.map(({ line }) => line))).toEqual([
      [17, 26],
      [17, 31],
    ])
    expect(second?.start?.preset).toBe('single')
  })

  it('is the same with a byte order mark and CRLF', () => {
    expect(lessonOf(`\uFEFF${complete.replaceAll('\n', '\r\n')}`)).toEqual(lessonOf(complete))
  })

  it('may begin with front matter, and have its Start in the first step', () => {
    const lesson = lessonOf(`---\ntitle: x\n---\n# T\n## S\n### Start: five\n### Do\n${goal}`)
    expect(lesson.start).toMatchObject({ preset: 'five', line: 6 })
    expect(lesson.steps[0]?.start).toBeUndefined()
  })

  it.each([
    `* Two pods \`${check}\``,
    `1. Two pods \`${check}\`.`,
    `- [ ] Two pods: \`\`${check}\`\``,
    `- Two\n  pods\n  \`${check.replace(' ==', '\n  ==')}\``,
    `- Two pods\n\n  \`${check}\``,
    `- Two \`pods\` \`${check}\` <!-- a comment -->`,
    `- Run \`kubectl get pods\`\n- Set \`replicas=2\`\n\n${goal}`,
    `1. Scale web.\n   ${goal}`,
  ])('has one goal in %j', (text) => {
    const goals = stepOf('### Do', text).goals
    expect(goals.map((item) => [plainText(item.sentence), item.check])).toEqual([
      ['Two pods', check],
    ])
  })

  it('plays the scripts inside numbered instructions', () => {
    const step = stepOf('### Do', '1. First:', '   ```sh', '   ls', '   ```', '2. Wait.', '', goal)
    expect(step.instructions).toMatchObject([{ type: 'list', isOrdered: true }])
    expect(solutionMoves(step)).toEqual([{ type: 'script', text: 'ls', line: 7 }])
  })

  it('keeps HTML, images and other links as text', () => {
    const text = '<b>a</b> ![b](https://example.com/b.png) [c](javascript:x) [d](https://k8s.io)'
    const [paragraph] = stepOf(text, '', '<script>e</script>', '', '### Do', goal).intro
    const children = paragraph?.type === 'paragraph' ? paragraph.children : []
    expect(plainText(children)).toBe('<b>a</b> ![b](https://example.com/b.png) c d')
    expect(children.filter(({ type }) => type !== 'text')).toMatchObject([
      { url: 'https://k8s.io' },
    ])
  })
})

describe('a faulty lesson', () => {
  const action = `### Do\n${goal}`
  it.each([
    ['', '1: The lesson has no title'],
    [`# T\n## S\n${action}`, '1: The lesson has no Start'],
    ['# T\n### Start: default', '1: The lesson has no steps'],
    [`# T\n### Start\n## S\n${action}`, '2: Start needs a preset'],
    [
      `# T\n### Start: singel\n## S\n${action}`,
      '2: Unknown preset "singel". Did you mean "single"?',
    ],
    [`# T\n### Start: single\n### Why\n## S\n${action}`, '3: Why must be inside a step'],
    [withStep(action, '### Hint'), '6: Unknown section "Hint". Did you mean "Hints"?'],
    [withStep(action, '### Notes'), '6: Unknown section "Notes". Use one of Start,'],
    [withStep(action, '## Why'), '6: Why is a section'],
    [withStep(action, action), '6: There is already a Do section'],
    [withStep('### Why'), '3: This step has no goal'],
    [withStep('### Do', '- Run `kubectl get pods`'), '4: This step has no goal'],
    [withStep(action, '- Three pods'), '6: This goal has no check'],
    [withStep('### Do', `- \`${check}\``), '5: This check has no sentence'],
    [withStep('### Do', "- Two `get('deploy web'.x ==`"), "5: This check isn't valid"],
    [withStep('### Do', "- Two `get('pods').items.size() == n`"), "5: This check isn't valid"],
    [withStep('### Predict', 'Q?', goal, action), '4: Predict needs at least two choices'],
    [withStep('### Predict', 'Q?', goal, '- No', action), '7: This choice has no check'],
    [withStep('### Predict', goal, goal, action), '4: Predict has no question'],
    [withStep(action, '### Mistake', 'Oops'), '6: Mistake has no message'],
    [withStep(action, '### Solution', block('', 'ls')), '7: This block is never run'],
    [withStep(action, block('sh', 'ls\necho "a')), "8: This command isn't complete"],
    [withStep(action, block('yaml ../a.yaml', '')), `6: "../a.yaml" isn't a valid file name`],
    [withStep(action, block('yaml a/../b', '')), `6: "a/../b" isn't a valid file name`],
    [withStep(action, block('yaml /a/b', '')), `6: "/a/b" isn't a valid file name`],
    [withStep(action, block('yaml a/', '')), `6: "a/" isn't a valid file name`],
    [withStep(action, block('sh .bashrc', '')), `6: ".bashrc" isn't a valid file name`],
    [withStep(action, '', `${'>'.repeat(100)} a`), '7: This text is nested too deeply'],
    [withStep(action, 'a'.repeat(lineLengthMax + 1)), '6: This line is longer'],
    [withStep(action, `${'a*'.repeat(1_500)}\n`.repeat(3)), '1: The lesson has more than 4000'],
    ['a\n'.repeat(lessonLengthMax), '1: The lesson is longer'],
    [withStep(action, `## S\n${action}\n`.repeat(stepsMax)), '93: The lesson has more than'],
    [`<!-- kubarium-lesson: 4 -->\n${withStep(action)}`, '1: The lesson has format version 4'],
  ])('%# has one problem', (text, problem) => {
    expect(problemsOf(text)).toEqual([expect.stringContaining(problem)])
  })
})

it('splits a script into its top-level commands', () => {
  const text = '# note\na; b &\ncat <<E | c\nd; e\nE\nfor i in 1; do\n f\ndone\ng \\\n -h &&\n i'
  const commands = splitCommands({ type: 'script', text, line: 1 })
  expect(commands.map((command) => [command.line, command.text])).toEqual([
    [2, 'a'],
    [2, 'b &'],
    [3, 'cat <<E | c\nd; e\nE'],
    [6, 'for i in 1; do\n f\ndone'],
    [9, 'g \\\n -h &&\n i'],
  ])
})

describe('withoutSolutions', () => {
  it('leaves a valid lesson with the same checks, hints and Why', () => {
    const text = withoutSolutions(complete)
    expect(text).not.toContain('secret')
    const [step] = lessonOf(text).steps
    const [original] = lessonOf(complete).steps
    expect(step).toMatchObject({ solutions: [[]], hints: original?.hints, why: original?.why })
    expect(step?.mistakes.map(({ message, moves }) => [message.check, moves])).toEqual([
      ['lab.time == 3', []],
      ['lab.time == 4', []],
    ])
  })

  it('keeps the solutions that open a later step', () => {
    expect(withoutSolutions(complete, 1).match(/secret \w+/g)).toEqual([
      'secret is',
      'secret solution',
    ])
  })
})

describe('a lesson as people type it', () => {
  const second = '- Later `lab.time > 0`'

  it.each([
    [`${goal} (2 points)`, 'Two pods (2 points)'],
    [`${goal}, see \`kubectl get\``, 'Two pods, see kubectl get'],
    [`- **Two pods \`${check}\`**`, 'Two pods'],
    [goal.replace(' ', '\u00a0'), 'Two pods'],
    [`\u200b${goal}`, 'Two pods'],
  ])('counts the goal %j', (text, sentence) => {
    const { goals } = stepOf('### Do', text, second)
    expect(goals.map((item) => item.check)).toEqual([check, 'lab.time > 0'])
    expect(plainText(goals[0]!.sentence)).toBe(sentence)
  })

  it.each([
    [goal.replace(' ', ''), 'would be ignored'],
    [`${goal.replace('-', '•')} (2 points)`, 'would be ignored'],
    [`${goal} is the aim\n- Run it`, 'would be ignored'],
    [goal.slice(2), 'would be ignored'],
    [`${goal} and \`lab.time > 1\``, 'would be ignored'],
    [goal.slice(0, -1), 'needs a backtick'],
    [goal.replaceAll('`', '´'), 'needs a backtick'],
  ])('opens, and warns with the line of %j', (text, message) => {
    const { warnings } = lessonOf(withStep('### Do', text, second))
    expect(warnings).toEqual([{ line: 5, message: expect.stringContaining(message) }])
  })

  it.each([
    '- Open `lab.txt` in the editor',
    '- Wait until `status.replicas == 2` is shown',
    "- Call get('name') in Python",
    'The check `lab.time > 5` is CEL.',
    '#1 is first',
  ])('keeps %j as an instruction', (text) => {
    expect(stepOf('### Do', text, goal).goals).toHaveLength(1)
  })

  it.each([
    complete.replace(/^(#+|-) /gm, '$1\u00a0'),
    complete.replace(/^(#+|-) /gm, '$1\u3000'),
    complete.replaceAll('### ', '###'),
  ])('reads markers with an odd space or none, and removes their solutions (%#)', (text) => {
    expect(lessonOf(text)).toEqual(lessonOf(complete))
    expect(withoutSolutions(text)).toBe(withoutSolutions(complete))
  })

  it('changes nothing in a code block', () => {
    const text = '##\u00a0a\n###Do'
    expect(stepOf(block('', text), '### Do', goal).intro).toEqual([{ type: 'listing', text }])
  })

  it("names the missing space in a step's heading", () => {
    const [first] = problemsOf(withStep('### Do', goal, '', '##Next', '### Do', goal))
    expect(first).toBe('7: This isn\'t a heading. Add a space after "##".')
  })
})

describe('an unclosed code block', () => {
  const message = "This code block isn't closed. Add a line with ``` at its end."
  const step = ['## Step', '### Do', goal, '### Solution']

  it.each([
    ['the end of the file', step],
    ['the end of the next block', [...step, block('sh', 'ls')]],
    ['a block without a language', [...step, block('', 'output')]],
  ])('is the only problem if it reaches %s', (_, rest) => {
    const lines = ['# Title', '### Start: single', '```sh', 'lab settle', ...rest]
    expect(problemsOf(lines.join('\n'))).toEqual([`3: ${message}`])
  })

  it('is a warning in a lesson that works', () => {
    const text = withStep('### Do', goal, '### Solution', '```sh', 'ls')
    expect(lessonOf(text).warnings).toEqual([{ line: 7, message }])
    expect(lessonOf(`${text}\n\`\`\``).warnings).toEqual([])
  })
})
