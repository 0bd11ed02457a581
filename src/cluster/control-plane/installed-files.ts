import { encodeBase64 } from '../../api/machinery/base64'
import type { ClusterSpec } from '../../lab/spec'
import { type Micros, millis } from '../../sim/time'
import type { FileList } from '../../userland/files/build'
import { newDirectory, newFile } from '../../userland/files/node'
import { kubeconfig } from './kubeconfig'
import { masterManifests } from './manifests'
import { rootCa } from './root-ca'

/** Those of /etc/kubernetes/pki, each with a key beside it. */
const authorities = ['ca', 'front-proxy-ca', 'etcd/ca']
const certificates = [
  'apiserver',
  'apiserver-etcd-client',
  'apiserver-kubelet-client',
  'front-proxy-client',
]
const memberCertificates = ['etcd/healthcheck-client', 'etcd/peer', 'etcd/server']
const accounts = [
  ['admin.conf', 'kubernetes-admin'],
  ['super-admin.conf', 'kubernetes-super-admin'],
  ['controller-manager.conf', 'system:kube-controller-manager'],
  ['scheduler.conf', 'system:kube-scheduler'],
] as const

/** What `kubeadm init` and `kubeadm join --control-plane` leave on a master's disk. */
export function masterFiles(spec: ClusterSpec, master: number): FileList {
  const files: [string, FileList[string]][] = []
  const modified = installedAt(spec)
  const secret = { mode: 0o600, modified }
  const add = (path: string, text: string, isSecret = true) =>
    files.push([`etc/kubernetes/${path}`, newFile(text, isSecret ? secret : { modified })])
  files.push(['etc/kubernetes/manifests', newDirectory({ mode: 0o700 })])
  for (const [name, text] of Object.entries(masterManifests(spec, master))) {
    add(`manifests/${name}.yaml`, text)
  }
  const hasMember = spec.etcdMachines === 0
  for (const name of [...authorities, ...certificates, ...(hasMember ? memberCertificates : [])]) {
    add(`pki/${name}.crt`, name === 'ca' ? rootCa : pem('CERTIFICATE', name), false)
    // Who signs for members that run elsewhere keeps the key.
    if (hasMember || name !== 'etcd/ca') add(`pki/${name}.key`, pem('RSA PRIVATE KEY', name))
  }
  add('pki/sa.pub', pem('PUBLIC KEY', 'sa'))
  add('pki/sa.key', pem('RSA PRIVATE KEY', 'sa'))
  for (const [file, user] of accounts) add(file, kubeconfig(user))
  if (spec.provider === 'cloud') {
    add('cloud-controller-manager.conf', kubeconfig('system:cloud-controller-manager'))
  }
  // What `kubeadm init` asks its user to copy.
  files.push(['root/.kube/config', newFile(kubeconfig('kubernetes-admin'), secret)])
  return Object.fromEntries(files)
}

/** When the first machines were set up, by the wall clock. */
export const installedAt = ({ epochMs }: ClusterSpec): Micros => millis(epochMs)

/** There is no TLS on simulated wires: the text only says what it stands for. */
function pem(type: string, name: string): string {
  const text = `Simulated ${type.toLowerCase()} ${name} of Kubarium`
  return `-----BEGIN ${type}-----\n${encodeBase64(text)}\n-----END ${type}-----\n`
}
