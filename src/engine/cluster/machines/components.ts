// Creates the control plane's components from the command-line flags in their manifests.

import { celModule } from '../../api/cel/cel-module'
import { isBuiltIn } from '../../api/kinds/admission/all-plugins'
import { parseRange } from '../../api/networking/address-range'
import { loadCertificates, type PkiFileReader } from '../../api/pki/files'
import { healthPorts } from '../../client/healthz'
import type { RequestLog } from '../../control-plane/apiserver/request-log'
import type { ApiServerOptions } from '../../control-plane/apiserver/server'
import { kubeControllerManager } from '../../control-plane/controllers/controller-manager'
import { type ClusterSpec, serviceNetworksOf } from '../../lab/spec/spec'
import { LazyModule } from '../../sim/lazy-module'
import { seconds } from '../../sim/time'
import { apiServerOf, masterIp } from '../addresses'
import { apiServerWithHttp } from '../api-server-http'
import { switchedPlugins, validateAdmissionFlags } from '../control-plane/admission-flags'
import { parseAuthorizationModes } from '../control-plane/authorization-flags'
import { type ComponentFactory, withModule } from '../control-plane/command'
import {
  controllerSettings,
  disabledCloudControllers,
  validateCloudControllers,
  validateControllers,
  validateElection,
} from '../control-plane/controller-flags'
import {
  type ClientConfig,
  loadAuthenticationOptions,
  loadClientConfig,
  loadControllerKeys,
  loadFrontProxy,
  loadInClusterConfig,
} from '../control-plane/credentials'
import { parseEncryptionConfiguration } from '../control-plane/encryption-configuration'
import { loadEtcdClient } from '../control-plane/etcd-client-flags'
import { etcdComponent, etcdUnit } from '../control-plane/etcd-component'
import type { ComponentFlags } from '../control-plane/flags'
import type { MasterComponent } from '../control-plane/images'
import { schedulerComponent } from '../control-plane/scheduler-component'
import { withHealth } from '../control-plane/secure-serving'
import { commandFailed } from '../control-plane/startup-failure'
import type { Extras } from '../extras'
import type { WriteRecorder } from '../write-recorder'
import { minikubeGaps } from './minikube-gaps'

const defaultNodePortRange = '30000-32767'
const defaultSecurePort = 6443
const cloudManagerPort = 10_258

const apiServerFiles = new LazyModule(
  () => import('../control-plane/apiserver-files/configured-apiserver'),
)
const apiServerFileFlags = ['audit-policy-file', 'audit-log-path', 'admission-control-config-file']

export interface ControlPlaneOptions {
  readonly spec: ClusterSpec
  readonly writes: WriteRecorder
  readonly requestLog: RequestLog
  readonly extras: () => Extras
  /**
   * The maximum number of pods that the API servers allow in the cluster. Undefined selects the API
   * server's default limit.
   */
  readonly podsMax?: number | undefined
  /** Whether `minikube start` has asked for a network plugin that enforces NetworkPolicies. */
  readonly hasPolicyPlugin: () => boolean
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
  const machineIp = masterIp(spec, master)
  const etcd = spec.hosted ? () => etcdUnit(options) : etcdComponent(options)
  return {
    ...(spec.etcdMachines > 0 ? {} : { etcd }),
    'kube-apiserver': apiserver(options, master, gitVersion),
    'kube-controller-manager': withKubeconfig(
      'controller-manager.conf',
      { spec, machineIp },
      controllerManager(options),
    ),
    'kube-scheduler': schedulerComponent({ spec, machineIp }),
    ...(spec.provider === 'cloud'
      ? {
          'cloud-controller-manager': withKubeconfig(
            'cloud-controller-manager.conf',
            { spec, machineIp },
            cloudManager(spec),
          ),
        }
      : {}),
  }
}

/** The factory of a component that is a client of the API server. */
type ClientFactory = (
  flags: ComponentFlags,
  config: ClientConfig,
  open: PkiFileReader,
) => ReturnType<ComponentFactory>

