import { encodeBase64 } from '../../api/machinery/base64'
import type { ClusterSpec } from '../../lab/spec'
import { type Micros, millis } from '../../sim/time'
import type { FileList } from '../../userland/files/build'
import { newDirectory, newFile } from '../../userland/files/node'
import { kubeconfig } from './kubeconfig'
import { masterManifests } from './manifests'
import { rootCa } from './root-ca'

/** The certificate authorities in /etc/kubernetes/pki. Each has a .crt and a .key file. */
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

/**
 * The files that `kubeadm init` and `kubeadm join --control-plane` write on a master, in the phases
 * `certs`, `kubeconfig`, `etcd` and `control-plane`.
 */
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
    // With external etcd, masters don't get the etcd CA key.
    if (hasMember || name !== 'etcd/ca') add(`pki/${name}.key`, pem('RSA PRIVATE KEY', name))
  }
  add('pki/sa.pub', pem('PUBLIC KEY', 'sa'))
  add('pki/sa.key', pem('RSA PRIVATE KEY', 'sa'))
  for (const [file, user] of accounts) add(file, kubeconfig(user))
  if (spec.provider === 'cloud') {
    add('cloud-controller-manager.conf', kubeconfig('system:cloud-controller-manager'))
  }
  // The copy of admin.conf that `kubeadm init` instructs the user to make.
  files.push(['root/.kube/config', newFile(kubeconfig('kubernetes-admin'), secret)])
  return Object.fromEntries(files)
}

/** The wall-clock time at which the cluster's initial machines were installed. */
export const installedAt = ({ epochMs }: ClusterSpec): Micros => millis(epochMs)

/**
 * Builds a placeholder PEM file that holds a description instead of a real key or certificate,
 * because simulated traffic is not encrypted.
 */
function pem(type: string, name: string): string {
  const text = `Simulated ${type.toLowerCase()} ${name} of Kubarium`
  return `-----BEGIN ${type}-----\n${encodeBase64(text)}\n-----END ${type}-----\n`
}
