// The phases of `kubeadm init` that need a running control plane, in cmd/kubeadm/app/cmd/phases/init.
import { clusterInfo, discoveryKubeconfig } from '../../../../api/pki/cluster-info'
import { currentClientPath, kubeletKubeconfigPath } from '../../../../api/pki/kubelet-files'
import { CLUSTERROLEBINDINGS, CONFIGMAPS } from '../../../../api/resources'
import type { Task } from '../../../../sim/task'
import { restartUnit } from '../../programs/systemctl'
import {
  adminKubeconfigPath,
  caPath,
  connect,
  findKubeconfig,
  kubernetesDirectory,
  readFile,
  recordStep,
  request,
  unwrapResponse,
  writeFile,
} from '../call'
import { kubeadmConfig } from '../cluster-configuration'
import { uploadCertificates } from '../copy-certificates'
import { markControlPlane } from '../node-setup'
import { createOrUpdate, ensureObjects, type PhaseData } from '../objects'
import { createToken, publicKeyPin } from '../tokens'
import type { InitData } from './init-configuration'
import type { KubeadmPhases } from './machine-phases'

/** `EnsureAdminClusterRoleBinding`: uses super-admin.conf if admin.conf has no permissions yet. */
function* connectAsAdmin({ call, configuration }: InitData): Task<PhaseData> {
  const client = connect(call)
  const binding = { name: 'kubeadm:cluster-admins' }
  const found = yield* request(call, () => client.get(CLUSTERROLEBINDINGS, binding))
  if (!found.ok && [403, 404].includes(found.error.code ?? 0)) {
    const superAdmin = connect(call, [`${kubernetesDirectory}/super-admin.conf`])
    yield* ensureObjects({ call, configuration, client: superAdmin }, 'admin')
  } else unwrapResponse(found, 'could not bootstrap the admin user in file admin.conf')
  return { call, configuration, client }
}

function* uploadConfiguration(init: InitData, name: string, data: object): Task<void> {
  const admin = yield* connectAsAdmin(init)
  yield* createOrUpdate(admin.client, CONFIGMAPS, { metadata: { ...kubeadmConfig, name }, data })
  yield* ensureObjects(admin, 'upload-config')
}

function* bootstrapToken(data: InitData): Task<void> {
  const { call, token } = data
  const admin = yield* connectAsAdmin(data)
  const log = (text: string) => call.process.print(`[bootstrap-token] ${text}\n`)
  if (!call.flags.is('skip-token-print')) yield* log(`Using token: ${token.token}`)
  yield* log('Configuring bootstrap tokens, cluster-info ConfigMap, RBAC Roles')
  yield* createToken(call, admin.client, token)
  yield* ensureObjects(admin, 'bootstrap-token')
  yield* log('Creating the "cluster-info" ConfigMap in the "kube-public" namespace')
  const endpoint = findKubeconfig(call).server.replace('https://', '')
  const kubeconfig = discoveryKubeconfig(endpoint, readFile(call, caPath))
  yield* createOrUpdate(admin.client, CONFIGMAPS, { metadata: clusterInfo, data: { kubeconfig } })
  recordStep(call, 'finishPhase', 'stored a token in the API server, so other machines can join')
}

function* enableRotation({ call }: InitData): Task<void> {
  const { env, process } = call
  if (!process.files.exists(currentClientPath)) return
  yield* process.print(
    `[kubelet-finalize] Updating "${kubeletKubeconfigPath}" to point to a rotatable kubelet client certificate and key\n`,
  )
  const embedded = /(client-(?:certificate|key))-data: .*/g
  const text = readFile(call, kubeletKubeconfigPath).replace(embedded, `$1: ${currentClientPath}`)
  writeFile(call, kubeletKubeconfigPath, text)
  yield* restartUnit(env, process, 'kubelet')
}

function* showJoinCommand({ call, configuration, token, certificateKey }: InitData): Task<void> {
  const { server, roots } = findKubeconfig(call)
  const unless = (flag: string, secret = '') => (call.flags.is(flag) ? '<value withheld>' : secret)
  const command = `kubeadm join ${server.replace('https://', '')} --token ${unless('skip-token-print', token.token)} \\
\t${roots.map((ca) => `--discovery-token-ca-cert-hash ${publicKeyPin(ca)} `).join('')}`
  const masters = call.flags.is('upload-certs')
    ? `You can now join any number of control-plane nodes running the following command on each as root:

  ${command}\\\n\t--control-plane --certificate-key ${unless('skip-certificate-key-print', certificateKey)}

Please note that the certificate-key gives access to cluster sensitive data, keep it secret!
As a safeguard, uploaded-certs will be deleted in two hours; If necessary, you can use
"kubeadm init phase upload-certs --upload-certs" to reload certs afterward.`
    : `You can now join any number of control-plane nodes by copying certificate authorities
and service account keys on each node and then running the following as root:

  ${command}\\\n\t--control-plane `
  yield* call.process.print(`
Your Kubernetes control-plane has initialized successfully!

To start using your cluster, you need to run the following as a regular user:

  mkdir -p $HOME/.kube
  sudo cp -i ${adminKubeconfigPath} $HOME/.kube/config
  sudo chown $(id -u):$(id -g) $HOME/.kube/config

Alternatively, if you are the root user, you can run:

  export KUBECONFIG=${adminKubeconfigPath}

You should now deploy a pod network to the cluster.
Run "kubectl apply -f [podnetwork].yaml" with one of the options listed at:
  https://kubernetes.io/docs/concepts/cluster-administration/addons/
${configuration.controlPlaneEndpoint ? `\n${masters}\n` : ''}
Then you can join any number of worker nodes by running the following on each as root:

${command}
`)
}

export const clusterPhases: KubeadmPhases = {
  *'upload-config/kubeadm'(data) {
    yield* data.call.process.print(
      '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace\n',
    )
    const { text } = data.configuration
    yield* uploadConfiguration(data, 'kubeadm-config', { ClusterConfiguration: text })
  },
  *'upload-config/kubelet'(data) {
    yield* data.call.process.print(
      '[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for the kubelets in the cluster\n',
    )
    yield* uploadConfiguration(data, 'kubelet-config', { kubelet: data.kubeletConfiguration })
  },
  'upload-certs': ({ call, certificateKey }) => uploadCertificates(call, certificateKey),
  *'mark-control-plane'(data) {
    yield* connectAsAdmin(data)
    yield* markControlPlane(data.call, data.taints)
  },
  'bootstrap-token': bootstrapToken,
  'kubelet-finalize/enable-client-cert-rotation': enableRotation,
  *'addon/coredns'(data) {
    yield* ensureObjects(yield* connectAsAdmin(data), 'addon/coredns')
  },
  *'addon/kube-proxy'(data) {
    const admin = yield* connectAsAdmin(data)
    yield* createOrUpdate(admin.client, CONFIGMAPS, data.proxyConfigMap)
    yield* ensureObjects(admin, 'addon/kube-proxy')
  },
  'show-join-command': showJoinCommand,
}
