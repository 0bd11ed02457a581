import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { listFiles, root } from '../project-files.ts'

const sources = listFiles().filter((file) => /\.[cm]?[jt]sx?$/.test(file))
const isShipped = (file: string) => /^src\/(tools|hosts)\//.test(file) && !file.includes('.test.')

const filesWith = (files: readonly string[], pattern: RegExp) =>
  files.filter((file) => pattern.test(fs.readFileSync(path.join(root, file), 'utf8')))

it('uses no cpSync, which crashes Node on Windows in a folder with an accent', () => {
  expect(filesWith(sources, /\bcpSync\(/)).toEqual([])
})

it('retries each rename, which Windows refuses while another program has the file open', () => {
  expect(filesWith(sources.filter(isShipped), /\bfs\.(promises\.)?rename(Sync)?\(/)).toEqual([])
})
