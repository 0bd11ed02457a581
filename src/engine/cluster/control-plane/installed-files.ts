import type { ClusterSpec } from '../../lab/spec/spec'
import type { FileList } from '../../userland/files/build'
import { newLazyFile } from '../../userland/files/lazy-file'
import { type FileNode, newDirectory, newFile } from '../../userland/files/node'
import { masterManifests } from './manifests'
import { installedAt, masterPki } from './pki'

/**
 * The files that `kubeadm init` and `kubeadm join --control-plane` write on a master, in the phases
 * `certs`, `kubeconfig`, `etcd` and `control-plane`.
 */
export function masterFiles(spec: ClusterSpec, master: number): FileList {
  const modified = installedAt(spec)
  const secret = { mode: 0o600, modified }
  const files: { [path: string]: FileNode } = {
    'etc/kubernetes/manifests': newDirectory({ mode: 0o700 }),
  }
  if (spec.etcdMachines === 0) files['var/lib/etcd'] = newDirectory({ mode: 0o700, modified })
  for (const [name, text] of Object.entries(masterManifests(spec, master))) {
    files[`etc/kubernetes/manifests/${name}.yaml`] = newFile(text, secret)
  }
  for (const [path, content] of masterPki(spec, master)) {
    const metadata = path.endsWith('.crt') ? { modified } : secret
    files[`etc/kubernetes/${path}`] = newLazyFile(content, metadata)
    // The copy of admin.conf that `kubeadm init` instructs the user to make.
    if (path === 'admin.conf') files['root/.kube/config'] = newLazyFile(content, secret)
  }
  return files
}
