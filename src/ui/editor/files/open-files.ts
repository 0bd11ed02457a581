import { composeAdvice, isComposeText } from '#engine/import-export/app/compose'
import { baseName } from '#engine/import-export/app/paths'
import { readHead, readTextFile } from '../../base/sharing/text-file'
import type { NamedFile } from '../../session/owners/features'
import type { Page } from '../../session/owners/page'
import { announce } from '../../session/view/announce'
import { showManifest } from '../../session/view/panel-order'
import { notify } from '../../session/view/ui-state'
import { focusEditor } from '../editor-commands'
import { TABS_MAX, tabsStore } from '../tabs/tabs'
import { FILE_BYTES_MAX, FILES_MAX, MANIFEST_EXTENSIONS, readableFiles } from './limits'

/** The result of opening one file. `reason` explains a failure, and is undefined on success. */
interface OpenResult {
  readonly name: string
  /** The detected encoding. Undefined for UTF-8. */
  readonly encoding?: string
  readonly reason?: string
  readonly isCompose?: boolean
}

/**
 * Opens each file in a tab and notifies the user of failures. Returns the names of the opened
 * files.
 */
export async function openFiles(
  page: Page,
  files: readonly NamedFile[],
): Promise<readonly string[]> {
  const readable = readableFiles(files)
  const skipped = files.length - readable.length
  const results: OpenResult[] = []
  for (const [index, file] of readable.entries()) {
    const result =
      index < FILES_MAX
        ? await open(page, file)
        : { reason: `only ${FILES_MAX} files open at once` }
    results.push({ name: file.name, ...result })
  }
  const opened = results.filter(({ reason }) => reason === undefined)
  const text = describeResults(results, skipped)
  const tone = opened.length < results.length || opened.length === 0 ? 'bad' : 'plain'
  const needsNotice = skipped > 0 || opened.some(({ encoding, isCompose }) => encoding || isCompose)
  if (files.length > 0 && (tone === 'bad' || needsNotice)) notify(page, text, tone)
  else announce(page, text)
  return opened.map(({ name }) => name)
}

async function open(page: Page, file: NamedFile): Promise<Omit<OpenResult, 'name'>> {
  // A saved run isn't opened in a tab, so the size limit for tabs doesn't apply to it.
  if (file.size > FILE_BYTES_MAX && !isRunText(await readHead(file, 200))) {
    return { reason: `it's ${megabytes(file.size)}, and the limit is ${megabytes(FILE_BYTES_MAX)}` }
  }
  const decoded = await readTextFile(file)
  if ('reason' in decoded) return decoded
  if (isRunText(decoded.text)) {
    page.features.openRunFile?.(baseName(file.name), decoded.text)
    return {}
  }
  if (!tabsStore(page).getState().open(baseName(file.name), decoded.text)) {
    return { reason: `${TABS_MAX} tabs are already open` }
  }
  // A file can open seconds after its drop, when the user is already typing a command.
  if (document.activeElement?.closest('.workspace-terminal')) showManifest(page)
  else focusEditor(page)
  return { encoding: decoded.encoding, isCompose: isComposeText(decoded.text) }
}

function megabytes(bytes: number): string {
  return `${(bytes / 1024 / 1024).toFixed(1)} MB`
}

function describeResults(results: readonly OpenResult[], skipped: number): string {
  const opened = results.filter(({ reason }) => reason === undefined)
  const failed = results.filter(({ reason }) => reason !== undefined)
  const compose = opened.find(({ isCompose }) => isCompose)
  const parts = [
    opened.length > 0 && !(compose && opened.length === 1) ? `Opened ${formatNames(opened)}.` : '',
    compose ? `${baseName(compose.name)} is a Docker Compose file. ${composeAdvice}` : '',
    ...failed.slice(0, 2).map(({ name, reason }) => `Couldn't open ${name} because ${reason}.`),
    failed.length > 2 ? `Couldn't open ${failed.length - 2} more.` : '',
    skipped > 0 ? `Skipped ${skipped} without the ending ${MANIFEST_EXTENSIONS.join(', ')}.` : '',
  ]
  return parts.filter((part) => part !== '').join(' ') || 'There was no file to open.'
}

function formatNames(files: readonly OpenResult[]): string {
  if (files.length > 3) return `${files.length} files`
  return files
    .map(({ name, encoding }) => (encoding ? `${name} (read as ${encoding})` : name))
    .join(', ')
}

/** Whether text is a saved run file. The start of the file is enough. */
function isRunText(text: string): boolean {
  return /^\s*\{\s*"kubarium"\s*:\s*"run"/.test(text.slice(0, 200))
}
