import { healthPorts } from '../../client/healthz'
import { type ClusterSpec, usesCloudRoutes } from '../../lab/spec/spec'
import type { Networking } from '../../terminal-tools/login/kubeadm/networking'
import { type EtcdHost, etcdHosts, installedNetworking, masterIp, masterName } from '../addresses'
import { largeClusterFlags } from './client-limit'
import { componentImage, type MasterComponent } from './images'

type Volume = readonly [name: string, path: string, type: 'DirectoryOrCreate' | 'FileOrCreate']

/** Where a component serves its health checks, and the path of each of its probes. */
interface Probes {
  readonly host: string
  readonly port: number
  readonly scheme: 'HTTP' | 'HTTPS'
  readonly paths: { readonly [kind in keyof typeof probeTimings]?: string }
}

/** kubeadm's `LivenessProbe`, `ReadinessProbe` and `StartupProbe`. */
const probeTimings = {
  liveness: { failures: 8, delaySeconds: 10, periodSeconds: 10 },
  readiness: { failures: 3, delaySeconds: 0, periodSeconds: 1 },
  startup: { failures: 24, delaySeconds: 10, periodSeconds: 10 },
}
const probePaths = { liveness: '/livez', readiness: '/readyz', startup: '/livez' }
const loopback = '127.0.0.1'

interface Component {
  readonly probes?: Probes
  readonly flags: readonly string[]
  readonly requests: { readonly [resource: string]: string }
  readonly annotation?: string
  readonly volumes: readonly Volume[]
  /** The names of the volumes that are mounted read-write. All others are read-only. */
  readonly writable?: readonly string[]
}

/** The requests on a listed node, whose real control plane may not run in pods at all. */
const noRequests = { cpu: '"0"' }

const directoryType = 'DirectoryOrCreate'
const pki = '/etc/kubernetes/pki'
const certificates: readonly Volume[] = [
  ['ca-certs', '/etc/ssl/certs', directoryType],
  ['etc-ca-certificates', '/etc/ca-certificates', directoryType],
  ['k8s-certs', pki, directoryType],
  ['usr-local-share-ca-certificates', '/usr/local/share/ca-certificates', directoryType],
  ['usr-share-ca-certificates', '/usr/share/ca-certificates', directoryType],
]

/**
 * The static pod manifests in a master's /etc/kubernetes/manifests, by component. kubeadm writes
 * them in its phases `etcd` and `control-plane`.
 */
export function masterManifests(
  spec: ClusterSpec,
  master: number,
  networking = installedNetworking(spec),
): { readonly [name in MasterComponent]?: string } {
  const components: { readonly [name in MasterComponent]?: Component } = {
    ...(spec.etcdMachines > 0 ? {} : { etcd: etcd(spec, master) }),
    'kube-apiserver': apiserver(spec, master, networking),
    'kube-controller-manager': controllerManager(spec, networking),
    'kube-scheduler': scheduler(spec),
    ...(spec.provider === 'cloud'
      ? { 'cloud-controller-manager': cloudManager(spec, networking) }
      : {}),
  }
  const entries = Object.entries<Component>(components).map(([name, component]) => [
    name,
    manifest(
      name as MasterComponent,
      spec.nodes ? { ...component, requests: noRequests } : component,
    ),
  ])
  return Object.fromEntries(entries)
}

/**
 * The value of --etcd-servers: the local member, or with external etcd all members, rotated so that
 * each master starts with a different one.
 */
export function etcdServers(spec: ClusterSpec, master: number): string {
  if (spec.etcdMachines === 0) return 'https://127.0.0.1:2379'
  const urls = etcdHosts(spec).map(({ ip }) => `https://${ip}:2379`)
  const first = (master - 1) % urls.length
  return [...urls.slice(first), ...urls.slice(0, first)].join()
}

const url = (ip: string, port: number) => `https://${ip}:${port}`

/** The flags of a member. */
export function etcdFlags(spec: ClusterSpec, { name, ip: ownIp }: EtcdHost): string[] {
  const members = etcdHosts(spec).map((host) => `${host.name}=${url(host.ip, 2380)}`)
  return [
    `advertise-client-urls=${url(ownIp, 2379)}`,
    `cert-file=${pki}/etcd/server.crt`,
    'client-cert-auth=true',
    'data-dir=/var/lib/etcd',
    'feature-gates=InitialCorruptCheck=true',
    `initial-advertise-peer-urls=${url(ownIp, 2380)}`,
    `initial-cluster=${members.join()}`,
    `key-file=${pki}/etcd/server.key`,
    `listen-client-urls=https://127.0.0.1:2379,${url(ownIp, 2379)}`,
    'listen-metrics-urls=http://127.0.0.1:2381',
    `listen-peer-urls=${url(ownIp, 2380)}`,
    `name=${name}`,
    `peer-cert-file=${pki}/etcd/peer.crt`,
    'peer-client-cert-auth=true',
    `peer-key-file=${pki}/etcd/peer.key`,
    `peer-trusted-ca-file=${pki}/etcd/ca.crt`,
    `snapshot-count=${spec.etcdSnapshotCount}`,
    `trusted-ca-file=${pki}/etcd/ca.crt`,
    'watch-progress-notify-interval=5s',
  ]
}

