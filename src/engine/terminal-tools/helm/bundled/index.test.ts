import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import * as charts from './'

it.each(Object.entries(charts))('%s has every file of its directory', (name, source) => {
  const directory = path.join(import.meta.dirname, name)
  const files = fs
    .readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((file) => fs.statSync(path.join(directory, file)).isFile())
    .map((file) => [
      file.replaceAll('\\', '/'),
      fs.readFileSync(path.join(directory, file), 'ascii'),
    ])
  expect(source).toEqual(Object.fromEntries(files))
})
