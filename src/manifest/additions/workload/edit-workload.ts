// What all additions to a workload share: where their objects go, and what Apply will do to its pods.
import { selectorMatches } from '../../../api/machinery/selectors'
import { dataDirectoryOf } from '../../../lab/calls/data-directory'
import { variablesOf } from '../../../lab/calls/settings'
import { webImageOf } from '../../../lab/calls/web-servers'
import type { FieldEdit } from '../addition'
import { type Draft, firstFree, noted } from '../draft'
import { databaseWarning } from '../images'
import type { Survey } from '../survey'
import { type Workload, withClaimTemplates, workloadOf } from '../workload'

interface WorkloadDraft extends Pick<Draft, 'warnings'> {
  /** What it gets, such as `a disk`. */
  readonly noun: string
  readonly edits?: readonly FieldEdit[]
  /** The new objects that its pods need, which go before it. */
  readonly needed?: readonly object[]
  /** The new objects that refer to it, which follow it. */
  readonly following?: readonly object[]
}

/** Returns a warning for a web app that needs a database, and names none. */
export function needsDatabase(survey: Survey, workload: Workload): string | false {
  const app = webImageOf(workload.main)
  if (!app?.needs) return false
  const hasHost = variablesOf(survey.callerOf(workload)).has(`${app.needs.prefix}_HOST`)
  return !hasHost && databaseWarning(app)
}

/** Returns the reason why no object can select only this workload's pods. False if one can. */
export function sharedLabels(survey: Survey, workload: Workload): string | false {
  const { kind, name, namespace, selector } = workload
  const other = survey.workloads.find(
    (one) =>
      one.namespace === namespace &&
      (one.kind !== kind || one.name !== name) &&
      selectorMatches({ matchLabels: selector }, one.labels),
  )
  if (!other || Object.keys(selector).length === 0) return false
  return `Its labels also select the ${other.kind} ${other.name}`
}

function restartWarnings(survey: Survey, workload: Workload, edits: readonly FieldEdit[]) {
  const live = workloadOf(survey.live(workload.object) ?? { metadata: { name: '' } })
  const { kind, name, templatePath } = workload
  const changesPods = edits.some(({ path }) => path[templatePath.length] === 'spec')
  if (!live || !(changesPods || (kind === 'Job' && edits.length > 0))) return []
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

export function editWorkload(survey: Survey, workload: Workload, draft: WorkloadDraft): Draft {
  const { noun, edits = [], needed, following = [], warnings = [] } = draft
  const { name, index = 0 } = workload
  return {
    fields: edits.map((edit) => ({ ...edit, object: index })),
    objects: needed ?? following,
    after: needed ? index - 1 : index,
    summary: `${noun} to ${name}`,
    warnings: [...restartWarnings(survey, workload, edits), ...warnings],
  }
}

/** Returns the labels that select a workload's pods, with the edit that gives them one if they have none. */
export function labelPods(survey: Survey, { name, selector, templatePath }: Workload) {
  if (Object.keys(selector).length > 0) return { selector, edits: [] }
  const app = firstFree(name, (free) => survey.workloads.some(({ labels }) => labels.app === free))
  const value = noted('Other objects find the pod by this label', { app })
  return { selector: { app }, edits: [{ path: [...templatePath, 'metadata', 'labels'], value }] }
}
