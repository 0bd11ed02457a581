import type { ProviderName, RuntimeName } from '../../lab/spec'
import { journalPath } from '../../node/runtime/machine-system'
import { runtimeKinds } from '../../node/runtime/runtime-kind'
import type { Micros } from '../../sim/time'
import type { FileList } from '../../userland/files/build'
import { bytesOf } from '../../userland/files/bytes'
import { newDevice, newFile, newLiveFile } from '../../userland/files/node'
import { kubeconfig } from './kubeconfig'
import { rootCa } from './root-ca'

interface NodeOnDisk {
  readonly name: string
  readonly runtime?: RuntimeName
  readonly provider: ProviderName
  /** By the wall clock. */
  readonly installedAt: Micros
}

/** What every Node has beside its system: the kubelet's configuration and the runtime's socket. */
export function nodeFiles(
  { name, runtime = 'containerd', provider, installedAt: modified }: NodeOnDisk,
  journal: () => string,
): FileList {
  const { socket } = runtimeKinds[runtime]
  return {
    'etc/kubernetes/kubelet.conf': newFile(kubeconfig(`system:node:${name}`), {
      mode: 0o600,
      modified,
    }),
    'etc/kubernetes/pki/ca.crt': newFile(rootCa, { modified }),
    'var/lib/kubelet/config.yaml': newFile(configuration, { modified }),
    ...(provider === 'cloud' ? { 'var/lib/kubelet/kubeadm-flags.env': externalProvider } : {}),
    [journalPath.slice(1)]: newLiveFile(() => bytesOf(journal()), { mode: 0o640 }),
    'var/lib/kubelet/instance-config.yaml': `apiVersion: kubelet.config.k8s.io/v1beta1
containerRuntimeEndpoint: unix://${socket}
kind: KubeletConfiguration
`,
    // `/var/run` leads to `/run`.
    [socket.replace(/^\/(var\/)?/, '')]: newDevice(
      { read: () => '', write: () => {} },
      { mode: 0o660 },
    ),
  }
}

/** Options that no configuration file takes. */
const externalProvider = 'KUBELET_KUBEADM_ARGS="--cloud-provider=external"\n'

/** Read at each start of the kubelet. */
const configuration = `apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
staticPodPath: /etc/kubernetes/manifests
`
