// What came of a group that has no obstacle left. Its inputs choose the headline, and its effects follow.

import type { LabCommand } from '../../lab/commands/commands'
import { alarmTexts, appAlarms, machineOf } from '../../lab/diagnosis/alarms'
import { type Diagnosis, entryOf } from '../../lab/diagnosis/diagnosis'
import { longText } from '../../lab/diagnosis/text'
import { machineNames } from '../../lab/diagnosis/wording'
import { capitalize, formatList, pluralize } from '../../lab/explanations/words'
import { quorumOf } from '../../lab/quorum'
import type { Facts } from '../diagnosis/facts'
import { roles as leaseRoles } from '../diagnosis/machines/control-plane'
import { isDisplacement } from '../effects/effect-list'
import type { ActionGroup } from './action-group'
import { addOnOutcome } from './add-on-outcome'
import { changeOutcome, repairOutcome } from './change-outcomes'
import type { Incident } from './incident'
import { inputsText } from './inputs-text'
import { noEffectText } from './no-effect'
import { type Outcome, timed } from './outcome'
import { guessedSuccessText, remarksOf, standInText, warningsOf } from './remarks'
import { pathTexts, type RouteTexts, routeTexts } from './routes'
import { outcomeSurprises } from './surprises'
import { clusterWait } from './waits'

export function outcomeOf(group: ActionGroup, diagnosis: Diagnosis, facts: Facts): Outcome {
  const routes = routeTexts(group, facts.objects)
  const guess = guessedSuccessText(group, diagnosis)
  const notes = [
    ...(guess ? [guess] : []),
    ...outcomeSurprises(group, diagnosis, facts),
    ...pathTexts(group, diagnosis),
  ]
  const outcome = askedOutcome(group, diagnosis, facts) ?? effectOutcome(group, diagnosis, routes)
  const details = [
    ...outcome.details,
    ...(outcome.tone === 'good' ? [revisionText(group), standInText(group, diagnosis)] : []),
  ]
  const isSilent = outcome.type === 'deleted' || outcome.isUnexplained
  if (!isSilent || group.effects.all.some(({ type }) => type !== 'left'))
    return { ...outcome, notes: [...(group.incident ? [] : routes.major), ...notes], details }
  const noEffect = notes.length > 0 ? undefined : noEffectText(group, facts)
  return { ...outcome, type: 'noEffect', notes, details, noEffect }
}

/** Undefined unless the group has one of the usual headlines. */
function askedOutcome(group: ActionGroup, diagnosis: Diagnosis, facts: Facts): Outcome | undefined {
  const incident = incidentOutcome(group, diagnosis, facts)
  const change = changeOutcome(group, diagnosis, facts)
  if (change?.isPending) return change
  if (incident && change?.tone === 'good')
    return { ...change, ...incident, details: [...change.details, ...incident.details] }
  return (
    incident ??
    change ??
    machineOutcome(group, diagnosis, facts) ??
    addOnOutcome(group, diagnosis, facts) ??
    repairOutcome(group, diagnosis)
  )
}

/** For any other group: what Kubernetes did, or that it did nothing. */
function effectOutcome(group: ActionGroup, diagnosis: Diagnosis, routes: RouteTexts): Outcome {
  const { effects, changes, command } = group
  const details = remarksOf(group, diagnosis)
  const base = { type: 'effect', details, tone: 'plain', hasRemark: details.length > 0 } as const
  const [first] = effects.all
  const cleanup = group.ruleOn('cleanup')
  if (cleanup) return { ...base, headline: inputsText(group), lead: [cleanup.text] }
  if (!first) return { ...base, type: 'noEffect', headline: inputsText(group), isUnexplained: true }
  if (effects.of('added', 'replacement').length > 0)
    return { ...base, ...timed('Replaced', group), tone: 'good' }
  const isRouting = effects.all.every(({ type }) => type === 'joined' || type === 'left')
  const input = changes.size > 0 || command ? inputsText(group) : ''
  if (!isRouting) return { ...base, headline: input }
  const headline = routes.major[0] || input || routes.minor[0] || ''
  return { ...base, headline, details: details[0] ? details : routes.minor }
}

