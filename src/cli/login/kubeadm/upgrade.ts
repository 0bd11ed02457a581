// `kubeadm upgrade plan` and `upgrade node`. Mirrors cmd/kubeadm/app/cmd/upgrade, and
// `StaticPodControlPlane` in its upgrade phases.
import type { Node } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { NODES } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import { formatDate } from '../../../userland/shell/dates'
import {
  isMaster,
  type KubeadmCall,
  KubeadmFailure,
  readClusterVersion,
  unwrapFileResult,
  unwrapResponse,
} from './call'

const masterLabel = 'node-role.kubernetes.io/control-plane'
const kubeletFile = '/var/lib/kubelet/config.yaml'
const manifestDirectory = '/etc/kubernetes/manifests'

/**
 * Runs `kubeadm upgrade plan`. The simulation has only one Kubernetes release, so no newer version
 * is ever offered.
 */
export function* planUpgrade(call: KubeadmCall): Task<number> {
  const { process, client, release } = call
  yield* process.print('[preflight] Running pre-flight checks.\n')
  const version = yield* readClusterVersion(call, 'upgrade/config')
  yield* process.print('[upgrade] Running cluster health checks\n')
  const masters = unwrapResponse(yield* client.list<Node>(NODES, { labelSelector: masterLabel }))
  const notReady = masters.items
    .filter((node) => !isReady(node))
    .map(({ metadata }) => metadata.name)
  if (notReady.length > 0) {
    throw new KubeadmFailure(`[upgrade/health] FATAL: [preflight] Some fatal errors occurred:
	[ERROR ControlPlaneNodesReady]: there are NotReady control-planes in the cluster: [${notReady.join(' ')}]
[preflight] If you know what you are doing, you can make a check non-fatal with \`--ignore-preflight-errors=...\``)
  }
  const newest = release.build.gitVersion ?? ''
  const series = newest.split('.').slice(0, 2).join('.')
  yield* process.print(`[upgrade] Fetching available versions to upgrade to
[upgrade/versions] Cluster version: ${version.replace(/^v/, '')}
[upgrade/versions] kubeadm version: ${newest}
[upgrade/versions] Target version: ${newest}
[upgrade/versions] Latest version in the ${series} series: ${newest}
`)
  return 0
}

/**
 * Runs `kubeadm upgrade node`: restores the release's static pod manifests on a master and rewrites
 * the kubelet configuration, backing up the old files.
 */
export function* upgradeNode(call: KubeadmCall): Task<number> {
  const { process } = call
  const version = yield* readClusterVersion(call, 'upgrade')
  yield* process.print('[upgrade/preflight] Running pre-flight checks\n')
  if (isMaster(call)) yield* upgradeMaster(call, version)
  else {
    yield* process.print(`[upgrade/preflight] Skipping prepull. Not a control plane node.
[upgrade/control-plane] Skipping phase. Not a control plane node.
[upgrade/kubeconfig] Skipping phase. Not a control plane node.
`)
  }
  const backupDirectory = `/etc/kubernetes/tmp/kubeadm-kubelet-config-${timestampOf(call)}`
  const configuration = unwrapFileResult(process.files.read(kubeletFile), kubeletFile)
  writeBackup(call, backupDirectory, 'config.yaml', configuration)
  unwrapFileResult(process.files.write(kubeletFile, configuration), kubeletFile)
  yield* process.print(`[upgrade] Backing up kubelet config file to ${backupDirectory}/config.yaml
[kubelet-start] Writing kubelet configuration to file "${kubeletFile}"
[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!
`)
  if (!isMaster(call)) {
    yield* process.print(`[upgrade/addon] Skipping the addon/coredns phase. Not a control plane node.
[upgrade/addon] Skipping the addon/kube-proxy phase. Not a control plane node.
`)
  }
  return 0
}

function* upgradeMaster(call: KubeadmCall, version: string): Task<void> {
  const { process, release } = call
  const timestamp = timestampOf(call)
  yield* process.print(`[upgrade/preflight] Pulling images required for setting up a Kubernetes cluster
[upgrade/preflight] This might take a minute or two, depending on the speed of your internet connection
[upgrade/preflight] You can also perform this action beforehand using 'kubeadm config images pull'
[upgrade/control-plane] Upgrading your Static Pod-hosted control plane instance to version "${version}"...
[upgrade/staticpods] Writing new Static Pod manifests to "/etc/kubernetes/tmp/kubeadm-upgraded-manifests-${timestamp}"
`)
  for (const [component, text] of Object.entries(release.manifests)) {
    const file = `${manifestDirectory}/${component}.yaml`
    const existing = process.files.read(file)
    yield* process.print(`[upgrade/staticpods] Preparing for "${component}" upgrade\n`)
    if (existing.ok && existing.value === text) {
      yield* process.print(
        `[upgrade/staticpods] Current and new manifests of ${component} are equal, skipping upgrade\n`,
      )
      continue
    }
    const backupDirectory = `/etc/kubernetes/tmp/kubeadm-backup-manifests-${timestamp}`
    if (existing.ok) writeBackup(call, backupDirectory, `${component}.yaml`, existing.value)
    unwrapFileResult(process.files.write(file, text, 0o600), file)
    yield* process.print(
      `[upgrade/staticpods] Moving new manifest to "${file}" and backing up old manifest to "${backupDirectory}/${component}.yaml"\n`,
    )
  }
  yield* process.print(
    '[upgrade/control-plane] The control plane instance for this node was successfully upgraded!\n',
  )
}

const timestampOf = ({ process }: KubeadmCall) =>
  formatDate(process.computer.now(), '%Y-%m-%d-%H-%M-%S')

function writeBackup(
  { process: { files } }: KubeadmCall,
  directory: string,
  name: string,
  content: string,
): void {
  files.makeDirectory('/etc/kubernetes/tmp', 0o700)
  files.makeDirectory(directory, 0o700)
  unwrapFileResult(files.write(`${directory}/${name}`, content, 0o600), `${directory}/${name}`)
}
