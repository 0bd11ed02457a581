// The objects that `kubeadm init phase addon kube-proxy` creates.

import type { Networking } from '../../terminal-tools/login/kubeadm/networking'
import { componentImage } from './images'

const metadata = { name: 'kube-proxy', namespace: 'kube-system' }
const labels = { 'k8s-app': 'kube-proxy' }
const configDirectory = '/var/lib/kube-proxy'

/**
 * kubeadm's default KubeProxyConfiguration. For null, zero and empty values, kube-proxy uses its
 * defaults.
 */
const configuration = (clusterCidr: string) => `apiVersion: kubeproxy.config.k8s.io/v1alpha1
bindAddress: 0.0.0.0
bindAddressHardFail: false
clientConnection:
  acceptContentTypes: ""
  burst: 0
  contentType: ""
  kubeconfig: ${configDirectory}/kubeconfig.conf
  qps: 0
clusterCIDR: ${clusterCidr || '""'}
configSyncPeriod: 0s
conntrack:
  maxPerCore: null
  min: null
  tcpBeLiberal: false
  tcpCloseWaitTimeout: null
  tcpEstablishedTimeout: null
  udpStreamTimeout: 0s
  udpTimeout: 0s
detectLocal:
  bridgeInterface: ""
  interfaceNamePrefix: ""
detectLocalMode: ""
enableProfiling: false
healthzBindAddress: ""
hostnameOverride: ""
iptables:
  localhostNodePorts: null
  masqueradeAll: false
  masqueradeBit: null
  minSyncPeriod: 0s
  syncPeriod: 0s
ipvs:
  excludeCIDRs: null
  minSyncPeriod: 0s
  scheduler: ""
  strictARP: false
  syncPeriod: 0s
  tcpFinTimeout: 0s
  tcpTimeout: 0s
  udpTimeout: 0s
kind: KubeProxyConfiguration
logging:
  flushFrequency: 0
  options:
    json:
      infoBufferSize: "0"
    text:
      infoBufferSize: "0"
  verbosity: 0
metricsBindAddress: ""
mode: ""
nftables:
  masqueradeAll: false
  masqueradeBit: null
  minSyncPeriod: 0s
  syncPeriod: 0s
nodePortAddresses: null
oomScoreAdj: null
portRange: ""
showHiddenMetricsForVersion: ""
`

const account = '/var/run/secrets/kubernetes.io/serviceaccount'
const kubeconfig = (endpoint: string) => `apiVersion: v1
kind: Config
clusters:
- cluster:
    certificate-authority: ${account}/ca.crt
    server: https://${endpoint}
  name: default
contexts:
- context:
    cluster: default
    namespace: default
    user: default
  name: default
current-context: default
users:
- name: default
  user:
    tokenFile: ${account}/token
`

/** The kube-proxy ConfigMap. Each kube-proxy reads it only at startup. */
export const proxyConfiguration = ({ podSubnet, endpoint }: Networking) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { ...metadata, labels: { app: 'kube-proxy' } },
  data: { 'config.conf': configuration(podSubnet), 'kubeconfig.conf': kubeconfig(endpoint) },
})

/** The kube-proxy DaemonSet. It tolerates all taints, so that it runs on masters too. */
export const proxyDaemonSet = (version?: string) => ({
  apiVersion: 'apps/v1',
  kind: 'DaemonSet',
  metadata: { ...metadata, labels },
  spec: {
    selector: { matchLabels: labels },
    updateStrategy: { type: 'RollingUpdate' },
    template: {
      metadata: { labels },
      spec: {
        priorityClassName: 'system-node-critical',
        serviceAccountName: 'kube-proxy',
        hostNetwork: true,
        nodeSelector: { 'kubernetes.io/os': 'linux' },
        tolerations: [{ operator: 'Exists' }],
        containers: [
          {
            name: 'kube-proxy',
            image: componentImage('kube-proxy', version),
            imagePullPolicy: 'IfNotPresent',
            command: [
              '/usr/local/bin/kube-proxy',
              `--config=${configDirectory}/config.conf`,
              '--hostname-override=$(NODE_NAME)',
            ],
            env: [{ name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
            securityContext: { privileged: true },
            volumeMounts: [{ name: 'kube-proxy', mountPath: configDirectory }],
          },
        ],
        volumes: [{ name: 'kube-proxy', configMap: { name: 'kube-proxy' } }],
      },
    },
  },
})
