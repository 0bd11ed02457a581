import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest'
import { RESULT_BYTES_MAX, serializeResult } from '#teaching/lessons/results/result-file'
import { attempt, recordRun, sampleLesson, sampleLessonPath } from '../../testing/stored/student'
import { checkResultFiles } from './lesson-check'
import { readLessonFile } from './lesson-files'

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-results-'))
const write = (name: string, text: string) => fs.writeFileSync(path.join(directory, name), text)

beforeAll(async () => {
  vi.stubEnv('KUBARIUM_ENGINE', 'this engine')
  const runs = [await recordRun(2, attempt(2, 'kubectl delete configmap old'))]
  const name = '=A1\u001b[2J\nverified'
  write('good.json', serializeResult({ name, lesson: sampleLesson.title, steps: [], runs }))
})
afterEach(() => {
  process.exitCode = undefined
  vi.restoreAllMocks()
})
afterAll(() => {
  vi.unstubAllEnvs()
  fs.rmSync(directory, { recursive: true })
})

async function check(...args: string[]): Promise<string> {
  let output = ''
  const print = (text: unknown) => {
    output += text
    return true
  }
  vi.spyOn(console, 'log').mockImplementation(print)
  vi.spyOn(process.stdout, 'write').mockImplementation(print)
  await checkResultFiles(args, directory)
  return output
}

it('checks the results in a folder', async () => {
  fs.mkdirSync(path.join(directory, 'results'))
  fs.copyFileSync(path.join(directory, 'good.json'), path.join(directory, 'results/ada.json'))
  const output = await check(sampleLessonPath, 'results')
  expect(output).toContain(`verified: ${path.join('results', 'ada.json')}`)
  expect(process.exitCode).toBeUndefined()
})

it.skipIf(process.platform === 'win32')('reads no device', async () => {
  expect(await check(sampleLessonPath, '/dev/zero')).toContain("It isn't a regular file.")
})

it('reports every file, prints names as text, and exits with 1 if one is not verified', async () => {
  write('cut.json', '{"kubarium": "res')
  write('huge.json', '')
  fs.truncateSync(path.join(directory, 'huge.json'), RESULT_BYTES_MAX + 1)
  const output = await check(sampleLessonPath, 'cut.json', 'huge.json', 'no.json', 'g*.json')
  expect(output.split('\n')).toEqual([
    'not verified: cut.json',
    "  The file isn't JSON, or a part of it is missing.",
    'not verified: huge.json',
    '  The file is larger than 16 MB.',
    'not verified: no.json',
    "  The file doesn't exist.",
    'verified: good.json, "=A1\\u001b[2J\\nverified"',
    '  1 of 3 steps done.',
    '  Self-reported: 0 of 0 predictions right, 0 hints.',
  ])
  expect(process.exitCode).toBe(1)
})

it('prints CSV, and exits with 0 if all are verified', async () => {
  const [, row] = (await check('--csv', sampleLessonPath, 'good.json')).split('\r\n')
  expect(row).toBe(
    `"'=A1 [2J\nverified","good.json","yes",,1,3,,0,0,0,"","not done","not done","done"`,
  )
  expect(process.exitCode).toBeUndefined()
})

it('takes the id of a built-in lesson, and refuses a lesson that is unknown or faulty', async () => {
  expect(await check('quorum', 'good.json')).toContain('Saved for the lesson “Homework: scale web”')
  await expect(check('quorom', 'good.json')).rejects.toThrow('neither a file nor the id')
  write('faulty.md', '# No Start\n')
  await expect(check('faulty.md', 'good.json')).rejects.toThrow(/^faulty\.md:1: /)
  await expect(check('quorum')).rejects.toThrow('at least one result')
})

it('grades files in UTF-16 like those in UTF-8', async () => {
  const originals = { 'wide.md': sampleLessonPath, 'wide.json': path.join(directory, 'good.json') }
  for (const [name, original] of Object.entries(originals)) {
    const text = fs.readFileSync(original, 'utf8')
    fs.writeFileSync(path.join(directory, name), `\ufeff${text}`, 'utf16le')
  }
  expect(await check('wide.md', 'wide.json')).toContain('1 of 3 steps done.')
})

it('reads a lesson in Windows-1252 with a warning, and refuses an unclear encoding', () => {
  const warn = vi.spyOn(console, 'error').mockImplementation(() => {})
  fs.writeFileSync(path.join(directory, 'ansi.md'), '# A café\n', 'latin1')
  expect(readLessonFile('ansi.md', directory)).toBe('# A café\n')
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('Windows-1252. If "café" is wrong'))
  fs.writeFileSync(path.join(directory, 'cyrillic.md'), '# \xd3\xf0\xee\xea', 'latin1')
  expect(() => readLessonFile('cyrillic.md', directory)).toThrow('Save it as UTF-8')
})
