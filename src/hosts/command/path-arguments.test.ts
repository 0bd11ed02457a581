import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, afterEach, expect, it, vi } from 'vitest'
import { expandWildcards, listFiles } from './path-arguments'

const cwd = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-paths-'))
const files = ['a.json', 'B.JSON', 'c (1).json', 'Zoé/r.json', 'Zoé/._r.json', 'd.json.txt']
for (const file of [...files, '__MACOSX/a.json', 'desktop.ini']) {
  fs.mkdirSync(path.dirname(path.join(cwd, 'in', file)), { recursive: true })
  fs.writeFileSync(path.join(cwd, 'in', file), '')
}
afterAll(() => fs.promises.rm(cwd, { recursive: true }))
afterEach(() => vi.restoreAllMocks())

const inFolder = (...names: string[]) => names.map((name) => path.join('in', name))
const results = { name: /\.json$/i, description: 'results (.json)' }

it.each([
  ['in/*.json', inFolder('B.JSON', 'a.json', 'c (1).json')],
  ['in/?.json', inFolder('B.JSON', 'a.json')],
  ['in/c (*', inFolder('c (1).json')],
  ['*/*/r.json', inFolder('Zoé/r.json')],
  ['in/*é', inFolder('Zoé')],
  ['in/*.yaml', ['in/*.yaml']],
  ['missing/*.json', ['missing/*.json']],
  ['-', ['-']],
])('expands %s', (pattern, expected) => {
  expect(expandWildcards([pattern], cwd)).toEqual(expected)
})

it("lists a folder's files at any depth, and names those that it leaves out", () => {
  const warn = vi.spyOn(console, 'error').mockImplementation(() => {})
  expect(listFiles(['in', 'other.txt'], cwd, results)).toEqual([
    ...inFolder('B.JSON', 'Zoé/r.json', 'a.json', 'c (1).json'),
    'other.txt',
  ])
  expect(warn.mock.calls).toEqual([
    [`warning: only results (.json) are read, not ${inFolder('d.json.txt')}`],
  ])
})

it('refuses a folder without a wanted file', () => {
  const lessons = { name: /\.md$/i, description: 'lessons (.md)' }
  expect(() => listFiles(['in'], cwd, lessons)).toThrow('the folder "in" has no lessons (.md)')
})
