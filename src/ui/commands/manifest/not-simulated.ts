/** A field that Kubarium stores, shows and validates as Kubernetes does, but does not act on. */
export interface UnsimulatedField {
  readonly kinds: readonly string[]
  /** The field's path from the object's root. `name[]` stands for every item of a list. */
  readonly path: string
  /**
   * Returns true for those values of the field that Kubarium ignores. Undefined if it ignores every
   * value.
   */
  readonly when?: (value: unknown) => boolean
  /** Set if the field does have an effect in a cluster with a cloud provider. */
  readonly isForProvider?: true
  /**
   * The message for the user about the unsimulated field: what is missing, or what happens instead.
   */
  readonly sentence: string
}

type Rows = readonly (readonly [path: string, sentence: string, when?: UnsimulatedField['when']])[]

const NOT_ENFORCED = "This isn't enforced here."
const OWN_PROCESSES = 'Containers only see their own processes.'
const NO_VOLUME_TYPE = "This volume type isn't simulated, so a pod that mounts it won't start."
const NO_BLOCK = "Raw block volumes aren't simulated, so a pod that uses one won't start."
const NO_DEVICES = "Devices aren't simulated."

const securityContextRows = (fields: string): Rows =>
  fields.split(' ').map((field) => [`securityContext.${field}`, NOT_ENFORCED] as const)

const confinement = 'appArmorProfile seccompProfile seLinuxOptions windowsOptions'
const containerSecurity = securityContextRows(`${confinement} procMount`)
const podSecurity = securityContextRows(`${confinement} seLinuxChangePolicy`)

const container: Rows = [
  ...containerSecurity,
  ['volumeDevices', NO_BLOCK],
  [
    'volumeMounts[].mountPropagation',
    "Later mounts don't propagate between the node and a container.",
  ],
  ['volumeMounts[].recursiveReadOnly', 'Submounts are never read-only.'],
  ['resources.claims', NO_DEVICES],
]

const unsimulatedVolumeTypes = [
  'gitRepo',
  'iscsi',
  'fc',
  'awsElasticBlockStore',
  'azureDisk',
  'azureFile',
  'cephfs',
  'cinder',
  'flexVolume',
  'gcePersistentDisk',
  'glusterfs',
  'rbd',
  'vsphereVolume',
  'portworxVolume',
  'scaleIO',
  'flocker',
  'photonPersistentDisk',
  'quobyte',
  'storageos',
]

const volume: Rows = [
  ...unsimulatedVolumeTypes.map((name) => [name, NO_VOLUME_TYPE] as const),
  ['csi', "No driver here supports inline volumes, so the pod won't start."],
  ...['clusterTrustBundle', 'podCertificate'].map(
    (name) => [`projected.sources[].${name}`, "This source doesn't create files."] as const,
  ),
]

const pod: Rows = [
  ...podSecurity,
  ['hostPID', OWN_PROCESSES],
  ['hostIPC', "Programs here don't share memory."],
  ['hostUsers', "User namespaces aren't simulated."],
  ['imagePullSecrets', "Registries here don't need a password."],
  ['schedulingGroup', 'Every pod is scheduled on its own.'],
  ['resourceClaims', NO_DEVICES],
  ...volume.map(([path, sentence]) => [`volumes[].${path}`, sentence] as const),
  ...['containers[]', 'initContainers[]'].flatMap((list) => [
    ...container.map(([path, sentence]) => [`${list}.${path}`, sentence] as const),
  ]),
]

const loadBalancerService: Rows = [
  [
    'type',
    "There's no provider, so the Service gets no external address. Its node port works.",
    (value) => value === 'LoadBalancer',
  ],
  ['loadBalancerIP', "There's no provider to assign it."],
]

const POD_SPECS: { readonly [kind: string]: string } = {
  Pod: 'spec',
  ReplicationController: 'spec.template.spec',
  ReplicaSet: 'spec.template.spec',
  Deployment: 'spec.template.spec',
  StatefulSet: 'spec.template.spec',
  DaemonSet: 'spec.template.spec',
  Job: 'spec.template.spec',
  CronJob: 'spec.jobTemplate.spec.template.spec',
}

/** The kinds that are stored but that no component acts on, each with its explanation. */
const inertKinds: { readonly [kind: string]: string } = {
  VolumeAttributesClass: "The CSI driver can't modify volumes.",
  DeviceClass: NO_DEVICES,
  ResourceClaim: NO_DEVICES,
  ResourceClaimTemplate: NO_DEVICES,
  ResourceSlice: NO_DEVICES,
  FlowSchema: "Requests aren't limited by it.",
  PriorityLevelConfiguration: "Requests aren't limited by it.",
}

function rowsOf(kinds: readonly string[], prefix: string, rows: Rows): readonly UnsimulatedField[] {
  return rows.map(([path, sentence, when]) => ({
    kinds,
    path: `${prefix}.${path}`,
    sentence,
    ...(when ? { when } : {}),
  }))
}

/**
 * Every field that Kubarium stores but does not act on. A test checks the list against the engine's
 * source.
 */
export const notSimulated: readonly UnsimulatedField[] = [
  ...Object.entries(POD_SPECS).flatMap(([kind, prefix]) => rowsOf([kind], prefix, pod)),
  ...rowsOf(['Service'], 'spec', loadBalancerService).map(
    (row) => ({ ...row, isForProvider: true }) as const,
  ),
  ...rowsOf(
    ['PersistentVolume'],
    'spec',
    unsimulatedVolumeTypes
      .filter((name) => name !== 'gitRepo')
      .map((name) => [name, NO_VOLUME_TYPE]),
  ),
  ...rowsOf(['PersistentVolume', 'PersistentVolumeClaim'], 'spec', [
    ['volumeMode', NO_BLOCK, (value) => value === 'Block'],
  ]),
  {
    kinds: ['ServiceAccount'],
    path: 'imagePullSecrets',
    sentence: "Registries here don't need a password.",
  },
  ...Object.entries(inertKinds).map(([kind, sentence]) => ({
    kinds: [kind],
    path: 'kind',
    sentence,
  })),
]
