import fs from 'node:fs'
import path from 'node:path'
import stubborn from 'stubborn-fs'

/** Windows refuses a rename while a virus scanner or a download has one of the files open. */
const renameTimeoutMs = 10_000

/** Writes a file atomically, because another process may be reading it. */
export function replaceFile(file: string, data: string | Uint8Array): void {
  const temporaryFile = `${file}.${process.pid}`
  fs.mkdirSync(path.dirname(file), { recursive: true })
  fs.writeFileSync(temporaryFile, data)
  stubborn.retry.renameSync({ timeout: renameTimeoutMs })(temporaryFile, file)
}
