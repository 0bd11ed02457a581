// The ConfigMaps that `kubeadm init` creates in its phases `upload-config` and `bootstrap-token`,
// and that `kubeadm join` and `kubeadm upgrade` read.

import { initialVersion } from '../../api/machinery/releases'
import { discoveryKubeconfig } from '../../api/pki/cluster-info'
import {
  type ClusterSpec,
  type ListedNode,
  podNetworksOf,
  serviceNetworksOf,
} from '../../lab/spec/spec'
import { dnsAddress } from '../../terminal-tools/login/kubeadm/networking'
import { apiServerOf, etcdHosts } from '../addresses'
import { reservationLines } from './listed-reservations'
import { installedAuthority } from './pki'

const pki = '/etc/kubernetes/pki'
const defaultMaxPods = 110

const externalEtcd = (spec: ClusterSpec) => `external:
    caFile: ${pki}/etcd/ca.crt
    certFile: ${pki}/apiserver-etcd-client.crt
    endpoints:
${etcdHosts(spec)
  .map(({ ip }) => `    - https://${ip}:2379\n`)
  .join('')}    keyFile: ${pki}/apiserver-etcd-client.key`

export const clusterConfiguration = (spec: ClusterSpec): string => `apiServer: {}
apiVersion: kubeadm.k8s.io/v1beta4
caCertificateValidityPeriod: 87600h0m0s
certificateValidityPeriod: 8760h0m0s
certificatesDir: ${pki}
clusterName: kubernetes
controlPlaneEndpoint: ${apiServerOf(spec)}
controllerManager: {}
dns: {}
encryptionAlgorithm: RSA-2048
etcd:
  ${spec.etcdMachines > 0 ? externalEtcd(spec) : 'local:\n    dataDir: /var/lib/etcd'}
imageRepository: registry.k8s.io
kind: ClusterConfiguration
kubernetesVersion: ${initialVersion}
networking:
  dnsDomain: cluster.local
  podSubnet: ${podNetworksOf(spec)}
  serviceSubnet: ${serviceNetworksOf(spec)}
proxy: {}
scheduler: {}
`

const maxPodsLine = ({ podsPerNode }: ClusterSpec): string =>
  podsPerNode === defaultMaxPods ? '' : `maxPods: ${podsPerNode}\n`

/**
 * kubeadm's KubeletConfiguration: a node's file, or without `node` the cluster's ConfigMap. For zero
 * and empty values, the kubelet uses its defaults.
 */
export const kubeletConfiguration = (
  spec: ClusterSpec,
  node?: { readonly listed: ListedNode | undefined; readonly runtimeEndpoint: string },
): string => `apiVersion: kubelet.config.k8s.io/v1beta1
authentication:
  anonymous:
    enabled: false
  webhook:
    cacheTTL: 0s
    enabled: true
  x509:
    clientCAFile: ${pki}/ca.crt
authorization:
  mode: Webhook
  webhook:
    cacheAuthorizedTTL: 0s
    cacheUnauthorizedTTL: 0s
cgroupDriver: systemd
clusterDNS:
- ${dnsAddress(spec.serviceCidr)}
clusterDomain: cluster.local
containerRuntimeEndpoint: ${node?.runtimeEndpoint ?? '""'}
cpuManagerReconcilePeriod: 0s
crashLoopBackOff: {}
evictionPressureTransitionPeriod: 0s
fileCheckFrequency: 0s
healthzBindAddress: 127.0.0.1
healthzPort: 10248
httpCheckFrequency: 0s
imageMaximumGCAge: 0s
imageMinimumGCAge: 0s
kind: KubeletConfiguration
logging:
  flushFrequency: 0
  verbosity: 0
${node?.listed ? reservationLines(node.listed) : maxPodsLine(spec)}memorySwap: {}
nodeStatusReportFrequency: 0s
nodeStatusUpdateFrequency: 0s
rotateCertificates: true
runtimeRequestTimeout: 0s
shutdownGracePeriod: 0s
shutdownGracePeriodCriticalPods: 0s
staticPodPath: /etc/kubernetes/manifests
streamingConnectionIdleTimeout: 0s
syncFrequency: 0s
volumeStatsAggPeriod: 0s
`

const configMap = (namespace: string, name: string, data: object) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace },
  data,
})

export const kubeadmConfigMaps = (spec: ClusterSpec): readonly object[] => [
  configMap('kube-system', 'kubeadm-config', { ClusterConfiguration: clusterConfiguration(spec) }),
  configMap('kube-system', 'kubelet-config', { kubelet: kubeletConfiguration(spec) }),
  configMap('kube-public', 'cluster-info', {
    kubeconfig: discoveryKubeconfig(apiServerOf(spec), installedAuthority(spec).certificate.pem),
  }),
]
