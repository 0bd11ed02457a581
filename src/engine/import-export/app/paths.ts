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

/** The directories above the one that the user opened say nothing about a file. */
const partBelow = (path: string, root: string): string =>
  path.slice(commonDirectory([`${root}/`, path]).length)

/** Whether the file is never part of an app. A control character couldn't be typed in a command. */
export const isIgnored = (path: string, root: string): boolean =>
  isClutter(path) || /(^|\/)(\.git|node_modules)\/|\p{Cc}/u.test(partBelow(path, root))

/** Whether the file is part of an app only if a chart or a kustomization includes it. */
export const isVendored = (path: string, root: string): boolean =>
  /(^|\/)(\.github|vendor)\//.test(partBelow(path, root))

/** The usual names for the sample of a file that Git ignores, such as `.env.example`. */
export const samplesOf = (path: string): readonly string[] =>
  ['example', 'sample', 'template', 'dist', 'tpl', 'tmpl', 'default'].flatMap((word) => [
    ...[...'.-_'].map((separator) => path + separator + word),
    path.replace(/(\.\w+)?$/, `.${word}$&`),
    `${parentOf(path)}/${word}.${baseName(path).replace(/^\./, '')}`,
  ])

export const isYamlOrJson = (path: string): boolean => /\.(ya?ml|json)$/i.test(path)

export const isChartFile = (path: string): boolean => /(^|\/)Chart\.(yaml|YAML)$/.test(path)

export const isKustomization = (path: string): boolean =>
  /(^|\/)kustomization(\.ya?ml)?$/i.test(path)
