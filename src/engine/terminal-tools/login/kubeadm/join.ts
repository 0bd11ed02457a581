// `kubeadm join`, for workers and control plane nodes. Mirrors `newCmdJoin` in cmd/kubeadm/app/cmd,
// and the phases in its phases/join.

import type { Node } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { joinKubeconfigs, kubeadmCertificates } from '../../../api/pki/kubeadm'
import { EmbeddedKubeconfig, type KubeconfigFields } from '../../../api/pki/kubeconfig'
import { bootstrapKubeconfigPath, kubeletKubeconfigPath } from '../../../api/pki/kubelet-files'
import { NODES } from '../../../api/resources'
import { isNotFound } from '../../../client/result'
import type { Task } from '../../../sim/task'
import { minutes } from '../../../sim/time'
import { refusedGap } from '../../../std/gap'
import { CliFailure } from '../../cobra/failure'
import {
  caPath,
  createClient,
  type KubeadmCall,
  manifestDirectory,
  request,
  retry,
  runPhase,
  unwrapResponse,
  writeFile,
} from './call'
import {
  type ClusterConfiguration,
  fetchConfiguration,
  manifestsFor,
} from './cluster-configuration'
import { certificateKeyOf, downloadCertificates, sharedFiles } from './copy-certificates'
import { discover, parseDiscovery } from './discovery'
import { addMember, checkEtcd } from './etcd-member'
import { awaitControlPlane, awaitKubelet } from './health-checks'
import {
  fetchKubeletConfiguration,
  writeInstanceConfiguration,
  writeKubeletConfiguration,
  writeKubeletFlags,
} from './kubelet-files'
import { loadJoinCall, type NodeRegistration, registrationOf } from './node-configuration'
import {
  formatTaint,
  markControlPlane,
  startKubelet,
  validateMachineFlags,
  writeManifest,
} from './node-setup'
import { ensureCertificate, ensureKubeconfig } from './pki'
import {
  controlPlaneProblems,
  disabledForwarding,
  existingFiles,
  missingPrivileges,
  nodeProblems,
  pullControlPlane,
  reportProblems,
} from './preflight'

/** What the preflight phase learns about the cluster. */
interface Cluster {
  readonly bootstrap: KubeconfigFields
  readonly configuration: ClusterConfiguration
}

const joinedWorker = `
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.

`

const joinedControlPlane = (hasMember: boolean) => `
This node has joined the cluster and a new control plane instance was created:

* Certificate signing request was sent to apiserver and approval was received.
* The Kubelet was informed of the new secure connection details.
* Control plane label and taint were applied to the new node.
* The Kubernetes control plane instances scaled up.
${hasMember ? '* A new etcd member was added to the local/stacked etcd cluster.\n' : ''}
To start administering your cluster from this node, you need to run the following as a regular user:

	mkdir -p $HOME/.kube
	sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config
	sudo chown $(id -u):$(id -g) $HOME/.kube/config

Run 'kubectl get nodes' to see this node join the cluster.

`

export function* join(given: KubeadmCall): Task<void> {
  const call = yield* loadJoinCall(given)
  const node = registrationOf(call.documents.get('JoinConfiguration'))
  const isControlPlane = call.flags.is('control-plane')
  parseDiscovery(call)
  certificateKeyOf(call)
  yield* validateMachineFlags(call)
  if (isControlPlane && !call.host.isMaster) {
    throw new CliFailure(
      refusedGap(
        'option',
        '--control-plane',
        'kubarium: only a master can join with --control-plane',
      ),
    )
  }
  const cluster = yield* runPhase('preflight', preflight(call))
  const etcdManifest = isControlPlane && manifestsFor(call, cluster.configuration).get('etcd')
  if (isControlPlane) yield* prepareControlPlane(call, cluster)
  if (etcdManifest) yield* runPhase('check-etcd', checkEtcd(call))
  yield* runPhase('kubelet-start', bootstrapKubelet(call, cluster, node))
  if (etcdManifest) yield* runPhase('etcd-join', addMember(call, etcdManifest))
  yield* runPhase('kubelet-wait-bootstrap', awaitBootstrap(call))
  if (!isControlPlane) return yield* call.process.print(joinedWorker)
  yield* runPhase('control-plane-join/mark-control-plane', markControlPlane(call, node.taints))
  yield* runPhase('wait-control-plane', awaitControlPlane(call))
  yield* call.process.print(joinedControlPlane(Boolean(etcdManifest)))
}

