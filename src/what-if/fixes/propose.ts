// Decides which changes are worth measuring, and what to say where none would be true for real programs.
import type { Deployment } from '../../api/generated/apps-v1'
import type { PodSpec } from '../../api/generated/core-v1'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import { dataDirectoryOf, isDataStore } from '../databases'
import type { Change, ChangeKind, Experiment, Outcome, Symptom, Workload } from '../report'
import { containerAt } from './changes'

const specOf = ({ object }: Workload) => (object as Deployment | undefined)?.spec

/** Undefined unless the workload is the user's, and a change of its template replaces its pods. */
function templateOf(workload: Workload): PodSpec | undefined {
  const isOwn = ['Deployment', 'StatefulSet', 'DaemonSet'].includes(workload.kind)
  return isOwn && !isSystemNamespace(workload.namespace)
    ? specOf(workload)?.template.spec
    : undefined
}

/** Says what a workload needs instead of more replicas. Undefined if more replicas are possible. */
function insteadOfReplicas(workload: Workload): string | undefined {
  const { name, kind, namespace, ports, hasAutoscaler } = workload
  const pod = templateOf(workload)
  if (isSystemNamespace(namespace))
    return `${name} belongs to the cluster, whose administrator can run more replicas of it.`
  if (!pod) return `Run ${name} in a Deployment.`
  if (isDataStore(pod, ports)) {
    return `A second replica of ${name} would be a separate database. It needs an operator or a managed service that copies the data.`
  }
  const hasFiles = pod.volumes?.some((one) => one.persistentVolumeClaim ?? one.hostPath)
  if (hasFiles || kind === 'StatefulSet') {
    return `${name} keeps its own state. More replicas help only if the program can share or replicate it.`
  }
  if (kind === 'DaemonSet') return `Let ${name} run on more Nodes.`
  return hasAutoscaler
    ? `An autoscaler sets the size of ${name}. Raise its minReplicas.`
    : undefined
}

function changesFor(
  workload: Workload,
  symptom: Symptom,
  { kind }: Experiment,
): readonly ChangeKind[] {
  const pod = templateOf(workload)
  if (!pod) return []
  const [port] = workload.ports
  const { readinessProbe, lifecycle } = containerAt(pod, port)
  if (symptom === 'starting') return readinessProbe || !port ? [] : ['probe']
  if (symptom === 'stopping')
    return lifecycle?.preStop || isDataStore(pod, workload.ports) ? [] : ['pre-stop']
  if (symptom === 'dead pod' || kind === 'rollout' || workload.kind === 'DaemonSet') return []
  const isOutage = kind !== 'drain' && kind !== 'delete-pod'
  if (workload.pods.length > 1) {
    if (kind === 'drain' && !workload.hasBudget) return ['budget']
    return pod.topologySpreadConstraints ? [] : [kind === 'zone' ? 'zone spread' : 'spread']
  }
  if (!insteadOfReplicas(workload)) return ['replicas']
  // An earlier eviction would only lose a database's data sooner, unless a claim keeps it.
  const isSafe =
    !isDataStore(pod, workload.ports) || dataDirectoryOf(pod)?.volume?.persistentVolumeClaim
  const isSet = pod.tolerations?.some(({ effect }) => effect !== 'NoSchedule')
  return isOutage && isSafe && !isSet && workload.kind === 'Deployment' ? ['toleration'] : []
}

function canGetVolume(workload: Workload): boolean {
  const pod = templateOf(workload)
  const directory = pod && dataDirectoryOf(pod)
  const isSingle = workload.kind === 'Deployment' && workload.pods.length === 1
  return isSingle && !!directory && !directory.hiddenMount && !directory.volume?.hostPath
}

/** Returns the changes that address what was observed in an experiment. */
export function proposeChanges(
  experiment: Experiment,
  { culprits, protectedWorkloads, lostData }: Outcome,
  workloads: readonly Workload[],
): readonly Change[] {
  return workloads.flatMap((workload) => {
    const { id, pods, ports } = workload
    const kinds = new Set(
      culprits.flatMap((one) =>
        one.workload === id ? changesFor(workload, one.symptom, experiment) : [],
      ),
    )
    if (protectedWorkloads.includes(id) && !insteadOfReplicas(workload)) kinds.add('replicas')
    if (lostData.includes(id) && canGetVolume(workload)) kinds.add('volume')
    return [...kinds].map((kind) => {
      const value = kind === 'replicas' ? pods.length + 1 : ports[0]
      return { workload: id, kind, ...(value !== undefined && { value }) }
    })
  })
}

/** Says what would be needed for the part of an outcome that no change of a manifest can fix. */
export function adviceFor(
  { kind, workloads: touched }: Experiment,
  { culprits, protectedWorkloads, lostData, finished }: Outcome,
  workloads: readonly Workload[],
): readonly string[] {
  const down = workloads.filter(({ id }) =>
    culprits.some(({ workload, symptom }) => workload === id && symptom === 'no pod'),
  )
  const advice = down.map((workload) => {
    const isRecreated = kind === 'rollout' && specOf(workload)?.strategy?.type === 'Recreate'
    const instead = insteadOfReplicas(workload)
    if (isRecreated && !instead)
      return `If two versions of ${workload.name} can run together, use RollingUpdate.`
    return workload.pods.length === 1 && instead
  })
  const isWait = culprits.length > 0 && culprits.every(({ symptom }) => symptom === 'dead pod')
  const rolled = kind === 'rollout' && !finished && workloads.find(({ id }) => id === touched[0])
  const hasClaim = rolled && templateOf(rolled)?.volumes?.some((one) => one.persistentVolumeClaim)
  return [
    ...advice,
    hasClaim &&
      rolled.kind === 'Deployment' &&
      'With a ReadWriteOnce claim, use the strategy Recreate.',
    isWait &&
      'Kubernetes needs that time to notice a dead node. Only retries, by the caller or a proxy, can hide it.',
    protectedWorkloads.length > 0 && 'The budget must allow one pod to be unavailable.',
    lostData.length > 0 && 'Keep the data directory on a PersistentVolumeClaim.',
  ].filter((text) => typeof text === 'string')
}
