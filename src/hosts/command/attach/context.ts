// Selects a context from kubeconfig files, by the loading rules of client-go's `clientcmd`.
// client-node's own rules differ: it rejects duplicate names, and it falls back to other clusters.

import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { parse, type YAMLError } from 'yaml'
import { kubernetesScalars } from '#engine/std/yaml-scalars'
import { CommandError } from '../command-line'
import { readTextFile } from '../text-file'

export interface ClusterEntry {
  readonly server: string
  readonly 'certificate-authority'?: string
  readonly 'certificate-authority-data'?: string
  readonly 'insecure-skip-tls-verify'?: boolean
  readonly 'tls-server-name'?: string
  readonly 'proxy-url'?: string
  readonly extensions?: readonly { readonly name: string; readonly extension: unknown }[]
}

export interface ExecEntry {
  readonly apiVersion: string
  readonly command: string
  readonly args?: readonly string[] | null
  readonly env?: readonly { readonly name: string; readonly value: string }[] | null
  readonly interactiveMode?: 'Never' | 'IfAvailable' | 'Always'
  readonly provideClusterInfo?: boolean
  readonly installHint?: string
}

export interface UserEntry {
  readonly 'client-certificate'?: string
  readonly 'client-key'?: string
  readonly 'client-certificate-data'?: string
  readonly 'client-key-data'?: string
  readonly username?: string
  readonly 'auth-provider'?: { readonly name: string; readonly config?: { 'id-token'?: string } }
  readonly token?: string
  readonly tokenFile?: string
  readonly 'as-uid'?: string
  readonly 'as-groups'?: readonly string[]
  readonly exec?: ExecEntry
}

/** A context with its cluster and user. All their paths are absolute. */
export interface KubeContext {
  readonly name: string
  /** Undefined if the context names none. */
  readonly namespace: string | undefined
  readonly cluster: ClusterEntry
  readonly user: UserEntry
}

interface Entries {
  readonly context: {
    readonly cluster?: string
    readonly user?: string
    readonly namespace?: string
  }
  readonly cluster: ClusterEntry
  readonly user: UserEntry
}

interface KubeconfigFile {
  readonly directory: string
  readonly config: { readonly [field: string]: unknown }
}

/** Returns the file of `--kubeconfig`, or else the files in `KUBECONFIG` that exist, or the default. */
export function kubeconfigPaths(flag: string | undefined, cwd: string): readonly string[] {
  if (flag !== undefined) return [path.resolve(cwd, flag)]
  const listed = (process.env.KUBECONFIG ?? '').split(path.delimiter).filter(Boolean)
  const candidates = listed.length > 0 ? listed : [path.join(os.homedir(), '.kube', 'config')]
  const found = candidates.map((file) => path.resolve(cwd, file)).filter(fs.existsSync)
  if (found.length > 0) return found
  throw new CommandError(`no kubeconfig at ${candidates.join(' or ')}: name one with --kubeconfig`)
}

/** Loads the named context, or the current one. The first file that defines a name wins. */
export function loadContext(paths: readonly string[], requestedName?: string): KubeContext {
  const files = paths.map(readKubeconfig)
  const currentName = files.map(({ config }) => config['current-context']).find(Boolean)
  const name = requestedName ?? String(currentName ?? '')
  const context = findEntry(files, 'context', name)
  if (!context) {
    const names = files.flatMap((file) => entriesOf(file, 'context').map((entry) => entry.name))
    const problem = name ? `context "${name}" does not exist` : 'no current context is set'
    const advice = names.length > 0 ? `: choose with --context from ${names.join(', ')}` : ''
    throw new CommandError(`${problem} in ${paths.join(', ')}${advice}`)
  }
  const cluster = findEntry(files, 'cluster', context.cluster)
  if (!cluster || !/^https?:\/\//.test(cluster.server) || !URL.canParse(cluster.server)) {
    throw new CommandError(
      `the cluster of context "${name}" needs a server such as https://HOST:6443`,
    )
  }
  const user = context.user ? findEntry(files, 'user', context.user) : {}
  if (!user) throw new CommandError(`user "${context.user}" of context "${name}" does not exist`)
  return { name, namespace: context.namespace || undefined, cluster, user }
}

function readKubeconfig(file: string): KubeconfigFile {
  let text: string
  try {
    text = readTextFile(file).text
  } catch (error) {
    throw new CommandError(`cannot read the kubeconfig: ${(error as Error).message}`)
  }
  try {
    return { directory: path.dirname(file), config: Object(parseYaml(text)) }
  } catch (error) {
    const line = (error as YAMLError).linePos?.[0].line ?? 1
    throw new CommandError(`${file}:${line}: this isn't valid YAML`)
  }
}

/** Parses YAML 1.1, like kubectl. Don't print its errors: they quote the text, and so credentials. */
export const parseYaml = (text: string): unknown =>
  parse(text, {
    version: '1.1',
    customTags: kubernetesScalars,
    uniqueKeys: false,
    logLevel: 'error',
  })

function entriesOf(
  { config }: KubeconfigFile,
  type: keyof Entries,
): { [field: string]: unknown }[] {
  const list = config[`${type}s`]
  return Array.isArray(list) ? list.map(Object) : []
}

function findEntry<Type extends keyof Entries>(
  files: readonly KubeconfigFile[],
  type: Type,
  name: string | undefined,
): Entries[Type] | undefined {
  for (const file of files) {
    const entry = entriesOf(file, type).find((candidate) => String(candidate.name) === name)
    if (entry) return resolvePaths(Object(entry[type]), file.directory) as Entries[Type]
  }
  return undefined
}

const pathFields = ['certificate-authority', 'client-certificate', 'client-key', 'tokenFile']

/** Resolves an entry's paths against its file. A command without a directory is looked up in `PATH`. */
function resolvePaths(entry: { readonly [field: string]: unknown }, directory: string): unknown {
  const resolved = { ...entry }
  for (const field of pathFields) {
    if (entry[field]) resolved[field] = path.resolve(directory, String(entry[field]))
  }
  const { exec } = entry as UserEntry
  if (exec?.command && path.basename(exec.command) !== exec.command) {
    resolved.exec = { ...exec, command: path.resolve(directory, exec.command) }
  }
  return resolved
}
