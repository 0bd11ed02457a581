import type { Lease } from '../../api/generated/coordination-v1'
import type { Step } from '../../sim/causes'
import { minutes } from '../../sim/time'
import type { LabCommand } from '../commands'
import { formatList } from '../words'
import type { Context } from './context'
import { type Change, machineSubjects, type Narrator } from './narrator'
import { hasQuorum } from './quorum'

/** The components with a leader election, by the name of their Lease, and their name in captions. */
const roles = new Map([
  ['kube-controller-manager', 'controllers'],
  ['kube-scheduler', 'scheduler'],
])

/** The processes whose unexpected exit gets a caption. */
const components = [...roles.keys(), 'kube-apiserver', 'etcd', 'kubelet', 'containerd', 'crio']

/** A component that keeps failing gets one caption, until it has not failed for this long. */
const crashLoopWindow = minutes(10)

/** Narrates the components' processes: kills, crashes, and the standbys that take over. */
export class ComponentNarrator implements Narrator {
  readonly #context: Context
  /** The leader Leases that their holders have released, instead of letting them expire. */
  readonly #released = new Set<string>()

  constructor(context: Context) {
    this.#context = context
  }

  onCommand(command: LabCommand): void {
    if (command.type !== 'crashProcess') return
    const { machine } = command
    const process = command.process.split('/').at(-1) as string
    const text = `${process} on ${machine} was killed.${this.#takeoverText(machine, process)}`
    const subjects = machineSubjects([machine])
    this.#context.add({
      tone: 'bad',
      reason: 'Killed',
      mark: 'fault',
      isInput: true,
      text,
      subjects,
    })
  }

  onAction(step: Step): void {
    const context = this.#context
    const { facts, record } = context
    const { actor, machine } = step
    if (step.verb !== 'processExit' || !components.includes(actor)) return
    const cause = record.step(step.because[0] ?? 0)
    const { exitCode } = step.detail as { readonly exitCode: number }
    const isExpected = exitCode === 0 || cause?.verb === 'crashProcess'
    // Without a quorum, the leaders' exits follow from what another caption has reported.
    if (isExpected || facts.machine(machine)?.power !== 'on' || !hasQuorum(facts)) return
    const timer = `exit ${machine} ${actor}`
    const isRepeated = context.hasTimer(timer)
    context.setTimer(timer, crashLoopWindow, () => {})
    if (isRepeated) return
    const base = { tone: 'warn', mark: 'failure', subjects: machineSubjects([machine]) } as const
    if (cause?.object?.kind !== 'Lease' || cause.verb !== 'timeout') {
      context.add({ ...base, reason: 'Exited', text: `${actor} on ${machine} ${step.text}.` })
      return
    }
    context.group(`lease lost ${machine}`, actor, (names) => {
      const what = names.length === 1 ? 'its leader lease, so it' : 'their leader leases, so they'
      const text = `${formatList(names)} on ${machine} couldn't renew ${what} exited.`
      return { ...base, reason: 'Lease lost', text }
    })
  }

  onWrite({ kind, after }: Change): void {
    if (kind !== 'Lease' || after?.metadata.namespace !== 'kube-system') return
    const context = this.#context
    const { name } = after.metadata
    const role = roles.get(name)
    if (!role) return
    const [machine] = ((after as Lease).spec?.holderIdentity ?? '').split('_')
    if (!machine) {
      this.#released.add(name)
      return
    }
    const previous = context.leaders.get(name)?.machine
    const how = this.#released.delete(name) ? 'was released' : 'ran out'
    context.leaders.set(name, {
      machine,
      tookOverAt: previous === undefined ? undefined : context.now,
    })
    if (previous === undefined) return
    context.group(`lease ${previous} ${how}`, `${role} ${machine}`, (takeovers) => ({
      tone: 'leader',
      reason: 'New leader',
      mark: 'election',
      text: takeoverText(previous, how, takeovers),
      subjects: machineSubjects([machine, previous]),
    }))
  }

  /** Returns the sentence that predicts a takeover. Empty unless the process held a leader Lease. */
  #takeoverText(machine: string, process: string): string {
    const { leaders, facts } = this.#context
    if (leaders.get(process)?.machine !== machine || !hasQuorum(facts)) return ''
    const successor = facts.masterCount > 1 ? 'A standby' : 'Its restarted process'
    return ` ${successor} takes over when its lease runs out.`
  }
}

/** `takeovers` are roles with their new machines, such as `scheduler master-2`. */
function takeoverText(previous: string, how: string, takeovers: readonly string[]): string {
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
  return `${lease} of ${previous} ${takeovers.length === 1 ? how : how.replace('was', 'were')}, so ${clauses.join(', and ')}.`
}
