// A workload or a pod, with what the additions need to know of it.
import type { Deployment, StatefulSet } from '#engine/api/generated/apps-v1'
import type { Container, PodSpec } from '#engine/api/generated/core-v1'
import type { LabelSelector } from '#engine/api/generated/meta-v1'
import type { Labels } from '#engine/api/machinery/selectors'
import type { KubeObject } from '#engine/api/object'
import { templateOf } from '#engine/explain/references/pod-template'
import type { Caller } from '#engine/lab/calls/call'
import { isWithin } from '#engine/lab/calls/data-directory'
import { onlySleeps } from '#engine/lab/calls/stand-in-images'
import { findServer, type Product } from '#engine/lab/calls/store-products'
import { webServerOf } from '#engine/lab/calls/web-servers'
import type { PlanPath } from './addition'
import { firstFree } from './draft'

export interface FileWorkload {
  readonly object: KubeObject
  /** Its index in the file. Undefined if another file has it. */
  readonly index: number | undefined
  readonly kind: string
  readonly name: string
  readonly namespace: string
  /** The metadata of the pod template. */
  readonly metadata: Caller['metadata']
  readonly labels: Labels
  /** The labels that tell its pods from others. Empty if they have none. */
  readonly selector: Labels
  readonly spec: PodSpec
  readonly templatePath: PlanPath
  readonly specPath: PlanPath
  /** The main container: a database server, or else the first container with a port, or else the first container. */
  readonly main: Container
  readonly mainPath: PlanPath
  /** Undefined unless it is a database, a broker or a cache. */
  readonly store: Product | undefined
  /** The TCP port of `main`. Undefined if neither the manifest nor the image gives one. */
  readonly port: number | undefined
  /** Whether its pods are meant to finish. */
  readonly isBatch: boolean
}

/** Undefined for another kind, and for a workload without a container. */
export function workloadOf(object: KubeObject, index?: number): FileWorkload | undefined {
  const { spec, path = [], metadata = {} } = templateOf(object) ?? {}
  const [first] = spec?.containers ?? []
  if (!spec || !first) return undefined
  const { kind = '' } = object
  const server = findServer(spec.containers)
  const main = server?.container ?? spec.containers.find(declaredPort) ?? first
  const { labels = {} } = metadata as Caller['metadata']
  const { matchLabels = {} }: LabelSelector = (object as Deployment).spec?.selector ?? {}
  return {
    object,
    index,
    kind,
    name: object.metadata.name,
    namespace: object.metadata.namespace ?? 'default',
    metadata,
    labels,
    selector: Object.keys(matchLabels).length > 0 ? matchLabels : labels,
    spec,
    templatePath: path,
    specPath: [...path, 'spec'],
    main,
    mainPath: [...path, 'spec', 'containers', spec.containers.indexOf(main)],
    store: server?.product,
    port: declaredPort(main) ?? server?.product.port ?? webServerOf(main)?.web.port,
    isBatch: kind.endsWith('Job') || /Never|OnFailure/.test(spec.restartPolicy ?? ''),
  }
}

/** Returns the first TCP `containerPort`. Undefined if there is none, or if the container only sleeps. */
function declaredPort(container: Container): number | undefined {
  if (onlySleeps(container)) return undefined
  const { ports = [] } = container
  return ports.find(({ containerPort, protocol = 'TCP' }) => containerPort && protocol === 'TCP')
    ?.containerPort
}

/** Returns its pods' spec, with the volumes that a StatefulSet's claim templates become. */
export function withClaimTemplates({ object, spec }: FileWorkload): PodSpec {
  const claims = ((object as StatefulSet).spec?.volumeClaimTemplates ?? []).map(({ metadata }) => {
    const name = metadata?.name ?? ''
    return { name, persistentVolumeClaim: { claimName: name } }
  })
  return { ...spec, volumes: [...claims, ...(spec.volumes ?? [])] }
}

/** Returns a name for a new volume, and a path for it that the main container has free. */
export function freeMount(workload: FileWorkload, name: string, path: string) {
  const { volumes = [] } = withClaimTemplates(workload)
  const paths = (workload.main.volumeMounts ?? []).map((one) => one.mountPath.replace(/\/+$/, ''))
  return {
    name: firstFree(name, (free) => volumes.some((volume) => volume.name === free)),
    path: firstFree(path, (free) => paths.some((taken) => isWithin(taken, free))),
  }
}

export const hasReplicas = ({ kind }: FileWorkload): boolean =>
  /^(Deployment|StatefulSet|Replica)/.test(kind)
