// Checks an option table against the source code of its program.
import fs from 'node:fs'
import path from 'node:path'
import { optionNames } from '../../api/machinery/not-simulated'

const src = path.resolve(import.meta.dirname, '../..')

/** Returns the source files at a path below `src`, which is a file or a directory, without tests. */
export function sourceFilesAt(place: string): string[] {
  const root = path.join(src, place)
  if (!fs.statSync(root).isDirectory()) return [root]
  return (fs.readdirSync(root, { recursive: true }) as string[])
    .filter((name) => name.endsWith('.ts') && !name.endsWith('.test.ts'))
    .map((name) => path.join(root, name))
}

/**
 * Returns the options in a table's `simulated` list that the code at `places` doesn't read. Code
 * reads an option if it has the name as a whole string, a property or an object's key. The table
 * itself doesn't count, because its names share one string.
 */
export function unreadOptions(simulated: string, places: readonly string[]): string[] {
  const code = places
    .flatMap(sourceFilesAt)
    .map((file) => fs.readFileSync(file, 'utf8'))
    .join('\n')
    .replace(/^\s*(\/\/|\/?\*).*$/gm, '')
  const uses = code.matchAll(/'-{0,2}([\w./-]+)'|\.(\w+)|^\s*(\w+)[:(]/gm)
  const read = new Set(Array.from(uses, ([, text, property, key]) => text ?? property ?? key))
  return optionNames(simulated).filter((name) => !read.has(name))
}
