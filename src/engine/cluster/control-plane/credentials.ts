// Loads the certificates, keys and kubeconfigs that a control plane component's flags name.

import {
  loadCertificates,
  loadKeyPair,
  loadPrivateKey,
  loadPublicKeys,
  type PkiFileReader,
} from '../../api/pki/files'
import { Jwt } from '../../api/pki/jwt'
import { loadKubeconfig } from '../../api/pki/kubeconfig'
import { subjectFor } from '../../api/pki/name'
import { selfSignedCertificate } from '../../api/pki/self-signed'
import type { Credentials } from '../../client/api-client'
import { anonymousUser } from '../../client/request'
import type { AuthenticationOptions } from '../../control-plane/apiserver/authentication/options'
import type { FrontProxy } from '../../control-plane/apiserver/handlers/backend'
import type { ControllerSettings } from '../../control-plane/controllers/settings'
import { seconds } from '../../sim/time'
import type { ComponentFlags } from './flags'

const pki = '/etc/kubernetes/pki'

/** The credential flags of a hosted master's components, which have no manifests. */
export const hostedCredentialFlags: readonly [name: string, value: string][] = Object.entries({
  'client-ca-file': `${pki}/ca.crt`,
  'cluster-signing-cert-file': `${pki}/ca.crt`,
  'cluster-signing-key-file': `${pki}/ca.key`,
  'enable-bootstrap-token-auth': 'true',
  'etcd-cafile': `${pki}/etcd/ca.crt`,
  'etcd-certfile': `${pki}/apiserver-etcd-client.crt`,
  'etcd-keyfile': `${pki}/apiserver-etcd-client.key`,
  'kubelet-client-certificate': `${pki}/apiserver-kubelet-client.crt`,
  'proxy-client-cert-file': `${pki}/front-proxy-client.crt`,
  'requestheader-allowed-names': 'front-proxy-client',
  'requestheader-client-ca-file': `${pki}/front-proxy-ca.crt`,
  'requestheader-extra-headers-prefix': 'X-Remote-Extra-',
  'requestheader-group-headers': 'X-Remote-Group',
  'requestheader-username-headers': 'X-Remote-User',
  'root-ca-file': `${pki}/ca.crt`,
  'service-account-issuer': 'https://kubernetes.default.svc.cluster.local',
  'service-account-key-file': `${pki}/sa.pub`,
  'service-account-private-key-file': `${pki}/sa.key`,
  'service-account-signing-key-file': `${pki}/sa.key`,
  'tls-cert-file': `${pki}/apiserver.crt`,
  'tls-private-key-file': `${pki}/apiserver.key`,
})

/** Returns kube-apiserver's error message if a flag is missing or a file is invalid. */
export function loadAuthenticationOptions(
  flags: ComponentFlags,
  open: PkiFileReader,
): AuthenticationOptions | string {
  const [issuer] = flags.list('service-account-issuer')
  const signingKeyPath = flags.text('service-account-signing-key-file')
  if (!issuer || !signingKeyPath) {
    return '--service-account-signing-key-file and --service-account-issuer are required flags'
  }
  const signingKey = loadPrivateKey(open(signingKeyPath))
  if (!signingKey) {
    return `failed to parse service-account-issuer-key-file: error reading private key file ${signingKeyPath}: data does not contain a valid RSA or ECDSA private key`
  }
  if (!flags.text('service-account-key-file')) return 'service-account-key-file is a required flag'
  const verificationKeys = flags
    .list('service-account-key-file')
    .flatMap((path) => loadPublicKeys(open(path)))
  if (verificationKeys.length === 0) {
    return `error reading public key file ${flags.text('service-account-key-file')}: data does not contain any valid RSA or ECDSA public keys`
  }
  const loader = certificateLoader(flags, open)
  if (typeof loader === 'string') return loader
  const audiences = flags.list('api-audiences')
  const lifetimeMax = flags.duration('service-account-max-token-expiration')
  return {
    loadCertificates: loader,
    allowsAnonymous: flags.boolean('anonymous-auth') ?? true,
    allowsBootstrapTokens: flags.boolean('enable-bootstrap-token-auth') ?? false,
    issuer,
    audiences: audiences.length > 0 ? audiences : [issuer],
    signingKey,
    verificationKeys,
    tokenLifetimeMax: lifetimeMax ? lifetimeMax / seconds(1) : undefined,
  }
}

/**
 * Returns a function that reads the serving certificate and the client CAs again. For a file that
 * has become invalid, it returns the content from startup, which has to be valid.
 */
