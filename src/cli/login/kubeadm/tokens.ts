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
import { answered, type Call, inTable, KubeadmFailure, worked } from './call'

const tokenType = 'bootstrap.kubernetes.io/token'
const letters = 'abcdefghijklmnopqrstuvwxyz0123456789'
const tokenForm = /^([a-z0-9]{6})\.([a-z0-9]{16})$/
const caFile = '/etc/kubernetes/pki/ca.crt'

const decoded = (text = '') => decodeBase64(text)

function randomText({ process }: Call, length: number): string {
  return Array.from({ length }, () => letters[process.computer.random(letters.length)]).join('')
}

const randomToken = (call: Call) => `${randomText(call, 6)}.${randomText(call, 16)}`

export function* generate(call: Call): Task<number> {
  yield* call.process.print(`${randomToken(call)}\n`)
  return 0
}

export function* list(call: Call): Task<number> {
  const options = { namespace: 'kube-system', fieldSelector: `type=${tokenType}` }
  const { items } = answered(yield* call.client.list<Secret>(SECRETS, options))
  const rows = items.map((secret) => rowOf(secret, call.process.computer.now()))
  const titles = ['TOKEN', 'TTL', 'EXPIRES', 'USAGES', 'DESCRIPTION', 'EXTRA GROUPS']
  if (rows.length > 0) yield* call.process.print(inTable([titles, ...rows]))
  return 0
}

function rowOf({ data = {} }: Secret, now: number): readonly string[] {
  const expiration = decoded(data.expiration)
  const left = (parseTime(expiration) ?? 0) - now
  const usages = Object.keys(data).flatMap((key) => {
    const [, usage] = /^usage-bootstrap-(.+)$/.exec(key) ?? []
    return usage !== undefined && decoded(data[key]) === 'true' ? [usage] : []
  })
  return [
    `${decoded(data['token-id'])}.${decoded(data['token-secret'])}`,
    expiration === '' ? '<forever>' : left < 0 ? '<invalid>' : humanDuration(left),
    expiration === '' ? '<never>' : expiration,
    usages.sort().join(',') || '<none>',
    decoded(data.description) || '<none>',
    decoded(data['auth-extra-groups']) || '<none>',
  ]
}

export function* create(call: Call): Task<number> {
  const { client, flags, operands, process, release } = call
  const token = operands[0] ?? randomToken(call)
  const [, id, secret] = tokenForm.exec(token) ?? []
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
  answered(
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

function caHash({ process }: Call): string {
  const text = worked(process.files.read(caFile), caFile)
  const body = text.replace(/-----.*?-----|\s/g, '')
  return bytesToHex(sha256(toByteArray(decodeBase64(body))))
}

export function* remove(call: Call): Task<number> {
  if (call.operands.length === 0) {
    throw new KubeadmFailure(
      'missing argument; \'token delete\' is missing token of form ["^([a-z0-9]{6})$"]',
    )
  }
  for (const token of call.operands) {
    const id = token.split('.')[0] as string
    const where = { namespace: 'kube-system', name: `bootstrap-token-${id}` }
    answered(yield* call.client.delete(SECRETS, where))
    yield* call.process.print(`bootstrap token "${id}" deleted\n`)
  }
  return 0
}
