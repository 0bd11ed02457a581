/** Go's `path.Join`: skips empty parts, and resolves `.` and `..` without following links. */
export function joinPath(...parts: readonly string[]): string {
  const path = parts.filter((part) => part !== '').join('/')
  const isAbsolute = path.startsWith('/')
  const names: string[] = []
  for (const name of path.split('/')) {
    if (name === '..' && (isAbsolute || (names.at(-1) ?? '..') !== '..')) names.pop()
    else if (name !== '' && name !== '.') names.push(name)
  }
  return isAbsolute ? `/${names.join('/')}` : names.join('/') || (path && '.')
}
