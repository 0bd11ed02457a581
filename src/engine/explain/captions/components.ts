import type { ContainerDetail } from '../../client/causes'
import type { LabCommand } from '../../lab/commands/commands'
import { formatList } from '../../lab/explanations/words'
import { quorumOf } from '../../lab/quorum'
import type { CauseStep } from '../../sim/causes'
import { exitTerminated } from '../../sim/running-process'
import { minutes } from '../../sim/time'
import type { ClusterFacts } from './cluster-facts'
import type { CaptionDraft, CaptionGroup, Context } from './context'
import { leaderRoles } from './leaders'
import { machineSubjects, type Narrator, namesOrCount } from './narrator'

/** The processes whose stop, start or unexpected exit gets a caption. */
const components = [
  ...leaderRoles.keys(),
  'kube-apiserver',
  'etcd',
  'kubelet',
  'containerd',
  'crio',
  'cri-dockerd',
]

/** A component that keeps failing gets one caption, until it has not failed for this long. */
const crashLoopWindow = minutes(10)

const probeEffects = new Map([
  ['Unhealthy', "its pod isn't ready"],
  ['ReadinessProbeFailed', "its pod isn't ready"],
  ['LivenessProbeFailed', 'it restarts the container'],
  ['StartupProbeFailed', 'it restarts the container'],
])

const exited = { tone: 'warn', reason: 'Exited', mark: 'failure' } as const
const started = { tone: 'plain', reason: 'Started', mark: 'recovery' } as const

type Switch = 'stopped' | 'started' | 'restarted'

function switchDraft(component: string, how: Switch, machines: readonly string[]): CaptionDraft {
  const text = `${component} on ${namesOrCount(machines, 'machine')} was ${how}.`
  return { ...(how === 'started' ? started : exited), text, subjects: machineSubjects(machines) }
}

/** Narrates the components' processes: stops, starts, kills, crashes and notices. */
export class ComponentNarrator implements Narrator {
  readonly #context: Context<ClusterFacts>
  /** The caption of each component's latest stop, with the key of its group. */
  readonly #stops = new Map<string, CaptionGroup & { readonly key: string }>()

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
    const { facts } = context
    const { actor, machine } = step
    if (step.verb === 'notice') this.#onNotice(step)
    if (step.verb === 'probe') this.#narrateProbe(step)
    if (step.verb === 'stop') this.#narrateStaticPodStop(step)
    if (!components.includes(actor)) return
    if (step.verb === 'processStart') this.#narrateSwitch(step, actor, 'started')
    if (step.verb !== 'processExit') return
    const cause = this.#causeOf(step)
    const { exitCode } = step.detail as { readonly exitCode: number }
    const isClean = exitCode === 0 || exitCode === exitTerminated
    if (isClean) this.#narrateSwitch(step, actor, 'stopped')
    const isTyped =
      isClean && this.#causeOf(cause?.verb === 'stop' ? cause : step)?.verb === 'typeLine'
    const isExpected = exitCode === 0 || isTyped || cause?.verb === 'crashProcess'
    // Without an etcd quorum, components lose their leader Leases and exit. The caption about the quorum covers that.
    if (isExpected || facts.machine(machine)?.power !== 'on' || !quorumOf(facts.etcd()).holds)
      return
    const timer = `exit ${machine} ${actor} ${step.decision?.saw}`
    if (context.repeatsWithin(timer, crashLoopWindow)) return
    const base = { ...exited, subjects: machineSubjects([machine]) }
    if (cause?.object?.kind !== 'Lease' || cause.verb !== 'timeout') {
      const what = step.decision ? `${step.decision.saw}, so it exited` : step.text
      context.add({ ...base, text: `${actor} on ${machine} ${what}.` })
      return
    }
    context.group(`lease lost ${machine}`, actor, (names) => {
      const what = names.length === 1 ? 'its leader lease, so it' : 'their leader leases, so they'
      const text = `${formatList(names)} on ${machine} couldn't renew ${what} exited.`
      return { ...base, reason: 'Lease lost', text }
    })
  }

  #causeOf({ because }: CauseStep): CauseStep | undefined {
    return this.#context.record.step(because[0] ?? 0)
  }

  /** Reports a static pod's stop when it begins. Several masters begin together, but their exits can be far apart. */
  #narrateStaticPodStop(step: CauseStep): void {
    const { container } = step.detail as ContainerDetail
    if (components.includes(container) && step.object?.name === `${container}-${step.machine}`)
      this.#narrateSwitch(step, container, 'stopped')
  }

  /** Narrates a component's start or stop if a typed command caused it. One command's machines share a caption. */
  #narrateSwitch(step: CauseStep, component: string, how: 'stopped' | 'started'): void {
    const context = this.#context
    const line = this.#causeOf(step)
    if (line?.verb !== 'typeLine') return
    const key = `${component} ${line.id}`
    const stop = this.#stops.get(component)
    const isRestart = how === 'started' && stop?.key === key && stop.names.includes(step.machine)
    if (isRestart && context.canExtend(stop.id)) {
      context.captions.revise(stop.id, switchDraft(component, 'restarted', stop.names))
      return
    }
    const draftOf = (names: readonly string[]) => switchDraft(component, how, names)
    const group = context.group(`${how} ${key}`, step.machine, draftOf)
    if (how === 'stopped') this.#stops.set(component, { ...group, key })
  }

  /** Reports a setting that a simulated component ignores. Restarts and other machines don't repeat the caption. */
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
