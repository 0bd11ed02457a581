// `kubeadm reset`. Mirrors `newCmdReset` in cmd/kubeadm/app/cmd, and the phases in its phases/reset.

import type { ConfigMap } from '../../../api/generated/core-v1'
import { CONFIGMAPS } from '../../../api/resources'
import { type Task, wait } from '../../../sim/task'
import type { UserFiles } from '../../../userland/files/file-system'
import { machineFiles } from '../../../userland/files/machine-files'
import { attempt, CliFailure } from '../../cobra/failure'
import { stopUnit } from '../programs/systemctl'
import {
  confirm,
  connect,
  etcdDirectory,
  type KubeadmCall,
  kubernetesDirectory,
  manifestDirectory,
  recordStep,
  runPhase,
  unwrapResponse,
  warn,
} from './call'
import {
  announceFetch,
  type ClusterConfiguration,
  kubeadmConfig,
  parseClusterConfiguration,
} from './cluster-configuration'
import { removeMember } from './etcd-member'
import { missingPrivileges, reportProblems, runtimeOf } from './preflight'

const kubeletDirectory = '/var/lib/kubelet'
const directories = [manifestDirectory, kubeletDirectory, `${kubernetesDirectory}/pki`]
const kubeconfigs = 'admin super-admin kubelet bootstrap-kubelet controller-manager scheduler'
  .split(' ')
  .map((name) => `${kubernetesDirectory}/${name}.conf`)

const manualCleanup = `
The reset process does not perform cleanup of CNI plugin configuration,
network filtering rules and kubeconfig files.

For information on how to perform this cleanup manually, please see:
    https://k8s.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/

`

export function* reset(call: KubeadmCall): Task<void> {
  const { process } = call
  const configuration = yield* tryFetchConfiguration(call)
  yield* runPhase('preflight', preflight(call))
  if (!configuration) {
    const text = '[reset] No kubeadm config, using etcd pod spec to get data directory'
    yield* warn(call, 'removeetcdmember.go:105', text)
  } else if (!configuration.hasExternalEtcd) {
    yield* warnOnFailure(call, removeMember(call), '[reset] Failed to remove etcd member')
  }
  yield* process.print(`[reset] Deleted contents of the etcd data directory: ${etcdDirectory}
[reset] Stopping the kubelet service
`)
  yield* stopUnit(call.env, process, 'kubelet')
  yield* process.print(`[reset] Unmounting mounted directories in "${kubeletDirectory}"\n`)
  const mounted = machineFiles(call.env)
  for (const { at } of mounted.mounts)
    if (at.startsWith(`${kubeletDirectory}/`)) mounted.unmount(at)
  yield* warnOnFailure(call, removePods(call), '[reset] Failed to remove containers')
  const data = call.host.isMaster && !configuration?.hasExternalEtcd ? ", and etcd's data" : ''
  recordStep(call, 'resetMachine', `removed the machine's containers and certificates${data}`)
  // The member must have stopped by now, or it would write its data directory again.
  for (const directory of [etcdDirectory, ...directories]) emptyDirectory(process.files, directory)
  for (const path of kubeconfigs) process.files.remove(path)
  const { cloudKubeconfig } = call.host
  if (cloudKubeconfig) process.files.remove(`${kubernetesDirectory}/${cloudKubeconfig.name}`)
  if (call.flags.is('cleanup-tmp-dir')) emptyDirectory(process.files, `${kubernetesDirectory}/tmp`)
  yield* process.print(`[reset] Deleting contents of directories: [${directories.join(' ')}]
[reset] Deleting files: [${kubeconfigs.join(' ')}]
${manualCleanup}`)
}

/** Runs a step whose failure doesn't stop the reset. Returns undefined if it fails. */
function* warnOnFailure<T>(call: KubeadmCall, step: Task<T>, context: string): Task<T | undefined> {
  const result = yield* attempt(step)
  if (!(result instanceof CliFailure)) return result
  yield* warn(call, 'reset.go:137', `${context}: ${result.message}`)
  return undefined
}

function* tryFetchConfiguration(call: KubeadmCall): Task<ClusterConfiguration | undefined> {
  if (!call.process.files.exists(call.flags.get('kubeconfig') ?? kubeconfigs[0] ?? ''))
    return undefined
  function* fetch(): Task<ClusterConfiguration> {
    const client = connect(call)
    yield* announceFetch(call, 'reset')
    const result = yield* client.get<ConfigMap>(CONFIGMAPS, kubeadmConfig)
    const { data } = unwrapResponse(result, 'failed to get config map')
    return parseClusterConfiguration(data?.ClusterConfiguration ?? '')
  }
  const context = '[reset] Unable to fetch the kubeadm-config ConfigMap from cluster'
  return yield* warnOnFailure(call, fetch(), context)
}

function* preflight(call: KubeadmCall): Task<void> {
  if (!call.flags.is('force')) {
    const text = "Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted."
    yield* warn(call, 'preflight.go:55', `[reset] WARNING: ${text}`)
    yield* confirm(call, 'reset')
  }
  yield* call.process.print('[preflight] Running pre-flight checks\n')
  yield* reportProblems(call, missingPrivileges(call))
}

/** Stops and removes every pod in the runtime, without a grace period. */
function* removePods(call: KubeadmCall): Task<void> {
  const cri = runtimeOf(call)
  if (!cri) throw new CliFailure('failed to create new CRI runtime service: connection refused')
  for (const { id } of cri.podUids().flatMap((uid) => cri.pod(uid).sandboxes)) {
    yield* wait(cri.stopPodSandbox(id))
    yield* wait(cri.removePodSandbox(id))
  }
}

function emptyDirectory(files: UserFiles, directory: string): void {
  const names = files.list(directory)
  for (const name of names.ok ? names.value : []) {
    const path = `${directory}/${name}`
    const node = files.stat(path, false)
    if (node.ok && node.value.type === 'folder') emptyDirectory(files, path)
    files.remove(path)
  }
}
