// The certificates, keys and kubeconfigs that kubeadm created when it installed a cluster.

import type { KeyPair } from '../../api/pki/certificate'
import type { FileContent, PkiFileReader } from '../../api/pki/files'
import {
  type AuthorityName,
  adminKubeconfig,
  type CertificateHost,
  createAuthority,
  issueKeyPair,
  issueKubeconfig,
  joinKubeconfigs,
  type KubeadmKubeconfig,
  kubeadmAuthorities,
  kubeadmCertificates,
  kubeadmKubeconfigs,
} from '../../api/pki/kubeadm'
import { EmbeddedKubeconfig } from '../../api/pki/kubeconfig'
import { fixedKeys, PublicKeyFile } from '../../api/pki/private-key'
import { installerOf } from '../../lab/spec/installers'
import type { ClusterSpec } from '../../lab/spec/spec'
import { type Micros, millis } from '../../sim/time'
import { certificateHost } from '../../terminal-tools/login/kubeadm/networking'
import { installedNetworking, masterIp, masterName } from '../addresses'

/** Files by their path below /etc/kubernetes. */
export type PkiFiles = ReadonlyMap<string, FileContent>
type NamedAddress = Pick<CertificateHost, 'name' | 'ip'>

export const cloudManagerKubeconfig: KubeadmKubeconfig = {
  name: 'cloud-controller-manager.conf',
  user: 'system:cloud-controller-manager',
  isLocal: true,
}

/** The wall-clock time at which the cluster's initial machines were installed. */
export const installedAt = ({ epochMs }: ClusterSpec): Micros => millis(epochMs)

/**
 * The CAs, by cluster spec, for as long as the spec lives. All machines share them, so each CA's
 * certificate is encoded once instead of once for every machine.
 */
const authorityCache = new WeakMap<ClusterSpec, { [name in AuthorityName]?: KeyPair }>()

/** Returns one of the CAs that `kubeadm init` created. */
export function installedAuthority(spec: ClusterSpec, name: AuthorityName = 'ca'): KeyPair {
  const authorities = authorityCache.get(spec) ?? {}
  authorityCache.set(spec, authorities)
  authorities[name] ??= createAuthority(name, installedAt(spec))
  return authorities[name]
}

/** Creates a kubeconfig as kubeadm installed it on a machine. Needs no RSA operation. */
export function installedKubeconfig(
  spec: ClusterSpec,
  entry: KubeadmKubeconfig,
  machine: NamedAddress,
): EmbeddedKubeconfig {
  const options = { ca: installedAuthority(spec), now: installedAt(spec) }
  return issueKubeconfig(entry, certificateHost(machine, installedNetworking(spec)), options)
}

/** The user's copy of admin.conf, with the names that the cluster's installer gives its entries. */
export function userKubeconfig(spec: ClusterSpec, master: NamedAddress): EmbeddedKubeconfig {
  const admin = installedKubeconfig(spec, adminKubeconfig, master)
  const name = installerOf(spec)?.contextName?.(spec)
  if (!name) return admin
  return new EmbeddedKubeconfig({
    ...admin.fields,
    clusterName: name,
    contextName: name,
    user: name,
  })
}

/**
 * Creates the .crt and .key files of those of kubeadm's certificates whose name `isWanted` accepts.
 */
export function installedCertificates(
  spec: ClusterSpec,
  machine: NamedAddress,
  isWanted: (name: string) => boolean,
): Map<string, FileContent> {
  const files = new Map<string, FileContent>()
  const add = (file: string, { certificate, key }: KeyPair) =>
    files.set(`${file}.crt`, certificate).set(`${file}.key`, key)
  for (const { name, file } of kubeadmAuthorities) {
    if (isWanted(name)) add(file, installedAuthority(spec, name))
  }
  const host = certificateHost(machine, installedNetworking(spec))
  const now = installedAt(spec)
  for (const { name, file, authority, template } of kubeadmCertificates) {
    if (!isWanted(name)) continue
    const ca = installedAuthority(spec, authority)
    add(file, issueKeyPair(template(host), { ca, now, machine: `${host.name}/${name}` }))
  }
  return files
}

/** The files of kubeadm's phases `certs` and `kubeconfig` on a master. */
export function masterPki(spec: ClusterSpec, master: number): PkiFiles {
  const machine = { name: masterName(spec, master), ip: masterIp(spec, master) }
  const hasMember = spec.etcdMachines === 0
  const files = installedCertificates(spec, machine, (name) => hasMember || !/^etcd-/.test(name))
  // With external etcd, a master gets the certificate of etcd's CA without its key.
  files.set('pki/etcd/ca.crt', installedAuthority(spec, 'etcd-ca').certificate)
  files.set('pki/sa.key', fixedKeys.sa).set('pki/sa.pub', new PublicKeyFile(fixedKeys.sa))
  const cloudEntries = spec.provider === 'cloud' ? [cloudManagerKubeconfig] : []
  for (const entry of [...(master === 1 ? kubeadmKubeconfigs : joinKubeconfigs), ...cloudEntries]) {
    files.set(entry.name, installedKubeconfig(spec, entry, machine))
  }
  return files
}

/** Opens files by their absolute path, for a component that doesn't run in a container. */
export const openIn =
  (files: PkiFiles): PkiFileReader =>
  (path) =>
    files.get(path.replace('/etc/kubernetes/', ''))