/** Undefined unless Helm has written a later revision of a release. */
function revisionText({ release }: ActionGroup): string | undefined {
  const { name, revision = 1 } = release ?? {}
  return revision > 1 ? `That is revision ${revision} of release ${name}.` : undefined
}

/** Undefined while there is harm, and if the user has removed all that the fault hit. */
function incidentOutcome(
  group: ActionGroup,
  diagnosis: Diagnosis,
  facts: Facts,
): Outcome | undefined {
  const { incident, changes } = group
  if (!incident?.isOver) return undefined
  const { from, to, hit, isHelped, visits } = incident
  const lost = [...incident.barePods].find((id) => !entryOf(diagnosis, id) && !changes.has(id))
  if (lost) {
    const headline = `Pod ${lost.split('/').at(-1)} is gone for good, because it had no controller.`
    return { type: 'effect', headline, details: [], tone: 'warn' }
  }
  const isRemoved = (id: string) => changes.has(id) && !entryOf(diagnosis, id)?.counts?.wanted
  const workloads = [...hit].filter((id) => !/^(service\/|dns$)/.test(id))
  if (workloads[0] && workloads.every(isRemoved)) return undefined
  // Visits can go on failing for a moment after the pods are back.
  const failedAt = appAlarms(diagnosis.entries)[0] ? undefined : visits.last?.startedAt
  const rest = clusterWait('starting', 'for requests to get through')
  const period = { from, to: Math.max(to, failedAt ?? 0, changes.size > 0 ? group.to : 0), rest }
  return {
    type: 'healed',
    ...(isHelped ? timed('Recovered', period, ', with your help') : timed('Healed', period)),
    details: [...leaderTexts(incident, facts), restartText(group)],
    tone: 'good',
  }
}

function leaderTexts({ hadElection, inactiveRoles }: Incident, { machinery }: Facts) {
  const roles = [...inactiveRoles].sort()
  const leader = machinery && !machinery.isHosted && quorumOf(machinery.state).leader
  const [leaseName] = Object.entries(leaseRoles).find(([, role]) => role === roles[0]) ?? []
  const lease = machinery?.state.leases?.find(({ name }) => name === leaseName)
  const place = lease && !roles[1] && !machinery?.isHosted ? `, on ${lease.machine}` : ''
  const clauses = [
    hadElection && leader && `${leader.machine} leads etcd`,
    roles[0] && `${formatList(roles)} ${pluralize(roles.length, 'is')} active again${place}`,
  ].filter(Boolean)
  return clauses[0] ? [`${clauses.join(', and ').replace(/^the/, capitalize)}.`] : []
}

/** Undefined unless the action's latest command killed a process that runs again. */
function restartText({ command }: ActionGroup): string | undefined {
  const detail = command?.detail as LabCommand | undefined
  return detail?.type === 'crashProcess'
    ? `${detail.machine} runs ${detail.process} again.`
    : undefined
}

/** For a fault that harmed nothing, and for a machine that has returned or joined. */
function machineOutcome(
  group: ActionGroup,
  diagnosis: Diagnosis,
  facts: Facts,
): Outcome | undefined {
  if (group.effects.all.some(isDisplacement)) return undefined
  const down = group.problemsIn(diagnosis).filter(({ type }) => type === 'machine')
  const [headline] = alarmTexts(
    diagnosis.entries.filter(({ cause }) => cause && cause.type === down[0]?.cause?.type),
    facts.now,
  )
  const plane = entryOf(diagnosis, 'control-plane')
  const quorum = plane && longText(plane, facts.now)
  if (headline)
    return { type: 'cause', headline, details: ['Nothing had to heal.', quorum], tone: 'warn' }
  const slow = warningsOf(group, diagnosis).find(({ type }) => type === 'machine')
  if (slow) return { type: 'cause', headline: longText(slow, facts.now), details: [], tone: 'warn' }
  const back = group.restoredIn(diagnosis).filter(({ type }) => type === 'machine')
  if (!back[0]) return undefined
  const names = back.map(machineOf)
  const isNew = group.command?.verb === 'addWorker'
  const state = isNew
    ? `${pluralize(names.length, 'has')} joined`
    : `${pluralize(names.length, 'is')} back`
  return {
    type: 'back',
    headline: restartText(group) ?? `${machineNames(names)} ${state}.`,
    details: [],
    tone: 'good',
  }
}
