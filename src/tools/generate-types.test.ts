import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterEach, expect, it } from 'vitest'

const kept = path.resolve(import.meta.dirname, '../api/generated')
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-types-'))
afterEach(() => fs.rmSync(folder, { recursive: true }))

it('reproduces the committed types, and keeps the files of other generators', () => {
  fs.cpSync(kept, folder, { recursive: true })
  fs.appendFileSync(path.join(folder, 'core-v1.ts'), 'old')
  execFileSync(process.execPath, [path.join(import.meta.dirname, 'generate-types.mjs'), folder])
  const textsOf = (where: string) =>
    fs.readdirSync(where).map((name) => [name, fs.readFileSync(path.join(where, name), 'utf8')])
  expect(textsOf(folder)).toEqual(textsOf(kept))
})
