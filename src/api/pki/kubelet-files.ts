// The files with a kubelet's credentials: client-go's `certificate.FileStore`, and the kubeconfig
// that the kubelet's `writeKubeconfigFromBootstrapping` writes.
import { encodeBase64 } from '../../std/base64'
import type { Certificate, KeyPair } from './certificate'
import type { FileContent, OpenFile } from './files'
import { type KubeconfigFields, loadKubeconfig } from './kubeconfig'

export const kubeletKubeconfigPath = '/etc/kubernetes/kubelet.conf'
export const bootstrapKubeconfigPath = '/etc/kubernetes/bootstrap-kubelet.conf'
export const kubeletPkiDirectory = '/var/lib/kubelet/pki'
/** The symbolic link to the file with the kubelet's newest client certificate and key. */
export const currentClientPath = `${kubeletPkiDirectory}/kubelet-client-current.pem`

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
export function loadKubeletKubeconfig(open: OpenFile): KubeconfigFields | string {
  const [file, current] = [open(kubeletKubeconfigPath), open(currentClientPath)]
  if (!(file instanceof RotatingKubeconfig && current instanceof KeyPairFile)) {
    return loadKubeconfig(kubeletKubeconfigPath, open)
  }
  return { server: file.server, roots: file.roots, user: 'default-auth', keyPair: current.keyPair }
}

/** The name of the file for a certificate that the kubelet received at an RFC 3339 time. */
export const keyPairFileName = (time: string, role = 'client'): string =>
  `kubelet-${role}-${time.slice(0, 19).replace(/[T:]/g, '-')}.pem`