function* preflight(call: KubeadmCall): Task<Cluster> {
  const isControlPlane = call.flags.is('control-plane')
  yield* call.process.print('[preflight] Running pre-flight checks\n')
  yield* reportProblems(call, missingPrivileges(call))
  yield* reportProblems(call, [
    ...existingFiles(call, [kubeletKubeconfigPath, bootstrapKubeconfigPath]),
    ...nodeProblems(call),
    ...existingFiles(call, isControlPlane ? [] : [caPath]),
    // kubeadm derives the IP family from the endpoint, so a name skips this check.
    ...(/^[\d.]+:/.test(parseDiscovery(call).endpoint) ? disabledForwarding(call) : []),
  ])
  const bootstrap = yield* discover(call, parseDiscovery(call))
  const configuration = yield* fetchConfiguration(call, createClient(call, bootstrap), 'preflight')
  if (!isControlPlane) return { bootstrap, configuration }
  const { hasExternalEtcd, kubernetesVersion } = configuration
  const shared = certificateKeyOf(call) === undefined ? sharedFiles(hasExternalEtcd) : []
  const missing = shared.find(([, path]) => !call.process.files.exists(path))
  const obstacle = configuration.controlPlaneEndpoint
    ? missing && `failure loading ${missing[0]}: open ${missing[1]}: no such file or directory`
    : "unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address"
  if (obstacle) {
    throw new CliFailure(`
One or more conditions for hosting a new control plane instance is not satisfied.

${obstacle}

Please ensure that:
* The cluster has a stable controlPlaneEndpoint address.
* The certificates that must be shared among control plane instances are provided.
`)
  }
  yield* call.process.print(
    '[preflight] Running pre-flight checks before initializing the new control plane instance\n',
  )
  yield* reportProblems(call, controlPlaneProblems(call, !hasExternalEtcd))
  yield* pullControlPlane(call, kubernetesVersion, 'preflight')
  return { bootstrap, configuration }
}

function* prepareControlPlane(
  call: KubeadmCall,
  { bootstrap, configuration }: Cluster,
): Task<void> {
  const { process } = call
  const { hasExternalEtcd } = configuration
  const key = certificateKeyOf(call)
  if (key !== undefined) {
    const download = downloadCertificates(call, createClient(call, bootstrap), {
      key,
      hasExternalEtcd,
    })
    yield* runPhase('control-plane-prepare/download-certs', download)
  }
  yield* process.print('[certs] Using certificateDir folder "/etc/kubernetes/pki"\n')
  for (const entry of kubeadmCertificates) {
    if (hasExternalEtcd && entry.authority === 'etcd-ca') continue
    yield* runPhase('control-plane-prepare/certs', ensureCertificate(call, configuration, entry))
  }
  yield* process.print(`[certs] Valid certificates and keys now exist in "/etc/kubernetes/pki"
[certs] Using the existing "sa" key
[kubeconfig] Generating kubeconfig files
[kubeconfig] Using kubeconfig folder "/etc/kubernetes"
`)
  for (const entry of joinKubeconfigs) yield* ensureKubeconfig(call, configuration, entry)
  yield* process.print(`[control-plane] Using manifest folder "${manifestDirectory}"\n`)
  for (const component of manifestsFor(call, configuration).keys()) {
    if (component !== 'etcd') yield* writeManifest(call, configuration, component)
  }
}

function* bootstrapKubelet(
  call: KubeadmCall,
  { bootstrap }: Cluster,
  { kubeletArgs, taints = [] }: NodeRegistration,
): Task<void> {
  const { process, host } = call
  const { name } = host.machine
  const client = createClient(call, bootstrap)
  if (!process.files.exists(caPath)) writeFile(call, caPath, bootstrap.roots.join(''))
  const node = yield* request(call, () => client.get<Node>(NODES, { name }))
  if (!node.ok && !isNotFound(node.error)) unwrapResponse(node, `cannot get Node "${name}"`)
  if (node.ok && isReady(node.value)) {
    throw new CliFailure(
      `a Node with name "${name}" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node`,
    )
  }
  const shared = yield* fetchKubeletConfiguration(call, client)
  yield* writeInstanceConfiguration(call)
  yield* writeKubeletConfiguration(call, shared)
  const server = call.flags.is('control-plane')
    ? `https://${host.machine.ip}:6443`
    : bootstrap.server
  writeFile(
    call,
    bootstrapKubeconfigPath,
    new EmbeddedKubeconfig({ ...bootstrap, server }).toString(),
  )
  const value = call.flags.is('control-plane') ? '' : taints.map(formatTaint).join()
  const taintArgs = value ? [{ name: 'register-with-taints', value }] : []
  yield* writeKubeletFlags(call, [...taintArgs, ...kubeletArgs])
  yield* startKubelet(call)
}

function* awaitBootstrap(call: KubeadmCall): Task<void> {
  const { process } = call
  try {
    yield* awaitKubelet(call)
    yield* process.print('[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap\n')
    yield* retry(call, minutes(5), () =>
      process.files.exists(kubeletKubeconfigPath) ? undefined : 'context deadline exceeded',
    )
  } finally {
    process.files.remove(bootstrapKubeconfigPath)
  }
}