function etcd(spec: ClusterSpec, master: number): Component {
  const host = { name: masterName(spec, master), ip: masterIp(spec, master) }
  return {
    annotation: `etcd.advertise-client-urls: ${url(host.ip, 2379)}`,
    flags: etcdFlags(spec, host),
    probes: {
      host: loopback,
      port: 2381,
      scheme: 'HTTP',
      paths: { ...probePaths, startup: '/readyz' },
    },
    requests: { cpu: '100m', memory: '100Mi' },
    volumes: [
      ['etcd-data', '/var/lib/etcd', directoryType],
      ['etcd-certs', `${pki}/etcd`, directoryType],
    ],
    writable: ['etcd-data', 'etcd-certs'],
  }
}

function apiserver(spec: ClusterSpec, master: number, { serviceSubnet }: Networking): Component {
  const ownIp = masterIp(spec, master)
  return {
    annotation: `kube-apiserver.advertise-address.endpoint: ${ownIp}:6443`,
    flags: [
      `advertise-address=${ownIp}`,
      'allow-privileged=true',
      'authorization-mode=Node,RBAC',
      `client-ca-file=${pki}/ca.crt`,
      'enable-admission-plugins=NodeRestriction',
      'enable-bootstrap-token-auth=true',
      `etcd-cafile=${pki}/etcd/ca.crt`,
      `etcd-certfile=${pki}/apiserver-etcd-client.crt`,
      `etcd-keyfile=${pki}/apiserver-etcd-client.key`,
      `etcd-servers=${etcdServers(spec, master)}`,
      `kubelet-client-certificate=${pki}/apiserver-kubelet-client.crt`,
      `kubelet-client-key=${pki}/apiserver-kubelet-client.key`,
      'kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname',
      `proxy-client-cert-file=${pki}/front-proxy-client.crt`,
      `proxy-client-key-file=${pki}/front-proxy-client.key`,
      'requestheader-allowed-names=front-proxy-client',
      `requestheader-client-ca-file=${pki}/front-proxy-ca.crt`,
      'requestheader-extra-headers-prefix=X-Remote-Extra-',
      'requestheader-group-headers=X-Remote-Group',
      'requestheader-username-headers=X-Remote-User',
      'secure-port=6443',
      'service-account-issuer=https://kubernetes.default.svc.cluster.local',
      `service-account-key-file=${pki}/sa.pub`,
      `service-account-signing-key-file=${pki}/sa.key`,
      `service-cluster-ip-range=${serviceSubnet}`,
      `tls-cert-file=${pki}/apiserver.crt`,
      `tls-private-key-file=${pki}/apiserver.key`,
    ],
    probes: { host: ownIp, port: 6443, scheme: 'HTTPS', paths: probePaths },
    requests: { cpu: '250m' },
    volumes: certificates,
  }
}

function controllerManager(spec: ClusterSpec, { podSubnet, serviceSubnet }: Networking): Component {
  const config = '/etc/kubernetes/controller-manager.conf'
  return {
    flags: [
      ...(podSubnet ? ['allocate-node-cidrs=true'] : []),
      `authentication-kubeconfig=${config}`,
      `authorization-kubeconfig=${config}`,
      'bind-address=127.0.0.1',
      `client-ca-file=${pki}/ca.crt`,
      ...(podSubnet ? [`cluster-cidr=${podSubnet}`] : []),
      ...(spec.provider === 'cloud' ? ['cloud-provider=external'] : []),
      'cluster-name=kubernetes',
      `cluster-signing-cert-file=${pki}/ca.crt`,
      `cluster-signing-key-file=${pki}/ca.key`,
      'controllers=*,bootstrapsigner,tokencleaner',
      ...largeClusterFlags(spec),
      `kubeconfig=${config}`,
      'leader-elect=true',
      `requestheader-client-ca-file=${pki}/front-proxy-ca.crt`,
      `root-ca-file=${pki}/ca.crt`,
      `service-account-private-key-file=${pki}/sa.key`,
      ...(podSubnet ? [`service-cluster-ip-range=${serviceSubnet}`] : []),
      'use-service-account-credentials=true',
    ],
    probes: {
      host: loopback,
      port: healthPorts['controller-manager'],
      scheme: 'HTTPS',
      paths: { liveness: '/healthz', startup: '/healthz' },
    },
    requests: { cpu: '200m' },
    volumes: [...certificates, ['kubeconfig', config, 'FileOrCreate']],
  }
}

