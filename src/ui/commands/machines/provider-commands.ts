import type { LabCommand } from '#engine/lab/commands/commands'
import type { ProviderApiState, QuotaName } from '#engine/lab/state'
import { providerSubject, quotaLabels } from '../../kinds/cluster/provider'
import type { Session } from '../../session/owners/session'
import { runLabAction, subjectOfMachine, undoWith } from './machine-commands'

const NOTICE_TEXTS: { readonly [state in ProviderApiState]: string } = {
  ok: "The provider's API works again.",
  throttled: "The provider's API is throttled.",
  failing: "The provider's API is failing.",
}

const UNDO_LABELS: { readonly [state in ProviderApiState]: string } = {
  ok: "restore the provider's API",
  throttled: "throttle the provider's API again",
  failing: "make the provider's API fail again",
}

export function setCloudApi(session: Session, state: ProviderApiState) {
  const before = session.lab.get()?.provider?.api ?? 'ok'
  const commandFor = (next: ProviderApiState): readonly LabCommand[] => [
    { type: 'setCloudApi', state: next },
  ]
  return runLabAction(session, {
    commands: commandFor(state),
    text: NOTICE_TEXTS[state],
    subject: providerSubject,
    undo: undoWith(session, UNDO_LABELS[before], {
      commands: commandFor(before),
      text: NOTICE_TEXTS[before],
      subject: providerSubject,
    }),
  })
}

export function setCloudQuota(session: Session, quota: QuotaName, max: number) {
  const quotas = session.lab.get()?.provider?.quotas ?? []
  const before = quotas.find(({ name }) => name === quota)?.max ?? max
  const label = quotaLabels[quota]
  const commandFor = (next: number): readonly LabCommand[] => [
    { type: 'setCloudQuota', quota, max: next },
  ]
  return runLabAction(session, {
    commands: commandFor(max),
    text: `Changed the provider's quota. ${label}: ${max}.`,
    subject: providerSubject,
    undo: undoWith(session, 'change the quota back', {
      commands: commandFor(before),
      text: `Changed the quota back. ${label}: ${before}.`,
      subject: providerSubject,
    }),
  })
}

export function upgradeMasters(session: Session) {
  return runLabAction(session, {
    commands: [{ type: 'upgradeMasters' }],
    text: 'The provider is upgrading the masters, one at a time.',
    subject: providerSubject,
  })
}

export function stopInstance(session: Session, machine: string) {
  const subject = subjectOfMachine(machine)
  return runLabAction(session, {
    commands: [{ type: 'stopInstance', machine }],
    text: `Stopping instance ${machine}. Its containers stop first.`,
    subject,
    undo: undoWith(session, `start instance ${machine}`, {
      commands: [{ type: 'startInstance', machine }],
      text: `Started instance ${machine}.`,
      subject,
    }),
  })
}

export function startInstance(session: Session, machine: string) {
  const subject = subjectOfMachine(machine)
  return runLabAction(session, {
    commands: [{ type: 'startInstance', machine }],
    text: `Started instance ${machine}.`,
    subject,
    undo: undoWith(session, `stop instance ${machine}`, {
      commands: [{ type: 'stopInstance', machine }],
      text: `Stopping instance ${machine}. Its containers stop first.`,
      subject,
    }),
  })
}

export function deleteRoute(session: Session, machine: string) {
  return runLabAction(session, {
    commands: [{ type: 'deleteRoute', machine }],
    text: `Deleted the route to the pods on ${machine}.`,
    subject: subjectOfMachine(machine),
    final: 'Only the route controller creates routes.',
  })
}

export function deleteInstance(session: Session, machine: string) {
  return runLabAction(session, {
    commands: [{ type: 'deleteInstance', machine }],
    text: `Deleted instance ${machine}. Its Node object is deleted within a minute.`,
    subject: subjectOfMachine(machine),
    final: "You can't undo this.",
  })
}
