import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { expectPrivateFile } from '../../../testing/fixtures/private-file'
import { loadCredentials, parseClassName } from './credentials'

function stubCache() {
  const cache = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-'))
  vi.stubEnv('XDG_CACHE_HOME', cache)
  const logError = vi.spyOn(console, 'error').mockImplementation(() => {})
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  onTestFinished(() => {
    log.mockRestore()
    vi.unstubAllEnvs()
    logError.mockRestore()
    fs.rmSync(cache, { recursive: true })
  })
  return { file: path.join(cache, 'kubarium/class.json'), log, logError }
}

it('CL13 stores only the code and the secret, privately', () => {
  const { file, logError } = stubCache()
  const first = loadCredentials('')
  const { code, secret } = first
  expect(JSON.parse(fs.readFileSync(file, 'utf8'))).toEqual({ code, secret })
  expectPrivateFile(file)
  const token = first.tokenFor(first.idForJoin(code, 'key')!)
  expect(loadCredentials('').idOfToken(token)).toBeDefined()
  expect(loadCredentials('', true).idOfToken(token)).toBeUndefined()
  expect(logError).not.toHaveBeenCalled()

  fs.writeFileSync(file, '{"code":"a","secret":""}')
  expect(loadCredentials('').secret).toHaveLength(32)
  expect(logError).toHaveBeenCalledWith(expect.stringContaining('a new class'))
})

it('CL13 ends no class by starting another, and says how to get a replaced one back', () => {
  const { log } = stubCache()
  const names = ['', 'monday', 'среда', 'x'.repeat(40)]
  const classes = names.map((name) => loadCredentials(name))
  expect(new Set(classes.map(({ code }) => code)).size).toBe(names.length)
  expect(names.map((name) => loadCredentials(name))).toEqual(classes)
  const replacements = names.map((name) => loadCredentials(name, true))
  for (const name of names) loadCredentials(name, true)
  const kept = log.mock.calls.flatMap(([line]) => /kubarium class (.*)/.exec(line)?.[1] ?? [])
  expect(kept.map((name) => loadCredentials(parseClassName([name])))).toEqual([
    ...classes,
    ...replacements,
  ])
})

it('takes one word as a name, in any case', () => {
  expect(parseClassName(['Monday'])).toBe('monday')
  for (const words of [['../a'], ['a', 'b'], ['x'.repeat(41)]]) {
    expect(() => parseClassName(words)).toThrow('such as monday')
  }
})

it("continues a class of 719c7fdf, with its links and its student's seat", () => {
  const { file } = stubCache()
  const samples = path.join(import.meta.dirname, '../../../testing/stored/testdata/719c7fdf/class')
  const read = (name: string) => JSON.parse(fs.readFileSync(path.join(samples, name), 'utf8'))
  fs.mkdirSync(path.dirname(file), { recursive: true })
  fs.copyFileSync(path.join(samples, 'class.json'), file)
  const { code, secret } = read('class.json')
  const { key, seat } = JSON.parse(read('student.json').localStorage['kubarium.memberships'])[code]
  const credentials = loadCredentials('')
  expect(credentials.isSecret(secret)).toBe(true)
  expect(credentials.classId).toBe(seat.classId)
  expect(credentials.idForJoin(code, key)).toBe(seat.id)
  expect(credentials.idOfToken(seat.token)).toBe(seat.id)
})
