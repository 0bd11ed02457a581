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
const NO_DISKS = "Disks aren't simulated. This volume is an empty directory."
const NO_DEVICES = "Devices aren't simulated."

const securityContextRows = (fields: string): Rows =>
  fields.split(' ').map((field) => [`securityContext.${field}`, NOT_ENFORCED] as const)

const confinement = 'appArmorProfile seccompProfile seLinuxOptions windowsOptions'
const containerSecurity = securityContextRows(`${confinement} procMount`)
const podSecurity = securityContextRows(
  `${confinement} fsGroupChangePolicy seLinuxChangePolicy supplementalGroupsPolicy`,
)

const container: Rows = [
  ...containerSecurity,
  ['volumeDevices', NO_DISKS],
  ['volumeMounts[].mountPropagation', 'The node has no mounts of its own to propagate.'],
  ['volumeMounts[].recursiveReadOnly', 'Submounts are never read-only.'],
  ['env[].valueFrom.fileKeyRef', "Environment variables aren't read from files."],
  ['resources.limits.cpu', "Containers don't use CPU time, so they're never throttled."],
  ['resources.claims', NO_DEVICES],
]

const volume: Rows = [
  ...[
    'nfs',
    'csi',
    'ephemeral',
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
  ].map((name) => [name, NO_DISKS] as const),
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
  PersistentVolume: "It's never bound to a claim.",
  PersistentVolumeClaim:
    "It's never bound to a volume, so it stays Pending. So do pods that use it.",
  VolumeAttributesClass: "Disks aren't simulated.",
  CSIDriver: "Disks aren't simulated.",
  CSIStorageCapacity: "Disks aren't simulated.",
  StorageClass: "There's no provisioner to create volumes.",
  VolumeAttachment: "Disks aren't simulated.",
  DeviceClass: NO_DEVICES,
  ResourceClaim: NO_DEVICES,
  ResourceClaimTemplate: NO_DEVICES,
  ResourceSlice: NO_DEVICES,
  ServiceCIDR: 'Services keep getting addresses from the original range.',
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
  ...rowsOf(['StatefulSet'], 'spec', [
    ['volumeClaimTemplates', 'Claims are created but never bound, so the pods stay Pending.'],
  ]),
  ...rowsOf(['HorizontalPodAutoscaler'], 'spec', [
    ['metrics', "Load isn't measured. Only minReplicas and maxReplicas have an effect."],
    ['behavior', "Load isn't measured. Only minReplicas and maxReplicas have an effect."],
    [
      'targetCPUUtilizationPercentage',
      "Load isn't measured. Only minReplicas and maxReplicas have an effect.",
    ],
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
