import type { Node, Service } from '../../api/generated/core-v1'
import type { LabCommand } from '../../lab/commands/commands'
import { pluralize } from '../../lab/explanations/words'
import type { ProviderApiState } from '../../lab/state'
import type { CauseStep } from '../../sim/causes'
import type { CaptionDraft, Context } from './context'
import {
  machineSubjects,
  type Narrator,
  namesOrCount,
  type ObjectChange,
  reportAction,
  subjectOf,
} from './narrator'

const api = "The cloud provider's API"
const apiDrafts: { readonly [state in ProviderApiState]: CaptionDraft } = {
  ok: {
    tone: 'good',
    reason: 'Cloud works',
    mark: 'recovery',
    ...reportAction(api, 'works again', ', so controllers catch up'),
  },
  throttled: {
    tone: 'warn',
    reason: 'Cloud throttled',
    mark: 'fault',
    ...reportAction(api, 'is throttled', ', so new load balancers and nodes take longer'),
  },
  failing: {
    tone: 'bad',
    reason: 'Cloud failing',
    mark: 'fault',
    ...reportAction(api, 'is failing', ', so there are no new load balancers or nodes'),
  },
}

const instanceVerbs = {
  stopInstance: 'was stopped',
  startInstance: 'was started',
  deleteInstance: 'was deleted',
}

/** Whether the cluster autoscaler has begun to remove a Node. */
export function isBeingScaledDown({ spec }: Node): boolean {
  return spec.taints?.some(({ key }) => key === 'ToBeDeletedByClusterAutoscaler') ?? false
}

/** Narrates the cloud provider: its console, the cluster autoscaler and load balancer addresses. */
export class ProviderNarrator implements Narrator {
  readonly #context: Context

  constructor(context: Context) {
    this.#context = context
  }

  onCommand(command: LabCommand): void {
    const draft = consoleDraft(command)
    if (draft) this.#context.add({ ...draft, isInput: true })
  }

  onAction({ actor, verb, text, detail, decision }: CauseStep): void {
    if (actor !== 'cluster-autoscaler' || verb !== 'callProvider') return
    if ((detail as { readonly operation: string }).operation !== 'resizeGroup') return
    const sentence = `The cluster autoscaler ${decision ? `${decision.saw}, so it ` : ''}${text}.`
    this.#context.add({ tone: 'plain', reason: 'Scaling up', mark: 'rollout', text: sentence })
  }

  onWrite(change: ObjectChange): void {
    if (change.kind === 'Service') this.#narrateAddress(change as ObjectChange<Service>)
    else if (change.kind === 'Node') this.#narrateScaleDown(change as ObjectChange<Node>)
  }

  #narrateAddress({ before, after }: ObjectChange<Service>): void {
    const { ip, hostname } = after?.status?.loadBalancer?.ingress?.[0] ?? {}
    const address = ip ?? hostname
    if (!before || !after || !address || before.status?.loadBalancer?.ingress?.length) return
    const { name, namespace } = after.metadata
    const text = `Service ${name} got the address ${address}, so clients outside the cluster can reach it.`
    const subjects = [subjectOf(after)]
    this.#context.add({ tone: 'good', reason: 'Address', text, subjects, namespace })
  }

  #narrateScaleDown({ before, after }: ObjectChange<Node>): void {
    if (!before || !after || isBeingScaledDown(before) || !isBeingScaledDown(after)) return
    this.#context.group('scale-down', after.metadata.name, (names) => ({
      tone: 'plain',
      reason: 'Scaling down',
      mark: 'rollout',
      text: `${namesOrCount(names, 'node')} ${pluralize(names.length, 'was')} no longer needed, so the cluster autoscaler began to remove ${names.length === 1 ? 'it' : 'them'}.`,
      subjects: machineSubjects(names),
    }))
  }
}

/** Describes an action in the provider's console. Undefined for any other command. */
function consoleDraft(command: LabCommand): CaptionDraft | undefined {
  switch (command.type) {
    case 'setCloudApi':
      return apiDrafts[command.state]
    case 'setCloudQuota': {
      const report = reportAction(
        `The cloud quota for ${command.quota}`,
        `was set to ${command.max}`,
      )
      return { tone: 'plain', reason: 'Quota', ...report }
    }
    case 'upgradeMasters': {
      const verb = 'was asked to upgrade its masters, one at a time'
      return { tone: 'plain', reason: 'Upgrade', ...reportAction('The cloud provider', verb) }
    }
    case 'deleteRoute': {
      const route = `The route to the pods on ${command.machine}`
      const report = reportAction(route, 'was deleted', ", so other nodes can't reach them")
      const subjects = machineSubjects([command.machine])
      return { tone: 'bad', reason: 'Route deleted', mark: 'fault', ...report, subjects }
    }
    case 'stopInstance':
    case 'startInstance':
    case 'deleteInstance': {
      const report = reportAction(`The instance of ${command.machine}`, instanceVerbs[command.type])
      const base = { reason: 'Instance', ...report, subjects: machineSubjects([command.machine]) }
      if (command.type === 'startInstance') return { ...base, tone: 'plain', mark: 'recovery' }
      return { ...base, tone: 'bad', mark: 'fault' }
    }
    default:
      return undefined
  }
}
