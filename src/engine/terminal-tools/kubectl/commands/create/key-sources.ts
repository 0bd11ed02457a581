// Reads the data for `kubectl create configmap` and `secret`. Mirrors `ParseLiteralSource`,
// `ParseFileSource` and `AddFromEnvFile` in k8s.io/kubectl.

import type { Task } from '../../../../sim/task'
import { type Bytes, bytesOf, textOf } from '../../../../std/bytes'
import { goQuote } from '../../../../std/go-text'
import { errorText } from '../../../../userland/files/errno'
import { readPath } from '../../../../userland/shell/streams'
import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'

/**
 * One data entry of a ConfigMap or Secret, from `--from-literal`, `--from-file` or
 * `--from-env-file`.
 */
export interface DataEntry {
  readonly key: string
  readonly value: Bytes
}

/**
 * Reads the data entries that the flags specify, in upstream kubectl's order: literals, then files,
 * then env files.
 */
export function* readKeys(
  call: Call,
  isValidKey: (key: string) => boolean,
): Task<readonly DataEntry[]> {
  const { flags } = call
  const literals = flags.list('from-literal')
  const envFiles = flags.list('from-env-file')
  const files = flags.list('from-file')
  if (envFiles.length > 0 && (literals.length > 0 || files.length > 0)) {
    throw new CliFailure('from-env-file cannot be combined with from-file or from-literal')
  }
  const entries: (readonly DataEntry[])[] = [literals.map(parseLiteralSource)]
  for (const source of files) entries.push(yield* readFileSource(call, source, isValidKey))
  for (const path of envFiles) entries.push(yield* readEnvFile(call, path))
  return entries.flat()
}

function parseLiteralSource(source: string): DataEntry {
  const index = source.indexOf('=')
  if (index < 1) throw new CliFailure(`invalid literal source ${source}, expected key=value`)
  return { key: source.slice(0, index), value: bytesOf(source.slice(index + 1)) }
}

function* readFileSource(
  { env: { files } }: Call,
  source: string,
  isValidKey: (key: string) => boolean,
): Task<readonly DataEntry[]> {
  const { key, path } = parseFileSource(source)
  const found = files.stat(path)
  if (!found.ok) throw new CliFailure(`error reading ${path}: no such file or directory`)
  if (found.value.type !== 'folder') {
    return [
      { key: key ?? path.slice(path.lastIndexOf('/') + 1), value: yield* readFile(files, path) },
    ]
  }
  if (key !== undefined) throw new CliFailure('cannot give a key name for a directory path')
  const names = files.list(path)
  const entries: DataEntry[] = []
  for (const name of names.ok ? names.value : []) {
    const childPath = `${path.replace(/\/$/, '')}/${name}`
    const node = files.stat(childPath, false)
    if (!node.ok || node.value.type !== 'file') continue
    entries.push({ key: name, value: isValidKey(name) ? yield* readFile(files, childPath) : '' })
  }
  return entries
}

function parseFileSource(source: string): { readonly key?: string; readonly path: string } {
  const parts = source.split('=')
  if (parts.length === 1) return { path: source }
  const [key = '', path = ''] = parts
  if (parts.length > 2) throw new CliFailure("key names or file paths cannot contain '='")
  if (key === '') throw new CliFailure(`key name for file path ${path} missing`)
  if (path === '') throw new CliFailure(`file path for key name ${key} missing`)
  return { key, path }
}

function* readFile(files: Call['env']['files'], path: string): Task<Bytes> {
  const found = yield* readPath(files, path)
  if (!found.ok) throw new CliFailure(`open ${path}: ${errorText(found.error).toLowerCase()}`)
  return found.value
}

export const envVarNamePattern = /^[-._a-zA-Z][-._a-zA-Z0-9]*$/

/**
 * Reads an env file of `NAME=value` lines. A line with only a name takes its value from kubectl's
 * environment.
 */
function* readEnvFile(
  { env: { files, variables } }: Call,
  path: string,
): Task<readonly DataEntry[]> {
  const found = files.stat(path)
  if (!found.ok) throw new CliFailure(`error reading ${path}: no such file or directory`)
  if (found.value.type === 'folder') throw new CliFailure('env config file cannot be a directory')
  const text = textOf(yield* readFile(files, path)).replace(/^\ufeff/, '')
  return text.split(/\r?\n/).flatMap((line) => {
    const trimmed = line.trimStart()
    if (trimmed === '' || trimmed.startsWith('#')) return []
    const index = trimmed.indexOf('=')
    const key = index < 0 ? trimmed : trimmed.slice(0, index)
    if (!envVarNamePattern.test(key)) throw new CliFailure(invalidEnvVarMessage(key))
    const value = index < 0 ? (variables.get(key) ?? '') : trimmed.slice(index + 1)
    return [{ key, value: bytesOf(value) }]
  })
}

export const invalidEnvVarMessage = (key: string) =>
  `${goQuote(key)} is not a valid key name: a valid environment variable name must consist of alphabetic characters, digits, '_', '-', or '.', and must not start with a digit (e.g. 'my.env-name',  or 'MY_ENV.NAME',  or 'MyEnvName1', regex used for validation is '[-._a-zA-Z][-._a-zA-Z0-9]*')`
