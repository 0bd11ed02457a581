// Expands the wildcards and folders among a command's paths. Windows' shells expand no wildcard.
import fs from 'node:fs'
import path from 'node:path'
import { isClutter } from '#engine/import-export/app/paths'
import { globMatcher } from '#engine/std/regex/glob'
import { CommandError, UsageError } from './command-line'
import { printable } from './lesson-files'

/** A warning names this many files, and counts the rest. */
const namedFilesMax = 5

function isFolder(file: string): boolean {
  try {
    return fs.statSync(file).isDirectory()
  } catch {
    // The command reports the cause when it reads the path.
    return false
  }
}

/** Returns a folder's entries, sorted, without hidden ones and those that macOS or Windows add. */
function readFolder(folder: string, cwd: string): readonly fs.Dirent[] {
  try {
    return fs
      .readdirSync(path.resolve(cwd, folder), { withFileTypes: true })
      .filter(({ name }) => !name.startsWith('.') && !isClutter(name) && name !== '__MACOSX')
      .sort((a, b) => (a.name < b.name ? -1 : 1))
  } catch (error) {
    throw new CommandError(printable(`cannot read "${folder}": ${(error as Error).message}`))
  }
}

function findMatches(pattern: string, cwd: string): readonly string[] {
  if (fs.existsSync(path.resolve(cwd, pattern))) return [pattern]
  if (!/[*?]/.test(pattern)) return []
  const isMatch = globMatcher(path.basename(pattern).toLowerCase())
  return findMatches(path.dirname(pattern), cwd)
    .filter((folder) => isFolder(path.resolve(cwd, folder)))
    .flatMap((folder) =>
      readFolder(folder, cwd)
        .filter((entry) => isMatch(entry.name.toLowerCase()))
        .map((entry) => path.join(folder, entry.name)),
    )
}

/** Replaces each path that has `*` or `?` by its matches. As in a shell, one without a match stays. */
export function expandWildcards(args: readonly string[], cwd: string): readonly string[] {
  return args.flatMap((arg) => {
    const matches = findMatches(arg, cwd)
    return matches.length > 0 ? matches : [arg]
  })
}

function filesBelow(folder: string, cwd: string): readonly string[] {
  return readFolder(folder, cwd).flatMap((entry) => {
    const file = path.join(folder, entry.name)
    if (!entry.isDirectory()) return [file]
    return entry.name === 'node_modules' ? [] : filesBelow(file, cwd)
  })
}

export interface WantedFiles {
  readonly name: RegExp
  /** A plural, such as "results (.json)". */
  readonly description: string
}

/**
 * Expands wildcards, and replaces each folder by the wanted files below it, at any depth. Warns
 * about its other files, and throws a `UsageError` if it has only those.
 */
export function listFiles(
  args: readonly string[],
  cwd: string,
  { name, description }: WantedFiles,
): readonly string[] {
  return expandWildcards(args, cwd).flatMap((arg) => {
    if (!isFolder(path.resolve(cwd, arg))) return [arg]
    const files = filesBelow(arg, cwd)
    const others = files.filter((file) => !name.test(path.basename(file)))
    if (others.length === files.length) {
      throw new UsageError(printable(`the folder "${arg}" has no ${description}`))
    }
    if (others.length > 0) {
      const restCount = others.length - namedFilesMax
      const names = others.slice(0, namedFilesMax).join(', ')
      const rest = restCount > 0 ? ` and ${restCount} more` : ''
      console.error(printable(`warning: only ${description} are read, not ${names}${rest}`))
    }
    return files.filter((file) => name.test(path.basename(file)))
  })
}
