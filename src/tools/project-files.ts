// Lists and hashes the project's files. It needs no dependency, and no Git.
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'

export const root = path.resolve(import.meta.dirname, '../..')

/** Matches the paths that commands or Git write. */
const generatedPath =
  /^(node_modules|bin|dist|site|packages|\.cache|\.git|test-results|playwright-report)(\/|$)/

/** Matches the files in `src` that only tests or people read. */
export const unbuiltPath =
  /^src\/testing\/|\.test\.tsx?$|\/(testdata|__snapshots__)\/|\/(README|SPEC)\.md$|\/slow-tests\.txt$/

/** Returns sorted paths. All paths here are relative to the root, with forward slashes. */
export function listFiles(directory = ''): string[] {
  return fs
    .readdirSync(path.join(root, directory), { withFileTypes: true })
    .flatMap((entry) => {
      const file = path.posix.join(directory, entry.name)
      if (generatedPath.test(file)) return []
      if (entry.isDirectory()) return listFiles(file)
      // An editor's lock file may be a link to nothing.
      return entry.isFile() ? [file] : []
    })
    .sort()
}

export const hashOf = (data: string | Buffer) => createHash('sha1').update(data).digest('base64url')

export const hashFile = (file: string) => hashOf(fs.readFileSync(path.join(root, file)))
