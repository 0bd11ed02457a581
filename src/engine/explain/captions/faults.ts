import { isReady } from '../../api/machinery/conditions'
import { isPodActive } from '../../api/workloads/pod-phase'
import type { LabCommand, NetworkGroups } from '../../lab/commands/commands'
import { parseDuration } from '../../lab/commands/duration'
import { describeRegistry } from '../../lab/commands/registries'
import { inputReasons } from '../../lab/explanations/caption'
import {
  capitalize,
  durationText,
  formatCount,
  formatList,
  pluralize,
} from '../../lab/explanations/words'
import { quorumOf, voters } from '../../lab/quorum'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { CauseStep } from '../../sim/causes'
import { seconds } from '../../sim/time'
import type { ClusterFacts } from './cluster-facts'
import type { CaptionDraft, Context } from './context'
import {
  type ActionCaption,
  itsPods,
  machineSubjects,
  type Narrator,
  namesMax,
  namesOrCount,
  reportAction,
  subjectOf,
} from './narrator'

type Command<T extends LabCommand['type']> = Extract<LabCommand, { type: T }>

const fault = { tone: 'bad', mark: 'fault', isInput: true } as const
const repair = { tone: 'plain', mark: 'recovery', isInput: true } as const
const reconnection = { ...repair, reason: 'Connected' } as const

/** Narrates the user's commands on machines, links and containers. */
export class FaultNarrator implements Narrator {
  readonly #context: Context<ClusterFacts>

  constructor(context: Context<ClusterFacts>) {
    this.#context = context
  }

  onCommand(command: LabCommand, step: CauseStep): void {
    const context = this.#context
    if (command.type === 'powerOff' || command.type === 'powerOn' || command.type === 'restart') {
      this.#narratePower(command)
      return
    }
    const draft = this.#draftOf(command, step)
    if (draft)
      context.add({ subjects: machineSubjects(step.machine ? [step.machine] : []), ...draft })
  }

  #narratePower(command: Command<'powerOff' | 'powerOn' | 'restart'>): void {
    const context = this.#context
    const machine = context.facts.machine(command.machine)
    // A command that finds the machine in the requested state changes nothing.
    if (machine?.since !== context.now) return
    const isOff = command.type === 'powerOff'
    const isGraceful = isOff && command.how === 'graceful'
    const offText = isGraceful ? 'asked to shut down' : 'powered off'
    const what = isOff ? offText : command.type === 'restart' ? 'restarted' : 'powered on'
    const isBalancer = isOff && machine.role === 'load-balancer'
    const isUnnoticed = isOff && this.#isUnnoticed(command.machine)
    context.group(`${what} ${isBalancer} ${isUnnoticed}`, command.machine, (names) => {
      const count = names.length
      const stops = isGraceful ? `, so ${pluralize(count, 'its')} containers stop first` : ''
      const then = isBalancer ? ", so clients and workers can't reach the masters" : stops
      const text = `${this.#describeMachines(names)} ${pluralize(count, 'was')} ${what}${then}.`
      return {
        ...(command.type === 'powerOn' ? repair : fault),
        reason: isGraceful ? 'Shut down' : { ...inputReasons, restart: 'Restarted' }[command.type],
        text: isUnnoticed ? `${text} ${unnoticedText(count)}.` : text,
        action: { verb: `was ${what}`, objects: names },
        subjects: machineSubjects(names),
      }
    })
  }

  /** Names a few machines, or else counts them and names their zone if they share one. */
  #describeMachines(names: readonly string[]): string {
    const text = namesOrCount(names, 'machine')
    if (names.length <= namesMax) return text
    const [zone, ...others] = new Set(names.map((name) => this.#context.facts.machine(name)?.zone))
    return zone === undefined || others.length > 0 ? text : `${text} in zone ${zone}`
  }

  /** Whether a machine is a worker whose failure the control plane can't record at present. */
  #isUnnoticed(machine: string): boolean {
    const { facts, index } = this.#context
    const isReadyWorker = isReady(index.node(machine)) && facts.machine(machine)?.role === 'worker'
    return isReadyWorker && !quorumOf(facts.etcd()).holds
  }

  #draftOf(command: LabCommand, step: CauseStep): CaptionDraft | undefined {
    switch (command.type) {
      case 'isolate':
        return { ...fault, reason: 'Cut off', ...this.#reportIsolation(command) }
      case 'splitNetwork':
        return { ...fault, reason: 'Split', ...this.#reportSplit(command.groups) }
      case 'cutLink':
        return { ...fault, reason: 'Connection cut', ...reportAction(linkOf(command), 'was cut') }
      case 'slowLinks':
        return slowLinksDraft(command)
      case 'slowDisk':
        return slowDiskDraft(command)
      case 'setRegistry':
        return registryDraft(command)
      case 'healLink':
        return { ...reconnection, ...reportAction(linkOf(command), 'was repaired') }
      case 'reconnect':
        return {
          ...reconnection,
          ...reportAction(`The network of ${step.machine}`, 'was repaired'),
        }
      case 'healNetwork':
        return { ...reconnection, ...reportAction('All cut links', 'were repaired') }
      case 'crashContainer':
        return this.#containerDraft(step, command.container)
      case 'addWorker':
        return {
          ...repair,
          reason: 'Added',
          ...reportAction('A worker', 'was added', '. It joins once it has booted'),
        }
      case 'removeWorker':
        return { ...fault, reason: 'Removed', ...reportAction(command.machine, 'was removed') }
      default:
        return undefined
    }
  }

  #reportIsolation({ machine, from, direction = 'both' }: Command<'isolate'>): ActionCaption {
    const { facts, index } = this.#context
    const role = facts.machine(machine)?.role
    const peers = role === 'etcd' ? 'etcd machines' : 'masters'
    const other = role === 'worker' ? '' : 'other '
    const others = from === 'peers' ? `the ${other}${peers}` : 'the network'
    if (direction === 'in') return reportAction(machine, `can no longer receive from ${others}`)
    if (direction === 'out') return reportAction(machine, `can no longer send to ${others}`)
    const verb = `was cut off from ${others}`
    if (from === 'peers') return reportAction(machine, verb)
    if (this.#isUnnoticed(machine)) return reportAction(machine, verb, `. ${unnoticedText(1)}`)
    const { length } = index
      .podsOn(machine)
      .filter((pod) => isPodActive(pod) && !isSystemNamespace(pod.metadata.namespace))
    if (length === 0) return reportAction(machine, verb)
    const keep = length === 1 ? 'keeps' : 'keep'
    const effect = `. ${capitalize(itsPods(length))} ${keep} running, but can't be reached`
    return reportAction(machine, verb, effect)
  }

  /** Describes each side by its etcd members, because they decide whether it has a quorum. */
  #reportSplit(groups: NetworkGroups): ActionCaption {
    const etcdMachines = voters(this.#context.facts.etcd()).map(({ machine }) => machine)
    const [first, second] = groups.map((group) => {
      const members = group.filter((machine) => etcdMachines.includes(machine))
      const others = group.length - members.length
      if (group.length <= 3 || members.length === 0) return namesOrCount(group, 'machine')
      return formatList([...members, ...(others > 0 ? [formatCount(others, 'other machine')] : [])])
    })
    const sides = `. One side has ${first}, the other has ${second}`
    return reportAction('The network', 'was split', sides)
  }

  #containerDraft({ object }: CauseStep, container: string | undefined): CaptionDraft {
    const pod = this.#context.index.pods.get(`${object?.namespace}/${object?.name}`)
    const which = container ? `Container ${container}` : 'A container'
    return {
      ...fault,
      reason: 'Killed',
      ...reportAction(`${which} of ${object?.name}`, 'was killed'),
      subjects: pod ? [subjectOf(pod)] : [],
      namespace: object?.namespace,
    }
  }
}

