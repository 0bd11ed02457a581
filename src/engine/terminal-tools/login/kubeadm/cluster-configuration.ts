// kubeadm's `ClusterConfiguration`, from its ConfigMap:
// `FetchInitConfigurationFromCluster` in cmd/kubeadm/app/util/config.

import type { ConfigMap } from '../../../api/generated/core-v1'
import { optionNames } from '../../../api/machinery/not-simulated'
import { CONFIGMAPS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { Task } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import { parseGoDuration } from '../../../std/go-duration'
import { parseYaml } from '../../../std/yaml-text'
import { reportUnsimulated } from '../../../userland/shell/options'
import { CliFailure } from '../../cobra/failure'
import { type ClusterSettings, type KubeadmCall, request, unwrapResponse } from './call'
import { type HostPathMount, withVolumes } from './extra-volumes'

/** A flag of a component, without the leading dashes. */
export interface Argument {
  readonly name: string
  readonly value: string
}

/** The fields of a `ClusterConfiguration` that have an effect here. */
export interface ClusterConfiguration {
  readonly text: string
  readonly clusterName: string
  readonly kubernetesVersion: string
  /** How long a new certificate is valid. Undefined for kubeadm's default, a year. */
  readonly certificateValidity: Micros | undefined
  /** The further names in the API server's certificate. */
  readonly certSANs: readonly string[]
  /** The API servers' shared `host:port`. Undefined if the configuration has none. */
  readonly controlPlaneEndpoint: string | undefined
  /** Empty if nodes get no pod CIDRs. */
  readonly podSubnet: string
  readonly serviceSubnet: string
  readonly hasExternalEtcd: boolean
  readonly extraArgs: { readonly [component: string]: readonly Argument[] }
  readonly extraVolumes: { readonly [component: string]: readonly HostPathMount[] }
  /** The paths of the fields that are set, but have no effect. */
  readonly unsimulated: readonly string[]
}

export type ConfigSection = { readonly [field: string]: unknown } | null | undefined

export const defaultServiceSubnet = '10.96.0.0/12'
export const kubeadmConfig = { namespace: 'kube-system', name: 'kubeadm-config' } as const

export function listIn(section: unknown, field: string): readonly unknown[] {
  const value = (section as ConfigSection)?.[field] ?? []
  if (Array.isArray(value)) return value
  throw new CliFailure(`json: cannot unmarshal ${typeof value} into the list ${field}`)
}

export const argumentsIn = (section: unknown, field = 'extraArgs'): readonly Argument[] =>
  listIn(section, field).map((item) => ({
    name: String((item as ConfigSection)?.name ?? ''),
    value: String((item as ConfigSection)?.value ?? ''),
  }))

const volumesIn = (section: unknown) =>
  listIn(section, 'extraVolumes').filter(Boolean) as HostPathMount[]

/** The fields that are simulated or that only describe the cluster, and the defaults of others. */
const silentFields = optionNames(`apiVersion kind kubernetesVersion certificateValidityPeriod
  controlPlaneEndpoint apiServer.certSANs apiServer.extraArgs controllerManager.extraArgs
  scheduler.extraArgs etcd.local.extraArgs etcd.external networking.podSubnet
  networking.serviceSubnet networking.dnsDomain=cluster.local etcd.local.dataDir=/var/lib/etcd
  caCertificateValidityPeriod=87600h0m0s certificatesDir=/etc/kubernetes/pki clusterName
  apiServer.extraVolumes controllerManager.extraVolumes scheduler.extraVolumes
  encryptionAlgorithm=RSA-2048 imageRepository=registry.k8s.io`)

/** Returns the paths of a document's fields that `silent` lists neither as `path` nor as `path=value`. */
export function unsimulatedFields(
  value: unknown,
  silent: readonly string[],
  path = '',
): readonly string[] {
  if (value === null || silent.includes(path)) return []
  if (typeof value !== 'object' || Array.isArray(value)) {
    return silent.includes(`${path}=${value}`) ? [] : [path]
  }
  return Object.entries(value).flatMap(([name, field]) =>
    unsimulatedFields(field, silent, path ? `${path}.${name}` : name),
  )
}

export function parseClusterConfiguration(text: string): ClusterConfiguration {
  const parsed = parseYaml(text)
  if (!parsed.ok) {
    throw new CliFailure(`failed to decode cluster configuration data: ${parsed.error}`)
  }
  const fields = (parsed.value as ConfigSection) ?? {}
  const period = fields.certificateValidityPeriod
  const certificateValidity = period ? parseGoDuration(String(period)) : undefined
  if (typeof certificateValidity === 'string') throw new CliFailure(certificateValidity)
  const etcd = fields.etcd as ConfigSection
  const networking = fields.networking as ConfigSection
  return {
    text,
    clusterName: String(fields.clusterName || 'kubernetes'),
    unsimulated: unsimulatedFields(fields, silentFields),
    kubernetesVersion: String(fields.kubernetesVersion ?? ''),
    certificateValidity,
    certSANs: listIn(fields.apiServer, 'certSANs').map(String),
    controlPlaneEndpoint: fields.controlPlaneEndpoint
      ? `${fields.controlPlaneEndpoint}`.replace(/^[^:]*$/, '$&:6443')
      : undefined,
    podSubnet: String(networking?.podSubnet ?? ''),
    serviceSubnet: String(networking?.serviceSubnet || defaultServiceSubnet),
    hasExternalEtcd: Boolean(etcd?.external),
    extraVolumes: {
      'kube-apiserver': volumesIn(fields.apiServer),
      'kube-controller-manager': volumesIn(fields.controllerManager),
      'kube-scheduler': volumesIn(fields.scheduler),
    },
    extraArgs: {
      etcd: argumentsIn(etcd?.local),
      'kube-apiserver': argumentsIn(fields.apiServer),
      'kube-controller-manager': argumentsIn(fields.controllerManager),
      'kube-scheduler': argumentsIn(fields.scheduler),
    },
  }
}

/** Without a `controlPlaneEndpoint`, clients use this machine's address. */
export function settingsOf(
  { host }: KubeadmCall,
  configuration: ClusterConfiguration,
): ClusterSettings {
  const endpoint = configuration.controlPlaneEndpoint ?? `${host.machine.ip}:6443`
  return { ...configuration, endpoint }
}

export function* announceFetch({ process }: KubeadmCall, phase: string): Task<void> {
  yield* process.print(
    `[${phase}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...
[${phase}] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.
`,
  )
}

/** Reads the cluster's configuration, and retries while no API server responds. */
export function* fetchConfiguration(
  call: KubeadmCall,
  client: ApiClient,
  phase: string,
): Task<ClusterConfiguration> {
  yield* announceFetch(call, phase)
  const result = yield* request(call, () => client.get<ConfigMap>(CONFIGMAPS, kubeadmConfig))
  const context = 'unable to fetch the kubeadm-config ConfigMap: failed to get config map'
  const text = unwrapResponse(result, context).data?.ClusterConfiguration ?? ''
  const configuration = parseClusterConfiguration(text)
  yield* reportUnsimulated(call.process, configuration.unsimulated, 'field')
  return configuration
}

const flagLine = /^ {4}- --([^=\n]+)=?(.*)\n/gm

/** Returns the flags in the command of one of kubeadm's manifests. */
export const argumentsOf = (manifest: string): readonly Argument[] =>
  [...manifest.matchAll(flagLine)].map(([, name = '', value = '']) => ({ name, value }))

/** Overrides flags in one of kubeadm's manifests, and keeps all flags sorted by name. */
export function withArguments(manifest: string, overrides: readonly Argument[]): string {
  if (overrides.length === 0) return manifest
  const kept = argumentsOf(manifest).filter(({ name }) => !overrides.some((it) => it.name === name))
  const lines = [...kept, ...overrides]
    .toSorted((a, b) => Number(a.name > b.name) - Number(a.name < b.name))
    .map(({ name, value }) => `    - --${name}=${value}\n`)
  return manifest.replace(flagLine, '').replace(/^ {4}image: /m, (image) => lines.join('') + image)
}

/** Makes the probes follow the flags: `GetSchedulerProbeAddress` and `GetEtcdProbeEndpoint`. */
function withProbeAddress(component: string, manifest: string): string {
  const flag = /--(?:bind-address=|listen-metrics-urls=http:\/\/)([\d.]+)(?::(\d+))?/
  const [, host, port] = flag.exec(manifest) ?? []
  if (!host || component === 'kube-apiserver') return manifest
  const moved = manifest.replace(
    /^ +host: .*\n/gm,
    host === '0.0.0.0' ? '' : `        host: ${host}\n`,
  )
  return port ? moved.replace(/containerPort: \d+/, `containerPort: ${port}`) : moved
}

/** Returns the manifests that kubeadm writes on this machine for a configuration, by component. */
export function manifestsFor(
  call: KubeadmCall,
  configuration: ClusterConfiguration,
): ReadonlyMap<string, string> {
  const manifests = Object.entries(call.host.manifests(settingsOf(call, configuration)))
  return new Map(
    manifests.map(([name, text]) => {
      const named = text.replace(/(?<=--cluster-name=).*/, () => configuration.clusterName)
      const mounted = withVolumes(named, configuration.extraVolumes[name])
      return [
        name,
        withProbeAddress(name, withArguments(mounted, configuration.extraArgs[name] ?? [])),
      ]
    }),
  )
}
