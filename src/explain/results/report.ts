// Words a group's line from one diagnosis: its outcome, or else its problems or its progress.
import { appAlarms } from '../../lab/diagnosis/alarms'
import type { Diagnosis } from '../../lab/diagnosis/diagnosis'
import type { ActionReport } from '../../lab/explanations/result'
import type { Micros } from '../../sim/time'
import type { Facts } from '../diagnosis/facts'
import type { ActionGroup } from './action-group'
import { outcomeLine } from './outcome-line'
import { outcomeOf } from './outcomes'
import { ownIncident, type ProblemNotes, problemLine } from './problem-line'
import { workloadsOf } from './progress'

export interface Present {
  /** It can be a moment ahead of the latest assessment. */
  readonly diagnosis: Diagnosis
  readonly now: Micros
  readonly notes: ProblemNotes | undefined
  facts(): Facts
}

export function reportOf(group: ActionGroup, present: Present): Omit<ActionReport, 'action'> {
  const { diagnosis, facts } = present
  const problems = group.problemsIn(diagnosis)
  const isHeldUp = group.obstaclesAmong(problems).length > 0
  const isOpen = group.isOpen || !group.outcome
  // A container that has only just started may still crash.
  const mayChange = ownIncident(group) || workloadsOf(group, diagnosis).length > 0
  const isEarly = isOpen && mayChange && !group.outcome?.isPending
  const line =
    isHeldUp || isEarly
      ? problemLine(group, present)
      : outcomeLine(group, group.outcome ?? outcomeOf(group, diagnosis, facts()), present)
  const [alarm] = appAlarms(isHeldUp ? problems : diagnosis.entries)
  const source = alarm?.state === 'stuck' && !group.isPreempted(alarm) ? alarm.source : undefined
  return {
    ...line,
    step: group.step.id,
    actedAt: group.step.time,
    waits: problems.flatMap(({ wait }) => wait ?? []),
    effects: group.effects.all.map(({ pods, workloads, controller, nodes, ...effect }) => effect),
    ...(source?.type === 'object' && { source }),
  }
}
