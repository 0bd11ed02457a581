/** Returns the last component of a path, like `basename`. */
export function baseName(path: string): string {
  const bare = path.replace(/\/+$/, '')
  if (bare === '') return path === '' ? '' : '/'
  return bare.slice(bare.lastIndexOf('/') + 1)
}

/** Returns a path without its last component, like `dirname`. */
export function folderName(path: string): string {
  const bare = path.replace(/\/+$/, '')
  if (bare === '') return path === '' ? '.' : '/'
  const end = bare.lastIndexOf('/')
  if (end < 0) return '.'
  return bare.slice(0, end).replace(/\/+$/, '') || '/'
}

export function joined(folder: string, name: string): string {
  return folder.endsWith('/') ? `${folder}${name}` : `${folder}/${name}`
}
