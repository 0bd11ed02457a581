// Defines each type of machine in a cluster, with its disk and the systemd units that it starts at
// boot.

import { flavorOf } from '../../add-ons/cloud/provider/flavors'
import type { ConfigMap } from '../../api/generated/core-v1'
import { initialVersion, latestVersion } from '../../api/machinery/releases'
import { parseRange } from '../../api/networking/address-range'
import type { LabCommand } from '../../lab/commands/commands'
import { actsAsWorker } from '../../lab/machine-roles'
import { hasUntaintedMasters } from '../../lab/spec/installers'
import { zoneOfNode } from '../../lab/spec/listed-nodes'
import {
  type ClusterSpec,
  hasAutoscaler,
  isExam,
  type ListedNode,
  managedOf,
  type RuntimeName,
  serviceNetworksOf,
} from '../../lab/spec/spec'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { MachineRole } from '../../lab/state'
import type { KubeletOptions } from '../../node/kubelet/options'
import { datapath } from '../../node/network/datapath'
import { kubeProxy } from '../../node/network/kube-proxy'
import { ipv6OfMachine } from '../../node/network/machine-ipv6'
import { PodNetwork } from '../../node/network/pod-network'
import { proxyCleanup } from '../../node/network/proxy-cleanup'
import { kubeProxyHealthz } from '../../node/network/proxy-healthz'
import type { PublicAddresses } from '../../node/network/public-addresses'
import type { RouteTable } from '../../node/network/route-table'
import type { ProcessProgramFactory } from '../../node/runtime/component'
import { containerd } from '../../node/runtime/containerd'
import type { UserImages } from '../../node/runtime/images/user-images'
import type { PodProgram } from '../../node/runtime/pod-program'
import { runtimeKinds } from '../../node/runtime/runtime-kind'
import type { Machine, MachineSpec } from '../../sim/machine'
import type { Simulation } from '../../sim/simulation'
import { type Micros, seconds } from '../../sim/time'
import { unitNameOf } from '../../std/unit-name'
import {
  etcdTools,
  examSystem,
  nodeSystem,
  serverSystem,
} from '../../terminal-tools/login/installed-tools'
import { journalText } from '../../terminal-tools/login/journal-text'
import { sshd } from '../../terminal-tools/login/sshd'
import { type Systemd, systemdName } from '../../terminal-tools/login/systemd'
import type { FileList } from '../../userland/files/build'
import {
  installFiles,
  installSystem,
  machineFilesIfCreated,
} from '../../userland/files/machine-files'
import type { Directory } from '../../userland/files/node'
import { root } from '../../userland/files/user'
import { lookUpHosts } from '../../userland/net/hosts-file'
import type { PortService } from '../../userland/net/network'
import {
  apiServerOf,
  type EtcdHost,
  etcdHosts,
  isOwnWorker,
  listedNode,
  masterIp,
  masterName,
  ownWorkerName,
  workerIp,
  workerName,
  zoneOf,
} from '../addresses'
import { autoscaler, autoscalerImage } from '../autoscaler'
import { type ComponentFactory, componentProgram } from '../control-plane/command'
import { hostedCredentialFlags } from '../control-plane/credentials'
import {
  etcdCertificateFiles,
  etcdEnvironmentFile,
  etcdUnit,
} from '../control-plane/etcd-component'
import { ComponentFlags } from '../control-plane/flags'
import {
  componentImages,
  type MasterComponent,
  preloadedImages,
  releaseOfImage,
} from '../control-plane/images'
import { masterFiles } from '../control-plane/installed-files'
import { etcdServers } from '../control-plane/manifests'
import { journalFile, nodeFiles, unjoinedFiles } from '../control-plane/node-files'
import { installedAuthority, masterPki, openIn } from '../control-plane/pki'
import { proxySettings } from '../control-plane/proxy-configuration'
import { schedulerComponent } from '../control-plane/scheduler-component'
import { newestMember } from '../etcd-members'
import type { Extras } from '../extras'
import type { LabHost } from '../lab-program/lab-program'
import { inPodNetwork } from '../pod-egress'
import { registerMetricsApiUnits } from '../register-metrics-api'
import type { Registries } from '../registries'
import type { ClusterStorage } from '../storage'
import { type RequestObserver, serviceRulesOf } from '../traffic/request-observer'
import type { UserActions } from '../user-actions/user-actions'
import type { Laptop } from '../workstation/laptop'
import { type ControlPlaneOptions, masterComponents } from './components'
import { type Unit, unitFileList } from './installed-units'
import { initControlPlane, installAddOns, joinControlPlane, lateAddOnUnits } from './kubeadm'
import { kubeletUnit } from './kubelet-unit'
import { listedKubeletOptions } from './listed-kubelet'
import { supervisor } from './supervisor'

