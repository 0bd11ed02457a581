import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'

const root = path.resolve(import.meta.dirname, '../../..')
const directories = ['src', 'src/engine', 'src/teaching'].flatMap((parent) =>
  fs
    .readdirSync(path.join(root, parent), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => `${parent}/${entry.name}`),
)

it.each(directories)(
  '%s has a README that names the files to read first and the allowed imports',
  (directory) => {
    const text = fs.readFileSync(path.join(root, directory, 'README.md'), 'utf8')
    expect(text).toMatch(/^Start with `/m)
    expect(text).toMatch(/^May import /m)
    const files = Array.from(text.matchAll(/`((?:src|docs)\/[^`]+)`/g), ([, file = '']) => file)
    expect(files.filter((file) => file.startsWith(`${directory}/`))).not.toEqual([])
    expect(files.filter((file) => !fs.existsSync(path.join(root, file)))).toEqual([])
  },
)
