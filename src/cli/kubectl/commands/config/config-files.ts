// Reads and edits kubeconfig files for `kubectl config`. The counterpart is
// `clientcmd.ModifyConfig` in client-go.
import type { Call } from '../../call'
import { Failure } from '../../failure'
import { configPaths, type Kubeconfig, readConfigFile, writeConfig } from '../../kubeconfig'
import { yamlText } from '../../printers/yaml'

export type Section = 'clusters' | 'contexts' | 'users'

/** For each kubeconfig section, the key next to `name` that holds an entry's fields. */
export const innerKey = { clusters: 'cluster', contexts: 'context', users: 'user' } as const

export type Fields = { readonly [name: string]: unknown }

/** The fields of a kubeconfig entry that are always written, even when empty. */
const needed: { readonly [section in Section]: Fields } = {
  clusters: { server: '' },
  contexts: { cluster: '', user: '' },
  users: {},
}

/** Kubeconfig field names in the order of the Go structs, which JSON output preserves. */
const order = [
  'server',
  'tls-server-name',
  'insecure-skip-tls-verify',
  'certificate-authority',
  'certificate-authority-data',
  'proxy-url',
  'disable-compression',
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
  'cluster',
  'user',
  'namespace',
  'auth-provider',
  'exec',
  'extensions',
]

type Entries = ReadonlyMap<string, Fields>

interface ConfigFile {
  readonly path: string
  readonly sections: { readonly [section in Section]: Map<string, Fields> }
  /** The file's `current-context`, or `''` if it is not set. */
  current: string
  isChanged: boolean
}

/**
 * Kubeconfig fields that hold file paths. A relative path is resolved against the kubeconfig file's
 * directory.
 */
const pathFields = ['certificate-authority', 'client-certificate', 'client-key', 'tokenFile']

export const absolute = (folder: string, path: string) =>
  path === '' || path.startsWith('/') ? path : `${folder}/${path.replace(/^\.\//, '')}`

const folderOf = (path: string) => path.slice(0, path.lastIndexOf('/'))

function withPaths(fields: Fields, change: (path: string) => string): Fields {
  const changed = pathFields.flatMap((name) =>
    typeof fields[name] === 'string' ? [[name, change(fields[name])]] : [],
  )
  return { ...fields, ...Object.fromEntries(changed) }
}

function entriesIn(file: Kubeconfig, section: Section, folder: string): Map<string, Fields> {
  const entries = (file[section] ?? []) as unknown as readonly ({
    readonly name: string
  } & Fields)[]
  return new Map(
    entries.map((entry) => {
      const fields = (entry[innerKey[section]] ?? {}) as Fields
      return [entry.name, withPaths(fields, (path) => absolute(folder, path))]
    }),
  )
}

/** Rewrites file paths under the kubeconfig file's directory as relative paths. */
function relativeEntries(entries: Entries, folder: string): Entries {
  const shorten = (path: string) =>
    path.startsWith(`${folder}/`) ? path.slice(folder.length + 1) : path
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
  readonly #main: ConfigFile

  constructor(call: Call) {
    this.#call = call
    const paths = configPaths(call.env, call.flags)
    this.#files = paths.map((path) => {
      const file = readConfigFile(call.env, path) ?? {}
      const sections = {
        clusters: entriesIn(file, 'clusters', folderOf(path)),
        contexts: entriesIn(file, 'contexts', folderOf(path)),
        users: entriesIn(file, 'users', folderOf(path)),
      }
      return { path, sections, current: file['current-context'] ?? '', isChanged: false }
    })
    const existing = this.#files.find(({ path }) => call.env.files.stat(path).ok)
    this.#main = existing ?? (this.#files.at(-1) as ConfigFile)
  }

  /** The path of the kubeconfig file that receives new entries. */
  get path(): string {
    return this.#main.path
  }

  get current(): string {
    return this.#files.find(({ current }) => current !== '')?.current ?? ''
  }

  set current(name: string) {
    const file = this.#files.find(({ current }) => current !== '') ?? this.#main
    file.current = name
    file.isChanged = true
  }

  /**
   * Returns a section's entries from all kubeconfig files, sorted by name. If several files define
   * a name, the first file wins.
   */
  entries(section: Section): Entries {
    const all = new Map<string, Fields>()
    for (const { sections } of this.#files) {
      for (const [name, fields] of sections[section]) if (!all.has(name)) all.set(name, fields)
    }
    return new Map([...all].sort(([a], [b]) => (a < b ? -1 : 1)))
  }

  set(section: Section, name: string, fields: Fields): void {
    const file = this.#files.find(({ sections }) => sections[section].has(name)) ?? this.#main
    const kept = Object.entries(fields).filter(([, value]) => value !== '' && value !== undefined)
    file.sections[section].set(name, Object.fromEntries(kept))
    file.isChanged = true
  }

  delete(section: Section, name: string): void {
    for (const file of this.#files) {
      if (file.sections[section].delete(name)) file.isChanged = true
    }
  }

  save(): void {
    for (const { path, sections, current, isChanged } of this.#files) {
      if (!isChanged) continue
      this.#makeFolder(path)
      const written = {
        ...sections,
        clusters: relativeEntries(sections.clusters, folderOf(path)),
        users: relativeEntries(sections.users, folderOf(path)),
      }
      writeConfig(this.#call.env, path, yamlText(configOf(written, current)))
    }
  }

  #makeFolder(path: string): void {
    const folder = folderOf(path)
    const { files } = this.#call.env
    if (folder === '' || files.stat(folder).ok) return
    const made = files.makeDirectory(folder)
    if (!made.ok) throw new Failure(`mkdir ${folder}: ${made.error}`)
  }

  /** Returns all kubeconfig files merged into one `Config` object. */
  whole(): Fields {
    const sections = {
      clusters: this.entries('clusters'),
      contexts: this.entries('contexts'),
      users: this.entries('users'),
    }
    return configOf(sections, this.current)
  }
}

export function configOf(
  sections: { readonly [section in Section]: Entries },
  current: string,
): Fields {
  return {
    kind: 'Config',
    apiVersion: 'v1',
    clusters: listOf('clusters', sections.clusters),
    users: listOf('users', sections.users),
    contexts: listOf('contexts', sections.contexts),
    'current-context': current,
  }
}

function listOf(section: Section, entries: Entries): readonly Fields[] | null {
  if (entries.size === 0) return null
  const names = [...entries.keys()].sort()
  return names.map((name) => {
    const fields: Fields = { ...needed[section], ...entries.get(name) }
    const keys = Object.keys(fields).sort((a, b) => order.indexOf(a) - order.indexOf(b))
    return { name, [innerKey[section]]: Object.fromEntries(keys.map((key) => [key, fields[key]])) }
  })
}
