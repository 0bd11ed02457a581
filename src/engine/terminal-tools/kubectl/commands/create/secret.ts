// `kubectl create secret generic`, `docker-registry` and `tls`. Mirrors `CreateSecretOptions`,
// `CreateSecretDockerRegistryOptions` and `CreateSecretTLSOptions` in k8s.io/kubectl.

import { isConfigMapKey } from '../../../../api/machinery/names'
import type { KubeObject } from '../../../../api/object'
import type { Task } from '../../../../sim/task'
import { encodeBase64 } from '../../../../std/base64'
import { type Bytes, bytesOf } from '../../../../std/bytes'
import { goJson, goQuote, sortKeys } from '../../../../std/go-text'
import { readPath } from '../../../../userland/shell/streams'
import { CliFailure } from '../../../cobra/failure'
import type { Call, Command } from '../../call'
import { interfaceOf } from '../../interface/interface'
import { nameSuffixHash } from '../../writing/name-hash'
import { type DataEntry, readKeys } from './key-sources'
import { createSubcommand, metadataOf } from './subcommand'

const sharedSpec = { resource: 'secrets', errorPrefix: 'failed to create secret ' }

const createGeneric = createSubcommand('create secret generic', {
  ...sharedSpec,
  *build(call, name) {
    return secretOf(call, name, call.flags.text('type'), yield* readKeys(call, isValidKey))
  },
})

const dockerKey = '.dockerconfigjson'

const createDocker = createSubcommand('create secret docker-registry', {
  ...sharedSpec,
  *build(call, name) {
    const type = 'kubernetes.io/dockerconfigjson'
    const files = yield* readKeys(call, isValidKey)
    if (files.length > 0) return secretOf(call, name, type, files)
    const [server, username, password, email] = ['server', 'username', 'password', 'email'].map(
      (field) => call.flags.text(`docker-${field}`),
    ) as [string, string, string, string]
    if (!username || !password || !server) {
      throw new CliFailure(
        'either --from-file or the combination of --docker-username, --docker-password and --docker-server is required',
      )
    }
    const auth = encodeBase64(bytesOf(`${username}:${password}`))
    const credentialFields = [
      ['username', username],
      ['password', password],
      ['email', email],
      ['auth', auth],
    ].flatMap(([field, value]) => (value ? [`"${field}":${goJson(value)}`] : []))
    const text = `{"auths":{${goJson(server)}:{${credentialFields.join(',')}}}}`
    return secretOf(call, name, type, [{ key: dockerKey, value: bytesOf(text) }])
  },
})

const createTls = createSubcommand('create secret tls', {
  ...sharedSpec,
  *build(call, name) {
    const [cert, key] = [call.flags.text('cert'), call.flags.text('key')]
    if (!cert || !key) throw new CliFailure('key and cert must be specified')
    const [certificate, privateKey] = [yield* readPem(call, cert), yield* readPem(call, key)]
    if (!/-----BEGIN CERTIFICATE-----/.test(certificate)) {
      throw new CliFailure('tls: failed to find any PEM data in certificate input')
    }
    if (!/-----BEGIN (\w+ )?PRIVATE KEY-----/.test(privateKey)) {
      throw new CliFailure('tls: failed to find any PEM data in key input')
    }
    return secretOf(call, name, 'kubernetes.io/tls', [
      { key: 'tls.crt', value: certificate },
      { key: 'tls.key', value: privateKey },
    ])
  },
})

export const createSecret: Command = {
  ...interfaceOf('create secret'),
  commands: [createDocker, createGeneric, createTls],
}

const isValidKey = (key: string) => isConfigMapKey(key).length === 0

function* readPem({ env }: Call, path: string): Task<Bytes> {
  const read = yield* readPath(env.files, path)
  if (read.ok) return read.value
  throw new CliFailure(`Cannot read file ${path}, open ${path}: no such file or directory`)
}

function secretOf(call: Call, name: string, type: string, keys: readonly DataEntry[]): KubeObject {
  const data: { [key: string]: string } = {}
  for (const { key, value } of keys) {
    const errors = isConfigMapKey(key)
    if (errors.length > 0) {
      throw new CliFailure(`${goQuote(key)} is not valid key name for a Secret ${errors.join(';')}`)
    }
    if (Object.hasOwn(data, key)) {
      throw new CliFailure(`cannot add key ${key}, another key by that name already exists`)
    }
    data[key] = encodeBase64(value)
  }
  const hashInput = { kind: 'Secret', type, name, data }
  const finalName = call.flags.is('append-hash') ? `${name}-${nameSuffixHash(hashInput)}` : name
  return {
    kind: 'Secret',
    apiVersion: 'v1',
    metadata: metadataOf(call, finalName),
    ...(keys.length > 0 ? { data: sortKeys(data) } : {}),
    ...(type ? { type } : {}),
  } as KubeObject
}
