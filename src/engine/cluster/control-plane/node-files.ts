// The files that kubeadm's `kubelet-start` phase and the kubelet's TLS bootstrap leave on a node.
import { formatTime } from '../../api/machinery/time'
import type { KeyPair } from '../../api/pki/certificate'
import type { FileContent } from '../../api/pki/files'
import { kubeletKubeconfig } from '../../api/pki/kubeadm'
import {
  currentClientPath,
  KeyPairFile,
  keyPairFileName,
  kubeletKubeconfigPath,
  kubeletPkiDirectory,
  RotatingKubeconfig,
  SelfSignedChain,
  servingCertificatePath,
  servingKeyPath,
} from '../../api/pki/kubelet-files'
import type { ClusterSpec, ListedNode, RuntimeName } from '../../lab/spec/spec'
import { configurationPath } from '../../node/kubelet/command'
import { journalPath } from '../../node/runtime/machine-system'
import { runtimeKinds } from '../../node/runtime/runtime-kind'
import { bytesOf } from '../../std/bytes'
import type { FileList } from '../../userland/files/build'
import { newLazyFile } from '../../userland/files/lazy-file'
import { newDevice, newDirectory, newLink, newLiveFile } from '../../userland/files/node'
import { killercodaFiles } from './killercoda-files'
import { kubeletConfiguration } from './kubeadm-config'
import { installedAt, installedKubeconfig } from './pki'

export interface InstalledNode {
  readonly name: string
  readonly ip: string
  readonly runtime?: RuntimeName | undefined
  /** The master's number. Undefined for a worker. */
  readonly master?: number | undefined
  /** Whether the node is an on-premises machine in a cloud cluster. */
  readonly isOwn?: boolean | undefined
  /** Undefined unless the cluster spec lists the node. */
  readonly listed?: ListedNode | undefined
}

/** The CRI socket as kubeadm writes it, under `/var/run`. */
const runtimeEndpointOf = ({ runtime = 'containerd' }: InstalledNode): string =>
  runtimeKinds[runtime].socket.replace(/^(\/var)?/, 'unix:///var')

/** The files that the kubelet reads when it starts, by path. Needs no RSA operation. */
export function kubeletFiles(spec: ClusterSpec, node: InstalledNode): Map<string, FileContent> {
  const entry = kubeletKubeconfig(node.name, node.master !== undefined)
  const { fields } = installedKubeconfig(spec, entry, node)
  const serving = new SelfSignedChain(node.name, installedAt(spec))
  return new Map<string, FileContent>([
    [servingCertificatePath, serving],
    [servingKeyPath, serving.keyFile],
    [
      configurationPath,
      kubeletConfiguration(spec, { listed: node.listed, runtimeEndpoint: runtimeEndpointOf(node) }),
    ],
    [kubeletKubeconfigPath, new RotatingKubeconfig(fields)],
    [currentClientPath, new KeyPairFile(fields.keyPair as KeyPair)],
    ['/etc/kubernetes/pki/ca.crt', fields.roots[0] ?? ''],
  ])
}

/** The flags in `kubeadm-flags.env`. `--cloud-provider` has no equivalent in `config.yaml`. */
export const kubeadmFlags = (spec: ClusterSpec, node: InstalledNode): string =>
  spec.provider === 'cloud' && !node.isOwn ? '--cloud-provider=external' : ''

/** The kubelet's settings that differ between machines, by path. */
export function instanceFiles(spec: ClusterSpec, node: InstalledNode): { [path: string]: string } {
  return {
    '/var/lib/kubelet/kubeadm-flags.env': `KUBELET_KUBEADM_ARGS="${kubeadmFlags(spec, node)}"\n`,
    '/var/lib/kubelet/instance-config.yaml': `containerRuntimeEndpoint: "${runtimeEndpointOf(node)}"\n`,
  }
}

/** Empties the directories that a machine fills when it joins a cluster. */
export const unjoinedFiles = (): FileList => ({
  '/etc/cni/net.d': newDirectory(),
  '/etc/kubernetes': newDirectory(),
  '/etc/kubernetes/manifests': newDirectory(),
  '/var/lib/kubelet': newDirectory(),
})

/** The file from which `journalctl` reads a machine's systemd journal. */
export function journalFile(journal: () => string): FileList {
  return { [journalPath]: newLiveFile(() => bytesOf(journal()), { mode: 0o640 }) }
}

/**
 * The files that every node has besides its OS: the kubelet's, the systemd journal and the container
 * runtime's socket.
 */
export function nodeFiles(spec: ClusterSpec, node: InstalledNode, journal: () => string): FileList {
  const { socket } = runtimeKinds[node.runtime ?? 'containerd']
  const modified = installedAt(spec)
  const clientPath = `${kubeletPkiDirectory}/${keyPairFileName(formatTime(modified))}`
  const installed = [...kubeletFiles(spec, node)].map(([path, content]) => [
    path === currentClientPath ? clientPath : path,
    newLazyFile(content, { modified, mode: /\.(conf|key|pem)$/.test(path) ? 0o600 : 0o644 }),
  ])
  return {
    ...Object.fromEntries(installed),
    [currentClientPath]: newLink(clientPath, { modified }),
    ...instanceFiles(spec, node),
    ...killercodaFiles(spec, node),
    '/etc/default/kubelet': 'KUBELET_EXTRA_ARGS=\n',
    ...journalFile(journal),
    // `/var/run` is a symlink to `/run`, so the socket is created there.
    [socket.replace(/^\/(var\/)?/, '')]: newDevice(
      { read: () => '', write: () => {} },
      { mode: 0o660 },
    ),
  }
}
