// Which fields of v1.36's pod spec Kubarium simulates. Every field is in exactly one of three lists.

import { isPrivateImage } from '../../images/private-image'
import { optionNames } from '../../machinery/not-simulated'

/** Fields that are stored and validated, but lack their effect for the same reason. */
export interface UnsimulatedFields {
  /** Paths without list indexes. In a pod spec, `containers` stands for all three lists. */
  readonly paths: readonly string[]
  /** What is missing, or what happens instead. */
  readonly sentence: string
  /** Matches the values that lack their effect. Undefined for all but empty and false ones. */
  readonly values?: RegExp
  /** Whether the fields do have their effect, given the manifest in which they are set. */
  isSimulatedIn?(manifest: unknown): boolean
}

/** The volume types that both pods and PersistentVolumes have, at `prefix`. */
export const unsimulatedVolumes = (prefix: string): UnsimulatedFields => ({
  paths: optionNames(`awsElasticBlockStore azureDisk azureFile cephfs cinder fc flexVolume flocker
    gcePersistentDisk glusterfs iscsi photonPersistentDisk portworxVolume quobyte rbd scaleIO
    storageos vsphereVolume`).map((type) => `${prefix}.${type}`),
  sentence: "A pod that mounts such a volume won't start.",
})

function hasPrivateImage(value: unknown): boolean {
  return Object.entries(typeof value === 'object' ? (value ?? {}) : {}).some(([name, child]) =>
    name === 'image' && typeof child === 'string' ? isPrivateImage(child) : hasPrivateImage(child),
  )
}

/** The field of both pods and ServiceAccounts. */
export const pullSecrets: UnsimulatedFields = {
  paths: ['imagePullSecrets'],
  sentence: 'Only the image kubarium/private needs a login here.',
  isSimulatedIn: hasPrivateImage,
}

const row = (paths: string, sentence: string, values?: RegExp): UnsimulatedFields => ({
  paths: optionNames(paths),
  sentence,
  values,
})
const security = (field: string) => `securityContext.${field} containers.securityContext.${field}`

const unsimulated = [
  row('hostIPC', 'The pod keeps its own /dev/shm.'),
  pullSecrets,
  row('schedulingGroup', 'Every pod is scheduled on its own.'),
  row(security('seLinuxOptions'), 'The nodes have no SELinux.'),
  row(security('seccompProfile.localhostProfile'), "The profile must exist, but isn't enforced."),
  row(security('appArmorProfile.localhostProfile'), 'No profile can be loaded on a node.'),
  row('containers.securityContext.procMount', 'Unmasked shows no more of /proc.', /Unmasked/),
  row(
    'containers.securityContext.capabilities.add',
    'SYS_NICE, SYS_RESOURCE and SYS_TIME show in /proc, but allow nothing more.',
    /SYS_(NICE|RESOURCE|TIME)/i,
  ),
  row(
    'containers.securityContext.capabilities.drop',
    'Programs here work the same without FOWNER, KILL, NET_RAW and SYS_CHROOT.',
    /FOWNER|KILL|NET_RAW|SYS_CHROOT/i,
  ),
  row('containers.volumeMounts.mountPropagation', "Later mounts don't propagate.", /^(?!None)/),
  row('containers.volumeMounts.recursiveReadOnly', 'Submounts stay writable.', /^(?!Disabled)/),
  unsimulatedVolumes('volumes'),
  row('volumes.csi volumes.gitRepo', "No driver here supports it, so the pod won't start."),
  row('volumes.emptyDir.medium', 'The nodes have no huge pages.', /^HugePages/),
  row(
    'volumes.projected.sources.clusterTrustBundle volumes.projected.sources.podCertificate',
    "This source doesn't create files.",
  ),
  row(
    'volumes.ephemeral.volumeClaimTemplate.spec.volumeAttributesClassName',
    'All disks have the same attributes.',
  ),
]

