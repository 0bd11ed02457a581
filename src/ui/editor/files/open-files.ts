import { announce } from '../../base/announce'
import { isRunText, openIfRun } from '../../commands/open-text'
import { useUi } from '../../session/ui-state'
import { TABS_MAX, useTabs } from '../tabs/tabs'
import { decodeText } from './decode-text'
import { FILE_BYTES_MAX, FILE_ENDINGS, FILES_MAX, readableFiles } from './limits'

/**
 * The part of the browser's `File` that the editor needs. For a file in a dropped directory, `name`
 * is its relative path.
 */
export interface NamedFile {
  readonly name: string
  readonly size: number
  arrayBuffer(): Promise<ArrayBuffer>
  slice(start: number, end: number): Pick<Blob, 'text'>
}

/** The result of opening one file. `why` is the reason for a failure, and undefined on success. */
interface Opening {
  readonly name: string
  /** The detected encoding. Undefined for UTF-8. */
  readonly encoding?: string
  readonly why?: string
}

/**
 * Opens each file in a tab and notifies the user of failures. Returns the names of the opened
 * files.
 */
export async function openFiles(files: readonly NamedFile[]): Promise<readonly string[]> {
  const readable = readableFiles(files)
  const others = files.length - readable.length
  const openings: Opening[] = []
  for (const [index, file] of readable.entries()) {
    const opening =
      index < FILES_MAX ? await open(file) : { why: `only ${FILES_MAX} files open at once` }
    openings.push({ name: file.name, ...opening })
  }
  const opened = openings.filter(({ why }) => why === undefined)
  const text = sentence(openings, others)
  const tone = opened.length < openings.length || opened.length === 0 ? 'bad' : 'plain'
  const surprises = others > 0 || opened.some(({ encoding }) => encoding)
  if (files.length > 0 && (tone === 'bad' || surprises)) useUi.getState().notify(text, tone)
  else announce(text)
  return opened.map(({ name }) => name)
}

async function open(file: NamedFile): Promise<Omit<Opening, 'name'>> {
  // A saved run isn't opened in a tab, so the size limit for tabs doesn't apply to it.
  if (file.size > FILE_BYTES_MAX && !(await isRunFile(file))) {
    return { why: `it's ${megabytes(file.size)}, and the limit is ${megabytes(FILE_BYTES_MAX)}` }
  }
  let bytes: ArrayBuffer
  try {
    bytes = await file.arrayBuffer()
  } catch {
    return { why: "the browser couldn't read it" }
  }
  const decoded = decodeText(bytes)
  if ('why' in decoded) return decoded
  if (openIfRun(baseName(file.name), decoded.text)) return {}
  if (!useTabs.getState().open(baseName(file.name), decoded.text)) {
    return { why: `${TABS_MAX} tabs are already open` }
  }
  return { encoding: decoded.encoding }
}

async function isRunFile(file: NamedFile): Promise<boolean> {
  const head = file.slice(0, 200)
  return isRunText(await head.text().catch(() => ''))
}

function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}

function megabytes(bytes: number): string {
  return `${(bytes / 1024 / 1024).toFixed(1)} MB`
}

function sentence(openings: readonly Opening[], others: number): string {
  const opened = openings.filter(({ why }) => why === undefined)
  const refused = openings.filter(({ why }) => why !== undefined)
  const parts = [
    opened.length > 0 ? `Opened ${list(opened)}.` : '',
    ...refused.slice(0, 2).map(({ name, why }) => `Couldn't open ${name} because ${why}.`),
    refused.length > 2 ? `Couldn't open ${refused.length - 2} more.` : '',
    others > 0 ? `Skipped ${others} without the ending ${FILE_ENDINGS.join(', ')}.` : '',
  ]
  return parts.filter((part) => part !== '').join(' ') || 'There was no file to open.'
}

function list(files: readonly Opening[]): string {
  if (files.length > 3) return `${files.length} files`
  return files
    .map(({ name, encoding }) => (encoding ? `${name} (read as ${encoding})` : name))
    .join(', ')
}
