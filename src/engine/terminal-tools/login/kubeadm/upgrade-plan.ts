// `kubeadm upgrade plan`, and the health checks before an upgrade. Mirrors `runPlan` in
// cmd/kubeadm/app/cmd/upgrade, and `GetAvailableUpgrades` and `CheckClusterHealth` in its phases.

import type { Node, Pod } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { latestVersion } from '../../../api/machinery/releases'
import { JOBS, NODES, PODS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { CliFailure } from '../../cobra/failure'
import {
  connect,
  formatKubeadmTable,
  type KubeadmCall,
  kubeadmVersion,
  manifestPath,
  request,
  retry,
  unwrapResponse,
  warn,
} from './call'
import { fetchConfiguration } from './cluster-configuration'
import { missingPrivileges, type PreflightProblem, reportProblems } from './preflight'

const controlPlaneLabel = 'node-role.kubernetes.io/control-plane'
const servers = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler']

export const tagOf = (image = ''): string => image.slice(image.lastIndexOf(':') + 1)
export const versionOf = (pod: Pod): string => tagOf(pod.spec.containers[0]?.image)

export function* listPods(call: KubeadmCall, client: ApiClient, labelSelector: string) {
  const options = { namespace: 'kube-system', labelSelector }
  return unwrapResponse(yield* request(call, () => client.list<Pod>(PODS, options))).items
}

function healthCheckJob(call: KubeadmCall) {
  const name = 'upgrade-health-check'
  const image = call.host.images('').find((candidate) => candidate.includes('/pause:'))
  const spec = {
    restartPolicy: 'Never',
    securityContext: { runAsUser: 999, runAsGroup: 999, runAsNonRoot: true },
    tolerations: [{ key: controlPlaneLabel, effect: 'NoSchedule' }],
    containers: [{ name, image, args: ['-v'] }],
  }
  const nowMs = Math.floor(call.env.clock.wall() / 1_000)
  return {
    metadata: { name: `${name}-${nowMs}`, namespace: 'kube-system' },
    spec: {
      backoffLimit: 0,
      ttlSecondsAfterFinished: 65,
      activeDeadlineSeconds: 65,
      template: { spec },
    },
  }
}

/** The check `CreateJob`, which fails unless the cluster runs a pod within a minute. */
function* checkJob(
  call: KubeadmCall,
  client: ApiClient,
  nodes: readonly Node[],
): Task<PreflightProblem[]> {
  if (nodes.every(({ spec }) => spec.unschedulable)) {
    const reason = 'there are no schedulable Nodes in the cluster'
    yield* warn(
      call,
      'health.go:134',
      `The preflight check "CreateJob" was skipped because ${reason}.`,
    )
    return []
  }
  const job = healthCheckJob(call)
  const subject = `Job "${job.metadata.name}" in the namespace "kube-system"`
  try {
    const created = yield* request(call, () => client.create(JOBS, job))
    unwrapResponse(created, `could not create ${subject}`)
    yield* retry(call, seconds(60), function* () {
      const found = yield* client.get(JOBS, job.metadata)
      if (found.ok && found.value.status?.completionTime) return undefined
      const reason = found.ok ? 'no condition of type Complete' : found.error.message
      return `${subject} did not complete in 1m0s: ${reason}`
    })
    return []
  } catch (error) {
    if (!(error instanceof CliFailure)) throw error
    return [{ name: 'CreateJob', message: error.message }]
  }
}

/** Fails unless a Job runs, all masters are Ready and this one has its manifests. Returns all Nodes. */
export function* checkHealth(call: KubeadmCall, client: ApiClient): Task<readonly Node[]> {
  yield* call.process.print('[upgrade] Running cluster health checks\n')
  const { items } = unwrapResponse(yield* request(call, () => client.list<Node>(NODES)))
  const notReady = items
    .filter((node) => node.metadata.labels?.[controlPlaneLabel] !== undefined && !isReady(node))
    .map(({ metadata }) => metadata.name)
  const missing = servers.map(manifestPath).filter((path) => !call.process.files.exists(path))
  const problem = (name: string, message: string, names: readonly string[]) =>
    names.length === 0 ? [] : [{ name, message: `${message} [${names.join(' ')}]` }]
  yield* reportProblems(call, [
    ...missingPrivileges(call),
    ...(yield* checkJob(call, client, items)),
    ...problem(
      'ControlPlaneNodesReady',
      'there are NotReady control-planes in the cluster:',
      notReady,
    ),
    ...problem(
      'StaticPodManifest',
      "The control plane seems to be Static Pod-hosted, but some of the manifests don't seem to exist on disk. This probably means you're running 'kubeadm upgrade' on a remote machine, which is not supported for a Static Pod-hosted cluster. Manifest files not found:",
      missing,
    ),
  ])
  return items
}

/** Returns a row for each component that `upgrade apply` upgrades: name, node, current, target. */
function* componentRows(call: KubeadmCall, client: ApiClient, target: string): Task<string[][]> {
  const rows: string[][] = []
  const targetOf = (name: string) =>
    tagOf(call.host.images(target).find((image) => image.includes(`/${name.toLowerCase()}:`)))
  const selectors: { readonly [name: string]: string } = {
    'kube-proxy': 'k8s-app=kube-proxy',
    CoreDNS: 'k8s-app=kube-dns',
  }
  for (const name of [...servers, 'kube-proxy', 'CoreDNS', 'etcd']) {
    const isAddOn = selectors[name] !== undefined
    const pods = yield* listPods(call, client, selectors[name] ?? `component=${name}`)
    for (const pod of isAddOn ? pods.slice(0, 1) : pods) {
      rows.push([name, isAddOn ? '' : (pod.spec.nodeName ?? ''), versionOf(pod), targetOf(name)])
    }
  }
  return rows
}

export function* planUpgrade(call: KubeadmCall): Task<void> {
  const { process } = call
  const client = connect(call)
  const own = kubeadmVersion(call)
  const target = call.operands[0]?.replace(/^v?/, 'v') ?? latestVersion
  const series = own.split('.').slice(0, 2).join('.')
  yield* process.print('[preflight] Running pre-flight checks.\n')
  yield* fetchConfiguration(call, client, 'upgrade/config')
  const nodes = yield* checkHealth(call, client)
  const components = yield* componentRows(call, client, target)
  const versions = components.flatMap(([name, , version]) => (name === servers[0] ? version : []))
  const cluster = versions.toSorted().at(-1) ?? ''
  yield* process.print(`[upgrade] Fetching available versions to upgrade to
[upgrade/versions] Cluster version: ${cluster.replace(/^v/, '')}
[upgrade/versions] kubeadm version: ${own}
[upgrade/versions] Target version: ${target}
[upgrade/versions] Latest version in the ${series} series: ${target}

`)
  if (cluster === target) return
  const titles = ['COMPONENT', 'NODE', 'CURRENT', 'TARGET']
  const kubelets = nodes.map(({ metadata, status }) => {
    return ['kubelet', metadata.name, status?.nodeInfo?.kubeletVersion ?? '', target]
  })
  const note = `Note: Before you can perform this upgrade, you have to update kubeadm to ${target}.\n\n`
  yield* process.print(`Components that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':
${formatKubeadmTable([titles, ...kubelets])}
Upgrade to the latest version in the ${series} series:

${formatKubeadmTable([titles, ...components])}
You can now apply the upgrade by executing the following command:

	kubeadm upgrade apply ${target}

${own < target ? note : ''}${'_'.repeat(69)}

`)
}
