import { loadCertificates } from '#engine/api/pki/files'
import { etcdHosts } from '#engine/cluster/addresses'
import { installedCertificates } from '#engine/cluster/control-plane/pki'
import type { ClientTls } from '#engine/control-plane/etcd/client'
import type { EtcdOptions } from '#engine/control-plane/etcd/server'
import type { ClusterSpec } from '#engine/lab/spec/spec'

/**
 * Returns the options of one member of a cluster without TLS. Member IDs, and so Raft's node IDs,
 * count from 1 in the order of `hosts`.
 */
export function memberOptions(hosts: readonly string[], index: number): EtcdOptions {
  const members = hosts.map((host, i) => ({
    id: (i + 1).toString(16),
    name: `etcd-${i + 1}`,
    peerUrls: [`http://${host}:2380`],
    clientUrls: [`http://${host}:2379`],
    isLearner: false,
  }))
  const { id, name, clientUrls } = members[index] as (typeof members)[number]
  return { name, clientUrls, initialCluster: { clusterId: 'c1', memberId: id, members } }
}

/** The TLS settings with which a checker connects to the etcd of a complete cluster. */
export function checkerTls(spec: ClusterSpec): ClientTls {
  const [host = { name: '', ip: '' }] = etcdHosts(spec)
  const files = installedCertificates(spec, host, (name) => name === 'etcd-healthcheck-client')
  return { certificate: loadCertificates(files.get('pki/etcd/healthcheck-client.crt'))[0] }
}
