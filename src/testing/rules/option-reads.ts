// Checks an option table against the source code of its program.
import fs from 'node:fs'
import path from 'node:path'
import { optionNames, type SupportTable } from '#engine/api/machinery/not-simulated'

const src = path.resolve(import.meta.dirname, '../..')

/**
 * Returns the source files at a path below `src`, which is a file or a directory, without tests.
 * The paths have forward slashes, also on Windows.
 */
export function sourceFilesAt(place: string): string[] {
  const root = path.join(src, place).replaceAll(path.sep, '/')
  if (!fs.statSync(root).isDirectory()) return [root]
  return (fs.readdirSync(root, { recursive: true }) as string[])
    .filter((name) => name.endsWith('.ts') && !name.endsWith('.test.ts'))
    .map((name) => path.posix.join(root, name.replaceAll(path.sep, '/')))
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
  return optionNames(simulated).filter((name) => !read.has(name.replace(/=.*/, '')))
}

/**
 * Returns a line for each of upstream's options that isn't in exactly one list of a table, and for
 * each entry that upstream lacks. An entry `a.b` also covers `a.b.c`.
 */
export function misfiledOptions(table: SupportTable, upstream: readonly string[]): string[] {
  const entries = optionNames(`${table.simulated} ${table.redundant} ${table.ignored}`)
  const listed = entries.map((entry) => entry.replace(/=.*/, ''))
  const covers = (entry: string, name: string) => `${name}.`.startsWith(`${entry}.`)
  const miscounted = upstream.flatMap((name) => {
    const count = listed.filter((entry) => covers(entry, name)).length
    return count === 1 ? [] : `${name} is in ${count} lists`
  })
  const unknown = listed.filter((entry) => !upstream.some((name) => covers(entry, name)))
  return [...miscounted, ...unknown.map((entry) => `${entry} is unknown`)]
}
