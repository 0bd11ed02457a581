// The directory in which the `kubarium` command keeps its kubeconfigs and certificates.
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import stubborn from 'stubborn-fs'

/** Windows refuses a rename while a virus scanner or kubectl has one of the files open. */
const renameTimeoutMs = 2000

export function renameFile(from: string, to: string): void {
  stubborn.retry.renameSync({ timeout: renameTimeoutMs })(from, to)
}

export const cacheDirectory = (): string =>
  path.join(process.env.XDG_CACHE_HOME || path.join(os.homedir(), '.cache'), 'kubarium')

/**
 * Writes a file that only its owner can read. It is written under another name first, so that a
 * symlink or an older file's mode can't expose it, and so that no reader sees half of it.
 */
export function writePrivateFile(file: string, text: string): void {
  fs.mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 })
  const temporaryFile = `${file}.${process.pid}`
  fs.writeFileSync(temporaryFile, text, { mode: 0o600, flag: 'wx' })
  renameFile(temporaryFile, file)
}
