import { issueCertificate } from '../../../api/pki/certificate'
import { altNamesFor } from '../../../api/pki/extensions'
import { backdateMicros } from '../../../api/pki/kubeadm'
import type { Name } from '../../../api/pki/name'
import { generateKey } from '../../../api/pki/private-key'
import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { encodeBase64 } from '../../../std/base64'
import { textOf } from '../../../std/bytes'
import type { Process } from '../../shell/process'
import { requestApiServer } from '../agnhost/in-cluster'
import { GoFlags } from '../servers/go'
import { isoTime } from '../servers/times'

const validityDays = 36_500
const caSubject: Name = [['O', 'nil1']]
const serverSubject: Name = [['O', 'nil2']]

type Level = 'info' | 'fatal'

interface ApiResponse {
  readonly status: number
  readonly value: { readonly [field: string]: unknown }
}

/**
 * ingress-nginx's `kube-webhook-certgen`. `create` generates a CA and a serving certificate for a
 * webhook, and stores both in a Secret. `patch` writes the CA to the `caBundle` of the webhook
 * configuration.
 */
export function* certgen(process: Process): Task<number> {
  const [, command, ...args] = process.args
  const flags = new GoFlags(args)
  const run = { create, patch }[command ?? '']
  if (!run) {
    yield* process.print(usage)
    return command === undefined ? 0 : 1
  }
  const missing = ['secret-name', 'namespace', ...(command === 'create' ? ['host'] : [])].filter(
    (name) => flags.text(name) === '',
  )
  if (missing.length > 0) {
    const names = missing.map((name) => `"${name}"`).join(', ')
    yield* process.errors.write(`Error: required flag(s) ${names} not set\n`)
    return 1
  }
  return yield* run(process, flags)
}

const usage = `Use this to create a ca and signed certificates and patch admission webhooks to allow for quick
installation and configuration of validating and admission webhooks.

Usage:
  kube-webhook-certgen [command]

Available Commands:
  create      Generate a ca and server cert+key and store the results in a secret 'secret-name' in 'namespace'
  patch       Patch a ValidatingWebhookConfiguration, MutatingWebhookConfiguration or APIService 'object-name' by using the ca from 'secret-name' in 'namespace'
  version     Prints the CLI version information
`

function* log(process: Process, level: Level, source: string, msg: string, err?: string) {
  const time = isoTime(process.computer.now(), 0).replace('.Z', 'Z')
  const line = { ...(err === undefined ? {} : { err }), level, msg, source, time }
  yield* process.errors.write(`${JSON.stringify(line)}\n`)
}

/** Calls the API server and parses the response. Returns an error message if the request fails. */
function* callApi(
  process: Process,
  path: string,
  write?: Parameters<typeof requestApiServer>[2],
): Task<ApiResponse | string> {
  const outcome = yield* wait(requestApiServer(process, path, write))
  if (!outcome.ok) return `Get "https://kubernetes.default.svc${path}": dial tcp: ${outcome.fault}`
  const { status, body } = outcome.value
  const text = textOf(body)
  if (status < 300) return { status, value: JSON.parse(text) as ApiResponse['value'] }
  const isJson = text.startsWith('{')
  const message = isJson ? (JSON.parse(text) as { readonly message?: string }).message : text
  return message ?? `the server answered ${status}`
}

/**
 * Reads the base64-encoded CA from the Secret. Returns undefined if the Secret doesn't exist, and
 * an exit code after a fatal error.
 */
function* readCa(process: Process, flags: GoFlags): Task<string | undefined | number> {
  const [namespace, name] = [flags.text('namespace'), flags.text('secret-name')]
  const found = yield* callApi(process, `/api/v1/namespaces/${namespace}/secrets/${name}`)
  if (typeof found === 'string') {
    if (found.includes('not found')) {
      yield* log(process, 'info', 'k8s/k8s.go:229', 'no secret found', found)
      return undefined
    }
    yield* log(process, 'fatal', 'k8s/k8s.go:232', 'error getting secret', found)
    return 1
  }
  const { ca } = (found.value.data ?? {}) as { readonly ca?: string }
  if (ca !== undefined) return ca
  yield* log(process, 'fatal', 'k8s/k8s.go:237', "got secret, but it did not contain a 'ca' key")
  return 1
}

