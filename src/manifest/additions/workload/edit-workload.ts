// What all additions to a workload share: where their objects go, and what Apply will do to its pods.
import type { Deployment } from '#engine/api/generated/apps-v1'
import type { PersistentVolumeClaim } from '#engine/api/generated/core-v1'
import { selectorMatches } from '#engine/api/machinery/selectors'
import { dataDirectoryOf } from '#engine/lab/calls/data-directory'
import { variablesOf } from '#engine/lab/calls/settings'
import { webImageOf } from '#engine/lab/calls/web-servers'
import type { FieldEdit } from '../addition'
import type { AppIndex } from '../app-index'
import { type DraftObject, firstFree, noted } from '../draft'
import { databaseWarning } from '../images'
import { type FileWorkload, withClaimTemplates, workloadOf } from '../workload'

interface WorkloadDraft extends Pick<DraftObject, 'warnings'> {
  /** What is added to the workload, such as `a disk`. */
  readonly noun: string
  readonly edits?: readonly FieldEdit[]
  /** The new objects that its pods need, which go before it. */
  readonly needed?: readonly object[]
  /** The new objects that refer to it, which follow it. */
  readonly following?: readonly object[]
}

/** Returns a warning for a web app that needs a database, and names none. */
export function needsDatabase(appIndex: AppIndex, workload: FileWorkload): string | false {
  const app = webImageOf(workload.main)
  if (!app?.needs) return false
  const hasHost = variablesOf(appIndex.callerOf(workload)).has(`${app.needs.prefix}_HOST`)
  return !hasHost && databaseWarning(app)
}

/** Returns the reason why no object can select only this workload's pods. False if one can. */
export function sharedLabels(appIndex: AppIndex, workload: FileWorkload): string | false {
  const { kind, name, namespace, selector } = workload
  const other = appIndex.workloads.find(
    (one) =>
      one.namespace === namespace &&
      (one.kind !== kind || one.name !== name) &&
      selectorMatches({ matchLabels: selector }, one.labels),
  )
  if (!other || Object.keys(selector).length === 0) return false
  return `Its labels also select the ${other.kind} ${other.name}`
}

/** Whether a workload's pods have a claim that only one node at a time can use. */
export function hasExclusiveClaim(appIndex: AppIndex, { spec, namespace }: FileWorkload): boolean {
  const isShared = (name: string) =>
    appIndex
      .find<PersistentVolumeClaim>('PersistentVolumeClaim', name, namespace)
      ?.spec?.accessModes?.some((mode) => mode.endsWith('Many'))
  const claims = (spec.volumes ?? []).flatMap((one) => one.persistentVolumeClaim?.claimName ?? [])
  return !claims.every(isShared)
}

/** Returns the edit that makes a Deployment stop its old pod before it starts the new one. */
export function recreateStrategy({ kind, object }: FileWorkload): readonly FieldEdit[] {
  if (kind !== 'Deployment' || (object as Deployment).spec.strategy?.type === 'Recreate') return []
  const value = noted('The old pod frees the disk first', { type: 'Recreate' })
  return [{ path: ['spec', 'strategy'], value }]
}

const changesPods = ({ templatePath }: FileWorkload, edits: readonly FieldEdit[]) =>
  edits.some(({ path }) => path[templatePath.length] === 'spec')

/**
 * Switches a Deployment to `Recreate` if its rolling update could hang, with the new pod on another node than the disk.
 * It doesn't if the user wrote a strategy, or if there are several replicas, which `Recreate` would all stop.
 */
function rolloutEdits(appIndex: AppIndex, workload: FileWorkload, edits: readonly FieldEdit[]) {
  const { strategy, replicas = 1 } = (workload.object as Deployment).spec
  if (strategy || replicas > 1) return []
  const startsRollout = appIndex.live(workload.object) && changesPods(workload, edits)
  const setsStrategy = edits.some(({ path }) => path[1] === 'strategy')
  const mayHang = startsRollout && !setsStrategy && hasExclusiveClaim(appIndex, workload)
  return mayHang ? recreateStrategy(workload) : []
}

function restartWarnings(appIndex: AppIndex, workload: FileWorkload, edits: readonly FieldEdit[]) {
  const live = workloadOf(appIndex.live(workload.object) ?? { metadata: { name: '' } })
  const { kind, name } = workload
  if (!live || !(changesPods(workload, edits) || (kind === 'Job' && edits.length > 0))) return []
  const addsClaim = edits.some(({ path }) => path[1] === 'volumeClaimTemplates')
  const isFixed = kind === 'Pod' || kind === 'Job' || addsClaim
  const data = dataDirectoryOf(withClaimTemplates(live))
  return [
    isFixed &&
      `${addsClaim ? "A StatefulSet's claim templates" : `A ${kind}`} can't be changed, so ${name} must be deleted and created again.`,
    kind.startsWith('Replica') && 'Only new pods get this change.',
    data && (!data.volume || data.volume.emptyDir) && `The data that ${name} has now will be lost.`,
  ]
}

export function editWorkload(
  appIndex: AppIndex,
  workload: FileWorkload,
  draft: WorkloadDraft,
): DraftObject {
  const { noun, edits = [], needed, following = [], warnings = [] } = draft
  const { name, index = 0 } = workload
  return {
    fields: [...edits, ...rolloutEdits(appIndex, workload, edits)].map((edit) => ({
      ...edit,
      object: index,
    })),
    objects: needed ?? following,
    after: needed ? index - 1 : index,
    summary: `${noun} to ${name}`,
    warnings: [...restartWarnings(appIndex, workload, edits), ...warnings],
  }
}

/** Returns the labels that select a workload's pods, with the edit that gives them one if they have none. */
export function labelPods(appIndex: AppIndex, { name, selector, templatePath }: FileWorkload) {
  if (Object.keys(selector).length > 0) return { selector, edits: [] }
  const app = firstFree(name, (free) =>
    appIndex.workloads.some(({ labels }) => labels.app === free),
  )
  const value = noted('Other objects find the pod by this label', { app })
  return { selector: { app }, edits: [{ path: [...templatePath, 'metadata', 'labels'], value }] }
}
