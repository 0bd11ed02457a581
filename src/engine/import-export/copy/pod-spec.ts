// Removes from a pod's spec what only the real cluster's add-ons and machines can provide.
import type {
  Container,
  PersistentVolumeClaimSpec,
  PodSpec,
  TopologySpreadConstraint,
  Volume,
  VolumeProjection,
} from '../../api/generated/core-v1'
import { isSafeSysctl } from '../../api/workloads/sysctls'
import { omitUndefined } from '../../std/plain-object'
import { nonEmpty, without } from '../manifests/fields'

/** Receives the text of a note about the pod. */
type Report = (text: string) => void

export const simulatedVolumes = [
  'configMap',
  'downwardAPI',
  'emptyDir',
  'ephemeral',
  'hostPath',
  'persistentVolumeClaim',
  'projected',
  'secret',
]

/** Returns a spec that the simulator's scheduler and kubelets can run. */
export function fitPodSpec(spec: PodSpec, report: Report): PodSpec {
  const { schedulerName = 'default-scheduler', readinessGates, resourceClaims, os } = spec
  const hasOtherScheduler = schedulerName !== 'default-scheduler'
  if (hasOtherScheduler) report('The default scheduler replaces the scheduler of these workloads.')
  if (readinessGates?.length) {
    report('No controller sets the readiness gates of these workloads here, so they are removed.')
  }
  if (resourceClaims?.length) report('These workloads run without the devices that they claim.')
  if (os?.name === 'windows') report('These Windows workloads run on Linux here.')
  const fit = (container: Container) => fitContainer(container, report)
  return omitUndefined({
    ...spec,
    schedulerName: hasOtherScheduler ? 'default-scheduler' : spec.schedulerName,
    readinessGates: undefined,
    resourceClaims: undefined,
    os: os?.name === 'windows' ? undefined : os,
    securityContext: fitSecurityContext(spec.securityContext, report),
    topologySpreadConstraints: spec.topologySpreadConstraints?.map(withoutMergedKeys),
    volumes: spec.volumes?.map((volume) => fitVolume(volume, report)),
    initContainers: spec.initContainers?.map(fit),
    containers: spec.containers.map(fit),
  }) as unknown as PodSpec
}

/** The API server merges `matchLabelKeys` into a new pod's selector, and refuses to do so twice. */
function withoutMergedKeys(constraint: TopologySpreadConstraint): TopologySpreadConstraint {
  const { labelSelector, matchLabelKeys } = constraint
  if (!matchLabelKeys || !labelSelector?.matchExpressions) return constraint
  const own = labelSelector.matchExpressions.filter(({ key }) => !matchLabelKeys.includes(key))
  return { ...constraint, labelSelector: { ...labelSelector, matchExpressions: own } }
}

function fitContainer(container: Container, report: Report): Container {
  const { resources, env, securityContext, volumeMounts = [], volumeDevices = [] } = container
  if (volumeDevices.length > 0)
    report('The raw block volumes of these workloads are directories here.')
  const devices = volumeDevices.map(({ name, devicePath }) => ({ name, mountPath: devicePath }))
  return omitUndefined({
    ...container,
    resources: resources?.claims ? without(resources, (name) => name === 'claims') : resources,
    securityContext: fitSecurityContext(securityContext, report),
    volumeMounts: nonEmpty([...volumeMounts, ...devices]),
    volumeDevices: undefined,
    // The init container that writes the file is a stand-in.
    env: env?.map((variable) => {
      const ref = variable.valueFrom?.fileKeyRef
      if (ref) report('Variables that these workloads read from files are optional here.')
      return ref ? { ...variable, valueFrom: { fileKeyRef: { ...ref, optional: true } } } : variable
    }),
  }) as unknown as Container
}

type SecurityContext = Pick<
  NonNullable<PodSpec['securityContext']>,
  'seccompProfile' | 'appArmorProfile' | 'sysctls'
>

function fitSecurityContext(context: SecurityContext | undefined, report: Report): unknown {
  if (!context) return undefined
  const fitProfile = (profile: { readonly type: string } | undefined) => {
    if (profile?.type !== 'Localhost') return profile
    report("The runtime's default replaces the seccomp or AppArmor profiles of these workloads.")
    return { type: 'RuntimeDefault' }
  }
  const sysctls = context.sysctls?.filter(({ name = '' }) => isSafeSysctl(name))
  if (sysctls?.length !== context.sysctls?.length) {
    report('These workloads run without their unsafe sysctls, which no kubelet here allows.')
  }
  return omitUndefined({
    ...context,
    seccompProfile: fitProfile(context.seccompProfile),
    appArmorProfile: fitProfile(context.appArmorProfile),
    sysctls: nonEmpty(sysctls),
  })
}

function fitVolume(volume: Volume, report: Report): Volume {
  const { name, hostPath, ...sources } = volume
  if (hostPath?.type && hostPath.type !== 'DirectoryOrCreate') {
    report('The hostPath volumes of these workloads are created if a machine lacks them.')
    return { name, hostPath: { path: hostPath.path, type: '' } }
  }
  const claim = volume.ephemeral?.volumeClaimTemplate
  if (claim) return { name, ephemeral: { volumeClaimTemplate: withFilesystem(claim) } }
  if (volume.projected?.sources?.some(isIssued)) {
    report('These workloads run without their projected certificates and trust bundles.')
    const kept = volume.projected.sources.filter((source) => !isIssued(source))
    return { name, projected: { ...volume.projected, sources: kept } }
  }
  if (Object.keys(sources).every((type) => simulatedVolumes.includes(type))) return volume
  report('An emptyDir replaces each NFS, CSI, image or other external volume of these workloads.')
  return { name, emptyDir: {} }
}

const isIssued = (source: VolumeProjection): boolean =>
  'podCertificate' in source || 'clusterTrustBundle' in source

/** Returns a claim or a claim template that asks for a file system instead of a raw block device. */
export function withFilesystem<T extends { readonly spec?: PersistentVolumeClaimSpec }>(
  claim: T,
): T {
  if (claim.spec?.volumeMode !== 'Block') return claim
  return { ...claim, spec: { ...claim.spec, volumeMode: 'Filesystem' } }
}

export const allContainersOf = ({ initContainers = [], containers }: PodSpec): Container[] => [
  ...initContainers,
  ...containers,
]