const linkOf = ({ from, to }: Command<'cutLink' | 'healLink'>) => `The link from ${from} to ${to}`

function unnoticedText(count: number): string {
  const nodes = count === 1 ? 'its Node stays' : 'their Nodes stay'
  return `Without a quorum, the control plane can't notice that, so ${nodes} Ready`
}

function registryDraft(command: Command<'setRegistry'>): CaptionDraft {
  const words = describeRegistry(command)
  if (command.state === 'up') return { ...repair, reason: 'Registry up', ...reportAction(...words) }
  const effect = ", so nodes can't pull its images. Running containers keep running"
  return { ...fault, reason: 'Registry failing', ...reportAction(...words, effect) }
}

function slowDiskDraft({ machine, latency }: Command<'slowDisk'>): CaptionDraft {
  const micros = parseDuration(latency) ?? 0
  if (micros === 0) {
    const report = reportAction(`The disk of ${machine}`, 'is back to full speed')
    return { ...repair, reason: 'Disk', ...report }
  }
  const report = reportAction(`Saving to the disk of ${machine}`, `now takes ${micros / 1000} ms`)
  return { ...fault, tone: 'warn', reason: 'Slow disk', ...report }
}

function slowLinksDraft({
  machine,
  latency,
  lossPermille = 0,
}: Command<'slowLinks'>): CaptionDraft {
  const extra = parseDuration(latency) ?? 0
  if (extra === 0 && lossPermille === 0) {
    const report = reportAction(`The network of ${machine}`, 'is back to full speed')
    return { ...repair, reason: 'Network', ...report }
  }
  const more = extra % seconds(1) === 0 ? durationText(extra) : `${extra / 1000} ms`
  const effects = [
    ...(extra > 0 ? [`take ${more} longer`] : []),
    ...(lossPermille > 0 ? [`are lost ${lossPermille / 10}% of the time`] : []),
  ]
  const report = reportAction(`Messages to and from ${machine}`, formatList(effects))
  return { ...fault, tone: 'warn', reason: 'Slow network', ...report }
}
