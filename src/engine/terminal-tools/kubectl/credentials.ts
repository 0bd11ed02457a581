// Turns a kubeconfig context and kubectl's flags into the credentials of a connection:
// `DirectClientConfig` and `validateAuthInfo` in client-go's `clientcmd`.

import type { Certificate } from '../../api/pki/certificate'
import { loadCertificates, loadKeyPair } from '../../api/pki/files'
import { adminKubeconfig } from '../../api/pki/kubeadm'
import type { Impersonation } from '../../client/request'
import type { ServerTrust } from '../../client/wire'
import { decodeBase64 } from '../../std/base64'
import { textOf } from '../../std/bytes'
import { refusedGap } from '../../std/gap'
import type { Flags } from '../../std/pflag/flags'
import { CliFailure } from '../cobra/failure'
import type { Environment, ServerAddress } from './environment'
import { UnprefixedFailure } from './failure'
import type { ConfigEntry, ResolvedContext } from './kubeconfig'

/** A file that a kubeconfig entry embeds or names, or that the flag of the same name overrides. */
type FileField = 'certificate-authority' | 'client-certificate' | 'client-key'

const textIn = (entry: ConfigEntry, field: string): string => {
  const value = entry[field]
  return typeof value === 'string' ? value : ''
}

const stringsIn = (value: unknown): string[] => (Array.isArray(value) ? value.map(String) : [])

/** Reads the files of a context, and collects the errors for those that are missing. */
class ContextFiles {
  readonly errors: string[] = []
  readonly #env: Environment
  readonly #context: ResolvedContext
  readonly #flags: Flags

  constructor(env: Environment, context: ResolvedContext, flags: Flags) {
    this.#env = env
    this.#context = context
    this.#flags = flags
  }

  /** Undefined if neither the entry nor a flag has the field. */
  read(field: FileField): { readonly text: string; readonly isEmbedded: boolean } | undefined {
    const { cluster, clusterName, user, userName } = this.#context
    const [entry, owner] =
      field === 'certificate-authority' ? [cluster, clusterName] : [user, userName]
    const data = this.#flags.text(field) ? '' : textIn(entry, `${field}-data`)
    if (data) return { text: decodeBase64(data), isEmbedded: true }
    const path = this.#flags.text(field) || textIn(entry, field)
    if (!path) return undefined
    const content = this.#env.files.read(path)
    if (content.ok) return { text: textOf(content.value), isEmbedded: false }
    const label = field.replace('client-certificate', 'client-cert')
    const reason = content.error === 'EACCES' ? 'permission denied' : 'no such file or directory'
    this.errors.push(`unable to read ${label} ${path} for ${owner} due to open ${path}: ${reason}`)
    return { text: '', isEmbedded: false }
  }
}

/** Throws a `CliFailure` with client-go's message if the credentials are incomplete or unreadable. */
export function resolveAddress(
  env: Environment,
  context: ResolvedContext,
  flags: Flags,
): ServerAddress {
  const { server: url, user, userName } = context
  // client-go sends no credentials over plain HTTP.
  if (url.startsWith('http://')) return { url }
  const files = new ContextFiles(env, context, flags)
  const ca =
    flags.is('insecure-skip-tls-verify') && !flags.has('certificate-authority')
      ? undefined
      : files.read('certificate-authority')
  const certificateFile = files.read('client-certificate')
  const keyFile = certificateFile && files.read('client-key')
  const setting = (name: string) => flags.text(name) || textIn(user, name)
  const hasPassword = setting('username') !== '' || setting('password') !== ''
  const { errors } = files
  if (certificateFile && !keyFile) {
    errors.push(
      `client-key-data or client-key must be specified for ${userName} to use the clientCert authentication method.`,
    )
  }
  if (setting('token') && hasPassword) {
    errors.push(
      `more than one authentication method found for ${userName}; found [token basicAuth], only one is allowed`,
    )
  }
  if (errors.length > 1)
    throw new UnprefixedFailure(`Error in configuration: \n* ${errors.join('\n* ')}`)
  if (errors[0]) throw new CliFailure(errors[0])
  const token = setting('token') || readTokenFile(env, textIn(user, 'tokenFile'))
  if (!certificateFile && !token && !hasPassword) return addressWithoutCredentials(context)
  const trust = resolveTrust(context, flags, ca?.text)
  let certificate: Certificate | undefined
  if (certificateFile && keyFile) {
    const pair = loadKeyPair(certificateFile.text, keyFile.text)
    // client-go loads a pair of files only when it connects.
    const isLate = !certificateFile.isEmbedded && !keyFile.isEmbedded
    if (typeof pair === 'string')
      throw new CliFailure(isLate ? `Unable to connect to the server: ${pair}` : pair)
    certificate = pair.certificate
  }
  return { url, trust, certificate, token }
}

