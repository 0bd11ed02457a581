import type { Process } from '../../shell/process'

/** A variable, or the content of the file that `NAME_FILE` names. */
export function secretOf({ variables, files }: Process, name: string): string {
  const path = variables.get(`${name}_FILE`)
  const read = path === undefined ? undefined : files.read(path)
  return variables.get(name) || (read?.ok ? read.value.replace(/\n$/, '') : '')
}
