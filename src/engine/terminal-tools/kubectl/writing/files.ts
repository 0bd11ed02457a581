import type { Task } from '../../../sim/task'
import { textOf } from '../../../std/bytes'
import { readAll, readPath } from '../../../userland/shell/streams'
import { CliFailure } from '../../cobra/failure'
import type { Call } from '../call'

/**
 * Returns the `-f` paths of a command that requires exactly one of `-f` and `-k`. cli-runtime's
 * `RequireFilenameOrKustomize`.
 */
export function requiredFiles({ flags }: Call): readonly string[] {
  const files = flags.list('filename')
  const hasKustomization = flags.text('kustomize') !== ''
  if (files.length === 0 && !hasKustomization) throw new CliFailure('must specify one of -f and -k')
  if (files.length > 0 && hasKustomization)
    throw new CliFailure('only one of -f or -k can be specified')
  return files
}

/** Reads a file, or stdin if `path` is `-`. */
export function* readFileOrStdin({ env }: Call, path: string): Task<string> {
  if (path === '-') return textOf(yield* readAll(env.input))
  const read = yield* readPath(env.files, path)
  if (read.ok) return textOf(read.value)
  throw new CliFailure(
    `open ${path}: ${read.error === 'ENOENT' ? 'no such file or directory' : 'permission denied'}`,
  )
}
