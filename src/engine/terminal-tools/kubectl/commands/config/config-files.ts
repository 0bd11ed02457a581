// Reads and edits kubeconfig files for `kubectl config`. The counterpart is
// `clientcmd.ModifyConfig` in client-go.

import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import {
  absolutePath,
  configPaths,
  directoryOf,
  type Kubeconfig,
  readConfigFile,
  withPaths,
  writeConfig,
} from '../../kubeconfig'
import { yamlText } from '../../printers/yaml'

export type KubeconfigSection = 'clusters' | 'contexts' | 'users'

/** For each kubeconfig section, the key next to `name` that holds an entry's fields. */
export const entryKey = { clusters: 'cluster', contexts: 'context', users: 'user' } as const

export type ConfigFields = { readonly [name: string]: unknown }

/** The fields of a kubeconfig entry that are always written, even when empty. */
const requiredFields: { readonly [section in KubeconfigSection]: ConfigFields } = {
  clusters: { server: '' },
  contexts: { cluster: '', user: '' },
  users: {},
}

/** The fields of each section's entries, in the order of the Go structs, which JSON keeps. */
export const entryFields: { readonly [section in KubeconfigSection]: readonly string[] } = {
  clusters: [
    'server',
    'tls-server-name',
    'insecure-skip-tls-verify',
    'certificate-authority',
    'certificate-authority-data',
    'proxy-url',
    'disable-compression',
  ],
  contexts: ['cluster', 'user', 'namespace'],
  users: [
    'client-certificate',
    'client-certificate-data',
    'client-key',
    'client-key-data',
    'token',
    'tokenFile',
    'as',
    'as-uid',
    'as-groups',
    'as-user-extra',
    'username',
    'password',
    'auth-provider',
    'exec',
  ],
}

type Entries = ReadonlyMap<string, ConfigFields>

interface ConfigFile {
  readonly path: string
  readonly sections: { readonly [section in KubeconfigSection]: Map<string, ConfigFields> }
  /** The file's `current-context`, or `''` if it is not set. */
  current: string
  isChanged: boolean
}

function entriesIn(
  file: Kubeconfig,
  section: KubeconfigSection,
  directory: string,
): Map<string, ConfigFields> {
  const entries = (file[section] ?? []) as unknown as readonly ({
    readonly name: string
  } & ConfigFields)[]
  return new Map(
    entries.map((entry) => {
      const fields = (entry[entryKey[section]] ?? {}) as ConfigFields
      return [entry.name, withPaths(fields, (path) => absolutePath(directory, path))]
    }),
  )
}

/** Rewrites file paths under the kubeconfig file's directory as relative paths. */
function relativeEntries(entries: Entries, directory: string): Entries {
  const shorten = (path: string) =>
    path.startsWith(`${directory}/`) ? path.slice(directory.length + 1) : path
  return new Map([...entries].map(([name, fields]) => [name, withPaths(fields, shorten)]))
}

/**
 * A merged, editable view of all kubeconfig files. A changed entry is written back to the file it
 * came from. A new entry goes to the first file that exists, or to the last one listed if none
 * does.
 */
export class ConfigFiles {
  readonly #call: Call
  readonly #files: readonly ConfigFile[]
  readonly #defaultFile: ConfigFile

  constructor(call: Call) {
    this.#call = call
    const paths = configPaths(call.env, call.flags)
    this.#files = paths.map((path) => {
      const file = readConfigFile(call.env, path) ?? {}
      const directory = directoryOf(call.env, path)
      const sections = {
        clusters: entriesIn(file, 'clusters', directory),
        contexts: entriesIn(file, 'contexts', directory),
        users: entriesIn(file, 'users', directory),
      }
      return { path, sections, current: file['current-context'] ?? '', isChanged: false }
    })
    const existing = this.#files.find(({ path }) => call.env.files.stat(path).ok)
    this.#defaultFile = existing ?? (this.#files.at(-1) as ConfigFile)
  }

  /** The path of the kubeconfig file that receives new entries. */
  get path(): string {
    return this.#defaultFile.path
  }

  get current(): string {
    return this.#files.find(({ current }) => current !== '')?.current ?? ''
  }

  set current(name: string) {
    const file = this.#files.find(({ current }) => current !== '') ?? this.#defaultFile
    file.current = name
    file.isChanged = true
  }

  /**
   * Returns a section's entries from all kubeconfig files, sorted by name. If several files define
   * a name, the first file wins.
   */
  entries(section: KubeconfigSection): Entries {
    const all = new Map<string, ConfigFields>()
    for (const { sections } of this.#files) {
      for (const [name, fields] of sections[section]) if (!all.has(name)) all.set(name, fields)
    }
    return new Map([...all].sort(([a], [b]) => (a < b ? -1 : 1)))
  }

  set(section: KubeconfigSection, name: string, fields: ConfigFields): void {
    const file =
      this.#files.find(({ sections }) => sections[section].has(name)) ?? this.#defaultFile
    const nonEmpty = Object.entries(fields).filter(
      ([, value]) => value !== '' && value !== undefined,
    )
    file.sections[section].set(name, Object.fromEntries(nonEmpty))
    file.isChanged = true
  }

  delete(section: KubeconfigSection, name: string): void {
    for (const file of this.#files) {
      if (file.sections[section].delete(name)) file.isChanged = true
    }
  }

  save(): void {
    for (const { path, sections, current, isChanged } of this.#files) {
      if (!isChanged) continue
      this.#makeParentDirectory(path)
      const toWrite = {
        ...sections,
        clusters: relativeEntries(sections.clusters, directoryOf(this.#call.env, path)),
        users: relativeEntries(sections.users, directoryOf(this.#call.env, path)),
      }
      writeConfig(this.#call.env, path, yamlText(configOf(toWrite, current)))
    }
  }

  #makeParentDirectory(path: string): void {
    const directory = directoryOf(this.#call.env, path)
    const { files } = this.#call.env
    if (directory === '' || files.stat(directory).ok) return
    const result = files.makeDirectory(directory)
    if (!result.ok) throw new CliFailure(`mkdir ${directory}: ${result.error}`)
  }
}

export function configOf(
  sections: { readonly [section in KubeconfigSection]: Entries },
  current: string,
): ConfigFields {
  return {
    kind: 'Config',
    apiVersion: 'v1',
    clusters: listOf('clusters', sections.clusters),
    users: listOf('users', sections.users),
    contexts: listOf('contexts', sections.contexts),
    'current-context': current,
  }
}

function listOf(section: KubeconfigSection, entries: Entries): readonly ConfigFields[] | null {
  if (entries.size === 0) return null
  const names = [...entries.keys()].sort()
  const fieldOrder = [...entryFields[section], 'extensions']
  return names.map((name) => {
    const fields: ConfigFields = { ...requiredFields[section], ...entries.get(name) }
    const keys = Object.keys(fields).sort((a, b) => fieldOrder.indexOf(a) - fieldOrder.indexOf(b))
    return { name, [entryKey[section]]: Object.fromEntries(keys.map((key) => [key, fields[key]])) }
  })
}
