import type { Lease } from '../../api/generated/coordination-v1'
import { formatList, pluralize } from '../../lab/explanations/words'
import type { Context } from './context'
import { machineSubjects, type Narrator, type ObjectChange } from './narrator'

/** The components with a leader election, by the name of their Lease, and their name in captions. */
export const leaderRoles: ReadonlyMap<string, string> = new Map([
  ['kube-controller-manager', 'controllers'],
  ['kube-scheduler', 'scheduler'],
])

/** Narrates the standbys that take over a leader Lease. It must not receive the Lease's renewals. */
export class LeaderNarrator implements Narrator {
  readonly #context: Context
  /** The leader Leases that their holders have released, instead of letting them expire. */
  readonly #released = new Set<string>()

  constructor(context: Context) {
    this.#context = context
  }

  onWrite({ kind, after }: ObjectChange): void {
    if (kind !== 'Lease' || after?.metadata.namespace !== 'kube-system') return
    const context = this.#context
    const { name } = after.metadata
    const role = leaderRoles.get(name)
    if (!role) return
    const [machine] = ((after as Lease).spec?.holderIdentity ?? '').split('_')
    if (!machine) {
      this.#released.add(name)
      return
    }
    const previous = context.leaders.get(name)?.machine
    const isReleased = this.#released.delete(name)
    context.leaders.set(name, {
      machine,
      tookOverAt: previous === undefined ? undefined : context.now,
    })
    if (previous === undefined) return
    context.group(`lease ${previous} ${isReleased}`, `${role} ${machine}`, (takeovers) => ({
      tone: 'leader',
      reason: 'New leader',
      mark: 'election',
      text: takeoverText(previous, isReleased, takeovers),
      subjects: machineSubjects([machine, previous]),
    }))
  }
}

/** `takeovers` are roles with their new machines, such as `scheduler master-2`. */
function takeoverText(previous: string, isReleased: boolean, takeovers: readonly string[]): string {
  const rolesByMachine = new Map<string, string[]>()
  for (const takeover of takeovers) {
    const [role = '', machine = ''] = takeover.split(' ')
    rolesByMachine.set(machine, [...(rolesByMachine.get(machine) ?? []), role])
  }
  const clauses = [...rolesByMachine].map(([machine, held]) =>
    machine === previous
      ? `${machine} runs the active ${formatList(held)} again`
      : `${machine} now runs the active ${formatList(held)}`,
  )
  const lease = takeovers.length === 1 ? 'The leader lease' : 'The leader leases'
  const how = isReleased ? `${pluralize(takeovers.length, 'was')} released` : 'ran out'
  const kept = rolesByMachine.size === 1 && rolesByMachine.get(previous)
  if (kept) {
    return `${lease} of ${previous} ${how}. ${previous} won the new election, and runs the active ${formatList(kept)} again.`
  }
  return `${lease} of ${previous} ${how}, so ${clauses.join(', and ')}.`
}
