// `kubeadm token generate`, `list`, `create` and `delete`. Mirrors `RunListTokens`,
// `RunCreateToken` and their siblings in cmd/kubeadm/app/cmd/token.go.
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import type { Secret } from '../../../api/generated/core-v1'
import { decodeBase64, encodeBase64 } from '../../../api/machinery/base64'
import { toByteArray } from '../../../api/machinery/bytes'
import { parseGoDuration } from '../../../api/machinery/go-duration'
import { formatTime, humanDuration, parseTime } from '../../../api/machinery/time'
import { SECRETS } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import {
  formatKubeadmTable,
  type KubeadmCall,
  KubeadmFailure,
  unwrapFileResult,
  unwrapResponse,
} from './call'

const tokenType = 'bootstrap.kubernetes.io/token'
const tokenAlphabet = 'abcdefghijklmnopqrstuvwxyz0123456789'
const tokenPattern = /^([a-z0-9]{6})\.([a-z0-9]{16})$/
const caFile = '/etc/kubernetes/pki/ca.crt'

const decodeField = (text = '') => decodeBase64(text)

function randomString({ process }: KubeadmCall, length: number): string {
  return Array.from(
    { length },
    () => tokenAlphabet[process.computer.random(tokenAlphabet.length)],
  ).join('')
}

const randomToken = (call: KubeadmCall) => `${randomString(call, 6)}.${randomString(call, 16)}`

export function* runGenerateToken(call: KubeadmCall): Task<number> {
  yield* call.process.print(`${randomToken(call)}\n`)
  return 0
}

export function* runListTokens(call: KubeadmCall): Task<number> {
  const options = { namespace: 'kube-system', fieldSelector: `type=${tokenType}` }
  const { items } = unwrapResponse(yield* call.client.list<Secret>(SECRETS, options))
  const rows = items.map((secret) => rowOf(secret, call.process.computer.now()))
  const titles = ['TOKEN', 'TTL', 'EXPIRES', 'USAGES', 'DESCRIPTION', 'EXTRA GROUPS']
  if (rows.length > 0) yield* call.process.print(formatKubeadmTable([titles, ...rows]))
  return 0
}

function rowOf({ data = {} }: Secret, now: number): readonly string[] {
  const expiration = decodeField(data.expiration)
  const remaining = (parseTime(expiration) ?? 0) - now
  const usages = Object.keys(data).flatMap((key) => {
    const [, usage] = /^usage-bootstrap-(.+)$/.exec(key) ?? []
    return usage !== undefined && decodeField(data[key]) === 'true' ? [usage] : []
  })
  return [
    `${decodeField(data['token-id'])}.${decodeField(data['token-secret'])}`,
    expiration === '' ? '<forever>' : remaining < 0 ? '<invalid>' : humanDuration(remaining),
    expiration === '' ? '<never>' : expiration,
    usages.sort().join(',') || '<none>',
    decodeField(data.description) || '<none>',
    decodeField(data['auth-extra-groups']) || '<none>',
  ]
}

export function* runCreateToken(call: KubeadmCall): Task<number> {
  const { client, flags, operands, process, release } = call
  const token = operands[0] ?? randomToken(call)
  const [, id, secret] = tokenPattern.exec(token) ?? []
  if (id === undefined || secret === undefined) {
    throw new KubeadmFailure(
      `the bootstrap token "${token}" was not of the form "\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z"`,
    )
  }
  const ttl = parseGoDuration(flags.get('ttl') ?? '24h')
  if (ttl === undefined) {
    throw new KubeadmFailure(
      `invalid argument "${flags.get('ttl')}" for "--ttl" flag: time: invalid duration "${flags.get('ttl')}"`,
    )
  }
  const usages = (flags.get('usages') ?? 'signing,authentication').split(',')
  const values: { readonly [field: string]: string } = {
    'token-id': id,
    'token-secret': secret,
    'auth-extra-groups': flags.get('groups') ?? 'system:bootstrappers:kubeadm:default-node-token',
    ...(Number(ttl) === 0 ? {} : { expiration: formatTime(process.computer.now() + Number(ttl)) }),
    ...(flags.has('description') ? { description: flags.get('description') as string } : {}),
    ...Object.fromEntries(usages.map((usage) => [`usage-bootstrap-${usage}`, 'true'])),
  }
  unwrapResponse(
    yield* client.create(SECRETS, {
      apiVersion: 'v1',
      kind: 'Secret',
      type: tokenType,
      metadata: { name: `bootstrap-token-${id}`, namespace: 'kube-system' },
      data: Object.fromEntries(
        Object.entries(values).map(([key, text]) => [key, encodeBase64(text)]),
      ),
    }),
  )
  if (!flags.has('print-join-command')) yield* process.print(`${token}\n`)
  else {
    const hash = `--discovery-token-ca-cert-hash sha256:${caHash(call)}`
    yield* process.print(`kubeadm join ${release.endpoint} --token ${token} ${hash} \n`)
  }
  return 0
}

function caHash({ process }: KubeadmCall): string {
  const text = unwrapFileResult(process.files.read(caFile), caFile)
  const body = text.replace(/-----.*?-----|\s/g, '')
  return bytesToHex(sha256(toByteArray(decodeBase64(body))))
}

export function* runDeleteTokens(call: KubeadmCall): Task<number> {
  if (call.operands.length === 0) {
    throw new KubeadmFailure(
      'missing argument; \'token delete\' is missing token of form ["^([a-z0-9]{6})$"]',
    )
  }
  for (const token of call.operands) {
    const id = token.split('.')[0] as string
    const location = { namespace: 'kube-system', name: `bootstrap-token-${id}` }
    unwrapResponse(yield* call.client.delete(SECRETS, location))
    yield* call.process.print(`bootstrap token "${id}" deleted\n`)
  }
  return 0
}
