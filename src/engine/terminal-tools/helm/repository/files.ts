// File operations that fail with the messages of Go's `os` package.
import type { Bytes } from '../../../std/bytes'
import type { UserFiles } from '../../../userland/files/file-system'
import { orPathError } from '../chart/error'

export const readFile = (files: UserFiles, path: string): Bytes =>
  orPathError(`open ${path}`, files.read(path))

/** Writes a file, and creates its missing directories. */
export function writeFile(files: UserFiles, path: string, content: Bytes): void {
  for (const { index } of path.matchAll(/(?!^)\//g)) {
    const directory = path.slice(0, index)
    if (!files.exists(directory)) orPathError(`mkdir ${directory}`, files.makeDirectory(directory))
  }
  orPathError(`open ${path}`, files.write(path, content))
}

/** Returns the sorted names in a directory. Empty if it can't be read, as with `filepath.Glob`. */
export function namesIn(files: UserFiles, directory: string): readonly string[] {
  const names = files.list(directory)
  return names.ok ? names.value.toSorted() : []
}
