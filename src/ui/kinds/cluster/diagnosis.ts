// The page's access to the diagnosis, from which it learns what doesn't work, and why. A diagnosis
// describes one instant, so this file compares it with the previous one to find an outage that lasts.

import type { KubeObject } from '#engine/api/object'
import { isDown } from '#engine/lab/diagnosis/alarms'
import { type Diagnosis, type Entry, entryOf, objectId } from '#engine/lab/diagnosis/diagnosis'
import { markedRemarksOf, shortText } from '#engine/lab/diagnosis/text'
import type { ActionReport, ResultLine } from '#engine/lab/explanations/result'
import { capitalize } from '../../base/words'
import { perSession } from '../../session/owners/stores'
import { derive, deriveAsIs } from '../../session/sources/derive'
import { workshopStore } from '../../session/teaching/open-workshop'
import { hidesExplanations, spoilersOf, spoilersStore } from '../../session/teaching/spoilers'
import type { Status } from '../kind'
import { withShortNames } from '../machine/names'

/** Undefined during the boot, and while the page hides explanations. */
export const diagnosisOf = perSession(({ page, lab }) =>
  deriveAsIs([lab, spoilersStore(page)], () =>
    hidesExplanations(spoilersOf(page)) ? undefined : lab.get()?.diagnosis,
  ),
)

/** The latest action's report. Undefined while it is hidden, and for a lesson's or a workshop's setup. */
export const reportOf = perSession(({ page, lab }) =>
  derive([lab, spoilersStore(page), workshopStore(page.run)], (): ActionReport | undefined => {
    const [{ report, machines = [] } = {}, spoilers] = [lab.get(), spoilersOf(page)]
    const { setup = 0 } = workshopStore(page.run).getState().progress?.preparedAt ?? {}
    if (!report || hidesExplanations(spoilers)) return undefined
    if (report.actedAt <= Math.max(spoilers.startEndedAt, setup)) return undefined
    const shorten = <T extends ResultLine>(place: T): T => ({
      ...place,
      text: withShortNames(place.text, machines),
      detail: spoilers.isBrief ? '' : withShortNames(place.detail, machines),
    })
    const problem = spoilers.isBrief ? undefined : report.problem
    return { ...shorten(report), lead: shorten(report.lead), problem: problem && shorten(problem) }
  }),
)

/** Undefined if the diagnosis has no entry for the object. */
export function entryFor(
  diagnosis: Diagnosis | undefined,
  { kind = '', metadata: { namespace = '', name } }: KubeObject,
): Entry | undefined {
  return entryOf(diagnosis, objectId({ kind, namespace, name }))
}

/** A card's few words for an entry that is stuck. Undefined for any other. */
export function stuckText(entry: Entry | undefined): string | undefined {
  if (entry?.state !== 'stuck') return undefined
  // A caller's card must not read as if it had its callee's mistake.
  const isCaller = entry.counts && /^(service|deployment|statefulset)\//.test(entry.via ?? '')
  if (isCaller) return `needs ${entry.via?.split('/').at(-1)}`
  return entry.counts?.old && entry.cause?.type !== 'podsLost' ? 'update stuck' : shortText(entry)
}

/** Gives a status the verdict of an entry that is stuck. A red status keeps Kubernetes' reason. */
export function withVerdict(status: Status, entry: Entry | undefined): Status {
  const text = status.tone === 'red' ? undefined : stuckText(entry)
  return text ? { ...status, tone: 'red', word: capitalize(text), brief: text } : status
}

/** Turns a green status amber if the entry has a warning about a field. */
export function withWarning(status: Status, entry: Entry | undefined): Status {
  const [warning] = markedRemarksOf(entry)
  return warning && status.tone === 'green' ? { ...status, tone: 'amber' } : status
}

/** Like `isDown`, but an outage lasts while the Service waits for its workload's replacements. */
export function isServiceDown(
  diagnosis: Diagnosis | undefined,
  service: KubeObject,
  wasDown = false,
): boolean {
  const entry = entryFor(diagnosis, service)
  // Pods that keep being killed serve in between.
  if (entryOf(diagnosis, entry?.via ?? '')?.counts?.ready) return false
  return isDown(entry) || (wasDown && entry?.state === 'waiting' && entry.via !== undefined)
}
