// Builds a `ClusterConfiguration` from `--config`, flags and defaults:
// `LoadOrDefaultInitConfiguration` in cmd/kubeadm/app/util/config.

import { majorMinor } from '../../../api/machinery/releases'
import { applyMergePatch } from '../../../api/patch/merge-patch'
import type { Task } from '../../../sim/task'
import { textOf, toByteArray } from '../../../std/bytes'
import { decodeText } from '../../../std/decode-text'
import { parseYaml, parseYamlDocuments, toYaml } from '../../../std/yaml-text'
import type { UserFiles } from '../../../userland/files/file-system'
import { reportUnsimulated } from '../../../userland/shell/options'
import { readPath } from '../../../userland/shell/streams'
import { CliFailure, unwrapFile } from '../../cobra/failure'
import { type KubeadmCall, kubeadmVersion, listFlag } from './call'
import {
  type ClusterConfiguration,
  type ConfigSection,
  defaultServiceSubnet,
  parseClusterConfiguration,
} from './cluster-configuration'
import { readCertificate } from './pki'

export const kubeadmApiVersion = 'kubeadm.k8s.io/v1beta4'

/** The field of the `ClusterConfiguration` that each flag sets. */
const flagFields = {
  'apiserver-cert-extra-sans': 'apiServer.certSANs',
  'cert-dir': 'certificatesDir',
  'control-plane-endpoint': 'controlPlaneEndpoint',
  'image-repository': 'imageRepository',
  'kubernetes-version': 'kubernetesVersion',
  'pod-network-cidr': 'networking.podSubnet',
  'service-cidr': 'networking.serviceSubnet',
  'service-dns-domain': 'networking.dnsDomain',
}

/** Applies merge patches to one of kubeadm's own YAML documents, and skips undefined ones. */
export function patchYaml(text: string, patches: readonly unknown[]): string {
  const parsed = parseYaml(text)
  return toYaml(patches.filter(Boolean).reduce(applyMergePatch, parsed.ok ? parsed.value : {}))
}

/** Reads `--config`, which works only once for a pipe. Empty without that flag. */
export function* readDocuments(files: UserFiles, path?: string): Task<KubeadmCall['documents']> {
  if (path === undefined) return new Map()
  const bytes = unwrapFile(yield* readPath(files, path), `open ${path}`)
  const decoded = decodeText(toByteArray(bytes))
  const parsed = parseYamlDocuments('text' in decoded ? decoded.text : textOf(bytes))
  if (!parsed.ok) throw new CliFailure(`unable to read config from "${path}": ${parsed.error}`)
  const documents = parsed.value.filter(Boolean) as readonly NonNullable<ConfigSection>[]
  return new Map(documents.map((document) => [String(document.kind ?? ''), document]))
}

/** kubeadm's defaults, as a patch of the installed cluster's configuration. */
export const clusterDefaults = {
  controlPlaneEndpoint: null,
  etcd: { external: null, local: { dataDir: '/var/lib/etcd' } },
  networking: { podSubnet: null, serviceSubnet: defaultServiceSubnet },
}

/**
 * Returns the configuration that the user gave. The user never chose the addresses of the cluster
 * that the run started with, so they are the defaults while the machine has that cluster's CA.
 */
export function* localConfiguration(call: KubeadmCall): Task<ClusterConfiguration> {
  const { flags, host } = call
  const isInstalled = readCertificate(call, 'pki/ca')?.pem === host.installed.ca
  const document = call.documents.get('ClusterConfiguration')
  const fromFlags = Object.entries(flagFields).map(([flag, path]) => {
    const value = path.endsWith('SANs') ? listFlag(call, flag) : flags.get(flag)
    const nest = (inner: unknown, field: string) => ({ [field]: inner })
    return flags.has(flag) && path.split('.').reduceRight<unknown>(nest, value)
  })
  const version = String(flags.get('kubernetes-version') || document?.kubernetesVersion || 'stable')
  const isLabel = ['stable', 'latest'].some((label) =>
    [label, `${label}-1`, `${label}-${majorMinor}`].includes(version),
  )
  const text = patchYaml(host.installed.cluster, [
    !isInstalled && clusterDefaults,
    (document?.etcd as ConfigSection)?.external && { etcd: null },
    document,
    ...fromFlags,
    { kubernetesVersion: isLabel ? kubeadmVersion(call) : version.replace(/^(?=\d)/, 'v') },
    { apiVersion: kubeadmApiVersion },
  ])
  const configuration = parseClusterConfiguration(text)
  yield* reportUnsimulated(call.process, configuration.unsimulated, 'field')
  return configuration
}
