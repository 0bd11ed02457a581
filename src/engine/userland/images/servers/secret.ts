import { errorText } from '../../files/errno'
import type { Process } from '../../shell/process'

/**
 * Returns the environment variable `name`, or else the content of the file that `<name>_FILE`
 * names. Empty if neither is set.
 */
export function readEnvOrFile({ variables, files }: Process, name: string): string {
  const path = variables.get(`${name}_FILE`)
  const read = path === undefined ? undefined : files.read(path)
  return variables.get(name) || (read?.ok ? read.value.replace(/\n+$/, '') : '')
}

/** Returns the error of the entrypoints' `file_env` for the first unusable variable, or undefined. */
export function validateEnvFiles(
  { variables, files }: Process,
  names: readonly string[],
): string | undefined {
  for (const name of names) {
    const path = variables.get(`${name}_FILE`)
    if (!path) continue
    if (variables.get(name))
      return `error: both ${name} and ${name}_FILE are set (but are exclusive)\n`
    const read = files.read(path)
    if (!read.ok) return `/usr/local/bin/docker-entrypoint.sh: ${path}: ${errorText(read.error)}\n`
  }
  return undefined
}
