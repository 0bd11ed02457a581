// What a file's path says about it. Paths are relative, and the root directory is the empty string.

export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

export const parentOf = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf('/')))

export const isBelow = (path: string, directory: string): boolean =>
  directory === '' || path.startsWith(`${directory}/`)

/** The deepest directory that holds all the files. */
export function commonDirectory(paths: readonly string[]): string {
  let directory = parentOf(paths[0] ?? '')
  for (const path of paths) while (!isBelow(path, directory)) directory = parentOf(directory)
  return directory
}

/** Whether macOS or Windows added the file. */
export const isClutter = (path: string): boolean =>
  /(^|\/)(__MACOSX\/|\._|\.DS_Store$|Thumbs\.db$|desktop\.ini$)/.test(path)

/** Whether the file is never part of an app. A control character couldn't be typed in a command. */
export const isIgnored = (path: string): boolean =>
  isClutter(path) || /(^|\/)(\.git|\.github|node_modules|vendor)\/|\p{Cc}/u.test(path)

export const isYamlOrJson = (path: string): boolean => /\.(ya?ml|json)$/i.test(path)

export const isChartFile = (path: string): boolean => /(^|\/)Chart\.(yaml|YAML)$/.test(path)

export const isKustomization = (path: string): boolean =>
  /(^|\/)kustomization(\.ya?ml)?$/i.test(path)