/** The first two lists have the fields of each struct. `Container` includes ephemeral containers. */
export const podFieldSupport = {
  simulated: `
    Affinity: nodeAffinity podAffinity podAntiAffinity
    AppArmorProfile: type
    ConfigMapEnvSource: name optional
    ConfigMapKeySelector: name key optional
    ConfigMapProjection: name items optional
    ConfigMapVolumeSource: name items defaultMode optional
    Container: name image command args workingDir ports envFrom env resources resizePolicy
      restartPolicy restartPolicyRules volumeMounts volumeDevices livenessProbe readinessProbe
      startupProbe lifecycle terminationMessagePath terminationMessagePolicy imagePullPolicy
      securityContext stdin stdinOnce tty targetContainerName
    ContainerPort: name hostPort containerPort protocol hostIP
    ContainerResizePolicy: resourceName restartPolicy
    ContainerRestartRule: action exitCodes
    ContainerRestartRuleOnExitCodes: operator values
    DownwardAPIProjection: items
    DownwardAPIVolumeFile: path fieldRef resourceFieldRef mode
    DownwardAPIVolumeSource: items defaultMode
    EmptyDirVolumeSource: sizeLimit
    EnvFromSource: prefix configMapRef secretRef
    EnvVar: name value valueFrom
    EnvVarSource: fieldRef resourceFieldRef configMapKeyRef secretKeyRef fileKeyRef
    EphemeralVolumeSource: volumeClaimTemplate
    ExecAction: command
    FileKeySelector: volumeName path key optional
    GRPCAction: port service
    HTTPGetAction: path port host scheme httpHeaders
    HTTPHeader: name value
    HostAlias: ip hostnames
    HostPathVolumeSource: path type
    ImageVolumeSource: reference pullPolicy
    KeyToPath: key path mode
    LabelSelector: matchLabels matchExpressions
    LabelSelectorRequirement: key operator values
    Lifecycle: postStart preStop stopSignal
    LifecycleHandler: exec httpGet tcpSocket sleep
    NFSVolumeSource: server path readOnly
    NodeAffinity: requiredDuringSchedulingIgnoredDuringExecution
      preferredDuringSchedulingIgnoredDuringExecution
    NodeSelector: nodeSelectorTerms
    NodeSelectorRequirement: key operator values
    NodeSelectorTerm: matchExpressions matchFields
    ObjectFieldSelector: fieldPath
    PersistentVolumeClaimSpec: accessModes selector resources volumeName storageClassName volumeMode
      dataSource dataSourceRef
    PersistentVolumeClaimTemplate: metadata spec
    PersistentVolumeClaimVolumeSource: claimName readOnly
    PodAffinity: requiredDuringSchedulingIgnoredDuringExecution
      preferredDuringSchedulingIgnoredDuringExecution
    PodAffinityTerm: labelSelector namespaces topologyKey namespaceSelector matchLabelKeys
      mismatchLabelKeys
    PodAntiAffinity: requiredDuringSchedulingIgnoredDuringExecution
      preferredDuringSchedulingIgnoredDuringExecution
    PodDNSConfig: nameservers searches options
    PodDNSConfigOption: name value
    PodOS: name
    PodReadinessGate: conditionType
    PodResourceClaim: name resourceClaimName resourceClaimTemplateName
    PodSchedulingGate: name
    PodSecurityContext: runAsUser runAsGroup runAsNonRoot supplementalGroups
      supplementalGroupsPolicy fsGroup sysctls fsGroupChangePolicy seccompProfile appArmorProfile
    PodSpec: volumes initContainers containers ephemeralContainers restartPolicy
      terminationGracePeriodSeconds activeDeadlineSeconds dnsPolicy nodeSelector serviceAccountName
      serviceAccount automountServiceAccountToken nodeName hostNetwork hostPID shareProcessNamespace
      securityContext hostname subdomain affinity schedulerName tolerations hostAliases
      priorityClassName priority dnsConfig readinessGates runtimeClassName enableServiceLinks
      preemptionPolicy overhead topologySpreadConstraints setHostnameAsFQDN os hostUsers
      schedulingGates resourceClaims resources hostnameOverride
    PreferredSchedulingTerm: weight preference
    Probe: exec httpGet tcpSocket grpc initialDelaySeconds timeoutSeconds periodSeconds
      successThreshold failureThreshold terminationGracePeriodSeconds
    ProjectedVolumeSource: sources defaultMode
    ResourceClaim: name request
    ResourceFieldSelector: containerName resource divisor
    ResourceRequirements: limits requests claims
    SeccompProfile: type
    SecretEnvSource: name optional
    SecretKeySelector: name key optional
    SecretProjection: name items optional
    SecretVolumeSource: secretName items defaultMode optional
    SecurityContext: capabilities privileged runAsUser runAsGroup runAsNonRoot
      readOnlyRootFilesystem allowPrivilegeEscalation seccompProfile appArmorProfile
    ServiceAccountTokenProjection: audience expirationSeconds path
    SleepAction: seconds
    Sysctl: name value
    TCPSocketAction: port host
    Toleration: key operator value effect tolerationSeconds
    TopologySpreadConstraint: maxSkew topologyKey whenUnsatisfiable labelSelector minDomains
      nodeAffinityPolicy nodeTaintsPolicy matchLabelKeys
    TypedLocalObjectReference: apiGroup kind name
    TypedObjectReference: apiGroup kind name namespace
    Volume: name hostPath emptyDir secret nfs persistentVolumeClaim downwardAPI configMap projected
      ephemeral image
    VolumeDevice: name devicePath
    VolumeMount: name readOnly mountPath subPath subPathExpr
    VolumeProjection: secret downwardAPI configMap serviceAccountToken
    VolumeResourceRequirements: limits requests
    WeightedPodAffinityTerm: weight podAffinityTerm
  `,
  redundant: `
    ObjectFieldSelector: apiVersion
    PodSecurityContext: seLinuxChangePolicy windowsOptions
    SecurityContext: windowsOptions
  `,
  unsimulated,
}
