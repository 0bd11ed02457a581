// Decides which changes are worth measuring, and what to say where none would be true for real programs.
import type { Deployment } from '#engine/api/generated/apps-v1'
import type { PodSpec } from '#engine/api/generated/core-v1'
import { dataDirectoryOf, isDataStore } from '#engine/lab/calls/data-directory'
import { shortRepository } from '#engine/lab/calls/repository-patterns'
import type { DataStore } from '../databases'
import type { ChangeKind, Flaw, ManifestChange, Report, TestedWorkload, WeakSpot } from '../report'
import { findDataOnEmptyDir } from '../trials/data/empty-dir'
import { containerAt } from './changes'

const specOf = ({ object }: TestedWorkload) => (object as Deployment | undefined)?.spec

/** Undefined unless a change of the workload's template replaces its pods. */
function templateOf(workload: TestedWorkload): PodSpec | undefined {
  const rollsOut = ['Deployment', 'StatefulSet', 'DaemonSet'].includes(workload.kind)
  return rollsOut ? specOf(workload)?.template.spec : undefined
}

/** Whether a workload gets requests that matter, and its pods get SIGTERM as soon as they are deleted. */
function lacksPreStop(workload: TestedWorkload): boolean {
  const pod = !workload.isMinor && workload.ports.length > 0 && templateOf(workload)
  return !!pod && !containerAt(pod, workload.ports[0]).lifecycle?.preStop
}

/** Matches a setting that names a database inside the program's own pod. */
const embeddedDatabase = /sqlite|jdbc:h2:|\/[\w-]+\.db$/i
const dataPath = /\b(data|db|media|uploads?)\b/
/** By default, these applications keep data or sessions in their own pod. */
const statefulImages =
  `adminer alertmanager consul drupal ghost gitea grafana jenkins joomla keycloak
  loki mailhog metabase n8n nextcloud pgadmin4 phpmyadmin prometheus registry sonarqube strapi vault
  zipkin all-in-one`.split(/\s+/)

/** Matches the names of roles that one process usually has alone. */
const singleRole = /-(coordinator|master|primary|leader|scheduler|beat|cron)$/

