/** The last name of a path, as `basename` gives it. */
export function baseName(path: string): string {
  const bare = path.replace(/\/+$/, '')
  if (bare === '') return path === '' ? '' : '/'
  return bare.slice(bare.lastIndexOf('/') + 1)
}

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
