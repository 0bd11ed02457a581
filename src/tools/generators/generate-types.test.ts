import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterEach, expect, it } from 'vitest'

const committed = path.resolve(import.meta.dirname, '../../engine/api/generated')
const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-types-'))
afterEach(() => fs.rmSync(directory, { recursive: true }))

it('reproduces the committed types, and keeps the files of other generators', async () => {
  await fs.promises.cp(committed, directory, { recursive: true })
  fs.appendFileSync(path.join(directory, 'core-v1.ts'), 'old')
  execFileSync(process.execPath, [path.join(import.meta.dirname, 'generate-types.mjs'), directory])
  const readFiles = (parent: string) =>
    fs.readdirSync(parent).map((name) => [name, fs.readFileSync(path.join(parent, name), 'utf8')])
  expect(readFiles(directory)).toEqual(readFiles(committed))
})
