// The result line's statements while an action is still in progress or stuck, and so has no outcome.

import { writeOf } from '../../client/causes'
import { commandRoles } from '../../lab/commands/command-roles'
import type { LabCommand } from '../../lab/commands/commands'
import { type Alarm, isAlarm, isOutage } from '../../lab/diagnosis/alarms'
import type { Diagnosis } from '../../lab/diagnosis/diagnosis'
import type { Micros } from '../../sim/time'
import type { Facts } from '../diagnosis/facts'
import { type MaybeStatement, type Statement, statementsOf } from '../statements/statement'
import type { ActionGroup } from './action-group'
import { isRolloutVerb } from './changes'
import { inputOf } from './inputs'
import { type JobTries, triesOf, triesStatement } from './job-tries'
import type { Summary } from './outcome'
import { progressOf } from './progress'
import { reversalStatement } from './reversals'
import { updateRuleOf } from './rollout-outcome'
import { routesOf } from './routes'
import { absenceOf, faultSurprises, isStillAbsent } from './surprises'
import { openInitContainer } from './waits'

/** The statements that are computed from the cluster's objects, which happens only at each assessment. */
export interface InterimNotes {
  readonly statements: readonly MaybeStatement[]
  readonly losses: readonly MaybeStatement[]
  readonly absence: MaybeStatement
  readonly reversal: MaybeStatement
  /** Undefined unless a Job that the action affects has failed at least once. */
  readonly tries: JobTries | undefined
}

export function interimNotes(group: ActionGroup, diagnosis: Diagnosis, facts: Facts): InterimNotes {
  const alarms = group.problems.filter(isAlarm)
  const [init] = alarms.flatMap((one): Statement[] => {
    const container = one.cause?.type !== 'initializing' && openInitContainer(one, facts)
    return container && one.object ? [{ kind: 'awaitsInit', workload: one.object, container }] : []
  })
  const routes =
    group.incident || group.state === 'working' ? [] : routesOf(group, facts.objects).major
  const tries = diagnosis.entries
    .flatMap(
      (one) =>
        (group.touched.has(one.id) &&
          (one.state !== 'ok' || one.counts?.wanted) &&
          triesOf(one, facts)) ||
        [],
    )
    .find((one) => triesStatement(one, facts.now))
  const surprises = alarms[0] ? [init, ...faultSurprises(diagnosis, facts), ...routes] : []
  return {
    statements: surprises,
    absence: absenceOf(group, diagnosis, facts),
    reversal: reversalStatement(group, facts.objects),
    losses: group.churn.losses(facts.objects),
    tries,
  }
}

interface Situation {
  readonly diagnosis: Diagnosis
  readonly now: Micros
  readonly notes: InterimNotes | undefined
  /** What is wrong now, in the order in which the problem line lists it. */
  readonly alarms: readonly Alarm[]
}

export function interimOf(
  group: ActionGroup,
  { diagnosis, now, notes, alarms }: Situation,
): Summary {
  const { changes, command, incident, step } = group
  const problems = group.problemsIn(diagnosis)
  const obstacles = group.obstaclesAmong(problems)
  const isWrite = changes.size > 0 && writeOf(step) !== undefined
  // After a fault or a repair, the machine's new state describes the action, so it goes in the result line.
  const machines = problems.filter(({ type }) => type === 'machine')
  const isRepair = step === command && commandRoles[step.verb as LabCommand['type']] === 'repair'
  const machine =
    !isWrite &&
    !(command && problems.some(isOutage)) &&
    alarms.find(
      ({ entry }) =>
        (entry.wait || !isRepair) &&
        machines.some(
          ({ cause, wait }) =>
            cause?.type === entry.cause?.type || (wait && entry.cause?.type === 'booting'),
        ),
    )
  const tries = notes?.tries && triesStatement(notes.tries, now)
  const isAlarmed = obstacles.some((one) => one.type !== 'machine' && isAlarm(one))
  const progress = isAlarmed || tries ? [] : progressOf(group, diagnosis, now)
  const isWhole =
    incident?.isOver && obstacles.length === 0 && !progress[0] && !group.churn.unreplacedIds[0]
  // The problem line shows only one cause. If that one is stuck, the result line adds what Kubernetes is still fixing.
  const coming =
    alarms[0]?.entry.state === 'stuck' &&
    alarms.find(({ entry }) => entry.counts && entry.wait && problems.includes(entry))
  const [first, ...others] = statementsOf([
    machine && { kind: 'fault', ...machine },
    tries,
    ...progress,
    isWhole && { kind: 'worksAgain' },
  ])
  const hasInput = changes.size > 0 || command || group.release
  const [rollout, otherRollout] = [...changes.values()].filter(({ verb }) => isRolloutVerb(verb))
  // If the user did nothing and no pod was affected, the result line reports the first problem instead.
  const alarm =
    !hasInput &&
    !group.effects.all.some(({ type }) => type !== 'joined' && type !== 'left') &&
    alarms[0]
  return {
    opening: first ?? (hasInput ? inputOf(group) : alarm ? { kind: 'fault', ...alarm } : undefined),
    statements: [
      notes?.absence && isStillAbsent(notes.absence, diagnosis) && notes.absence,
      ...(notes?.statements ?? []),
      ...others,
      coming && coming !== alarm && { kind: 'remark', ...coming },
      !first && rollout && !otherRollout && updateRuleOf(group, rollout),
    ],
    counted: [...changes.keys(), notes?.tries?.id ?? ''],
  }
}
