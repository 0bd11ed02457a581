// The flag `--workshop` of `export` and `class`, which puts a course beside the page as one archive.
import path from 'node:path'
import { zipSync } from 'fflate'
import { OpenError } from '#engine/import-export/app/limits'
import { readWorkshop } from '#teaching/workshops/format/read-workshop'
import { findScenarios } from '#teaching/workshops/format/scenario'
import { servedMetaName } from '#teaching/workshops/format/workshop'
import { CommandError, type FlagValues } from './command-line'
import { printable } from './lesson-files'
import type { Meta } from './page-with-meta'
import { readError } from './what-if/list-source'
import { readPath } from './workshop/read-path'

export const workshopFlag = { workshop: { type: 'string', multiple: true } } as const

export interface ServedWorkshops {
  /** By their path below the page. */
  readonly archives: ReadonlyMap<string, Buffer>
  readonly meta: Meta
  /** Prints each workshop's link, and what it makes public. */
  printLinks(pageUrl: string): void
}

/** Throws a `CommandError` if a workshop wouldn't open. */
export async function packWorkshops(flags: FlagValues, cwd: string): Promise<ServedWorkshops> {
  const archives = new Map<string, Buffer>()
  const notes = new Map<string, string>()
  for (const arg of (flags.workshop ?? []) as readonly string[]) {
    try {
      const source = await readPath(path.resolve(cwd, arg))
      const { name, files, warnings } = source
      const [scenario, other] = findScenarios(source)
      if (other === undefined) readWorkshop(source, scenario)
      const file = `workshops/${name}.zip`
      if (archives.has(file))
        throw new OpenError(`Another workshop is named ${name}. Rename one folder.`)
      const entries = Object.fromEntries(
        [...files].map(([inner, data]) => [`${name}/${inner}`, data]),
      )
      archives.set(file, Buffer.from(zipSync(entries, { mtime: '2000-01-02' })))
      notes.set(
        file,
        [
          `Students can read all its files (${files.size}), also solutions and hidden ones.`,
          ...warnings,
        ].join(' '),
      )
    } catch (error) {
      const failure = readError(arg, error)
      throw failure instanceof OpenError ? new CommandError(printable(failure.message)) : failure
    }
  }
  return {
    archives,
    meta: archives.size > 0 ? { [servedMetaName]: [...archives.keys()].join(' ') } : {},
    printLinks(pageUrl) {
      for (const [file, note] of notes)
        console.log(`Workshop: ${pageUrl}/#workshop=${encodeURI(file)}\n  ${printable(note)}`)
    },
  }
}
