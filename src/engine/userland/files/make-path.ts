import type { UserFiles } from './file-system'

/**
 * Creates the missing directories of a path, like `mkdir -p`. With `isFile`, the last segment
 * becomes a file. Returns the path with symbolic links resolved.
 */
export function makePath(files: UserFiles, path: string, isFile = false): string {
  const found = files.find(path)
  if (found.ok && found.value.node) return found.value.path
  const bare = path.replace(/\/+$/, '')
  const end = bare.lastIndexOf('/')
  const parent = end <= 0 ? '' : makePath(files, bare.slice(0, end))
  const target = `${parent}${bare.slice(end)}`
  if (isFile) files.touch(target)
  else files.makeDirectory(target)
  return target
}
