// Controllers whose installation runs a command that creates Secrets, which their other pods then
// need. Only that command is simulated. The controllers themselves are guesses.

import { issueCertificate } from '../../../api/pki/certificate'
import { subjectFor } from '../../../api/pki/name'
import { generateKey } from '../../../api/pki/private-key'
import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { encodeBase64 } from '../../../std/base64'
import { textOf } from '../../../std/bytes'
import { newLink, newProgram } from '../../files/node'
import type { Process, Program } from '../../shell/process'
import { requestApiServer } from '../agnhost/in-cluster'
import { programsIn } from '../bases/base'
import { ubuntu } from '../bases/debian'
import { distroless } from '../bases/distroless'
import { image } from '../define'
import { readText } from '../servers/data-files'
import { entrypointOf } from '../servers/entrypoint'
import { guess } from '../stand-ins/guess'

const namespaceFile = '/var/run/secrets/kubernetes.io/serviceaccount/namespace'
const certificateLifetime = seconds(5 * 365 * 86_400)

interface NewSecret {
  readonly name: string
  readonly type: string
  readonly data: { readonly [key: string]: string }
}

/** Creates a program that runs `secretsOf` for one subcommand, and guesses all others. */
function withSecretCommand(
  subcommand: string,
  secretsOf: (process: Process) => readonly NewSecret[],
): Program {
  return function* (process) {
    if (!process.args.slice(1).join(' ').startsWith(subcommand)) {
      return yield* (process.computer.fallback?.unknownProgram ?? guess)(process)
    }
    for (const secret of secretsOf(process)) {
      if (!(yield* ensureSecret(process, secret))) return 1
    }
    return 0
  }
}

/** Creates a Secret in the pod's namespace, unless it exists. Returns false on failure. */
function* ensureSecret(process: Process, { name, type, data }: NewSecret): Task<boolean> {
  const namespace = readText(process.files, namespaceFile) ?? 'default'
  const entries = Object.entries(data).map(([key, value]) => [key, encodeBase64(value)])
  const metadata = { name }
  const object = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata,
    type,
    data: Object.fromEntries(entries),
  }
  const path = `/api/v1/namespaces/${namespace}/secrets`
  const response = yield* wait(requestApiServer(process, path, { method: 'POST', object }))
  if (response.ok && (response.value.status < 300 || response.value.status === 409)) {
    yield* process.print(`Secret ${namespace}/${name} exists\n`)
    return true
  }
  const cause = response.ok ? textOf(response.value.body) : response.fault
  yield* process.errors.write(`failed to create secret ${namespace}/${name}: ${cause}\n`)
  return false
}

const argocd = withSecretCommand('admin redis-initial-password', ({ computer }) => {
  const auth = Array.from({ length: 16 }, () => computer.random(36).toString(36)).join('')
  return [{ name: 'argocd-redis', type: 'Opaque', data: { auth } }]
})

const envoyGateway = withSecretCommand('certgen', ({ computer }) => {
  const newKey = () => generateKey((bound) => computer.random(bound))
  const validity = { notBefore: computer.now(), notAfter: computer.now() + certificateLifetime }
  const caKey = newKey()
  const caTemplate = { ...validity, subject: subjectFor('envoy-gateway'), isCa: true }
  const ca = issueCertificate(caTemplate, caKey, { key: caKey })
  return ['envoy-gateway', 'envoy', 'envoy-rate-limit'].map((name) => {
    const key = newKey()
    const template = { ...validity, subject: subjectFor(name), dnsNames: [name] }
    const { pem } = issueCertificate(template, key, { certificate: ca, key: caKey })
    const data = { 'ca.crt': ca.pem, 'tls.crt': pem, 'tls.key': key.pem }
    return { name, type: 'kubernetes.io/tls', data }
  })
})

const argocdComponents = `server repo-server cmp-server application-controller
  applicationset-controller notifications dex`

export const controllerImages = [
  // This one runs as a simulation process, in `src/engine/add-ons/scripts`.
  image('kubarium.local/controller', 3.1, {
    on: distroless,
    files: { controller: newProgram('controller') },
    entrypoint: ['/controller'],
    isComplete: true,
    user: '65532:65532',
  }),
  image('quay.io/argoproj/argocd', 170, {
    on: ubuntu(),
    files: {
      ...programsIn('usr/local/bin', 'argocd entrypoint.sh'),
      ...Object.fromEntries(
        argocdComponents
          .split(/\s+/)
          .map((name) => [`usr/local/bin/argocd-${name}`, newLink('argocd')]),
      ),
    },
    entrypoint: ['entrypoint.sh'],
    user: '999',
    programs: { argocd, 'entrypoint.sh': entrypointOf('argocd') },
  }),
  image('envoyproxy/gateway', 60, {
    on: distroless,
    files: programsIn('usr/local/bin', 'envoy-gateway'),
    entrypoint: ['/usr/local/bin/envoy-gateway'],
    user: '65532:65532',
    programs: { 'envoy-gateway': envoyGateway },
  }),
]