/** Whether two pods of a workload would have different data, or would share files. */
export function keepsState(workload: TestedWorkload): boolean {
  const pod = templateOf(workload)
  if (!pod) return false
  const mounts = pod.containers.flatMap(({ volumeMounts = [] }) => volumeMounts)
  const isScratch = (name: string) => pod.volumes?.some((one) => one.name === name && one.emptyDir)
  const settings = pod.containers.flatMap(({ env = [] }) => env)
  return (
    workload.kind === 'StatefulSet' ||
    pod.containers.some(({ image = '' }) =>
      statefulImages.includes(shortRepository(image).replace(/.*\//, '')),
    ) ||
    isDataStore(pod, workload.ports) ||
    (pod.volumes ?? []).some((one) => one.persistentVolumeClaim ?? one.hostPath) ||
    mounts.some(({ name, mountPath }) => isScratch(name) && dataPath.test(mountPath)) ||
    findDataOnEmptyDir(pod) !== undefined ||
    settings.some(({ name, value }) => embeddedDatabase.test(`${name}=${value}`))
  )
}

/** Says what a workload needs instead of more replicas. Undefined if more replicas are possible. */
function insteadOfReplicas(
  workload: TestedWorkload,
  store: DataStore | undefined,
): string | undefined {
  const { kind, services, pods } = workload
  if (store && kind === 'StatefulSet')
    return 'To stay up, it needs replication. More replicas give that only if it is configured as a cluster, as some charts and operators do.'
  if (store)
    return `A second replica would be a separate ${store.role === 'cache' ? 'server' : store.role}. To stay up, it needs replication, as from an operator or a managed service.`
  if (!templateOf(workload)) return 'Run several pods of it, in a Deployment.'
  if (kind === 'DaemonSet') return 'Let it run on more Nodes.'
  if (keepsState(workload) || (workload.isMinor && workload.use === 'unused'))
    return 'It may keep state of its own. More replicas help only if the program can share or replicate that.'
  if ((specOf(workload)?.replicas ?? 1) > pods.length) return 'Get its other pods to start.'
  if (pods.length === 1 && singleRole.test(`-${workload.name}`))
    return 'By its name, it has a role that only one copy may have. More replicas help only if the program elects a leader.'
  return services.length === 0
    ? 'It has no Service. If two copies can share its work, run two replicas.'
    : undefined
}

/** Server-side apply keeps a defaulted `rollingUpdate`, and the API refuses `Recreate` beside that. */
function stopFirst(workload: TestedWorkload): readonly ChangeKind[] {
  const { strategy } = specOf(workload) ?? {}
  if (strategy?.type !== 'RollingUpdate' || workload.pods.length > 1) return []
  return [workload.manifest?.manager ? 'no surge' : 'recreate']
}

function changesFor(
  flaw: Flaw,
  { workload, evidence: [worst] }: WeakSpot,
  store: DataStore | undefined,
): readonly (ChangeKind | false)[] {
  const { kind, pods, ports, autoscaler, hasBudget } = workload
  const pod = templateOf(workload) as PodSpec
  const { readinessProbe } = containerAt(pod, ports[0])
  const probe = !readinessProbe && ports.length > 0 && 'probe'
  const preStop = lacksPreStop(workload) && !store && 'pre-stop'
  const maySpread = !pod.topologySpreadConstraints && !keepsState(workload)
  const mayGrow = !insteadOfReplicas(workload, store)
  const size = autoscaler ? 'min replicas' : 'replicas'
  const directory = dataDirectoryOf(pod)
  switch (flaw) {
    case 'one pod': {
      if (mayGrow) return [size, maySpread && 'spread', probe, preStop]
      // An earlier eviction would only lose data sooner, or wait for a disk that the dead pod still has.
      const isSafe = !keepsState(workload) || store?.role === 'cache'
      const isSet = pod.tolerations?.some(({ effect }) => effect !== 'NoSchedule')
      const isOff = ['power-off', 'zone'].includes(worst.experiment.kind)
      return [isOff && isSafe && !isSet && kind === 'Deployment' && 'toleration']
    }
    case 'one node':
      return [maySpread && 'spread']
    case 'one zone':
      return [maySpread && 'zone spread']
    case 'no budget':
      return [!hasBudget && 'budget', probe]
    case 'no probe':
      return mayGrow || worst.flaw === flaw ? [probe, preStop] : []
    case 'early stop':
      return mayGrow || worst.flaw === flaw ? [preStop] : []
    case 'stops first':
      return mayGrow ? ['surge', probe, preStop] : []
    case 'strict budget':
      return mayGrow ? [size, probe, preStop] : []
    case 'lost data': {
      const { volume, hiddenMount } = directory ?? {}
      const hasNone = directory && !hiddenMount && (!volume || volume.emptyDir)
      const hasOtherClaim = pod.volumes?.some((one) => one.persistentVolumeClaim)
      const isSingle = kind === 'Deployment' && pods.length === 1
      return hasNone && isSingle && !hasOtherClaim ? ['volume', ...stopFirst(workload)] : []
    }
    case 'shared directory':
    case 'stuck rollout':
      if (pods.length === 1) return keepsState(workload) ? stopFirst(workload) : []
      return [kind === 'Deployment' && !keepsState(workload) && 'no surge']
    default:
      return []
  }
}

type Setting = Pick<Report, 'stores' | 'workerCount'>

const storeOf = ({ workload }: WeakSpot, stores: readonly DataStore[]) =>
  stores.find((store) => store.workload === workload.id)

/** Returns the changes that address a weak spot. */
export function proposeChanges(
  spot: WeakSpot,
  { stores, workerCount }: Setting,
): readonly ManifestChange[] {
  const { id, pods, ports, manifest } = spot.workload
  if (!manifest || !templateOf(spot.workload)) return []
  const kinds = spot.evidence
    .flatMap(({ flaw }) => changesFor(flaw, spot, storeOf(spot, stores)))
    .filter((kind) => kind !== 'spread' || workerCount > 1)
  return [...new Set(kinds.filter((kind) => kind !== false))].map((kind) => {
    const value = kind === 'replicas' || kind === 'min replicas' ? pods.length + 1 : ports[0]
    return { workload: id, kind, ...(value !== undefined && { value }) }
  })
}

const adviceByFlaw: { readonly [flaw in Flaw]?: string } = {
  'guessed loss':
    'If the program needs these files, replace the emptyDir with a PersistentVolumeClaim.',
  'unready endpoints': 'Give clients a Service without publishNotReadyAddresses.',
  'no controller': 'Run it in a Deployment or a StatefulSet.',
  'one node':
    'Let its pods run on different workers. A volume that they share must then be ReadWriteMany.',
  'one zone': 'Let its pods run in different zones.',
  'no budget': 'Add a PodDisruptionBudget, so that a drain waits for the new pod.',
  'no probe': 'Add a readiness probe.',
  'early probe': 'Let the readiness probe check the port that gets the requests.',
  'early stop': 'Let a stopping pod serve for a few more seconds, as with a preStop sleep.',
  'stops first': 'If two versions can run together, use a rolling update with maxUnavailable: 0.',
  'strict budget': 'The budget must allow one pod to be unavailable.',
  'stuck rollout':
    "If the new pod needs the old one's disk or place, let the old one stop first, as the strategy Recreate does.",
  'shared directory':
    'The strategy Recreate prevents that in a rollout of one pod. A StatefulSet gives each pod its own volume.',
  dependent: "Check that its probes and its start don't depend on other workloads.",
}

/** What the user must know about a change, and the simulation can't show. */
const cautions: { readonly [kind in ChangeKind]?: string } = {
  volume: 'The claim starts empty, so back up the data first.',
  surge: 'Two versions then run together.',
}

const templateChanges: readonly ChangeKind[] = [
  'spread',
  'zone spread',
  'probe',
  'pre-stop',
  'toleration',
  'volume',
]

/** Whether a weak spot's fix runs two copies of a program that has run alone. */
export const addsSecondCopy = ({ workload, fix }: WeakSpot): boolean =>
  workload.pods.length === 1 &&
  !!fix?.changes.some(({ kind }) => kind === 'replicas' || kind === 'min replicas')

/** Returns what would be needed beyond a weak spot's fix, or in place of one. None of it is measured. */
export function adviceFor(spot: WeakSpot, { stores, workerCount }: Setting): string {
  const { workload, fix, evidence } = spot
  const { flaw, loss } = evidence[0]
  const store = storeOf(spot, stores)
  const instead = flaw === 'one pod' ? insteadOfReplicas(workload, store) : undefined
  if (!fix && loss && workload.pods.length > 1 && workload.kind === 'Deployment')
    return `Run one pod, or set up replication in a StatefulSet. ${loss.advice}`
  const secondReplica = `Run a second replica${workerCount > 1 ? ' on another worker' : ''}, if the program allows that.`
  const adviceOn = (one: Flaw) =>
    one === 'one pod' ? (insteadOfReplicas(workload, store) ?? secondReplica) : adviceByFlaw[one]
  // A budget would block the drain of a pod that stays alone, and no sleep keeps a store up.
  const others = [...new Set(evidence.map((one) => one.flaw))]
    .filter((one) => one !== flaw && !(instead && (store || one === 'no budget')))
    .map(adviceOn)
  if (!fix) return loss?.advice ?? [adviceOn(flaw), ...others].join(' ')
  const kinds = fix.changes.map(({ kind }) => kind)
  const losesData = evidence.some(({ outcome }) => outcome.lostData.includes(workload.id))
  const isFromChart = workload.manifest?.manager === 'helm'
  const replacesPods = kinds.some((kind) => templateChanges.includes(kind))
  return [
    ...(instead ? [instead, ...others] : []),
    ...kinds.map((kind) => cautions[kind]),
    isFromChart &&
      (addsSecondCopy(spot)
        ? 'Read what the chart says about replicas, and set them in its values. Many products need one pod, or shared storage first.'
        : 'Make the change in the chart or its values.'),
    addsSecondCopy(spot) &&
      'First check that two copies can run together. Local sessions or files, timers, or a schema reset at start or stop can prevent that.',
    !store &&
      replacesPods &&
      keepsState(workload) &&
      'Applying it replaces the pods, and their own files.',
    losesData && !loss && 'A new pod can start without the data, so back that up first.',
    store &&
      kinds.includes('no surge') &&
      'A server that stops slowly can still overlap with the new one, and damage the data. Recreate prevents that, but server-side apply refuses the switch. Make it once with kubectl patch.',
  ]
    .filter(Boolean)
    .join(' ')
}
