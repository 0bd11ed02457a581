import { bytesOf } from '../../../std/bytes'
import { CliFailure } from '../../cobra/failure'
import type { Environment } from '../environment'

const tenDigitsMin = 1_000_000_000

/**
 * Returns a random path in the temporary directory, such as `/tmp/kubectl-edit-3141592653.yaml`.
 * The names resemble those of Go's `os.CreateTemp`.
 */
export function temporaryName(
  { random, variables }: Environment,
  prefix: string,
  suffix = '',
): string {
  const directory = variables.get('TMPDIR') || '/tmp'
  return `${directory}/${prefix}${tenDigitsMin + random(0x1_0000_0000 - tenDigitsMin)}${suffix}`
}

export function writeText({ files }: Environment, path: string, text: string): void {
  const written = files.write(path, bytesOf(text), 0o600)
  if (!written.ok) throw new CliFailure(`open ${path}: ${written.error}`)
}
