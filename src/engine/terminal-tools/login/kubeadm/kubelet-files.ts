// Writes the kubelet's files in /var/lib/kubelet: cmd/kubeadm/app/phases/kubelet.
import type { ConfigMap } from '../../../api/generated/core-v1'
import { CONFIGMAPS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { Task } from '../../../sim/task'
import { parseYaml } from '../../../std/yaml-text'
import { CliFailure } from '../../cobra/failure'
import { type KubeadmCall, readFile, request, unwrapResponse, writeFile } from './call'
import type { Argument } from './cluster-configuration'
import { patchYaml } from './configuration-file'

export const kubeletConfigurationPath = '/var/lib/kubelet/config.yaml'
export const instanceConfigurationPath = '/var/lib/kubelet/instance-config.yaml'
const flagsPath = '/var/lib/kubelet/kubeadm-flags.env'

export function* writeKubeletFlags(call: KubeadmCall, extraArgs: readonly Argument[]): Task<void> {
  const flags = extraArgs.map(({ name, value }) => `--${name}=${value}`)
  const addFlags = (_: string, own: string) => `"${[own, ...flags].join(' ').trim()}"`
  writeFile(call, flagsPath, (call.host.kubeletFiles[flagsPath] ?? '').replace(/"(.*)"/, addFlags))
  yield* call.process.print(
    `[kubelet-start] Writing kubelet environment file with flags to file "${flagsPath}"\n`,
  )
}

/** Reads the configuration that all kubelets share from the ConfigMap `kubelet-config`. */
export function* fetchKubeletConfiguration(call: KubeadmCall, client: ApiClient): Task<string> {
  const location = { namespace: 'kube-system', name: 'kubelet-config' }
  const result = yield* request(call, () => client.get<ConfigMap>(CONFIGMAPS, location))
  return unwrapResponse(result, 'failed to get component configs').data?.kubelet ?? ''
}

/** Writes the part of the configuration that differs between machines: the runtime's socket. */
export function writeInstanceConfiguration(call: KubeadmCall): Task<void> {
  const text = call.host.kubeletFiles[instanceConfigurationPath] ?? ''
  return writeConfigurationFile(call, instanceConfigurationPath, text)
}

/** Writes the shared configuration, patched with the machine's `instance-config.yaml`. */
export function* writeKubeletConfiguration(call: KubeadmCall, shared: string): Task<void> {
  const patch = parseYaml(readFile(call, instanceConfigurationPath))
  if (!patch.ok) {
    throw new CliFailure(
      `could not apply kubelet instance configuration as a patch from "${instanceConfigurationPath}": ${patch.error}`,
    )
  }
  yield* call.process.print(
    '[patches] Applied patch of type "application/strategic-merge-patch+json" to target "kubeletconfiguration"\n',
  )
  yield* writeConfigurationFile(call, kubeletConfigurationPath, patchYaml(shared, [patch.value]))
}

function* writeConfigurationFile(call: KubeadmCall, path: string, text: string): Task<void> {
  writeFile(call, path, text)
  yield* call.process.print(`[kubelet-start] Writing kubelet configuration to file "${path}"\n`)
}
