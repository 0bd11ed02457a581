// Copies the CAs and the service account key to a new control plane node through the Secret
// `kubeadm-certs`: `UploadCerts` and `DownloadCerts` in cmd/kubeadm/app/phases/copycerts.
import { hmac } from '@noble/hashes/hmac.js'
import { sha256 } from '@noble/hashes/sha2.js'
import type { Secret } from '../../../api/generated/core-v1'
import { ROLEBINDINGS, ROLES, SECRETS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { isNotFound } from '../../../client/result'
import type { Task } from '../../../sim/task'
import { minutes } from '../../../sim/time'
import { decodeBase64, encodeBase64 } from '../../../std/base64'
import { type Bytes, fromByteArray, toByteArray } from '../../../std/bytes'
import { CliFailure } from '../../cobra/failure'
import { connect, type KubeadmCall, readFile, unwrapResponse, writeFile } from './call'
import { createOrUpdate } from './objects'
import { createToken, nodeTokenGroup, randomString } from './tokens'

const pki = '/etc/kubernetes/pki'
const metadata = { namespace: 'kube-system', name: 'kubeadm-certs' }
const keyLength = 64
const tagLength = 32

/** The paths of the files that all control plane nodes share, by their key in the Secret. */
export function sharedFiles(hasExternalEtcd: boolean): readonly (readonly [string, string])[] {
  const common = [
    'ca.crt',
    'ca.key',
    'front-proxy-ca.crt',
    'front-proxy-ca.key',
    'sa.key',
    'sa.pub',
  ]
  const etcd = hasExternalEtcd
    ? {
        'external-etcd-ca.crt': 'etcd/ca.crt',
        'external-etcd.crt': 'apiserver-etcd-client.crt',
        'external-etcd.key': 'apiserver-etcd-client.key',
      }
    : { 'etcd-ca.crt': 'etcd/ca.crt', 'etcd-ca.key': 'etcd/ca.key' }
  const all = [...common.map((name) => [name, name] as const), ...Object.entries(etcd)]
  return all.map(([key, file]) => [key, `${pki}/${file}`])
}

const mac = (key: string, message: Bytes): Bytes =>
  fromByteArray(hmac(sha256, toByteArray(key), toByteArray(message)))

/** XORs bytes with the key stream of a key and a tag, which both encrypts and decrypts. */
function applyKeyStream(key: string, tag: Bytes, bytes: Bytes): Bytes {
  let stream = ''
  while (stream.length < bytes.length) stream += mac(key, `stream ${stream.length} ${tag}`)
  return fromByteArray(toByteArray(bytes).map((byte, index) => byte ^ stream.charCodeAt(index)))
}

/** Encrypts and authenticates with HMAC-SHA-256. The real kubeadm uses AES-GCM. */
function encrypt(key: string, plain: Bytes): Bytes {
  const tag = mac(key, `tag ${plain}`)
  return tag + applyKeyStream(key, tag, plain)
}

/** Undefined if the key is wrong or the data was changed. */
function decrypt(key: string, encrypted: Bytes): Bytes | undefined {
  const tag = encrypted.slice(0, tagLength)
  const plain = applyKeyStream(key, tag, encrypted.slice(tagLength))
  return mac(key, `tag ${plain}`) === tag ? plain : undefined
}

export const randomKey = (call: KubeadmCall): string =>
  randomString(call, keyLength, '0123456789abcdef')

/** Returns the value of `--certificate-key`. Undefined if the flag is absent. */
export function certificateKeyOf({ flags }: KubeadmCall): string | undefined {
  const key = flags.get('certificate-key')
  if (key === undefined || /^[\da-f]{64}$/i.test(key)) return key?.toLowerCase()
  throw new CliFailure(
    `certificateKey: Invalid value: "${key}": the certificate key must be a hex encoded string that is an AES key of size 32 bytes`,
  )
}

export function* printCertificateKey(call: KubeadmCall): Task<void> {
  yield* call.process.print(`${randomKey(call)}\n`)
}

function* allowBootstrappersToRead(client: ApiClient): Task<void> {
  const apiGroup = 'rbac.authorization.k8s.io'
  const name = 'kubeadm:kubeadm-certs'
  const header = { apiVersion: `${apiGroup}/v1`, metadata: { ...metadata, name } }
  const rule = {
    apiGroups: [''],
    resources: ['secrets'],
    resourceNames: [metadata.name],
    verbs: ['get'],
  }
  yield* createOrUpdate(client, ROLES, { ...header, kind: 'Role', rules: [rule] })
  yield* createOrUpdate(client, ROLEBINDINGS, {
    ...header,
    kind: 'RoleBinding',
    roleRef: { apiGroup, kind: 'Role', name },
    subjects: [{ apiGroup, kind: 'Group', name: nodeTokenGroup }],
  })
}

/** Runs `kubeadm init phase upload-certs`. A token owns the Secret, so both go after two hours. */
export function* uploadCertificates(call: KubeadmCall, key: string): Task<void> {
  const { process } = call
  if (!call.flags.is('upload-certs')) {
    yield* process.print('[upload-certs] Skipping phase. Please see --upload-certs\n')
    return
  }
  const client = connect(call)
  const files = sharedFiles(!process.files.exists(`${pki}/etcd/ca.key`))
  const data = files.map(([name, path]) => [name, encodeBase64(encrypt(key, readFile(call, path)))])
  yield* process.print(
    '[upload-certs] Storing the certificates in Secret "kubeadm-certs" in the "kube-system" Namespace\n',
  )
  const description = 'Proxy for managing TTL for the kubeadm-certs secret'
  const { secret } = yield* createToken(call, client, {
    ttl: minutes(120),
    fields: { description },
  })
  const { name, uid } = secret.metadata
  const owner = { apiVersion: 'v1', kind: 'Secret', name, uid, controller: true }
  yield* createOrUpdate(client, SECRETS, {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { ...metadata, ownerReferences: [{ ...owner, blockOwnerDeletion: true }] },
    data: Object.fromEntries(data),
  })
  yield* allowBootstrappersToRead(client)
  if (call.flags.is('skip-certificate-key-print')) return
  yield* process.print(`[upload-certs] Using certificate key:\n${key}\n`)
}

export function* downloadCertificates(
  call: KubeadmCall,
  client: ApiClient,
  { key, hasExternalEtcd }: { readonly key: string; readonly hasExternalEtcd: boolean },
): Task<void> {
  yield* call.process.print(
    '[download-certs] Downloading the certificates in Secret "kubeadm-certs" in the "kube-system" Namespace\n',
  )
  const context = 'error downloading certs: error downloading the secret'
  const result = yield* client.get<Secret>(SECRETS, metadata)
  if (!result.ok && isNotFound(result.error)) {
    throw new CliFailure(
      `${context}: Secret "kubeadm-certs" was not found in the "kube-system" Namespace. This Secret might have expired. Please, run \`kubeadm init phase upload-certs --upload-certs\` on a control plane to generate a new one`,
    )
  }
  const { data = {} } = unwrapResponse(result, context)
  const files = sharedFiles(hasExternalEtcd).map(([name, path]) => {
    const text = decrypt(key, decodeBase64(data[name] ?? ''))
    if (text !== undefined) return { path, text }
    throw new CliFailure(
      'error downloading certs: error decoding secret data with provided key: cipher: message authentication failed',
    )
  })
  yield* call.process.print(`[download-certs] Saving the certificates to the folder: "${pki}"\n`)
  for (const { path, text } of files) writeFile(call, path, text)
}
