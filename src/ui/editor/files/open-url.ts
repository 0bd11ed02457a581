// Opens files by URL. Whatever they hold is only shown: a lesson or a run doesn't start.

import { OpenError } from '#engine/import-export/app/limits'
import { baseName, commonDirectory } from '#engine/import-export/app/paths'
import { decodeText } from '#engine/std/decode-text'
import { isMarkdown } from '#teaching/workshops/format/files'
import { percentDecoded } from '#teaching/workshops/format/links'
import type { Session } from '../../session/owners/session'
import { openApp } from '../app/open-app'
import type { OpeningProgress } from '../app/opening'
import { withProgress } from '../app/progress'
import { openInEditor } from '../editor-commands'
import { downloadFile } from './download-file'
import { parseRepositoryUrl } from './github'
import { FILES_MAX } from './limits'
import { openRepository } from './open-repository'
import { toNamedFile } from './read-drop'

/** Returns the URLs of `#open=URL&open=URL`. Each is either percent-encoded as a whole, or as it is. */
export function parseOpenLink(hash: string): readonly string[] {
  const values = hash.slice('#open='.length).split('&open=')
  return values.map((value) => (value.includes('/') ? value : percentDecoded(value)))
}

export async function openLink(session: Session, hash: string): Promise<void> {
  const urls = parseOpenLink(hash)
  const [repository] = urls.flatMap((url) => parseRepositoryUrl(url) ?? [])
  if (repository && urls.length === 1)
    return openRepository(session, repository, { isLinked: true })
  await withProgress(session.page, 'the link', async (progress) => {
    if (repository) throw new OpenError('It has a repository among other URLs. Link to it alone.')
    if (urls.length > FILES_MAX)
      throw new OpenError(`It has more than ${FILES_MAX} files. Link to an archive.`)
    const files: File[] = []
    for (const url of urls) {
      progress.begin(`Downloading ${url}…`)
      const file = await downloadFile(session, { url, signal: progress.signal, isLinked: true })
      if (typeof file === 'string') throw new OpenError(urls.length > 1 ? `${url}: ${file}` : file)
      files.push(file)
    }
    await openDownloads(session, files, progress)
  })
}

/** Downloads the URL that the user entered, and starts opening it. Returns an error message on failure. */
export async function openUrl(
  session: Session,
  url: string,
  signal: AbortSignal,
): Promise<string | undefined> {
  const repository = parseRepositoryUrl(url)
  if (repository) return void openRepository(session, repository)
  const file = await downloadFile(session, { url, signal, isEntered: true })
  if (signal.aborted) return undefined
  if (typeof file === 'string') return file
  void withProgress(session.page, baseName(file.name), (progress) =>
    openDownloads(session, [file], progress),
  )
  return undefined
}

async function openDownloads(
  session: Session,
  files: readonly File[],
  progress: OpeningProgress,
): Promise<void> {
  const shared = commonDirectory(files.map(({ name }) => name))
  const named = files.map((file) => toNamedFile(file, file.name.slice(shared.length)))
  const isOnlyText = named.every(({ name }) => isMarkdown(name))
  if (!isOnlyText && (await openApp(session, named, { progress, isDownloaded: true }))) return
  for (const file of named) {
    const decoded = decodeText(await file.arrayBuffer())
    if ('reason' in decoded)
      throw new OpenError(`${file.name} wasn't read because ${decoded.reason}.`)
    openInEditor(session.page, baseName(file.name), decoded.text)
  }
}
