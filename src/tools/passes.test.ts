import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { readImports } from './imports.mjs'
import { Passes } from './passes.mjs'

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-passes-'))
afterAll(() => fs.rmSync(directory, { recursive: true }))

const project = {
  'a.test.ts': "import './b'\nimport type { T } from './types'",
  'b.ts': "import './b.css'\nawait import('./lazy')\nimport.meta.glob('./lessons/*.md')",
  'lazy/index.ts': "export { default } from '../data.json'",
  'b.css': '',
  'data.json': '',
  'lessons/1.md': '',
  'sample.yaml': '',
  'types.ts': '',
  'other.ts': '',
}

function open(files: Record<string, string>): Passes {
  const imports = readImports(Object.keys(files), (file) => files[file]!)
  return new Passes(path.join(directory, 'state'), new Map(Object.entries(files)), imports)
}

function isSkippedAfterEdit(file: string, ok = true): boolean {
  const first = open(project)
  first.addReads([
    ['b.ts', 'sample.yaml'],
    ['b.ts', 'samples'],
  ])
  first.record('a', first.inputsOf(['a.test.ts']), ok)
  first.save()
  const second = open({ ...project, [file]: '// edited' })
  return second.hasPassed('a', second.inputsOf(['a.test.ts']))
}

it('skips a test only after edits of files that it neither loads nor reads', () => {
  const files = [...Object.keys(project), 'lessons/new.md', 'samples/new.yaml']
  expect(files.filter((file) => isSkippedAfterEdit(file))).toEqual(['types.ts', 'other.ts'])
})

it('never skips a test that failed', () => {
  expect(isSkippedAfterEdit('other.ts', false)).toBe(false)
})

it('logs the file that a module reads', () => {
  const log = path.join(directory, 'reads')
  execFileSync(process.execPath, ['--import=./record-reads.mjs', 'tiers.mjs'], {
    cwd: import.meta.dirname,
    env: { ...process.env, TEST_READS_LOG: log },
  })
  expect(fs.readFileSync(log, 'utf8')).toContain('src/tools/tiers.mjs\tsrc/tools/slow-tests.txt\n')
})
