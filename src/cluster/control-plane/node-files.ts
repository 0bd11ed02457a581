import type { Kubeconfig } from '../../api/pki/kubeconfig'
import type { ProviderName, RuntimeName } from '../../lab/spec'
import { journalPath } from '../../node/runtime/machine-system'
import { runtimeKinds } from '../../node/runtime/runtime-kind'
import type { Micros } from '../../sim/time'
import type { FileList } from '../../userland/files/build'
import { bytesOf } from '../../userland/files/bytes'
import { newLazyFile } from '../../userland/files/lazy-file'
import { newDevice, newFile, newLiveFile } from '../../userland/files/node'

interface NodeFilesOptions {
  readonly kubeconfig: Kubeconfig
  readonly runtime?: RuntimeName
  readonly provider: ProviderName
  /** The wall-clock time of the installation, which becomes the files' modification time. */
  readonly installedAt: Micros
}

/**
 * The files that every node has besides its OS: the kubelet's configuration (kubeadm's
 * `kubelet-start` phase), the systemd journal and the container runtime's socket.
 */
export function nodeFiles(
  { kubeconfig, runtime = 'containerd', provider, installedAt: modified }: NodeFilesOptions,
  journal: () => string,
): FileList {
  const { socket } = runtimeKinds[runtime]
  return {
    'etc/kubernetes/kubelet.conf': newLazyFile(kubeconfig, { mode: 0o600, modified }),
    'etc/kubernetes/pki/ca.crt': newLazyFile(kubeconfig.fields.roots[0] ?? '', { modified }),
    'var/lib/kubelet/config.yaml': newFile(configuration, { modified }),
    ...(provider === 'cloud' ? { 'var/lib/kubelet/kubeadm-flags.env': externalProvider } : {}),
    [journalPath.slice(1)]: newLiveFile(() => bytesOf(journal()), { mode: 0o640 }),
    'var/lib/kubelet/instance-config.yaml': `apiVersion: kubelet.config.k8s.io/v1beta1
containerRuntimeEndpoint: unix://${socket}
kind: KubeletConfiguration
`,
    // `/var/run` is a symlink to `/run`, so the socket is created there.
    [socket.replace(/^\/(var\/)?/, '')]: newDevice(
      { read: () => '', write: () => {} },
      { mode: 0o660 },
    ),
  }
}

/**
 * The content of kubeadm-flags.env in a cloud. `--cloud-provider` has no equivalent in the
 * kubelet's configuration file.
 */
const externalProvider = 'KUBELET_KUBEADM_ARGS="--cloud-provider=external"\n'

/** The kubelet's configuration file, which the kubelet reads each time it starts. */
const configuration = `apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
staticPodPath: /etc/kubernetes/manifests
`
