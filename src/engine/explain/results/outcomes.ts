// Computes the outcome of an action group that no problem holds up any more. What the user did determines the first
// sentence, such as `Scaled after 3 s.`, and the effects on pods follow.

import type { LabCommand } from '../../lab/commands/commands'
import { alarmsOf, appAlarms, machineOf } from '../../lab/diagnosis/alarms'
import { type Diagnosis, entryOf } from '../../lab/diagnosis/diagnosis'
import { longText } from '../../lab/diagnosis/text'
import { quorumOf } from '../../lab/quorum'
import type { Facts } from '../diagnosis/facts'
import { roles as leaseRoles } from '../diagnosis/machines/control-plane'
import { isDisplacement } from '../effects/effect-list'
import { type MaybeStatement, statementsOf } from '../statements/statement'
import type { ActionGroup } from './action-group'
import { addOnOutcome } from './add-on-outcome'
import { changeOutcome, repairOutcome } from './change-outcomes'
import type { Incident } from './incident'
import { inputOf } from './inputs'
import { noEffectOf } from './no-effect'
import { type Outcome, timed } from './outcome'
import { guessedSuccessOf, remarksOf, standInsOf, warningsOf } from './remarks'
import { pathsOf, type RouteStatements, routesOf } from './routes'
import { outcomeSurprises } from './surprises'
import { lateRequests } from './waits'

export function outcomeOf(group: ActionGroup, diagnosis: Diagnosis, facts: Facts): Outcome {
  const routes = routesOf(group, facts.objects)
  const notes = statementsOf([
    guessedSuccessOf(group, diagnosis),
    ...outcomeSurprises(group, diagnosis, facts),
    ...pathsOf(group, diagnosis),
  ])
  const outcome = askedOutcome(group, diagnosis, facts) ?? effectOutcome(group, diagnosis, routes)
  const { period, type, tone, isUnexplained } = outcome
  const micros = period && !group.incident?.isHelped ? period.to - period.from : undefined
  const statements = [
    ...group.churn.replacements(type === 'healed' ? { micros } : undefined, facts.objects),
    ...outcome.statements,
    ...(tone === 'good' ? [revisionOf(group), standInsOf(group, diagnosis)] : []),
    ...notes,
  ]
  const isSilent = type === 'deleted' || isUnexplained
  if (!isSilent || group.effects.all.some((effect) => effect.type !== 'left'))
    return { ...outcome, statements: [...statements, ...(group.incident ? [] : routes.major)] }
  const isExplained = notes.length > 0 || group.churn.removedClaims.length > 0
  const noEffect = isExplained ? undefined : noEffectOf(group, facts)
  return { ...outcome, type: 'noEffect', statements, noEffect }
}

/** The outcome of a recovery, a workload change, a machine's change, an add-on or a repair. Otherwise undefined. */
function askedOutcome(group: ActionGroup, diagnosis: Diagnosis, facts: Facts): Outcome | undefined {
  const incident = incidentOutcome(group, diagnosis, facts)
  const change = changeOutcome(group, diagnosis, facts)
  if (change?.isPending) return change
  if (incident && change?.tone === 'good')
    return { ...change, ...incident, statements: [...change.statements, ...incident.statements] }
  return (
    incident ??
    change ??
    machineOutcome(group, diagnosis, facts) ??
    addOnOutcome(group, diagnosis, facts) ??
    repairOutcome(group, diagnosis)
  )
}

/** The fallback outcome, which reports what Kubernetes did to pods, or that it did nothing. */
function effectOutcome(group: ActionGroup, diagnosis: Diagnosis, routes: RouteStatements): Outcome {
  const { effects, changes, command, cleanup } = group
  const statements = remarksOf(group, diagnosis)
  const base = {
    type: 'effect',
    statements,
    tone: 'plain',
    hasRemark: statements.length > 0,
  } as const
  const input = inputOf(group)
  if (cleanup)
    return {
      ...base,
      opening: input,
      statements: [cleanup, ...statements],
      counted: [...changes.keys()],
    }
  if (!effects.all[0]) return { ...base, type: 'noEffect', opening: input, isUnexplained: true }
  if (effects.of('added', 'replacement').length > 0)
    return { ...base, ...timed('Replaced', group), tone: 'good' }
  const isRouting = effects.all.every(({ type }) => type === 'joined' || type === 'left')
  const opening = changes.size > 0 || command ? input : undefined
  if (!isRouting) return { ...base, opening }
  const minor = statements[0] ? [] : routes.minor
  return {
    ...base,
    opening: routes.major[0] ? undefined : opening,
    statements: [...statements, ...minor],
  }
}

/** Names the revision that Helm has written. Undefined without Helm, and for a release's first revision. */
function revisionOf({ release }: ActionGroup): MaybeStatement {
  return (
    release &&
    release.revision > 1 && { kind: 'revision', name: release.name, revision: release.revision }
  )
}