function addressWithoutCredentials({
  server: url,
  user,
  userName,
}: ResolvedContext): ServerAddress {
  if (user.exec || user['auth-provider']) {
    throw new CliFailure(
      refusedGap(
        'field',
        user.exec ? 'exec' : 'auth-provider',
        "Kubarium's kubectl doesn't run credential plugins; use a token or a client certificate",
      ),
    )
  }
  // The kubeconfigs in runs that earlier versions saved name the admin, but have no credentials.
  if (userName === adminKubeconfig.user) return { url, isAdministrator: true }
  // The real kubectl prompts for a user name and a password, which no API server accepts any more.
  throw new UnprefixedFailure('Please enter Username: error: EOF')
}

function readTokenFile({ files }: Environment, path: string): string | undefined {
  if (path === '') return undefined
  const content = files.read(path)
  if (content.ok) return textOf(content.value).trim()
  throw new CliFailure(`open ${path}: no such file or directory`)
}

/** Undefined if the server's certificate is not verified. */
function resolveTrust(
  { server, cluster }: ResolvedContext,
  flags: Flags,
  ca: string | undefined,
): ServerTrust | undefined {
  const isConfiguredInsecure =
    cluster['insecure-skip-tls-verify'] === true && !flags.has('certificate-authority')
  if (flags.is('insecure-skip-tls-verify') || isConfiguredInsecure) {
    if (ca === undefined) return undefined
    throw new CliFailure(
      'specifying a root certificates file with the insecure flag is not allowed',
    )
  }
  const roots = loadCertificates(ca)
  if (ca !== undefined && roots.length === 0) {
    throw new CliFailure('unable to load root certificates: unable to parse bytes as PEM block')
  }
  const serverName =
    flags.text('tls-server-name') || (flags.has('server') ? '' : textIn(cluster, 'tls-server-name'))
  return { roots, host: serverName || server.replace(/^https:\/\/|(:\d+)?(\/.*)?$/g, '') }
}

/** Applies the `--as` flags and the user entry's `as` fields. Undefined if there are none. */
export function resolveImpersonation(
  { user: entry, userName }: ResolvedContext,
  flags: Flags,
): Impersonation | undefined {
  const user = flags.text('as') || textIn(entry, 'as')
  const uid = flags.text('as-uid') || textIn(entry, 'as-uid')
  const groups = flags.has('as-group') ? flags.list('as-group') : stringsIn(entry['as-groups'])
  const configured = Object.entries(entry['as-user-extra'] ?? {}).flatMap(([key, values]) =>
    stringsIn(values).map((value) => `${key}=${value}`),
  )
  const extra = new Map<string, string[]>()
  for (const pair of flags.has('as-user-extra') ? flags.list('as-user-extra') : configured) {
    const [name = '', ...value] = pair.split('=')
    // Each key is sent in a header's name, which is case-insensitive.
    const key = name.toLowerCase()
    extra.set(key, [...(extra.get(key) ?? []), value.join('=')])
  }
  const details = {
    ...(uid ? { uid } : {}),
    ...(groups.length > 0 ? { groups } : {}),
    ...(extra.size > 0 ? { extra: Object.fromEntries(extra) } : {}),
  }
  if (user) return { user, ...details }
  if (Object.keys(details).length === 0) return undefined
  throw new CliFailure(
    `requesting uid, groups or user-extra for ${userName} without impersonating a user`,
  )
}
