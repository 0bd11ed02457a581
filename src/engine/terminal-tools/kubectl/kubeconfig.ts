// Loads and merges kubeconfig files, like client-go's `clientcmd` behind cli-runtime's
// `ConfigFlags`.

import { bytesOf, textOf } from '../../std/bytes'
import type { Flags } from '../../std/pflag/flags'
import { parseYaml } from '../../std/yaml-text'
import { CliFailure } from '../cobra/failure'
import type { Environment } from './environment'
import { UnprefixedFailure } from './failure'

/** The contents of a kubeconfig file. */
export interface Kubeconfig {
  readonly apiVersion?: string
  readonly kind?: string
  readonly 'current-context'?: string
  readonly clusters?: readonly NamedCluster[]
  readonly contexts?: readonly NamedContext[]
  readonly users?: readonly NamedUser[]
  readonly preferences?: object
}

/** The fields of a cluster or a user in a kubeconfig. */
export type ConfigEntry = { readonly [field: string]: unknown }

export interface NamedCluster {
  readonly name: string
  readonly cluster: ConfigEntry & { readonly server?: string }
}

export interface NamedContext {
  readonly name: string
  readonly context: {
    readonly cluster?: string
    readonly user?: string
    readonly namespace?: string
  }
}

export interface NamedUser {
  readonly name: string
  readonly user: ConfigEntry
}

/**
 * The server, user and namespace that a command uses: the kubeconfig context after applying the
 * flags.
 */
export interface ResolvedContext {
  readonly server: string
  readonly clusterName: string
  readonly cluster: ConfigEntry
  readonly userName: string
  readonly user: ConfigEntry
  readonly namespace: string
  /** Whether the user passed `-n`. If so, manifests that name another namespace are rejected. */
  readonly isNamespaceExplicit: boolean
}

const defaultServer = 'http://localhost:8080'

/**
 * Returns the kubeconfig paths, highest precedence first: from `--kubeconfig`, or else from
 * `KUBECONFIG`, or else `~/.kube/config`.
 */
export function configPaths({ variables }: Environment, flags: Flags): readonly string[] {
  const explicitPath = flags.text('kubeconfig')
  if (explicitPath) return [explicitPath]
  const envPaths = (variables.get('KUBECONFIG') ?? '').split(':').filter((path) => path !== '')
  return envPaths.length > 0 ? envPaths : [`${variables.get('HOME') ?? '/'}/.kube/config`]
}

export function readConfigFile(
  { files }: Pick<Environment, 'files'>,
  path: string,
): Kubeconfig | undefined {
  const read = files.read(path)
  if (!read.ok) return undefined
  const parsed = parseYaml(textOf(read.value))
  if (!parsed.ok) throw new CliFailure(`error loading config file "${path}": ${parsed.error}`)
  return (parsed.value ?? {}) as Kubeconfig
}

/** Reads and merges all kubeconfig files. Of several entries with the same name, the first wins. */
export function readConfig(env: Environment, flags: Flags): Kubeconfig {
  const paths = configPaths(env, flags)
  const files = paths.flatMap((path) => {
    const file = readConfigFile(env, path)
    return file ? withAbsolutePaths(file, directoryOf(env, path)) : []
  })
  if (files.length === 0 && flags.has('kubeconfig')) {
    throw new CliFailure(`stat ${paths[0]}: no such file or directory`)
  }
  const current = files.map((file) => file['current-context']).find((name) => name)
  return {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: uniqueByName(files.flatMap(({ clusters }) => clusters ?? [])),
    contexts: uniqueByName(files.flatMap(({ contexts }) => contexts ?? [])),
    users: uniqueByName(files.flatMap(({ users }) => users ?? [])),
    ...(current ? { 'current-context': current } : {}),
  }
}

/**
 * Kubeconfig fields that hold file paths. A relative path is resolved against the kubeconfig file's
 * directory.
 */
const pathFields = ['certificate-authority', 'client-certificate', 'client-key', 'tokenFile']

