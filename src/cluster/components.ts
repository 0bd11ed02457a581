// Creates the control plane's components from the command-line flags in their manifests.
import { cloudControllerManager } from '../add-ons/cloud/manager/cloud-controller-manager'
import { parseRange } from '../api/machinery/address-range'
import { loadCertificates } from '../api/pki/files'
import { type HealthResponse, healthPorts } from '../client/healthz'
import { kubeApiserver } from '../control-plane/apiserver/server'
import { kubeControllerManager } from '../control-plane/controllers/controller-manager'
import { etcdMember } from '../control-plane/etcd/member'
import {
  defaultSchedulerClientLimit,
  kubeScheduler,
} from '../control-plane/scheduler/kube-scheduler'
import { type ClusterSpec, serviceNetworksOf } from '../lab/spec'
import type { Service } from '../sim/network'
import type { ProcessFactory } from '../sim/process'
import { seconds } from '../sim/time'
import { etcdHosts, masterIp } from './addresses'
import { switchedPlugins, validateAdmissionFlags } from './control-plane/admission-flags'
import { parseAuthorizationModes } from './control-plane/authorization-flags'
import { clientLimit } from './control-plane/client-limit'
import type { ComponentFactory } from './control-plane/command'
import {
  controllerSettings,
  disabledCloudControllers,
  validateCloudControllers,
  validateControllers,
} from './control-plane/controller-flags'
import { loadAuthenticationOptions } from './control-plane/credentials'
import type { MasterComponent } from './control-plane/images'
import { etcdServers } from './control-plane/manifests'
import { commandFailed, etcdUnreachable } from './control-plane/startup-failure'
import type { Extras } from './extras'
import type { WriteRecorder } from './write-recorder'

/**
 * The API server on the same machine, which kubeadm's controller-manager.conf and scheduler.conf
 * point to.
 */
const localApiServer = 'localhost:6443'

const defaultNodePortRange = '30000-32767'
const defaultSecurePort = 6443
const cloudManagerPort = 10_258
const etcdPort = 2379
/** How long an API server tries to reach etcd before it exits. */
const storageTimeout = seconds(20)

/** Wraps a component so that it responds to health checks on a port of its machine. */
function withHealth(port: number, program: ProcessFactory): ProcessFactory {
  const healthy: HealthResponse = { status: 200, body: 'ok' }
  return (env) => {
    const service: Service = { onCall: (_, reply) => reply(healthy) }
    env.network.listen(port, service)
    env.mirror.network.listen(port, service)
    return program(env)
  }
}

export interface ControlPlaneOptions {
  readonly spec: ClusterSpec
  readonly writes: WriteRecorder
  readonly extras: () => Extras
  /**
   * The maximum number of pods that the API servers allow in the cluster. Undefined selects the API
   * server's default limit.
   */
  readonly podsMax?: number | undefined
}

/**
 * Returns the factories of the control plane components on one master. Masters are numbered from 1.
 */
export function masterComponents(
  options: ControlPlaneOptions,
  master: number,
  gitVersion?: string,
): { readonly [name in MasterComponent]?: ComponentFactory } {
  const { spec } = options
  return {
    ...(spec.etcdMachines > 0 ? {} : { etcd: etcdComponent(options, master) }),
    'kube-apiserver': apiserver(options, master, gitVersion),
    'kube-controller-manager': (flags, _read, open) => {
      const error = validateControllers(flags)
      if (error !== undefined) return commandFailed(error)
      const rootCa = open(flags.text('root-ca-file') ?? '')?.toString()
      const settings = { ...controllerSettings(flags, spec), rootCa }
      const program = kubeControllerManager({
        server: localApiServer,
        settings,
        cel: () => options.extras().cel,
      })
      return withHealth(healthPorts['controller-manager'], program)
    },
    'kube-scheduler': (flags) => {
      const limit = clientLimit(flags, spec, defaultSchedulerClientLimit)
      const program = kubeScheduler({ server: localApiServer, clientLimit: limit })
      return withHealth(healthPorts.scheduler, program)
    },
    ...(spec.provider === 'cloud' ? { 'cloud-controller-manager': cloudManager } : {}),
  }
}

const cloudManager: ComponentFactory = (flags) => {
  const error = validateCloudControllers(flags)
  if (error !== undefined) return commandFailed(error)
  const isDisabled = disabledCloudControllers(flags)
  return withHealth(
    cloudManagerPort,
    cloudControllerManager({ server: localApiServer, isDisabled }),
  )
}

