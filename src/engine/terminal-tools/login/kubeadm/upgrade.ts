// `kubeadm upgrade apply` and `upgrade node`. Mirrors cmd/kubeadm/app/cmd/upgrade, and the phases in
// cmd/kubeadm/app/cmd/phases/upgrade.

import { releases } from '../../../api/machinery/releases'
import { kubeletKubeconfigPath } from '../../../api/pki/kubelet-files'
import { CONFIGMAPS } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import { refusedGap } from '../../../std/gap'
import { CliFailure } from '../../cobra/failure'
import { restartUnit } from '../programs/systemctl'
import {
  adminKubeconfigPath,
  confirm,
  connect,
  isControlPlane,
  type KubeadmCall,
  kubeadmVersion,
  readFile,
  request,
  runPhase,
  unwrapResponse,
  writeFile,
} from './call'
import { fetchConfiguration, kubeadmConfig } from './cluster-configuration'
import {
  fetchKubeletConfiguration,
  instanceConfigurationPath,
  kubeletConfigurationPath,
  writeInstanceConfiguration,
  writeKubeletConfiguration,
} from './kubelet-files'
import { ensureObjects, type PhaseData } from './objects'
import { missingPrivileges, pullControlPlane, reportProblems } from './preflight'
import { backupDirectory, upgradeStaticPods } from './static-pods'
import { checkHealth, listPods, versionOf } from './upgrade-plan'
import { checkSkew, parseVersion } from './version-policy'

export function* applyUpgrade(call: KubeadmCall): Task<void> {
  const { process, operands } = call
  const [requested] = operands
  if (requested === undefined) {
    throw new CliFailure('missing one or more required arguments. Required arguments: [version]')
  }
  if (!parseVersion(requested)) {
    throw new CliFailure(
      `version "${requested}" doesn't match patterns for neither semantic version nor labels (stable, latest, ...)`,
    )
  }
  const kubernetesVersion = requested.replace(/^v?/, 'v')
  const client = connect(call)
  const current = yield* fetchConfiguration(call, client, 'upgrade')
  const text = current.text.replace(
    /^kubernetesVersion:.*/m,
    `kubernetesVersion: ${kubernetesVersion}`,
  )
  const upgrade = { call, client, configuration: { ...current, kubernetesVersion, text } }
  yield* runPhase('preflight', preflight(upgrade))
  yield* process.print(
    `[upgrade/control-plane] Upgrading your static Pod-hosted control plane to version "${kubernetesVersion}" (timeout: 5m0s)...\n`,
  )
  yield* runPhase('control-plane', upgradeControlPlane(upgrade))
  yield* process.print(
    '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace\n',
  )
  const patch = { data: { ClusterConfiguration: text } }
  unwrapResponse(
    yield* request(call, () => client.patch(CONFIGMAPS, kubeadmConfig, 'merge', patch)),
  )
  yield* runPhase('upload-config', ensureObjects(upgrade, 'upload-config'))
  yield* upgradeKubeconfig(upgrade)
  yield* runPhase('kubelet-config', upgradeKubeletConfiguration(upgrade))
  yield* process.print(
    '[upgrade/bootstrap-token] Configuring bootstrap token and cluster-info RBAC rules\n',
  )
  yield* runPhase('bootstrap-token', ensureObjects(upgrade, 'bootstrap-token'))
  yield* upgradeAddOns(upgrade)
  yield* process.print(`
[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "${kubernetesVersion}".

[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.
`)
}

function* preflight({ call, client, configuration }: PhaseData): Task<void> {
  const { process } = call
  const target = configuration.kubernetesVersion
  const kubeadm = kubeadmVersion(call)
  yield* process.print('[upgrade/preflight] Running preflight checks\n')
  yield* checkHealth(call, client)
  const servers = yield* listPods(call, client, 'component=kube-apiserver')
  const cluster = servers.map(versionOf).toSorted().at(-1) ?? ''
  yield* process.print(`[upgrade/preflight] You have chosen to upgrade the cluster version to "${target}"
[upgrade/versions] Cluster version: ${cluster}
[upgrade/versions] kubeadm version: ${kubeadm}
`)
  const { mandatory, skippable } = checkSkew({ target, cluster, kubeadm })
  const list = (errors: readonly string[]) => errors.map((error) => `\t- ${error}\n`).join('')
  const invalid = 'the version argument is invalid due to these'
  if (mandatory.length > 0) {
    throw new CliFailure(
      `${invalid} fatal errors:\n\n${list(mandatory)}\nPlease fix the misalignments highlighted above and try upgrading again`,
    )
  }
  if (skippable.length > 0 && !call.flags.is('force')) {
    throw new CliFailure(
      `${invalid} errors:\n\n${list(skippable)}\nCan be bypassed if you pass the --force flag`,
    )
  }
  assertSimulated(target)
  if (!call.flags.is('yes') && !call.flags.is('force')) yield* confirm(call, 'upgrade')
  yield* pullControlPlane(call, target, 'upgrade/preflight')
}