function certificateLoader(
  flags: ComponentFlags,
  open: PkiFileReader,
): AuthenticationOptions['loadCertificates'] | string {
  const file = (flag: string) => open(flags.text(flag) ?? '')
  const loadServing = () => loadKeyPair(file('tls-cert-file'), file('tls-private-key-file'))
  const first = flags.text('tls-cert-file') ? loadServing() : undefined
  if (typeof first === 'string') return first
  const firstServing =
    first?.certificate ?? selfSignedCertificate(subjectFor('localhost'), ['localhost'])
  const firstCas = loadCertificates(file('client-ca-file'))
  if (flags.text('client-ca-file') && firstCas.length === 0) {
    return 'unable to load client CA file: error loading CA bundle: data does not contain any valid RSA or ECDSA certificates'
  }
  return () => {
    const serving = loadServing()
    const clientCas = loadCertificates(file('client-ca-file'))
    return {
      serving: typeof serving === 'string' ? firstServing : serving.certificate,
      clientCas: clientCas.length > 0 ? clientCas : firstCas,
    }
  }
}

/** Reads the aggregator's certificates. Undefined without `--requestheader-client-ca-file`. */
export function loadFrontProxy(flags: ComponentFlags, open: PkiFileReader): FrontProxy | undefined {
  if (!flags.text('requestheader-client-ca-file')) return undefined
  const load = (flag: string) => loadCertificates(open(flags.text(flag) ?? ''))
  const files = ['client-ca-file', 'requestheader-client-ca-file']
  const lists = ['allowed-names', 'extra-headers-prefix', 'group-headers', 'username-headers'].map(
    (name) => `requestheader-${name}`,
  )
  const authenticationInfo = Object.fromEntries([
    ...files.map((flag) => [flag, load(flag).join('')]),
    ...lists.map((flag) => [flag, JSON.stringify(flags.list(flag))]),
  ])
  return { certificate: load('proxy-client-cert-file')[0], authenticationInfo }
}

/** The API server that a component's kubeconfig names, and the credentials for it. */
export interface ClientConfig {
  readonly server: string
  readonly credentials: Credentials
}

/**
 * Reads a component's kubeconfig, once, when the component starts. `ownIp` is the address of its
 * machine. Returns client-go's error message if the file is invalid.
 */
export function loadClientConfig(
  path: string,
  open: PkiFileReader,
  ownIp: string,
): ClientConfig | string {
  const config = loadKubeconfig(path, open)
  if (typeof config === 'string') return config
  const [, host = '', port = '443'] =
    /^(?:https?:\/\/)?([^:/]*)(?::(\d+))?/.exec(config.server) ?? []
  return {
    server: `${host === ownIp ? 'localhost' : host}:${port}`,
    credentials: {
      identity: anonymousUser,
      certificate: config.keyPair?.certificate,
      token: () => config.token,
      trust: { roots: config.roots, host },
    },
  }
}

/** client-go's fallback without a kubeconfig. It fails in a static pod, which has no token. */
export function loadInClusterConfig(server: string, open: PkiFileReader): ClientConfig | string {
  const file = open('/var/run/secrets/kubernetes.io/serviceaccount/token')
  if (file === undefined) {
    return 'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable'
  }
  const token = () => (file instanceof Jwt ? file : file.toString())
  return { server, credentials: { identity: anonymousUser, token } }
}

/** Returns kube-controller-manager's error message if a file is missing or invalid. */
export function loadControllerKeys(
  flags: ComponentFlags,
  open: PkiFileReader,
): Pick<ControllerSettings, 'rootCa' | 'signingCa' | 'serviceAccountKey'> | string {
  const names = [
    'root-ca-file',
    'cluster-signing-cert-file',
    'cluster-signing-key-file',
    'service-account-private-key-file',
  ]
  const paths = names.map((name) => flags.text(name) ?? '')
  const missing = paths.find((path) => path !== '' && open(path) === undefined)
  if (missing) return `open ${missing}: no such file or directory`
  const [rootCa, signingCertificate, signingKey, accountKey] = paths.map(open)
  const signingCa =
    signingCertificate === undefined ? undefined : loadKeyPair(signingCertificate, signingKey)
  if (typeof signingCa === 'string') return `error reading CA cert file "${paths[1]}": ${signingCa}`
  return { rootCa: rootCa?.toString(), signingCa, serviceAccountKey: loadPrivateKey(accountKey) }
}
