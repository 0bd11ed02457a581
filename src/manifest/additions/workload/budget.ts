import type { PodDisruptionBudget } from '#engine/api/generated/policy-v1'
import { selectorMatches } from '#engine/api/machinery/selectors'
import { budget } from '../builders'
import { type AdditionEntry, noted } from '../draft'
import type { AppIndex } from '../survey'
import { hasReplicas, type FileWorkload } from '../workload'
import { editWorkload, sharedLabels } from './edit-workload'

export function disruptionBudget(survey: AppIndex, workload: FileWorkload): AdditionEntry {
  const { kind, name, namespace, labels, selector } = workload
  const existing = survey
    .all<PodDisruptionBudget>('PodDisruptionBudget', namespace)
    .find(({ spec }) => selectorMatches(spec?.selector, labels))
  return {
    id: 'budget',
    label: 'A disruption budget',
    term: 'PodDisruptionBudget',
    kinds: ['PodDisruptionBudget'],
    submenu: 'More',
    disabled: existing
      ? `It has the budget ${existing.metadata.name}`
      : hasReplicas(workload)
        ? sharedLabels(survey, workload)
        : `A ${kind} has no replicas`,
    draft() {
      const metadata = survey.metadata(name, ['PodDisruptionBudget'], namespace)
      const added = budget(metadata, { matchLabels: selector })
      const following = [noted('Limits how many pods a drain stops', added)]
      return editWorkload(survey, workload, { noun: 'a disruption budget', following })
    },
  }
}
