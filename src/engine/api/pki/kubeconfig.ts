// Kubeconfig files with one cluster and one user: kubeadm's `CreateWithCerts` and `CreateWithToken`,
// and client-go's `clientcmd.BuildConfigFromFlags`.
import { decodeBase64, encodeBase64 } from '../../std/base64'
import { parseYaml } from '../../std/yaml-text'
import type { Certificate, KeyPair } from './certificate'
import { type FileContent, loadCertificates, loadKeyPair, type PkiFileReader } from './files'

/** The server and the credentials of a kubeconfig's current context: client-go's `rest.Config`. */
export interface KubeconfigFields {
  /** The API server's URL, such as `https://lb-1:6443`. */
  readonly server: string
  /** The name of the kubeconfig's cluster entry. Undefined for `kubernetes`. */
  readonly clusterName?: string
  /** Undefined for `USER@CLUSTER`. */
  readonly contextName?: string
  /** The CAs that the server's certificate is verified against. */
  readonly roots: readonly Certificate[]
  /** `insecure-skip-tls-verify`. */
  readonly isInsecure?: boolean
  /** The name of the kubeconfig's user entry. The API server never receives it. */
  readonly user: string
  readonly keyPair?: KeyPair | undefined
  readonly token?: string | undefined
}

/** A kubeconfig with embedded credentials. Its text is generated on first use. */
export class EmbeddedKubeconfig implements FileContent {
  readonly fields: KubeconfigFields
  #text: string | undefined

  constructor(fields: KubeconfigFields) {
    this.fields = fields
  }

  toString(): string {
    this.#text ??= formatKubeconfig(this.fields)
    return this.#text
  }
}

function formatKubeconfig(fields: KubeconfigFields): string {
  const { server, roots, user, keyPair, token, clusterName = 'kubernetes' } = fields
  const { contextName = `${user}@${clusterName}` } = fields
  const credentials = keyPair
    ? `client-certificate-data: ${encodeBase64(keyPair.certificate.pem)}
    client-key-data: ${encodeBase64(keyPair.key.pem)}`
    : `token: ${token ?? '""'}`
  return `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${encodeBase64(roots.join(''))}
    server: ${server}
  name: ${clusterName}
contexts:
- context:
    cluster: ${clusterName}
    user: ${user}
  name: ${contextName}
current-context: ${contextName}
kind: Config
users:
- name: ${user}
  user:
    ${credentials}
`
}

type Section = { readonly [field: string]: unknown }

/** Finds the entry with a given name in `clusters`, `contexts` or `users`. Empty if there is none. */
function findEntry(config: Section, kind: string, name: unknown): Section {
  const entries = config[`${kind}s`]
  const entry: unknown =
    Array.isArray(entries) && entries.find((item) => item?.name === name)?.[kind]
  return entry && typeof entry === 'object' ? (entry as Section) : {}
}

/**
 * Loads the current context of a kubeconfig, with the files that it refers to. Returns client-go's
 * error message if the kubeconfig is missing or invalid.
 */
export function loadKubeconfig(path: string, open: PkiFileReader): KubeconfigFields | string {
  const file = open(path)
  if (file instanceof EmbeddedKubeconfig) return file.fields
  if (file === undefined) return `stat ${path}: no such file or directory`
  const parsed = parseYaml(file.toString())
  if (!parsed.ok) return `error loading config file "${path}": ${parsed.error}`
  const config = (parsed.value ?? {}) as Section
  const context = findEntry(config, 'context', config['current-context'])
  const cluster = findEntry(config, 'cluster', context.cluster)
  const user = findEntry(config, 'user', context.user)
  if (typeof cluster.server !== 'string') {
    return 'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable'
  }
  const errors: string[] = []
  const read = (section: Section, field: string, owner: unknown): FileContent | undefined => {
    const [data, name] = [section[`${field}-data`], section[field]]
    if (typeof data === 'string') return decodeBase64(data)
    if (typeof name !== 'string') return undefined
    const resolved = name.startsWith('/') ? name : path.replace(/[^/]*$/, '') + name
    const content = open(resolved)
    const label = field.replace('client-certificate', 'client-cert')
    const reason = `open ${resolved}: no such file or directory`
    if (content === undefined)
      errors.push(`unable to read ${label} ${resolved} for ${owner} due to ${reason}`)
    return content
  }
  const roots = loadCertificates(read(cluster, 'certificate-authority', context.cluster))
  const certificate = read(user, 'client-certificate', context.user)
  const key = read(user, 'client-key', context.user)
  if (errors.length > 0) {
    return `invalid configuration: ${errors.length > 1 ? `[${errors.join(', ')}]` : errors[0]}`
  }
  const keyPair = certificate === undefined ? undefined : loadKeyPair(certificate, key)
  if (typeof keyPair === 'string') return keyPair
  const token = typeof user.token === 'string' ? user.token : undefined
  const isInsecure = cluster['insecure-skip-tls-verify'] === true
  return {
    server: cluster.server,
    clusterName: String(context.cluster),
    roots,
    isInsecure,
    user: String(context.user ?? ''),
    keyPair,
    token,
  }
}
