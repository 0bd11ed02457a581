import type { Process } from '../../shell/process'

/**
 * Returns the environment variable `name`, or else the content of the file that `<name>_FILE`
 * names. Empty if neither is set.
 */
export function readEnvOrFile({ variables, files }: Process, name: string): string {
  const path = variables.get(`${name}_FILE`)
  const read = path === undefined ? undefined : files.read(path)
  return variables.get(name) || (read?.ok ? read.value.replace(/\n$/, '') : '')
}
