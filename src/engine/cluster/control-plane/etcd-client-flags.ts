// How kube-apiserver connects to etcd: upstream's `EtcdOptions` and `newETCD3Client`.

import { loadCertificates, loadKeyPair, type PkiFileReader } from '../../api/pki/files'
import { connectionWarning, storageTimeout } from '../../control-plane/apiserver/etcd-connection'
import type { ApiServerOptions } from '../../control-plane/apiserver/server'
import { clientPort } from '../../control-plane/etcd/rpc'
import type { ComponentFlags } from './flags'
import { commandFailed, etcdUnreachable, type StartupFailure } from './startup-failure'

/** The ports of a master on which a connection fails later than at once: peers, metrics, the API. */
const otherOpenPorts = [2380, 2381, 6443]

/** Reads `--etcd-servers` and the flags of etcd's certificates, or returns why the server exits. */
export function loadEtcdClient(
  flags: ComponentFlags,
  open: PkiFileReader,
): Pick<ApiServerOptions, 'etcdEndpoints' | 'etcdTls'> | StartupFailure {
  if (!flags.text('etcd-servers')) return commandFailed('--etcd-servers must be specified')
  const pair = loadFlaggedKeyPair(open, flags.text('etcd-certfile'), flags.text('etcd-keyfile'))
  if (typeof pair === 'string') return etcdUnreachable(pair)
  const servers = flags.list('etcd-servers').flatMap((url) => {
    const [, scheme, host, port] = /^(https?):\/\/([^:/]+):(\d+)\/?$/.exec(url) ?? []
    return host ? { scheme, host, port: Number(port) } : []
  })
  const members = servers.filter(({ port }) => port === clientPort)
  if (members.length === 0) {
    const warnings = servers
      .filter(({ port }) => !otherOpenPorts.includes(port))
      .map(({ host, port }) => connectionWarning(`${host}:${port}`, 'refused'))
    return { ...etcdUnreachable('context deadline exceeded'), warnings, after: storageTimeout }
  }
  // Without `--etcd-cafile`, Go trusts the system's CAs, none of which has signed for etcd.
  const authorities = loadCertificates(open(flags.text('etcd-cafile') ?? ''))
  // etcd's client takes the scheme of its first endpoint for all of them.
  const isPlain = servers[0]?.scheme === 'http'
  return {
    etcdEndpoints: members.map(({ host }) => host),
    etcdTls: isPlain ? undefined : { certificate: pair?.certificate, authorities },
  }
}

/** etcd's `TLSInfo.baseConfig`. Returns Go's error, or undefined if neither file is named. */
export function loadFlaggedKeyPair(
  open: PkiFileReader,
  certificateFile = '',
  keyFile = '',
): ReturnType<typeof loadKeyPair> | undefined {
  if (!certificateFile && !keyFile) return undefined
  return certificateFile && keyFile
    ? loadKeyPair(open(certificateFile), open(keyFile))
    : `KeyFile and CertFile must both be present[key: ${keyFile}, cert: ${certificateFile}]`
}