export const absolutePath = (directory: string, path: string): string =>
  path === '' || path.startsWith('/') ? path : `${directory}/${path.replace(/^\.\//, '')}`

/** The absolute path of the directory that contains a file. */
export const directoryOf = ({ files }: Environment, path: string): string =>
  absolutePath(files.cwd, path).replace(/\/[^/]*$/, '')

export function withPaths<T extends ConfigEntry>(fields: T, change: (path: string) => string): T {
  const changed = pathFields.flatMap((name) =>
    typeof fields[name] === 'string' ? [[name, change(fields[name])]] : [],
  )
  return { ...fields, ...Object.fromEntries(changed) }
}

function withAbsolutePaths(config: Kubeconfig, directory: string): Kubeconfig {
  const resolve = (path: string) => absolutePath(directory, path)
  return {
    ...config,
    clusters: config.clusters?.map((entry) => ({
      ...entry,
      cluster: entry.cluster && withPaths(entry.cluster, resolve),
    })),
    users: config.users?.map((entry) => ({ ...entry, user: withPaths(entry.user ?? {}, resolve) })),
  }
}

function uniqueByName<T extends { readonly name: string }>(all: readonly T[]): readonly T[] {
  return all.filter(({ name }, index) => all.findIndex((other) => other.name === name) === index)
}

export function resolveKubeContext(env: Environment, flags: Flags): ResolvedContext {
  const config = readConfig(env, flags)
  const name = flags.text('context') || config['current-context']
  const context = config.contexts?.find((namedContext) => namedContext.name === name)?.context
  if (name && !context && flags.has('context')) {
    throw new UnprefixedFailure(
      `Error in configuration: context was not found for specified context: ${name}`,
    )
  }
  const clusterName = flags.text('cluster') || context?.cluster
  const cluster = config.clusters?.find(
    (namedCluster) => namedCluster.name === clusterName,
  )?.cluster
  if (flags.has('cluster') && !cluster)
    throw new CliFailure(`no server found for cluster "${clusterName}"`)
  const userName = flags.text('user') || context?.user
  const user = config.users?.find((namedUser) => namedUser.name === userName)?.user
  if (flags.has('user') && !user) throw new CliFailure(`auth info "${userName}" does not exist`)
  const server = flags.text('server') || cluster?.server
  const inCluster = server ? undefined : inClusterContext(env, flags)
  if (inCluster) return inCluster
  return {
    server: server || defaultServer,
    clusterName: clusterName ?? '',
    cluster: cluster ?? {},
    userName: userName ?? '',
    user: user ?? {},
    namespace: flags.text('namespace') || context?.namespace || 'default',
    isNamespaceExplicit: flags.has('namespace'),
  }
}

/** client-go's `inClusterClientConfig`. Undefined unless kubectl runs in a pod that has a token. */
function inClusterContext(
  { variables, files }: Environment,
  flags: Flags,
): ResolvedContext | undefined {
  const directory = '/var/run/secrets/kubernetes.io/serviceaccount'
  const [host, port] = ['HOST', 'PORT'].map((part) => variables.get(`KUBERNETES_SERVICE_${part}`))
  if (!host || !port || !files.read(`${directory}/token`).ok) return undefined
  const namespace = files.read(`${directory}/namespace`)
  return {
    server: `https://${host}:${port}`,
    clusterName: '',
    cluster: { 'certificate-authority': `${directory}/ca.crt` },
    userName: '',
    user: { tokenFile: `${directory}/token` },
    namespace:
      flags.text('namespace') ||
      variables.get('POD_NAMESPACE') ||
      (namespace.ok ? namespace.value.trim() : 'default'),
    isNamespaceExplicit: flags.has('namespace'),
  }
}

export function writeConfig({ files }: Environment, path: string, text: string): void {
  const written = files.write(path, bytesOf(text))
  if (!written.ok) throw new CliFailure(`open ${path}: ${written.error}`)
}