/** The outcome of a recovery. Undefined during the incident, and if nothing recovered, as when the app was deleted. */
function incidentOutcome(
  group: ActionGroup,
  diagnosis: Diagnosis,
  facts: Facts,
): Outcome | undefined {
  const { incident, changes, step, shellChange } = group
  if (!incident?.isOver) return undefined
  const { from, to, hit, visits } = incident
  const isRepair = step.actor === 'user' || (step === shellChange && step.time > from)
  const isHelped = incident.isHelped && isRepair
  // Don't report "Healed" if a pod without a controller is gone for good.
  if ([...incident.barePods].some((id) => !entryOf(diagnosis, id) && !changes.has(id)))
    return { type: 'effect', statements: [], tone: 'warn' }
  const isRemoved = (id: string) => changes.has(id) && !entryOf(diagnosis, id)?.counts?.wanted
  const workloads = [...hit].filter((id) => !/^(service\/|dns$)/.test(id))
  if (workloads[0] && workloads.every(isRemoved)) return undefined
  // Don't report "Healed" if a deleted pod wasn't replaced. Its workload can still be `ok`, as a DaemonSet after a
  // taint.
  if (group.churn.unreplacedIds.some((id) => hit.has(id) && !changes.has(id))) return undefined
  // A lost machine often ran a DNS pod. If nothing else was damaged, report on the machine and not on a recovery.
  const isUnhurt = !group.effects.all[0] && visits.failedCount === 0
  if (isUnhurt && hit.size === 1 && hit.has('dns') && machineOutcome(group, diagnosis, facts))
    return undefined
  // Visits can go on failing for a moment after the pods are back.
  const failedAt = appAlarms(diagnosis.entries)[0] ? undefined : visits.last?.startedAt
  const end = Math.max(to, failedAt ?? 0, changes.size > 0 ? group.to : 0)
  const period = { from, to: end, rest: lateRequests }
  return {
    type: 'healed',
    ...timed(isHelped ? 'Recovered' : 'Healed', period),
    statements: [leadersOf(incident, facts), restartOf(group)],
    tone: 'good',
  }
}

function leadersOf({ hadElection, inactiveRoles }: Incident, { machinery }: Facts): MaybeStatement {
  const roles = [...inactiveRoles].sort()
  const leader = machinery && !machinery.isHosted && quorumOf(machinery.state).leader
  const [leaseName] = Object.entries(leaseRoles).find(([, role]) => role === roles[0]) ?? []
  const lease = machinery?.state.leases?.find(({ name }) => name === leaseName)
  const machine = roles[1] || machinery?.isHosted ? undefined : lease?.machine
  const etcd = hadElection && leader ? leader.machine : undefined
  return (etcd ?? roles[0]) && { kind: 'leaders', etcd, roles, machine }
}

/** Undefined unless the action's latest command killed a process that runs again. */
function restartOf({ command }: ActionGroup): MaybeStatement {
  const detail = command?.detail as LabCommand | undefined
  return (
    detail?.type === 'crashProcess' && {
      kind: 'processBack',
      machine: detail.machine,
      process: detail.process,
    }
  )
}

/** For a fault that harmed nothing, and for a machine that has returned or joined. */
function machineOutcome(
  group: ActionGroup,
  diagnosis: Diagnosis,
  { now }: Facts,
): Outcome | undefined {
  if (group.effects.all.some(isDisplacement)) return undefined
  const down = group.problemsIn(diagnosis).filter(({ type }) => type === 'machine')
  const [alarm] = alarmsOf(
    diagnosis.entries.filter(({ cause }) => cause && cause.type === down[0]?.cause?.type),
    now,
  )
  const plane = entryOf(diagnosis, 'control-plane')
  if (alarm) {
    const statements: readonly MaybeStatement[] = [
      { kind: 'fault', ...alarm },
      !group.effects.all[0] &&
        !group.incident &&
        !appAlarms(diagnosis.entries)[0] &&
        plane?.state === 'ok' && { kind: 'nothingToHeal' },
      plane?.state === 'ok' &&
        plane.cause && { kind: 'remark', entry: plane, text: longText(plane, now) },
    ]
    return { type: 'cause', statements, tone: 'warn' }
  }
  const slow = warningsOf(group, diagnosis).find(({ type }) => type === 'machine')
  if (slow) return { type: 'cause', statements: [], tone: 'warn' }
  const machines = group
    .restoredIn(diagnosis)
    .filter(({ type }) => type === 'machine')
    .map(machineOf)
  if (!machines[0]) return undefined
  const kind = group.command?.verb === 'addWorker' ? 'machinesJoined' : 'machinesBack'
  const opening = restartOf(group) || ({ kind, machines } as const)
  return { type: 'back', opening, statements: [], tone: 'good' }
}
