// The systemd unit `kubelet.service`, which runs the release that is installed on the machine.

import { initialVersion } from '../../api/machinery/releases'
import { bootstrapKubeconfigPath, kubeletKubeconfigPath } from '../../api/pki/kubelet-files'
import { installerOf } from '../../lab/spec/installers'
import type { ClusterSpec } from '../../lab/spec/spec'
import { type CommandOptions, configurationPath, kubeletCommand } from '../../node/kubelet/command'
import { runtimeKinds } from '../../node/runtime/runtime-kind'
import { versionOfBinary } from '../../terminal-tools/login/installed-tools'
import { type UnitFile, vendorDirectory } from '../../terminal-tools/login/unit-files'
import { errorText } from '../../userland/files/errno'
import type { UserFiles } from '../../userland/files/file-system'
import { machineFilesIfUsed } from '../../userland/files/machine-files'
import { root } from '../../userland/files/user'
import { type InstalledNode, kubeadmFlags, kubeletFiles } from '../control-plane/node-files'
import type { Unit } from './installed-units'
import { parseCommandLine } from './kubelet-flags'

const executable = '/usr/bin/kubelet'

const kubeconfigFlags = `--bootstrap-kubeconfig=${bootstrapKubeconfigPath} --kubeconfig=${kubeletKubeconfigPath}`
const configFlags = `--config=${configurationPath}`

/** The drop-in of the kubeadm package. */
const dropIn: UnitFile = {
  path: `${vendorDirectory}/kubelet.service.d/10-kubeadm.conf`,
  text: `[Service]
Environment="KUBELET_KUBECONFIG_ARGS=${kubeconfigFlags}"
Environment="KUBELET_CONFIG_ARGS=${configFlags}"
# kubeadm writes KUBELET_KUBEADM_ARGS when the machine joins a cluster.
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
# Put your own flags in KUBELET_EXTRA_ARGS, in this file.
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=${executable} $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`,
}

const controlPlaneTaint = { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }

const resolve = (path: string) => (path.includes('/') ? path : `/usr/bin/${path}`)

function execError(files: UserFiles, path: string): string | undefined {
  const binary = files.read(resolve(path))
  if (!binary.ok) return errorText(binary.error)
  return versionOfBinary('kubelet', binary.value) ? undefined : 'Exec format error'
}

export function kubeletUnit(
  spec: ClusterSpec,
  node: InstalledNode,
  options: Omit<CommandOptions, 'version'>,
): Unit {
  return {
    name: 'kubelet',
    description: 'kubelet: The Kubernetes Node Agent',
    command:
      `${executable} ${kubeconfigFlags} ${configFlags} ${kubeadmFlags(spec, node)}`.trimEnd(),
    dropIn,
    execError,
    factory: (env, [path = '', ...args]) => {
      const files = machineFilesIfUsed(env)?.for(root)
      const binary = files?.read(resolve(path))
      const version = (binary?.ok && versionOfBinary('kubelet', binary.value)) || initialVersion
      const isControlPlane = files?.exists('/etc/kubernetes/manifests/kube-apiserver.yaml')
      const isTainted = isControlPlane && (installerOf(spec)?.taintsMasters(spec) ?? true)
      const taints = isTainted ? [controlPlaneTaint] : []
      const installation = {
        commandLine: parseCommandLine(args.join('\n')),
        runtime: runtimeKinds[node.runtime ?? 'containerd'],
        files: () => kubeletFiles(spec, node),
      }
      return kubeletCommand({ taints, ...options, version }, installation)(env)
    },
  }
}
