import type { ContainerDetail } from '../../client/causes'
import type { LabCommand } from '../../lab/commands/commands'
import { formatList } from '../../lab/explanations/words'
import { quorumOf } from '../../lab/quorum'
import type { CauseStep } from '../../sim/causes'
import { minutes } from '../../sim/time'
import type { ClusterFacts } from './cluster-facts'
import type { Context } from './context'
import { leaderRoles } from './leaders'
import { machineSubjects, type Narrator } from './narrator'

/** The processes whose unexpected exit gets a caption. */
const components = [
  ...leaderRoles.keys(),
  'kube-apiserver',
  'etcd',
  'kubelet',
  'containerd',
  'crio',
]

/** A component that keeps failing gets one caption, until it has not failed for this long. */
const crashLoopWindow = minutes(10)

const probeEffects = new Map([
  ['Unhealthy', "its pod isn't ready"],
  ['ReadinessProbeFailed', "its pod isn't ready"],
  ['LivenessProbeFailed', 'it restarts the container'],
  ['StartupProbeFailed', 'it restarts the container'],
])

/** Narrates the components' processes: kills, crashes and notices. */
export class ComponentNarrator implements Narrator {
  readonly #context: Context<ClusterFacts>

  constructor(context: Context<ClusterFacts>) {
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
      action: { verb: 'was killed', objects: [`${process} on ${machine}`] },
      subjects,
    })
  }

  onAction(step: CauseStep): void {
    const context = this.#context
    const { facts, record } = context
    const { actor, machine } = step
    if (step.verb === 'notice') this.#onNotice(step)
    if (step.verb === 'probe') this.#narrateProbe(step)
    if (step.verb !== 'processExit' || !components.includes(actor)) return
    const cause = record.step(step.because[0] ?? 0)
    const { exitCode } = step.detail as { readonly exitCode: number }
    const isExpected = exitCode === 0 || cause?.verb === 'crashProcess'
    // Without a quorum, the leaders' exits follow from what another caption has reported.
    if (isExpected || facts.machine(machine)?.power !== 'on' || !quorumOf(facts.etcd()).holds)
      return
    const timer = `exit ${machine} ${actor} ${step.decision?.saw}`
    if (context.repeatsWithin(timer, crashLoopWindow)) return
    const base = { tone: 'warn', mark: 'failure', subjects: machineSubjects([machine]) } as const
    if (cause?.object?.kind !== 'Lease' || cause.verb !== 'timeout') {
      const what = step.decision ? `${step.decision.saw}, so it exited` : step.text
      context.add({ ...base, reason: 'Exited', text: `${actor} on ${machine} ${what}.` })
      return
    }
    context.group(`lease lost ${machine}`, actor, (names) => {
      const what = names.length === 1 ? 'its leader lease, so it' : 'their leader leases, so they'
      const text = `${formatList(names)} on ${machine} couldn't renew ${what} exited.`
      return { ...base, reason: 'Lease lost', text }
    })
  }

  /** A notice gets one caption, even if the component restarts or other machines have it too. */
  #onNotice({ actor, machine, detail }: CauseStep): void {
    const timer = `notice ${actor} ${detail}`
    if (this.#context.repeatsWithin(timer, crashLoopWindow)) return
    const text = `${actor} on ${machine} ignores a setting. ${detail}.`
    const subjects = machineSubjects([machine])
    this.#context.add({
      tone: 'warn',
      reason: 'Not simulated',
      text,
      subjects,
      isUndiagnosed: true,
    })
  }

  #narrateProbe({ machine, object, detail, text = '' }: CauseStep): void {
    const context = this.#context
    const { container, reason = '' } = detail as ContainerDetail
    const effect = probeEffects.get(reason)
    if (!effect || !components.includes(container) || object?.name !== `${container}-${machine}`)
      return
    // The captions about the quorum cover the pods that are merely unready without it.
    if (reason !== 'LivenessProbeFailed' && !quorumOf(context.facts.etcd()).holds) return
    const timer = `probe ${object.name} ${effect}`
    if (context.repeatsWithin(timer, crashLoopWindow)) return
    context.add({
      tone: 'warn',
      reason: 'Unhealthy',
      mark: 'failure',
      text: `The kubelet on ${machine} ${text.replace('{container}', `container ${container}`)}, so ${effect}.`,
      subjects: machineSubjects([machine]),
    })
  }

  /** Returns the sentence that predicts a takeover. Empty unless the process held a leader Lease. */
  #takeoverText(machine: string, process: string): string {
    const { leaders, facts } = this.#context
    if (leaders.get(process)?.machine !== machine || !quorumOf(facts.etcd()).holds) return ''
    const successor = facts.masterCount > 1 ? 'A standby' : 'Its restarted process'
    return ` ${successor} takes over when its lease runs out.`
  }
}