/**
 * The minimum time from power-on until a machine's units start. Each machine adds a random part of
 * `bootSpread`.
 */
const bootBase: Micros = seconds(2)
const bootSpread: Micros = seconds(1)

/** What a machine's disk holds when it first boots. */
interface InstalledDisk {
  readonly system: () => Directory
  /** The files that were added to the system. */
  readonly files: () => FileList
  /** Whether the machine's services read any of `files` at every start. */
  readonly isNeeded: boolean
}

export function lookUpHost(machine: Machine, name: string): string | undefined {
  const hosts = machineFilesIfCreated(machine)?.for(root).read('/etc/hosts')
  return hosts?.ok ? lookUpHosts(hosts.value, name)[0] : undefined
}

export function machine(
  sim: Simulation,
  id: string,
  ip: string,
  units: () => readonly Unit[],
  disk?: InstalledDisk,
): MachineSpec {
  return {
    id,
    ip,
    lookUpHost,
    bootMicros: bootBase + sim.random(`${id}/boot`).below(bootSpread),
    boot: (host) => {
      const all = units()
      if (disk) {
        installSystem(host, disk.system)
        installFiles(host, () => ({ ...unitFileList(all), ...disk.files() }), disk.isNeeded)
      }
      host.start('systemd', supervisor(all))
    },
  }
}

/** The settings of a new worker. Omitted fields default to the cluster spec. */
export type WorkerOptions = Omit<Extract<LabCommand, { type: 'addWorker' }>, 'type'> & {
  /** The provider's node group that the worker belongs to. */
  readonly group?: string
}

/** The cluster spec and the shared objects from which a cluster's machines are built. */
export interface MachineDeps extends ControlPlaneOptions {
  /**
   * Returns the engine's lazily imported code (`extras.ts`). Throws if it has not loaded yet; see
   * `Cluster.needsExtras`.
   */
  readonly extras: () => Extras
  /** The images that the user has described or built. */
  readonly images: UserImages
  readonly registries: Registries
  /**
   * The addresses that the internet can reach in addition to the nodes' own, such as those of load
   * balancers.
   */
  readonly publicAddresses: PublicAddresses
  /** The cluster-wide routes to nodes and their pod CIDRs. */
  readonly routes: RouteTable
  readonly requests: RequestObserver
  /** Returns the site's NFS server, which is created on first use. */
  readonly fileServer: () => PortService
  /** The simulated add-ons that run in pods, by image repository. */
  readonly podPrograms: { readonly [repository: string]: PodProgram }
  /** The names of the hosted masters that the provider has upgraded to the next release. */
  readonly upgraded: Set<string>
  readonly actions: UserActions
  /** What the `lab` program on the user's computer acts on. */
  readonly lab: LabHost
  readonly laptop: () => Laptop
  /** Undefined unless the cluster has the CSI driver. */
  readonly storage: ClusterStorage | undefined
}

interface NodeSpec {
  readonly name: string
  readonly ip: string
  readonly zone: string | undefined
  readonly cpu: string
  readonly memory: string
  readonly runtime?: RuntimeName
  readonly master?: number
  /**
   * Whether the node is an on-premises machine in a cloud cluster, rather than an instance of the
   * provider.
   */
  readonly isOwn?: boolean
  /** The provider's node group that the node belongs to. */
  readonly group?: string
  /** Undefined unless the cluster spec lists the node. */
  readonly listed?: ListedNode
}

/** The fields of a machine that its entry in `ClusterSpec.nodes` determines, if it has one. */
function listedFields(listed: ListedNode | undefined): Partial<NodeSpec> {
  if (!listed) return {}
  const { cpu = '', memory = '' } = listed.capacity
  return { listed, cpu, memory, zone: zoneOfNode(listed) }
}

/** The zone and region of the on-premises machines in a cloud cluster. */
const onPremisesZone = 'on-prem'

type SizeAndZone = Pick<NodeSpec, 'cpu' | 'memory' | 'zone'>

const roleFields = (
  role: MachineRole,
  { cpu, memory, zone }: SizeAndZone,
): Partial<MachineSpec> => ({
  role,
  zone,
  size: { cpu, memory },
})