function assertSimulated(version: string): void {
  if (releases.includes(version)) return
  throw new CliFailure(
    refusedGap(
      'package',
      `Kubernetes ${version}`,
      `Kubarium simulates only the releases ${releases.join(' and ')}`,
    ),
  )
}

/** Runs `kubeadm upgrade node`, which brings a node to the version in `kubeadm-config`. */
export function* upgradeNode(call: KubeadmCall): Task<void> {
  const { process } = call
  const hasControlPlane = isControlPlane(call)
  const client = connect(call, [hasControlPlane ? adminKubeconfigPath : kubeletKubeconfigPath])
  const configuration = yield* fetchConfiguration(call, client, 'upgrade')
  const upgrade = { call, client, configuration }
  const version = configuration.kubernetesVersion
  const skip = (phase: string, what: string) =>
    process.print(`[upgrade/${phase}] Skipping ${what}. Not a control plane node.\n`)
  yield* process.print('[upgrade/preflight] Running pre-flight checks\n')
  yield* runPhase('preflight', reportProblems(call, missingPrivileges(call)))
  if (hasControlPlane) {
    assertSimulated(version)
    yield* runPhase('preflight', pullControlPlane(call, version, 'upgrade/preflight'))
    yield* process.print(
      `[upgrade/control-plane] Upgrading your Static Pod-hosted control plane instance to version "${version}"...\n`,
    )
    yield* runPhase('control-plane', upgradeControlPlane(upgrade))
    yield* upgradeKubeconfig(upgrade)
  } else {
    yield* skip('preflight', 'prepull')
    yield* skip('control-plane', 'phase')
    yield* skip('kubeconfig', 'phase')
  }
  yield* runPhase('kubelet-config', upgradeKubeletConfiguration(upgrade))
  if (hasControlPlane) return yield* upgradeAddOns(upgrade)
  yield* skip('addon', 'the addon/coredns phase')
  yield* skip('addon', 'the addon/kube-proxy phase')
}

function* upgradeControlPlane(upgrade: PhaseData): Task<void> {
  yield* upgradeStaticPods(upgrade)
  yield* upgrade.call.process.print(
    '[upgrade/control-plane] The control plane instance for this node was successfully upgraded!\n',
  )
}

/** `UpdateKubeletKubeconfigServer`: moves a kubelet from the load balancer to the local API server. */
function* upgradeKubeconfig({ call, configuration }: PhaseData): Task<void> {
  const { env, process, host } = call
  const path = kubeletKubeconfigPath
  const text = process.files.exists(path) ? readFile(call, path) : ''
  const shared = `https://${configuration.controlPlaneEndpoint}`
  if (text.includes(shared)) {
    writeFile(call, path, text.replace(shared, `https://${host.machine.ip}:6443`))
    yield* restartUnit(env, process, 'kubelet')
  }
  yield* process.print(
    '[upgrade/kubeconfig] The kubeconfig files for this node were successfully upgraded!\n',
  )
}

function* upgradeKubeletConfiguration({ call, client }: PhaseData): Task<void> {
  const { process } = call
  if (process.files.exists(kubeletConfigurationPath)) {
    const backup = `${backupDirectory(call, 'kubelet-config')}/config.yaml`
    writeFile(call, backup, readFile(call, kubeletConfigurationPath))
    yield* process.print(`[upgrade] Backing up kubelet config file to ${backup}\n`)
  }
  const shared = yield* fetchKubeletConfiguration(call, client)
  if (!process.files.exists(instanceConfigurationPath)) yield* writeInstanceConfiguration(call)
  yield* writeKubeletConfiguration(call, shared)
  yield* process.print(
    '[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!\n',
  )
}

/** Applies CoreDNS and kube-proxy, once every API server runs the new version. */
function* upgradeAddOns(upgrade: PhaseData): Task<void> {
  const { call, client, configuration } = upgrade
  const version = configuration.kubernetesVersion
  const servers = yield* listPods(call, client, 'component=kube-apiserver')
  const behind = servers
    .filter((pod) => versionOf(pod) !== version)
    .map(({ spec }) => spec.nodeName)
  if (behind.length > 0) {
    return yield* call.process.print(
      `[upgrade/addon] Skipping upgrade of addons because control plane instances [${behind.join(' ')}] have not been upgraded\n`,
    )
  }
  yield* runPhase('addon/coredns', ensureObjects(upgrade, 'addon/coredns'))
  yield* runPhase('addon/kube-proxy', ensureObjects(upgrade, 'addon/kube-proxy'))
}
