// Selects and decodes the files of a workshop's folder.

import {
  fileBytesMax,
  OpenError,
  readBytesMax,
  storedBytesMax,
  storedFilesMax,
  sum,
} from '#engine/import-export/app/limits'
import { baseName, isBelow, isIgnored } from '#engine/import-export/app/paths'
import { decodeText } from '#engine/std/decode-text'
import type { WorkshopFiles } from './workshop'

export const isMarkdown = (path: string): boolean => /\.(md|markdown|mdx)$/i.test(path)
export const isPicture = (path: string): boolean => /\.(avif|gif|jpe?g|png|svg|webp)$/i.test(path)
/** Slides, videos and fonts, which neither the reader nor a command can use. */
const isMedia = (path: string): boolean =>
  /\.(docx?|drawio|eot|map|mov|mp[34]|od[gpt]|pdf|pptx?|psd|ttf|webm|woff2?|xcf)$/i.test(path)

/** A folder, an archive or a repository, as the page and the command list it. */
export interface Folder {
  readonly root: string
  readonly sizes: ReadonlyMap<string, number>
  /** Returns no content for a symbolic link. */
  read(paths: readonly string[]): Promise<WorkshopFiles['files']> | WorkshopFiles['files']
}

/** Beyond an app's limits, the largest files other than pages are left out. Throws an `OpenError`. */
export async function readFolder({ root, sizes, read }: Folder): Promise<WorkshopFiles> {
  const sizeOf = (path: string) => sizes.get(path) ?? 0
  const paths = [...sizes.keys()]
    .filter((path) => isBelow(path, root) && !isIgnored(path, root) && !isMedia(path))
    .sort((a, b) => sizeOf(a) - sizeOf(b))
  const pages = paths.filter(isMarkdown)
  if (sum(pages.map(sizeOf)) > readBytesMax)
    throw new OpenError(`Its pages have more than ${readBytesMax / 2 ** 20} MB. Open one chapter.`)
  const within = (bytesMax: number) => {
    let total = 0
    return (path: string) => {
      total += sizeOf(path)
      return total <= bytesMax && sizeOf(path) <= fileBytesMax
    }
  }
  const others = paths.filter((path) => !isMarkdown(path) && !isPicture(path))
  const kept = new Set([
    ...pages,
    ...paths.filter(isPicture).filter(within(readBytesMax)),
    ...others.slice(0, storedFilesMax).filter(within(storedBytesMax)),
  ])
  const inner = (path: string) => path.slice(root.length + 1)
  const contents = await read([...kept])
  const files = [...kept].sort().filter((path) => contents.has(path))
  const leftOut = paths.filter((path) => !kept.has(path)).map(inner)
  const more = leftOut.length > 1 ? ` and ${leftOut.length - 1} more` : ''
  return {
    name: directoryName(baseName(root)),
    files: new Map(files.map((path) => [inner(path), contents.get(path)!])),
    warnings: leftOut
      .slice(-1)
      .map((path) => `Left out ${path}${more}, to stay within the limits.`),
  }
}

/**
 * Whether a folder has a scenario, or a page with a command for a cluster. A lesson doesn't count.
 * It reads up to `filesMax` files, the nearest to the top first.
 */
export async function hasInstructions(
  { root, sizes, read }: Folder,
  filesMax = 500,
): Promise<boolean> {
  const paths = [...sizes.keys()]
    .filter((path) => isMarkdown(path) || /\/index\.json$/i.test(path))
    .filter((path) => !isIgnored(path, root) && sizes.get(path)! <= fileBytesMax)
    .sort((a, b) => a.split('/').length - b.split('/').length)
    .slice(0, filesMax)
  const files = await read(paths)
  return paths
    .map((path) => readTextOrNone({ files }, path))
    .some(
      (text) =>
        /kubectl |minikube start|helm install|kind create|"imageid"/.test(text) &&
        !/^### ?Start:/im.test(text),
    )
}

/** Whether the names alone suggest Killercoda's scenarios, whose manifests are rarely an app. */
export const mayHaveScenarios = ({ sizes }: Folder): boolean =>
  [...sizes.keys()].some(
    (path) => /\/assets\//.test(path) && sizes.has(path.replace(/\/assets\/.*/, '/index.json')),
  )

/** GitHub's archives add the branch to the repository's name. */
const directoryName = (name: string): string =>
  name.replace(/[^\p{L}\p{N}_.-]+/gu, '-').replace(/^[.-]+|-(main|master)?$/g, '') || 'workshop'

/** Returns a file's text with Unix line endings. Throws an `OpenError`. */
export function readText({ files }: WorkshopFiles, path: string): string {
  const decoded = decodeText(files.get(path) ?? new Uint8Array())
  if ('reason' in decoded) throw new OpenError(`${path} can't be read, because ${decoded.reason}.`)
  return decoded.text.replaceAll('\r\n', '\n')
}

/** Like `readText`, but empty if the file isn't text. */
export function readTextOrNone(source: Pick<WorkshopFiles, 'files'>, path: string): string {
  const decoded = decodeText(source.files.get(path) ?? new Uint8Array())
  return 'text' in decoded ? decoded.text.replaceAll('\r\n', '\n') : ''
}