/** The kubelet options of a node that is an instance of the cloud provider. */
function cloudKubeletOptions(
  spec: ClusterSpec,
  { ip, master, group }: NodeSpec,
): Partial<KubeletOptions> {
  const { system, firstGroup, nodeLabels } = flavorOf(spec)
  const identity = { number: 0, ip, group: group ?? firstGroup, region: spec.region }
  const labels = master === undefined ? nodeLabels(identity) : {}
  return { cloudProvider: 'external', labels, ...system }
}

function sshdUnit(deps: MachineDeps, node?: NodeSpec): Unit {
  const factory = sshd((env) => {
    const { adviceOnMachine, loginOptions, machineComputer } = deps.extras()
    const options = () => loginOptions(deps, node)
    if (node && isExam(deps.spec)) return deps.laptop().logIn(node.name, options).computer
    const tools = { commands: deps.lab.commandLog, adviceForMissing: adviceOnMachine }
    return machineComputer(env, options(), tools)
  })
  return { name: 'sshd', factory, description: 'OpenSSH server', command: '/usr/sbin/sshd -D' }
}

/** A master's components by image repository. Each reports the release of its image. */
function masterPrograms(deps: MachineDeps, master: number) {
  const names = Object.keys(masterComponents(deps, master)) as MasterComponent[]
  const programOf =
    (name: MasterComponent): ProcessProgramFactory =>
    (container, pod) => {
      const factory = masterComponents(deps, master, releaseOfImage(container.image))[name]
      return componentProgram(name, factory as ComponentFactory)(container, pod)
    }
  return Object.fromEntries(names.map((name) => [componentImages[name], programOf(name)]))
}

/**
 * The systemd units of a Node: the datapath, sshd, the container runtime, the kubelet and, on a
 * master, kubeadm.
 */
function nodeUnits(deps: MachineDeps, node: NodeSpec): Unit[] {
  const { spec, images, publicAddresses, routes, fileServer } = deps
  const isMaster = node.master !== undefined
  const isCloudInstance = spec.provider === 'cloud' && !node.isOwn
  const ip6 = spec.dualStack ? ipv6OfMachine(node.ip) : undefined
  const networks = serviceNetworksOf(spec).split(',')
  const serviceRanges = networks.flatMap((network) => parseRange(network) ?? [])
  const proxy: ComponentFactory = (flags, read) => {
    if (/^(1|t)/i.test(flags.text('cleanup') ?? '')) return proxyCleanup
    const settings = proxySettings(flags, read)
    if ('exitCode' in settings) return settings
    return kubeProxy({
      server: apiServerOf(spec),
      nodeName: node.name,
      settings,
      verbosity: flags.number('v') ?? 0,
    })
  }
  const processPrograms: { [repository: string]: ProcessProgramFactory } = {
    [componentImages['kube-proxy']]: componentProgram('kube-proxy', proxy),
    ...(node.master === undefined ? {} : masterPrograms(deps, node.master)),
    [componentImages['kube-scheduler']]: (container, pod) => {
      const factory = schedulerComponent({ spec, machineIp: node.ip, pod })
      return inPodNetwork(pod, componentProgram('kube-scheduler', factory)(container, pod))
    },
  }
  processPrograms[autoscalerImage] = componentProgram(
    'cluster-autoscaler',
    autoscaler(apiServerOf(spec)),
  )
  const kind = runtimeKinds[node.runtime ?? 'containerd']
  const runtime = containerd({
    kind,
    network: (env) => new PodNetwork(env),
    userland: () => deps.extras().userland,
    systemProcesses: (...args) => deps.extras().systemProcesses(...args),
    machinePrograms: (env) => {
      const { loginOptions, machinePrograms } = deps.extras()
      return machinePrograms(env, loginOptions(deps, node))
    },
    processPrograms,
    processServices: { [componentImages['kube-proxy']]: kubeProxyHealthz },
    podPrograms: deps.podPrograms,
    preloadedImages: preloadedImages(isMaster, isCloudInstance),
    userImages: images,
    contactRegistry: (env, host) =>
      deps.registries.contact(deps.lab.sim.machine(node.name)!, env, host),
  })
  const region = spec.installer ? undefined : spec.region
  const agent = kubeletUnit(spec, node, {
    nodeName: node.name,
    ip: node.ip,
    ...(ip6 ? { secondIp: ip6 } : {}),
    capacity: { cpu: node.cpu, memory: node.memory },
    createVolumeManager: (host) => deps.extras().createVolumeManager(host),
    ...(spec.calls && {
      // The system's own pods may start before the extras have loaded.
      isStandIn: (pod, container) =>
        !isSystemNamespace(pod.metadata.namespace) &&
        deps.extras()[spec.nodes ? 'callsInCopy' : 'isStandIn'](container),
    }),
    ...(isCloudInstance
      ? cloudKubeletOptions(spec, node)
      : { zone: node.zone, region: node.isOwn ? onPremisesZone : region }),
    ...(node.listed && listedKubeletOptions(spec, node.listed)),
  })
  const units: Unit[] = [
    {
      name: 'network',
      factory: datapath({
        publicAddresses,
        routes,
        startTrace: (caller) => deps.requests.startTrace(caller),
        fileServer,
        serviceRanges,
        ...(ip6 ? { ip6 } : {}),
      }),
    },
    sshdUnit(deps, node),
    {
      name: unitNameOf(kind.process),
      program: kind.process,
      factory: runtime,
      command: kind.command,
    },
    agent,
  ]
  if (node.master !== undefined) {
    const factory =
      node.master === 1 ? initControlPlane(node.name, spec) : joinControlPlane(node.name, spec)
    units.push({ name: 'kubeadm', factory, once: true })
    units.push(...registerMetricsApiUnits(spec, node.master), ...lateAddOnUnits(spec, node.master))
  }
  return units
}

