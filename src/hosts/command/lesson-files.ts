// What the subcommands of `kubarium lesson` share: reading a lesson, and printing text from it.

import fs from 'node:fs'
import path from 'node:path'
import { decodeText, encodingWarning } from '#engine/std/decode-text'
import type { Problem } from '#teaching/lessons/format/lesson'
import { lessonLengthMax } from '#teaching/lessons/format/limits'
import type { PackagedLesson } from '#teaching/lessons/packaged-lesson'
import { UsageError } from './command-line'

/** A character takes at most four bytes in UTF-8. The parser reports smaller excesses. */
const lessonBytesMax = 4 * lessonLengthMax

/** Returns a lesson's Markdown. Throws a `UsageError` if the file can't be read. */
export function readLessonFile(file: string, cwd: string): string {
  const resolved = path.resolve(cwd, file)
  const fail = (reason: string): never => {
    throw new UsageError(printable(`cannot read "${file}": ${reason}`))
  }
  let stats: fs.Stats
  try {
    fs.accessSync(resolved, fs.constants.R_OK)
    stats = fs.statSync(resolved)
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    return fail(code === 'ENOENT' ? 'no such file' : message)
  }
  if (stats.isDirectory()) fail('it is a folder; name one lesson in it')
  if (stats.size > lessonBytesMax) fail(`a lesson has at most ${lessonLengthMax} characters`)
  const decoded = decodeText(fs.readFileSync(resolved))
  if ('reason' in decoded) return fail(decoded.reason)
  const warning = encodingWarning(file, decoded)
  if (warning) console.error(printable(`warning: ${warning}`))
  return decoded.text
}

/** Reads a file, or else the built-in lesson with that id. */
export async function readLesson(name: string, cwd: string): Promise<PackagedLesson> {
  const isFile = fs.statSync(path.resolve(cwd, name), { throwIfNoEntry: false })?.isFile()
  if (isFile || !/^[a-z0-9-]+$/.test(name)) return { text: readLessonFile(name, cwd) }
  const builtIn = (await import('#teaching/lessons/catalog')).findLesson(name)
  if (builtIn) return { id: builtIn.id, text: await builtIn.loadText() }
  throw new UsageError(`"${name}" is neither a file nor the id of a built-in lesson`)
}

/** Replaces control characters and direction overrides, which a terminal would interpret. */
export function printable(line: string): string {
  return line.replace(/[\p{Cc}\u202A-\u202E\u2066-\u2069]/gu, ' ')
}

/** Formats a problem like a compiler's error, which editors and CI systems link to its line. */
export function formatProblem(file: string, { line, message }: Problem): string {
  return printable(`${file}:${line}: ${message}`)
}

/** Shows progress on the last line of a terminal, or clears that line. */
export function showProgress(text: string): void {
  if (!process.stderr.isTTY) return
  process.stderr.write(`\r\x1b[K${printable(text).slice(0, process.stderr.columns - 1)}`)
}
