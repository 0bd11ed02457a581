import type { PodDisruptionBudget } from '#engine/api/generated/policy-v1'
import { selectorMatches } from '#engine/api/machinery/selectors'
import type { AppIndex } from '../app-index'
import { budget } from '../builders'
import { type AdditionEntry, noted } from '../draft'
import { type FileWorkload, hasReplicas } from '../workload'
import { editWorkload, sharedLabels } from './edit-workload'

export function disruptionBudget(appIndex: AppIndex, workload: FileWorkload): AdditionEntry {
  const { kind, name, namespace, labels, selector } = workload
  const existing = appIndex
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
        ? sharedLabels(appIndex, workload)
        : `A ${kind} has no replicas`,
    draft() {
      const metadata = appIndex.metadata(name, ['PodDisruptionBudget'], namespace)
      const added = budget(metadata, { matchLabels: selector })
      const following = [noted('Limits how many pods a drain stops', added)]
      return editWorkload(appIndex, workload, { noun: 'a disruption budget', following })
    },
  }
}