/**
 * The version that the API servers of a managed Kubernetes service report, such as
 * `v1.36.3-gke.1000`. Undefined for the generic (`plain`) provider, whose API servers report the
 * upstream version.
 */
function managedVersion(spec: ClusterSpec, isNewer: boolean): string | undefined {
  const { system } = flavorOf(spec)
  return system && `${isNewer ? latestVersion : initialVersion}${system.release}`
}

/**
 * The units of a hosted master. The control plane components run directly under systemd, and the
 * machine isn't a Node.
 */
function hostedUnits(sim: Simulation, deps: MachineDeps, master: number): Unit[] {
  const { spec, upgraded } = deps
  const version = managedVersion(spec, upgraded.has(masterName(spec, master)))
  const components = Object.entries<ComponentFactory>(masterComponents(deps, master, version))
  if (hasAutoscaler(spec)) components.push(['cluster-autoscaler', autoscaler(apiServerOf(spec))])
  const flags = new ComponentFlags(
    new Map([
      ['authorization-mode', 'Node,RBAC'],
      ['enable-admission-plugins', 'NodeRestriction'],
      ['etcd-servers', etcdServers(spec, master)],
      ['expander', spec.expander],
      ...hostedCredentialFlags,
    ]),
  )
  const open = openIn(masterPki(spec, master))
  const units: Unit[] = components.flatMap(([name, componentFactory]) => {
    const factory = componentFactory(flags, () => undefined, open)
    if (typeof factory !== 'function') return []
    return { name, factory, command: `/usr/local/bin/${name}` }
  })
  deps.routes.join(masterName(spec, master), masterIp(spec, master))
  // A hosted master reaches pods through a tunnel to the workers.
  units.push({
    name: 'network',
    factory: datapath({ gateways: () => entryIps(sim, spec, masterIp(spec, master)) }),
  })
  // Managed Kubernetes services (GKE, EKS and AKS) don't let users log in to their masters.
  if (managedOf(spec) === 'plain') {
    units.push(sshdUnit(deps))
  }
  if (master === 1) units.push({ name: 'kubeadm', factory: installAddOns(spec), once: true })
  units.push(...registerMetricsApiUnits(spec, master), ...lateAddOnUnits(spec, master))
  return units
}

/** Returns a function that formats a machine's systemd journal. */
function journalOf(sim: Simulation, machine: string): () => string {
  return () => {
    const systemd = sim.machine(machine)?.process(systemdName)?.program as Systemd | undefined
    return systemd ? journalText(systemd.journal, machine) : ''
  }
}

const systemOfNodes = (spec: ClusterSpec) => (isExam(spec) ? examSystem : nodeSystem)

/** Whether the user has replaced the cluster's CA, so that the lab can't join a machine to it. */
function hasNewAuthority(sim: Simulation, spec: ClusterSpec): boolean {
  const [stored] =
    newestMember(sim, spec)?.peek('/registry/configmaps/default/kube-root-ca.crt') ?? []
  const roots = (stored?.value as ConfigMap | undefined)?.data?.['ca.crt']
  return roots !== undefined && !roots.includes(installedAuthority(spec).certificate.pem)
}