/** Loads the kubeconfig that `--kubeconfig` names, or on a hosted master `file`, for a component. */
function withKubeconfig(
  file: string,
  { spec, machineIp }: { spec: ClusterSpec; machineIp: string },
  factory: ClientFactory,
): ComponentFactory {
  return (flags, _read, open) => {
    const path = spec.hosted ? `/etc/kubernetes/${file}` : flags.text('kubeconfig')
    const config = path
      ? loadClientConfig(path, open, machineIp)
      : loadInClusterConfig(apiServerOf(spec), open)
    return typeof config === 'string' ? commandFailed(config) : factory(flags, config, open)
  }
}

function controllerManager({ spec }: ControlPlaneOptions): ClientFactory {
  return (flags, config, open) => {
    const keys = validateControllers(flags) ?? loadControllerKeys(flags, open)
    if (typeof keys === 'string') return commandFailed(keys)
    const electionError = validateElection(flags)
    if (electionError) return { output: `panic: ${electionError}`, exitCode: 2 }
    const settings = { ...controllerSettings(flags, spec), ...keys }
    return withHealth(
      flags,
      healthPorts['controller-manager'],
      kubeControllerManager({
        ...config,
        settings,
        cel: () => celModule.require().cel,
      }),
    )
  }
}

const cloudManagerModule = new LazyModule(
  () => import('../../add-ons/cloud/manager/cloud-controller-manager'),
)

const cloudManager =
  (spec: ClusterSpec): ClientFactory =>
  (flags, config) => {
    const error = validateCloudControllers(flags)
    if (error !== undefined) return commandFailed(error)
    const isDisabled = disabledCloudControllers(flags, spec)
    // The flags have to be read now, or they count as not simulated.
    const program = withHealth(flags, cloudManagerPort, (env) =>
      cloudManagerModule.require().cloudControllerManager({ ...config, isDisabled })(env),
    )
    return withModule(cloudManagerModule, () => program)
  }

function apiserver(
  { spec, podsMax, extras, requestLog, hasPolicyPlugin }: ControlPlaneOptions,
  master: number,
  gitVersion?: string,
): ComponentFactory {
  return (flags, read, open, hostPathOf) => {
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
    if (typeof authorizationModes === 'string' || 'notice' in authorizationModes)
      return commandFailed(authorizationModes)
    const authentication = loadAuthenticationOptions(flags, open)
    if (typeof authentication === 'string') return commandFailed(authentication)
    const etcdClient = loadEtcdClient(flags, open)
    if ('exitCode' in etcdClient) return etcdClient
    const path = flags.text('encryption-provider-config')
    const encryption = path ? parseEncryptionConfiguration(path, read(path)) : undefined
    if (typeof encryption === 'string' || (encryption && 'notice' in encryption))
      return commandFailed(encryption)
    const options: ApiServerOptions = {
      encryption,
      ...etcdClient,
      serviceCidr,
      nodePortRange: { first, last },
      advertiseAddress: flags.text('advertise-address') ?? masterIp(spec, master),
      // Anonymous requests are off if every request would be allowed.
      authentication: authorizationModes.includes('AlwaysAllow')
        ? { ...authentication, allowsAnonymous: false }
        : authentication,
      port,
      ...(gitVersion ? { gitVersion } : {}),
      kubeletCertificate: loadCertificates(open(flags.text('kubelet-client-certificate') ?? ''))[0],
      frontProxy: loadFrontProxy(flags, open),
      plugins: switchedPlugins(flags),
      authorizationModes,
      podsMax,
      creationGap: spec.installer === 'minikube' ? minikubeGaps(hasPolicyPlugin) : undefined,
      requestLog,
      loadAggregator: () => extras().Aggregator,
      customResources: () => extras().customResources,
      cel: () => celModule.require().cel,
      eventTtlSeconds: (flags.duration('event-ttl') ?? seconds(3_600)) / seconds(1),
    }
    const address = flags.text('bind-address') ?? '0.0.0.0'
    const hasFiles = apiServerFileFlags.some((name) => flags.text(name))
    if (!hasFiles && options.plugins?.on.every(isBuiltIn))
      return apiServerWithHttp(address, options)
    return withModule(apiServerFiles, ({ configuredApiServer }) =>
      configuredApiServer(address, options, { flags, open, hostPathOf }),
    )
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