/** The factory of the etcd member with the given id, which starts at 1. */
export function etcdComponent(
  { spec, writes }: ControlPlaneOptions,
  member: number,
): ComponentFactory {
  const peers = etcdHosts(spec).map(({ name }, index) => ({ id: index + 1, name, host: name }))
  return (flags) => {
    const snapshotCount = flags.number('snapshot-count') ?? spec.etcdSnapshotCount
    const progress = flags.duration('watch-progress-notify-interval')
    return etcdMember({
      name: peers[member - 1]?.name ?? '',
      memberId: member,
      peers,
      onWrite: (write) => writes.record(write),
      snapshotCount,
      catchUpEntries: Math.floor(snapshotCount / 2),
      heartbeatMs: flags.number('heartbeat-interval'),
      electionMs: flags.number('election-timeout'),
      watchProgressMs: progress === undefined ? undefined : progress / 1_000,
    })
  }
}

function apiserver(
  { spec, podsMax, extras }: ControlPlaneOptions,
  master: number,
  gitVersion?: string,
): ComponentFactory {
  return (flags, _read, open) => {
    const serviceCidr = flags.text('service-cluster-ip-range') ?? serviceNetworksOf(spec)
    const port = flags.number('secure-port') ?? defaultSecurePort
    const [first = 0, last = 0] = (flags.text('service-node-port-range') ?? defaultNodePortRange)
      .split('-')
      .map(Number)
    if (port < 1 || port > 65_535) {
      const range = 'must be between 1 and 65535, inclusive. It cannot be turned off with 0'
      return commandFailed(`--secure-port ${port} ${range}`)
    }
    const rangeError = validateServiceRanges(serviceCidr)
    if (rangeError !== undefined) return commandFailed(rangeError)
    const error = validateAdmissionFlags(flags)
    if (error !== undefined) return commandFailed(error)
    const authorizationModes = parseAuthorizationModes(flags)
    if (typeof authorizationModes === 'string') return commandFailed(authorizationModes)
    const authentication = loadAuthenticationOptions(flags, open)
    if (typeof authentication === 'string') return commandFailed(authentication)
    const etcdEndpoints = parseEtcdServers(flags.text('etcd-servers') ?? etcdServers(spec, master))
    if (etcdEndpoints.length === 0) {
      return { ...etcdUnreachable('context deadline exceeded'), after: storageTimeout }
    }
    return kubeApiserver({
      etcdEndpoints,
      serviceCidr,
      nodePortRange: { first, last },
      advertiseAddress: flags.text('advertise-address') ?? masterIp(master),
      // Anonymous requests are off if every request would be allowed.
      authentication: authorizationModes.includes('AlwaysAllow')
        ? { ...authentication, allowsAnonymous: false }
        : authentication,
      port,
      ...(gitVersion ? { gitVersion } : {}),
      kubeletCertificate: loadCertificates(open(flags.text('kubelet-client-certificate') ?? ''))[0],
      plugins: switchedPlugins(flags),
      authorizationModes,
      podsMax,
      loadAggregator: () => extras().Aggregator,
      customResources: () => extras().customResources,
      cel: () => extras().cel,
      eventTtlSeconds: (flags.duration('event-ttl') ?? seconds(3_600)) / seconds(1),
    })
  }
}

/**
 * Validates --service-cluster-ip-range. Returns kube-apiserver's error message, or undefined if the
 * value is valid.
 */
function validateServiceRanges(text: string): string | undefined {
  const ranges = text.split(',')
  const flag = '--service-cluster-ip-range'
  const bad = ranges.findIndex((range) => parseRange(range) === undefined)
  if (bad >= 0) return `service-cluster-ip-range[${bad}] is not a valid cidr`
  if (ranges.length > 2) return `${flag} must not contain more than two entries`
  const [first, second] = ranges.map((range) => range.includes(':'))
  return ranges.length === 2 && first === second
    ? `${flag}[0] and ${flag}[1] must be of different IP family`
    : undefined
}

/**
 * Parses --etcd-servers into host names. Only HTTPS URLs with etcd's client port are kept, because
 * no others could connect.
 */
function parseEtcdServers(servers: string): string[] {
  return servers.split(',').flatMap((server) => {
    const [, host = '', port] = /^https:\/\/([^:/]+):(\d+)\/?$/.exec(server) ?? []
    return Number(port) === etcdPort ? [host] : []
  })
}