export function workerMachine(
  sim: Simulation,
  deps: MachineDeps,
  number: number,
  options: WorkerOptions = {},
): MachineSpec {
  const { spec } = deps
  const { group } = options
  const isCloud = spec.provider === 'cloud'
  const isOwn = isCloud && (options.own ?? isOwnWorker(spec, number))
  const node: NodeSpec = {
    name: isOwn ? ownWorkerName(spec, number) : workerName(spec, number, group),
    ip: workerIp(spec, number),
    zone: options.zone ?? (isOwn ? onPremisesZone : zoneOf(spec, number)),
    ...(isCloud ? { isOwn, group } : {}),
    cpu: options.cpu ?? spec.workerCpu,
    memory: options.memory ?? spec.workerMemory,
    runtime: options.runtime ?? spec.runtimes[(number - 1) % spec.runtimes.length],
    ...listedFields(listedNode(spec, 'worker', number)),
  }
  const units = () => nodeUnits(deps, node)
  const needsJoin = number > spec.workers && hasNewAuthority(sim, spec)
  const disk = {
    system: systemOfNodes(spec),
    files: () => ({
      ...nodeFiles(spec, node, journalOf(sim, node.name)),
      ...(needsJoin && unjoinedFiles()),
    }),
    isNeeded: needsJoin,
  }
  const remoteMicros = spec.edgeLatencyMicros
  return {
    ...machine(sim, node.name, node.ip, units, disk),
    ...roleFields('worker', node),
    remoteMicros,
    isOwn,
    onRemoved: () => {
      deps.routes.leave(node.name)
      deps.storage?.backend?.onMachineRemoved(node.name)
    },
  }
}

export function masterMachine(sim: Simulation, deps: MachineDeps, number: number): MachineSpec {
  const { spec } = deps
  const node: NodeSpec = {
    name: masterName(spec, number),
    ip: masterIp(spec, number),
    // The zones of an edge cluster or of listed nodes don't include the masters' location.
    zone: spec.edgeLatencyMicros > 0 || spec.nodes ? undefined : zoneOf(spec, number),
    cpu: spec.masterCpu,
    memory: spec.masterMemory,
    master: number,
    ...(spec.installer && { runtime: spec.runtimes[0] }),
    ...listedFields(listedNode(spec, 'master', number)),
  }
  const units = () => (spec.hosted ? hostedUnits(sim, deps, number) : nodeUnits(deps, node))
  const files = () => ({
    ...etcdTools(),
    ...masterFiles(spec, number),
    ...(spec.hosted ? etcdEnvironmentFile(spec, node) : {}),
    ...nodeFiles(spec, node, journalOf(sim, node.name)),
  })
  const disk = {
    system: spec.hosted ? serverSystem : systemOfNodes(spec),
    files,
    isNeeded: !spec.hosted,
  }
  return {
    ...machine(sim, node.name, node.ip, units, disk),
    ...roleFields('master', node),
    ...(hasUntaintedMasters(spec) && { runsWorkloads: true }),
  }
}

/** An external etcd machine. It runs one member under systemd, and isn't a Node. */
export function etcdMachine(sim: Simulation, deps: MachineDeps, member: number): MachineSpec {
  const { spec } = deps
  const { name, ip } = etcdHosts(spec)[member - 1] as EtcdHost
  const size = { cpu: spec.masterCpu, memory: spec.masterMemory, zone: zoneOf(spec, member) }
  const description = 'etcd key-value store'
  const units: readonly Unit[] = [
    { name: 'network', factory: datapath() },
    sshdUnit(deps),
    { name: 'etcd', factory: etcdUnit(deps), description, command: '/usr/local/bin/etcd' },
  ]
  const files = () => ({
    ...etcdTools(),
    ...etcdEnvironmentFile(spec, { name, ip }),
    ...etcdCertificateFiles(spec, { name, ip }),
    ...journalFile(journalOf(sim, name)),
  })
  const disk = { system: serverSystem, files, isNeeded: true }
  return { ...machine(sim, name, ip, () => units, disk), ...roleFields('etcd', size) }
}

/**
 * The addresses of the nodes through which outside machines reach pods and Services: the workers,
 * or the masters if they are the only Nodes. Nodes that have no Service rules or no link to
 * `clientIp` are left out, unless that leaves none.
 */
export function entryIps(sim: Simulation, { hosted }: ClusterSpec, clientIp: string): string[] {
  const withRole = (role: string) => sim.machines.filter(({ spec }) => spec.role === role)
  const workers = sim.machines.filter(({ spec }) => actsAsWorker(spec))
  const nodes = workers.length > 0 || hosted ? workers : withRole('master')
  const client = sim.machine(clientIp) as Machine
  const { links } = sim
  const usable = nodes.filter(
    (node) =>
      node.power === 'on' &&
      links.canDeliver(client, node) &&
      links.canDeliver(node, client) &&
      serviceRulesOf(node),
  )
  return (usable.length > 0 ? usable : nodes).map(({ ip }) => ip)
}
