import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, afterEach, expect, it, vi } from 'vitest'
import { UsageError } from './command-line'
import { lessonCommand } from './lesson'

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-lesson-'))
afterAll(() => fs.rmSync(directory, { recursive: true }))
afterEach(() => {
  process.exitCode = undefined
  vi.restoreAllMocks()
})

it.each([
  [[], 'lesson needs a command'],
  [['tset'], 'no command "lesson tset"'],
  [['test'], 'at least one file'],
  [['test', 'missing.md'], 'cannot read "missing.md": no such file'],
  [['test', '.'], 'the folder "." has no lessons'],
  [['check', '.', 'a.json'], 'it is a folder'],
  [['test', 'a.md', '--seeds', '0'], '--seeds must be a whole number'],
  [['test', 'a.md', '--pause', '3'], '--pause must be a duration'],
  [['test', 'a.md', '--learner', '--quick'], 'leave out --quick'],
  [['test', 'a.md', '--fast'], "Unknown option '--fast'"],
])('refuses %j', async (args, message) => {
  const result = lessonCommand(args, directory)
  await expect(result).rejects.toThrow(UsageError)
  await expect(result).rejects.toThrow(message)
})

it('prints each problem with its file and line, without control characters', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  fs.writeFileSync(path.join(directory, 'a.md'), '# T\n### Start: single\n### \x1b[1mBold\n')
  await lessonCommand(['test', '.'], directory)
  expect(log.mock.calls.flat()).toEqual([
    expect.stringMatching(/^a\.md:1: The lesson has no steps/),
    expect.stringMatching(/^a\.md:3: Unknown section " \[1mBold"/),
  ])
  expect(process.exitCode).toBe(1)
})

it("prints a learner's wait under Auto, which is shorter than the cluster's", async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  const step = '## Wait\n### Do\n```sh\nsleep 60\n```\n- Done `lab.stepSeconds >= 60`\n'
  fs.writeFileSync(path.join(directory, 'wait.md'), `# T\n### Start: single\n${step}`)
  await lessonCommand(['test', 'wait.md', '--learner'], directory)
  expect(log).toHaveBeenCalledWith(expect.stringMatching(/^ +1\d s +1\d s {2}Wait$/))
})