function* create(process: Process, flags: GoFlags): Task<number> {
  const existingCa = yield* readCa(process, flags)
  if (typeof existingCa === 'number') return existingCa
  if (existingCa !== undefined) {
    yield* log(process, 'info', 'cmd/create.go:34', 'secret already exists')
    return 0
  }
  yield* log(process, 'info', 'cmd/create.go:28', 'creating new secret')
  const { computer } = process
  const random = (bound: number) => computer.random(bound)
  const [caKey, key] = [generateKey(random), generateKey(random)]
  const now = computer.now()
  const validity = {
    notBefore: now - backdateMicros,
    notAfter: now + seconds(validityDays * 86_400),
  }
  const caTemplate = {
    ...validity,
    subject: caSubject,
    isCa: true,
    usages: ['cert sign', 'server auth'],
  }
  const ca = issueCertificate(caTemplate, caKey, { key: caKey })
  const template = {
    ...validity,
    ...altNamesFor(flags.text('host').split(',')),
    subject: serverSubject,
    usages: ['digital signature', 'key encipherment', 'server auth'],
  }
  const cert = issueCertificate(template, key, { certificate: ca, key: caKey })
  const [namespace, name] = [flags.text('namespace'), flags.text('secret-name')]
  const data = {
    ca: encodeBase64(ca.pem),
    [flags.text('cert-name', 'cert')]: encodeBase64(cert.pem),
    [flags.text('key-name', 'key')]: encodeBase64(key.pkcs8Pem),
  }
  const saved = yield* callApi(process, `/api/v1/namespaces/${namespace}/secrets`, {
    method: 'POST',
    object: { apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace }, data },
  })
  if (typeof saved !== 'string') return 0
  yield* log(process, 'fatal', 'k8s/k8s.go:256', 'failed creating secret', saved)
  return 1
}

interface Webhook {
  readonly clientConfig: object
  readonly failurePolicy?: string
}

function* patch(process: Process, flags: GoFlags): Task<number> {
  const [namespace, secret] = [flags.text('namespace'), flags.text('secret-name')]
  const caBundle = yield* readCa(process, flags)
  if (typeof caBundle === 'number') return caBundle
  if (caBundle === undefined) {
    yield* log(process, 'fatal', 'cmd/patch.go:105', `no secret with '${secret}' in '${namespace}'`)
    return 1
  }
  const [validating, mutating] = ['patch-validating', 'patch-mutating'].map((flag) =>
    flags.boolean(flag, true),
  )
  const name = flags.text('webhook-name')
  const failurePolicy = flags.text('patch-failure-policy')
  const details = `mutating=${mutating}, validating=${validating}, failurePolicy=${failurePolicy}`
  const message = `patching webhook configurations '${name}' ${details}`
  yield* log(process, 'info', 'k8s/k8s.go:118', message)
  const kinds = [...(validating ? ['validating'] : []), ...(mutating ? ['mutating'] : [])]
  for (const kind of kinds) {
    const path = `/apis/admissionregistration.k8s.io/v1/${kind}webhookconfigurations/${name}`
    const found = yield* callApi(process, path)
    if (typeof found === 'string') {
      const source = 'cmd/patch.go:103'
      yield* log(process, 'fatal', source, `failed getting ${kind} webhook`, found)
      return 1
    }
    const webhooks = ((found.value.webhooks ?? []) as readonly Webhook[]).map((hook) => ({
      ...hook,
      clientConfig: { ...hook.clientConfig, caBundle },
      ...(failurePolicy === '' ? {} : { failurePolicy }),
    }))
    const object = { ...found.value, webhooks }
    const written = yield* callApi(process, path, { method: 'PUT', object })
    if (typeof written === 'string') {
      const source = 'cmd/patch.go:103'
      yield* log(process, 'fatal', source, `failed patching ${kind} webhook`, written)
      return 1
    }
  }
  yield* log(process, 'info', 'k8s/k8s.go:138', 'Patched hook(s)')
  return 0
}
