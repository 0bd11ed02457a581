import type { UserFiles } from '../../../files/file-system'

/** Returns the last component of a path, like `basename`. */
export function baseName(path: string): string {
  const trimmed = path.replace(/\/+$/, '')
  if (trimmed === '') return path === '' ? '' : '/'
  return trimmed.slice(trimmed.lastIndexOf('/') + 1)
}

/** Returns a path without its last component, like `dirname`. */
export function dirName(path: string): string {
  const trimmed = path.replace(/\/+$/, '')
  if (trimmed === '') return path === '' ? '.' : '/'
  const end = trimmed.lastIndexOf('/')
  if (end < 0) return '.'
  return trimmed.slice(0, end).replace(/\/+$/, '') || '/'
}

export function joinPath(directory: string, name: string): string {
  return directory.endsWith('/') ? `${directory}${name}` : `${directory}/${name}`
}

/** Returns the relative path that leads from a directory to `target`, with links resolved. */
export function relativePath(files: UserFiles, directory: string, target: string): string {
  const [from = [], to = []] = [directory, target].map((path) => {
    const found = files.find(path)
    const absolute = path.startsWith('/') ? path : joinPath(files.cwd, path)
    return (found.ok ? found.value.path : absolute).split('/').filter((name) => name !== '')
  })
  let shared = 0
  while (shared < from.length && from[shared] === to[shared]) shared++
  return [...from.slice(shared).map(() => '..'), ...to.slice(shared)].join('/') || '.'
}
