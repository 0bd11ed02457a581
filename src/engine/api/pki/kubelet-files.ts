// The files with a kubelet's credentials: client-go's `certificate.FileStore`, and the kubeconfig
// that the kubelet's `writeKubeconfigFromBootstrapping` writes.
import { encodeBase64 } from '../../std/base64'
import { lazy } from '../../std/lazy'
import { type Certificate, issueCertificate, type KeyPair } from './certificate'
import type { FileContent, PkiFileReader } from './files'
import { type KubeconfigFields, loadKubeconfig } from './kubeconfig'
import { subjectFor } from './name'
import { deriveKey } from './private-key'

export const kubeletKubeconfigPath = '/etc/kubernetes/kubelet.conf'
export const bootstrapKubeconfigPath = '/etc/kubernetes/bootstrap-kubelet.conf'
export const kubeletPkiDirectory = '/var/lib/kubelet/pki'
/** The symbolic link to the file with the kubelet's newest client certificate and key. */
export const currentClientPath = `${kubeletPkiDirectory}/kubelet-client-current.pem`
export const servingCertificatePath = `${kubeletPkiDirectory}/kubelet.crt`
export const servingKeyPath = `${kubeletPkiDirectory}/kubelet.key`
const hourMicros = 3_600_000_000

/** A PEM file with a certificate and its key. */
export class KeyPairFile implements FileContent {
  readonly keyPair: KeyPair

  constructor(keyPair: KeyPair) {
    this.keyPair = keyPair
  }

  toString(): string {
    return this.keyPair.certificate.pem + this.keyPair.key.pem
  }
}

/** A kubeconfig that refers to `currentClientPath`, so that a rotation doesn't change it. */
export class RotatingKubeconfig implements FileContent {
  readonly server: string
  readonly roots: readonly Certificate[]

  constructor({ server, roots }: Pick<KubeconfigFields, 'server' | 'roots'>) {
    this.server = server
    this.roots = roots
  }

  toString(): string {
    return `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${encodeBase64(this.roots.join(''))}
    server: ${this.server}
  name: default-cluster
contexts:
- context:
    cluster: default-cluster
    namespace: default
    user: default-auth
  name: default-context
current-context: default-context
kind: Config
users:
- name: default-auth
  user:
    client-certificate: ${currentClientPath}
    client-key: ${currentClientPath}
`
  }
}

/** Loads kubelet.conf like `loadKubeconfig`. Files that are still as installed aren't parsed. */
export function loadKubeletKubeconfig(open: PkiFileReader): KubeconfigFields | string {
  const [file, current] = [open(kubeletKubeconfigPath), open(currentClientPath)]
  if (!(file instanceof RotatingKubeconfig && current instanceof KeyPairFile)) {
    return loadKubeconfig(kubeletKubeconfigPath, open)
  }
  return { server: file.server, roots: file.roots, user: 'default-auth', keyPair: current.keyPair }
}

/** The name of the file for a certificate that the kubelet received at an RFC 3339 time. */
export const keyPairFileName = (time: string, role = 'client'): string =>
  `kubelet-${role}-${time.slice(0, 19).replace(/[T:]/g, '-')}.pem`

/** kubelet.crt: a lazy certificate and its single-use CA. client-go's `GenerateSelfSignedCertKey`. */
export class SelfSignedChain implements FileContent {
  readonly leaf: () => KeyPair
  readonly #ca: () => KeyPair
  readonly keyFile: FileContent = { toString: () => this.leaf().key.pem }

  constructor(host: string, now: number) {
    const issue = (name: string, ca?: KeyPair): KeyPair => {
      const subject = subjectFor(`${name}@${Math.floor(now / 1e6)}`)
      const key = deriveKey(subject.join())
      const usages = ['digital signature', 'key encipherment', ca ? 'server auth' : 'cert sign']
      const period = { notBefore: now - hourMicros, notAfter: now + (365 * 24 - 1) * hourMicros }
      const template = { subject, usages, isCa: !ca, dnsNames: ca ? [host] : [], ...period }
      return { certificate: issueCertificate(template, key, ca ?? { key }), key }
    }
    this.#ca = lazy(() => issue(`${host}-ca`))
    this.leaf = lazy(() => issue(host, this.#ca()))
  }

  toString(): string {
    return this.leaf().certificate.pem + this.#ca().certificate.pem
  }
}
