// Reads the variables of `fileKeyRef` from a file in an emptyDir volume. The kubelet's `ParseEnv`.
import type { FileKeySelector, Pod } from '../../../api/generated/core-v1'
import { textOf } from '../../../std/bytes'
import type { FileSystem } from '../../../userland/files/file-system'
import { root } from '../../../userland/files/user'
import { emptyDirPath } from '../volumes/pod-directories'
import type { VariableValue } from './container-config'

const parseError = { error: "couldn't parse env file" }

/**
 * Returns the first value of a key in lines of the form `NAME='value'`. It is empty if the key is
 * missing, and undefined if a line before the key's is invalid.
 */
export function parseEnvFile(text: string, key: string): string | undefined {
  const entry = /[ \t]*(?:([^\s=#][^\s=]*)=(?:'([^']*)'|[ \t])[ \t]*)?(?:#.*)?(?:\r?\n|$)/y
  while (entry.lastIndex < text.length) {
    const match = entry.exec(text)
    if (!match) return undefined
    if (match[1] === key) return match[2] ?? ''
  }
  return ''
}

export function readEnvFile(machine: FileSystem, pod: Pod, ref: FileKeySelector): VariableValue {
  const files = machine.for(root)
  const volume = emptyDirPath(pod.metadata.uid ?? '', ref.volumeName)
  const path = `${volume}/${ref.path}`
  const target = files.realPath(path)
  const content = target.ok && target.value.startsWith(`${volume}/`) ? files.read(path) : undefined
  const value = content?.ok ? parseEnvFile(textOf(content.value), ref.key) : undefined
  if (value === undefined) return parseError
  if (value !== '') return value
  if (ref.optional) return undefined
  return { error: `environment variable key "${ref.key}" not found in file "${path}"` }
}
