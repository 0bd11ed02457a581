// What came of an action that has no problem left: an incident's end, or a machine's new state.

import { isPodActive } from '../../api/machinery/pod-phase'
import type { LabCommand } from '../../lab/commands/commands'
import { alarmTexts, machineNames, machineOf } from '../../lab/diagnosis/alarms'
import { type Diagnosis, entryOf } from '../../lab/diagnosis/diagnosis'
import { longText } from '../../lab/diagnosis/text'
import { capitalize, formatList, pluralize } from '../../lab/explanations/words'
import { quorumOf } from '../../lab/quorum'
import type { Facts } from '../diagnosis/facts'
import type { Action, Incident, Outcome } from './action'
import { after, changeOutcome, changesText, plainOutcome, repairOutcome } from './change-outcomes'
import { outcomeSurprises } from './surprises'

export const outcomeOf = (action: Action, diagnosis: Diagnosis, facts: Facts): Outcome => ({
  ...chooseOutcome(action, diagnosis, facts),
  notes: outcomeSurprises(action, diagnosis, facts),
})

function chooseOutcome(action: Action, diagnosis: Diagnosis, facts: Facts): Outcome {
  const incident = incidentOutcome(action, diagnosis, facts)
  const change = changeOutcome(action, diagnosis, facts)
  if (incident && change?.tone === 'good')
    return { ...incident, details: [...incident.details, changesText(action)] }
  return (
    (change?.isPending ? change : (incident ?? change)) ??
    machineOutcome(action, diagnosis, facts) ??
    repairOutcome(action, diagnosis) ??
    plainOutcome(action, diagnosis)
  )
}

/** Undefined while there is harm, and if the user has removed all that the fault hit. */
function incidentOutcome(action: Action, diagnosis: Diagnosis, facts: Facts): Outcome | undefined {
  const { incident, changes } = action
  if (!incident || incident.harm[0]) return undefined
  const { from, to, hit, isHelped, visits } = incident
  const lost = [...incident.barePods].find((id) => !entryOf(diagnosis, id) && !changes.has(id))
  if (lost) {
    const headline = `Pod ${lost.split('/').at(-1)} is gone for good, because it had no controller.`
    return { headline, details: [], tone: 'warn' }
  }
  const isRemoved = (id: string) => changes.has(id) && !entryOf(diagnosis, id)?.counts?.wanted
  const workloads = [...hit].filter((id) => !/^(service\/|dns$)/.test(id))
  if (workloads[0] && workloads.every(isRemoved)) return undefined
  // Visits can go on failing for a moment after the pods are back.
  const time = after(Math.max(to, visits.last?.startedAt ?? 0) - from)
  const isReplaced = action.hasDeletedReplica
  return {
    headline: isHelped ? `Recovered ${time}, with your help.` : `Healed ${time}.`,
    details: [
      ...leaderTexts(incident, facts),
      restartText(action),
      isReplaced && !isHelped && 'A controller replaces each of its pods that is deleted.',
    ],
    tone: 'good',
    gapRemedy: action.changesBy('deleted').length === 1 ? 'Another replica avoids that.' : '',
  }
}

function leaderTexts({ hadElection, inactiveRoles }: Incident, { machinery }: Facts) {
  const roles = [...inactiveRoles].sort()
  const leader = machinery && !machinery.isHosted && quorumOf(machinery.state).leader
  const clauses = [
    hadElection && leader && `${leader.machine} leads etcd`,
    roles[0] && `${formatList(roles)} ${pluralize(roles.length, 'is')} active again`,
  ].filter(Boolean)
  return clauses[0] ? [`${clauses.join(', and ').replace(/^the/, capitalize)}.`] : []
}

/** Undefined unless the action's latest command killed a process or a container that runs again. */
function restartText({ command, pods }: Action): string | undefined {
  const detail = command?.detail as LabCommand | undefined
  const pod = pods.get(`${command?.object?.namespace}/${command?.object?.name}`)
  if (detail?.type === 'crashContainer' && pod && isPodActive(pod))
    return 'The kubelet restarted the container in the same pod.'
  return detail?.type === 'crashProcess'
    ? `${detail.machine} runs ${detail.process} again.`
    : undefined
}

/** For a fault that harmed nothing, and for a machine that has returned or joined. */
function machineOutcome(action: Action, diagnosis: Diagnosis, facts: Facts): Outcome | undefined {
  const down = action.problemsIn(diagnosis)
  const [headline] = alarmTexts(
    diagnosis.entries.filter(({ cause }) => cause && cause.type === down[0]?.cause?.type),
    facts.now,
  )
  const plane = entryOf(diagnosis, 'control-plane')
  const quorum = plane && longText(plane, facts.now)
  if (headline) return { headline, details: ['Nothing had to heal.', quorum], tone: 'warn' }
  const back = action.restoredIn(diagnosis).filter(({ type }) => type === 'machine')
  if (!back[0]) return undefined
  const names = back.map(machineOf)
  const isNew = action.command?.verb === 'addWorker'
  const state = isNew
    ? `${pluralize(names.length, 'has')} joined`
    : `${pluralize(names.length, 'is')} back`
  return {
    headline: restartText(action) ?? `${machineNames(names)} ${state}.`,
    details: [],
    tone: 'good',
  }
}
