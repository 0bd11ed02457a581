// The parts that each picture draws. A close-up has a table with an entry for each of its parts.

export type PodPart =
  | 'image'
  | 'command'
  | 'startupProbe'
  | 'livenessProbe'
  | 'readinessProbe'
  | 'lifecycle'
  | 'restartPolicy'
  | 'initContainers'
  | 'limits'
  | 'volume'

export type ControllerPart =
  | 'replicas'
  | 'strategy'
  | 'updateStrategy'
  | 'completions'
  | 'parallelism'
  | 'backoffLimit'
  | 'schedule'
  | 'suspend'
  | 'concurrencyPolicy'
  | 'successfulJobsHistoryLimit'
  | 'failedJobsHistoryLimit'
  | 'minReplicas'
  | 'maxReplicas'
  | 'metrics'
  | 'minAvailable'
  | 'maxUnavailable'

export type SchedulerPart =
  | 'requests'
  | 'nodeSelector'
  | 'affinity'
  | 'tolerations'
  | 'topologySpreadConstraints'
  | 'priorityClassName'

export type ServicePart =
  | 'type'
  | 'clusterIP'
  | 'externalName'
  | 'ports'
  | 'port'
  | 'targetPort'
  | 'nodePort'
  | 'containerPort'

export type ConfigurationPart = 'env' | 'envFrom' | 'volume' | 'data' | 'immutable'

export type ClaimPart =
  | 'volume'
  | 'volumeClaimTemplates'
  | 'persistentVolumeClaimRetentionPolicy'
  | 'resources'
  | 'accessModes'
  | 'storageClassName'
  | 'volumeName'
  | 'capacity'
  | 'persistentVolumeReclaimPolicy'

/** `from` and `to` are the `podSelector` of a peer in a NetworkPolicy's rule. */
export type LabelsPart = 'labels' | 'selector' | 'from' | 'to'

export type WiresPart = 'rules' | 'paths' | 'defaultBackend' | 'ingress' | 'egress' | 'policyTypes'

/** The parts of each kind of close-up. `never` if no field leads to it. */
export interface CloseUpParts {
  readonly pod: PodPart
  readonly 'api-server': never
  readonly etcd: never
  readonly controller: ControllerPart
  readonly scheduler: SchedulerPart
  readonly service: ServicePart
  readonly cloud: never
  readonly configuration: ConfigurationPart
  readonly claim: ClaimPart
  readonly labels: LabelsPart
}

/** The part of a picture that a line of a manifest controls. `explain/references/field-pictures.ts` has them all. */
export interface PicturePart<Part extends string = string> {
  /** Usually the field's own name, such as `targetPort`. */
  readonly part: Part
  /** Undefined unless the field is a container's. */
  readonly container?: string
  /** The name, key, port or index of an item of the field. Undefined for the whole field. */
  readonly item?: string
  /** Tells a container's mounts of one volume apart. It has no slash at its end. */
  readonly mountPath?: string
}