function cloudManager(spec: ClusterSpec, { podSubnet }: Networking): Component {
  const config = '/etc/kubernetes/cloud-controller-manager.conf'
  return {
    flags: [
      'allocate-node-cidrs=false',
      `authentication-kubeconfig=${config}`,
      `authorization-kubeconfig=${config}`,
      'bind-address=127.0.0.1',
      'cloud-provider=kubarium',
      ...(podSubnet ? [`cluster-cidr=${podSubnet}`] : []),
      'cluster-name=kubernetes',
      `configure-cloud-routes=${usesCloudRoutes(spec)}`,
      `kubeconfig=${config}`,
      'leader-elect=true',
      'use-service-account-credentials=true',
    ],
    requests: { cpu: '100m' },
    volumes: [...certificates, ['kubeconfig', config, 'FileOrCreate']],
  }
}

const schedulerConfig = '/etc/kubernetes/scheduler.conf'
const scheduler = (spec: ClusterSpec): Component => ({
  flags: [
    `authentication-kubeconfig=${schedulerConfig}`,
    `authorization-kubeconfig=${schedulerConfig}`,
    'bind-address=127.0.0.1',
    ...largeClusterFlags(spec),
    `kubeconfig=${schedulerConfig}`,
    'leader-elect=true',
  ],
  probes: { host: loopback, port: healthPorts.scheduler, scheme: 'HTTPS', paths: probePaths },
  requests: { cpu: '100m' },
  volumes: [['kubeconfig', schedulerConfig, 'FileOrCreate']],
})

function probeYaml(kind: keyof typeof probeTimings, probes: Probes | undefined): string {
  if (!probes?.paths[kind]) return ''
  const { failures, delaySeconds, periodSeconds } = probeTimings[kind]
  const delay = delaySeconds > 0 ? `      initialDelaySeconds: ${delaySeconds}\n` : ''
  return `    ${kind}Probe:
      failureThreshold: ${failures}
      httpGet:
        host: ${probes.host}
        path: ${probes.paths[kind]}
        port: probe-port
        scheme: ${probes.scheme}
${delay}      periodSeconds: ${periodSeconds}
      timeoutSeconds: 15
`
}

const portsYaml = ({ port }: Probes) => `    ports:
    - containerPort: ${port}
      name: probe-port
      protocol: TCP
`

function manifest(name: MasterComponent, component: Component): string {
  const { flags, probes, requests, annotation, volumes, writable = [] } = component
  const lines = (list: readonly string[]) => list.map((line) => `${line}\n`).join('')
  const mounts = volumes.flatMap(([volume, path]) => [
    `    - mountPath: ${path}`,
    `      name: ${volume}`,
    ...(writable.includes(volume) ? [] : ['      readOnly: true']),
  ])
  const sources = volumes.flatMap(([volume, path, type]) => [
    '  - hostPath:',
    `      path: ${path}`,
    `      type: ${type}`,
    `    name: ${volume}`,
  ])
  const annotations = annotation ? `  annotations:\n    kubeadm.kubernetes.io/${annotation}\n` : ''
  return `apiVersion: v1
kind: Pod
metadata:
${annotations}  labels:
    component: ${name}
    tier: control-plane
  name: ${name}
  namespace: kube-system
spec:
  containers:
  - command:
    - ${name}
${lines(flags.map((flag) => `    - --${flag}`))}    image: ${componentImage(name)}
    imagePullPolicy: IfNotPresent
${probeYaml('liveness', probes)}    name: ${name}
${probes ? portsYaml(probes) : ''}${probeYaml('readiness', probes)}    resources:
      requests:
${lines(Object.entries(requests).map(([resource, amount]) => `        ${resource}: ${amount}`))}\
${probeYaml('startup', probes)}    volumeMounts:
${lines(mounts)}  hostNetwork: true
  priority: 2000001000
  priorityClassName: system-node-critical
  securityContext:
    seccompProfile:
      type: RuntimeDefault
  volumes:
${lines(sources)}status: {}
`
}
