// `kubeadm token generate`, `list`, `create` and `delete`. Mirrors `RunListTokens`,
// `RunCreateToken` and their siblings in cmd/kubeadm/app/cmd/token.go.
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import type { Secret } from '../../../api/generated/core-v1'
import { formatTime, parseTime } from '../../../api/machinery/time'
import type { Certificate } from '../../../api/pki/certificate'
import { type BootstrapToken, bootstrapTokenType } from '../../../api/pki/cluster-info'
import { SECRETS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { Task } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import { decodeBase64, encodeBase64 } from '../../../std/base64'
import { bytesOf, toByteArray } from '../../../std/bytes'
import { parseGoDuration } from '../../../std/go-duration'
import { CliFailure } from '../../cobra/failure'
import {
  adminKubeconfigPath,
  connect,
  findKubeconfig,
  formatKubeadmTable,
  formatShortDuration,
  type KubeadmCall,
  unwrapResponse,
} from './call'

export const nodeTokenGroup = 'system:bootstrappers:kubeadm:default-node-token'
const tokenAlphabet = 'abcdefghijklmnopqrstuvwxyz0123456789'

const decodeField = (text = '') => decodeBase64(text)

/** The kubeconfigs that the token commands try, in order. */
function kubeconfigPaths({ process: { variables } }: KubeadmCall): string[] {
  const own = variables.get('KUBECONFIG') || `${variables.get('HOME') ?? '/root'}/.kube/config`
  return [own, adminKubeconfigPath]
}

export function parseToken(text: string): BootstrapToken {
  const [, id, secret] = /^([a-z0-9]{6})\.([a-z0-9]{16})$/.exec(text) ?? []
  if (id !== undefined && secret !== undefined) return { id, secret }
  throw new CliFailure(
    `the bootstrap token "${text}" was not of the form "\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z"`,
  )
}

/** The hash of a CA's public key, as `--discovery-token-ca-cert-hash` takes it. */
export const publicKeyPin = ({ publicKey }: Certificate): string =>
  `sha256:${bytesToHex(sha256(toByteArray(publicKey)))}`

export function randomString({ process }: KubeadmCall, length: number, alphabet: string): string {
  return Array.from({ length }, () => alphabet[process.computer.random(alphabet.length)]).join('')
}

export const randomToken = (call: KubeadmCall): string =>
  `${randomString(call, 6, tokenAlphabet)}.${randomString(call, 16, tokenAlphabet)}`

export function* runGenerateToken(call: KubeadmCall): Task<void> {
  yield* call.process.print(`${randomToken(call)}\n`)
}

export function* runListTokens(call: KubeadmCall): Task<void> {
  const options = { namespace: 'kube-system', fieldSelector: `type=${bootstrapTokenType}` }
  const listed = yield* connect(call, kubeconfigPaths(call)).list<Secret>(SECRETS, options)
  const { items } = unwrapResponse(listed, 'failed to list bootstrap tokens')
  const rows = items.map((secret) => rowOf(secret, call.process.computer.now()))
  const titles = ['TOKEN', 'TTL', 'EXPIRES', 'USAGES', 'DESCRIPTION', 'EXTRA GROUPS']
  if (rows.length > 0) yield* call.process.print(formatKubeadmTable([titles, ...rows]))
}

function rowOf({ data = {} }: Secret, now: number): readonly string[] {
  const expiration = decodeField(data.expiration)
  const usages = Object.keys(data).flatMap((key) => {
    const [, usage] = /^usage-bootstrap-(.+)$/.exec(key) ?? []
    return usage !== undefined && decodeField(data[key]) === 'true' ? [usage] : []
  })
  return [
    `${decodeField(data['token-id'])}.${decodeField(data['token-secret'])}`,
    expiration === '' ? '<forever>' : formatShortDuration((parseTime(expiration) ?? 0) - now),
    expiration === '' ? '<never>' : expiration,
    usages.sort().join(',') || '<none>',
    decodeField(data.description) || '<none>',
    decodeField(data['auth-extra-groups']) || '<none>',
  ]
}

export interface NewToken {
  /** The token. Undefined for a random one. */
  readonly token?: string | undefined
  /** How long the token is valid, or 0 for ever. */
  readonly ttl: Micros
  /** The Secret's further fields. */
  readonly fields: { readonly [field: string]: string }
}

export function* createToken(
  call: KubeadmCall,
  client: ApiClient,
  { token = randomToken(call), ttl, fields }: NewToken,
): Task<{ readonly token: string; readonly secret: Secret }> {
  const { id, secret } = parseToken(token)
  const expiration = ttl === 0 ? {} : { expiration: formatTime(call.process.computer.now() + ttl) }
  const values = Object.entries({
    ...fields,
    ...expiration,
    'token-id': id,
    'token-secret': secret,
  })
  const created = yield* client.create<Secret>(SECRETS, {
    apiVersion: 'v1',
    kind: 'Secret',
    type: bootstrapTokenType,
    metadata: { name: `bootstrap-token-${id}`, namespace: 'kube-system' },
    data: Object.fromEntries(values.map(([key, text]) => [key, encodeBase64(bytesOf(text))])),
  })
  const context = `failed to create or update bootstrap token with name bootstrap-token-${id}`
  return { token, secret: unwrapResponse(created, context) }
}

/** Describes a token for joining nodes, from the flags `usages`, `groups`, `description` and `ttlFlag`. */
export function nodeTokenOptions({ flags }: KubeadmCall, ttlFlag: string): NewToken {
  const ttl = parseGoDuration(flags.get(ttlFlag) ?? '24h')
  if (typeof ttl === 'string') {
    throw new CliFailure(`invalid argument "${flags.get(ttlFlag)}" for "--${ttlFlag}" flag: ${ttl}`)
  }
  const usages = (flags.get('usages') ?? 'signing,authentication').split(',')
  const fields = {
    'auth-extra-groups': flags.get('groups') ?? nodeTokenGroup,
    ...(flags.has('description') ? { description: flags.get('description') as string } : {}),
    ...Object.fromEntries(usages.map((usage) => [`usage-bootstrap-${usage}`, 'true'])),
  }
  return { ttl, fields }
}

export function* runCreateToken(call: KubeadmCall): Task<void> {
  const { flags, operands, process } = call
  const paths = kubeconfigPaths(call)
  const options = { token: operands[0], ...nodeTokenOptions(call, 'ttl') }
  const { token } = yield* createToken(call, connect(call, paths), options)
  if (!call.flags.is('print-join-command')) return yield* process.print(`${token}\n`)
  const { server, roots } = findKubeconfig(call, paths)
  const pins = roots.map((ca) => `--discovery-token-ca-cert-hash ${publicKeyPin(ca)} `).join('')
  const key = flags.get('certificate-key')
  const controlPlane = key === undefined ? '' : `--control-plane --certificate-key ${key}`
  const endpoint = server.replace('https://', '')
  yield* process.print(`kubeadm join ${endpoint} --token ${token} ${pins}${controlPlane}\n`)
}

export function* runDeleteTokens(call: KubeadmCall): Task<void> {
  if (call.operands.length === 0) {
    throw new CliFailure(
      'missing argument; \'token delete\' is missing token of form ["^([a-z0-9]{6})$"]',
    )
  }
  const client = connect(call, kubeconfigPaths(call))
  for (const token of call.operands) {
    const id = token.split('.')[0] as string
    const location = { namespace: 'kube-system', name: `bootstrap-token-${id}` }
    unwrapResponse(
      yield* client.delete(SECRETS, location),
      `failed to delete bootstrap token "${id}"`,
    )
    yield* call.process.print(`bootstrap token "${id}" deleted\n`)
  }
}
