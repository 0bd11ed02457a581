import type { Node } from '../../../api/generated/core-v1'
import { readyCondition } from '../../../api/machinery/conditions'
import type { LabState, MachineState } from '../../../lab/state'
import { formatCount, formatList, pluralize } from '../../base/words'
import { isUp } from '../../session/lab-store'
import type { Change } from '../../session/table'
import { machinesByName } from '../machine/lookup'
import { type Reach, reachOf, slowLinkOf } from '../machine/reach'
import { readyStatusOf } from '../machine/state'
import type { ActivityContext, TableChanges } from './activity-context'
import type { Caption } from './caption'
import { CaptionGrouper, namesOrCount } from './caption-grouper'
import { machineSubject, type Narrator } from './narrator'
import { activeUserPods, lastHeartbeat, NotReadyNodes } from './not-ready-nodes'

/**
 * A machine that is coming back, or joining for the first time. It has an interim caption until it
 * is on and its Node, if any, is Ready.
 */
interface MachineReturn {
  readonly id: string
  readonly why: 'power' | 'restart' | 'wires' | 'new'
  readonly since: number
}

/**
 * Narrates machines: power changes, network links, added and deleted Nodes, cordons, and missed
 * heartbeats.
 */
export class MachineNarrator implements Narrator {
  readonly #returns = new Map<string, MachineReturn>()
  readonly #notReadyNodes = new NotReadyNodes()
  readonly #backGroups = new CaptionGrouper()
  readonly #offGroups = new CaptionGrouper(5_000_000)

  narrate(changes: TableChanges, context: ActivityContext): readonly Caption[] {
    const { lab, labBefore } = context
    const captions = [
      ...this.#labCaptions(labBefore, lab, context),
      ...changes.nodes.flatMap((change) => nodeCaptions(change, context)),
    ]
    const silent = this.#notReadyNodes.narrate(changes.nodes, context, (id) =>
      this.#returns.has(id),
    )
    const returns = [...this.#returns.values()].flatMap((machineReturn) =>
      this.#returnCaptions(machineReturn, context),
    )
    return [...captions, ...silent, ...returns]
  }

  #labCaptions(before: LabState, now: LabState, context: ActivityContext): readonly Caption[] {
    // Skip machine changes during the cluster boot, or every machine would be reported as coming
    // back.
    if (!isUp(before) || before.machines === now.machines) return []
    const previousById = new Map(before.machines.map((machine) => [machine.id, machine]))
    const captions: Caption[] = []
    for (const machine of now.machines) {
      const { id, power, since } = machine
      const old = previousById.get(id)
      previousById.delete(id)
      if (!old) this.#returns.set(id, { id, why: 'new', since: before.time })
      if (!old) continue
      if (old.since !== since || old.power !== power) {
        this.#backGroups.close(id)
        this.#offGroups.close(id)
        if (power === 'booting' || power === 'on') this.#trackReturn(old, machine)
        else this.#returns.delete(id)
        captions.push(...this.#powerCaptions(old, machine))
      }
      captions.push(...this.#linkCaptions([old, before], [machine, now], context))
    }
    for (const id of previousById.keys()) {
      this.#returns.delete(id)
      captions.push(removedCaption(id, `gone ${id}`, before.time, `${id} was removed.`))
    }
    return captions
  }

  #powerCaptions(old: MachineState, machine: MachineState): readonly Caption[] {
    const { id, role, power, since } = machine
    const subjects = [machineSubject(id)]
    if (power === 'shutting-down') {
      const text = `${id} is shutting down, so its pods are asked to stop first.`
      const base = { topic: `stopping ${id}`, time: since, tone: 'warn', subjects } as const
      return [{ ...base, reason: 'Shutting down', text, interim: true }]
    }
    if (power !== 'off') return []
    const how = old.power === 'shutting-down' ? 'shut down' : 'powered off'
    const isBalancer = role === 'load-balancer'
    const { topic, names } = this.#offGroups.add(`${how} ${isBalancer}`, id, since)
    const then = isBalancer ? ", so clients and kubelets can't reach the masters" : ''
    const text = `${namesOrCount(names, 'machine')} ${pluralize(names.length, 'was')} ${how}${then}.`
    const base = { topic, time: since, text, subjects: names.map(machineSubject) }
    return [{ ...base, tone: 'bad', reason: 'Powered off', mark: 'fault' }]
  }

  #trackReturn({ power }: MachineState, { id, since }: MachineState): void {
    if (!this.#returns.has(id) || power === 'off') {
      this.#returns.set(id, { id, why: power === 'on' ? 'restart' : 'power', since })
    }
  }

  #linkCaptions(
    [old, before]: readonly [MachineState, LabState],
    [machine, now]: readonly [MachineState, LabState],
    context: ActivityContext,
  ): readonly Caption[] {
    const { id } = machine
    const [was, is] = [reachOf(old, before.machines), reachOf(machine, now.machines)]
    const captions: Caption[] = []
    if (reachKey(was) !== reachKey(is)) {
      this.#backGroups.close(id)
      const wasIsolated = was.kind === 'nobody' || was.kind === 'no-master'
      if (is.kind === 'all' && wasIsolated && machine.power === 'on') {
        this.#returns.set(id, { id, why: 'wires', since: before.time })
      } else if (is.kind !== 'all') this.#returns.delete(id)
      captions.push(...reachCaptions(machine, [was, is], context))
    }
    const [slow, slower] = [slowLinkOf(old), slowLinkOf(machine)]
    const [extraBefore, extraNow] = [slow?.extraLatencyMicros ?? 0, slower?.extraLatencyMicros ?? 0]
    if (extraBefore !== extraNow) captions.push(latencyCaption(id, extraNow, before.time))
    return captions
  }

  #returnCaptions({ id, why, since }: MachineReturn, context: ActivityContext): readonly Caption[] {
    const machine = machinesByName(context.lab.machines).get(id)
    const node = context.tables.nodes.get(id)
    const topic = `return ${id} ${since}`
    const isNode = machine?.role === 'worker' || node !== undefined
    const heartbeatAt = lastHeartbeat(id, context)
    const isReady = !isNode || (readyStatusOf(node) === 'True' && heartbeatAt > since)
    const base = { topic, subjects: [machineSubject(id)], tone: 'good' } as const
    if (machine?.power === 'on' && isReady) {
      this.#returns.delete(id)
      const ready = readyCondition(node)
      const readyAt = context.timeOf(ready?.lastTransitionTime)
      const time = isNode
        ? Math.min(context.now, readyAt > since ? readyAt : heartbeatAt)
        : context.now
      const { topic: all, names } = this.#backGroups.add(`${why} ${isNode}`, id, time)
      const text = returnedText(why, names, isNode)
      const subjects = names.map(machineSubject)
      return [{ ...base, topic: all, reason: REASONS[why], text, subjects, time, mark: 'recovery' }]
    }
    const text =
      machine?.power === 'on' ? `${id} is on and joins the cluster.` : `${id} is starting up.`
    return [{ ...base, tone: 'plain', reason: 'Starting', text, time: since, interim: true }]
  }
}

/** Returns the caption text for machines that finished joining or coming back. */
function returnedText(
  why: MachineReturn['why'],
  names: readonly string[],
  isNode: boolean,
): string {
  const machinesText = namesOrCount(names, 'machine')
  const be = pluralize(names.length, 'is')
  if (why === 'new') return `${machinesText} joined the cluster and ${be} Ready.`
  if (why === 'restart')
    return `${machinesText} restarted${isNode ? ` and ${be} Ready again` : ''}.`
  const how = why === 'power' ? 'on' : 'connected'
  return `${machinesText} ${be} ${how} again${isNode ? ' and Ready' : ''}.`
}

const REASONS: { readonly [why in MachineReturn['why']]: string } = {
  power: 'Powered on',
  restart: 'Restarted',
  wires: 'Connected',
  new: 'Added',
}

function removedCaption(id: string, topic: string, time: number, text: string): Caption {
  const subjects = [machineSubject(id)]
  return { topic, time, tone: 'warn', reason: 'Removed', text, subjects, mark: 'fault' }
}

function reachKey(reach: Reach): string {
  return reach.kind === 'some' ? reach.cutTo.join(' ') : reach.kind
}

function reachCaptions(
  { id, role, power }: MachineState,
  [was, is]: readonly [Reach, Reach],
  context: ActivityContext,
): Caption[] {
  const base = {
    time: context.lastSyncTime,
    subjects: [machineSubject(id)],
    topic: `wires ${id} ${context.now}`,
  }
  const cut = { ...base, tone: 'bad', reason: 'Cut off', mark: 'fault' } as const
  if (is.kind === 'nobody') {
    const pods = role === 'worker' ? activeUserPods(context, id).length : 0
    const running = `Its ${pods === 1 ? 'pod keeps' : `${formatCount(pods, 'pod')} keep`} running`
    const then = pods > 0 ? ` ${running}, but can't be reached.` : ''
    return [{ ...cut, text: `${id} was cut off from the network.${then}` }]
  }
  if (is.kind === 'no-master') {
    return [{ ...cut, text: `${id} was cut off from the other masters.` }]
  }
  if (is.kind === 'some') {
    const text = `The ${pluralize(is.cutTo.length, 'connection')} between ${id} and ${formatList(is.cutTo)} ${pluralize(is.cutTo.length, 'was')} cut.`
    return [{ ...cut, reason: 'Connection cut', text }]
  }
  if (was.kind !== 'some' || power === 'off') return []
  const text = `${id} and ${formatList(was.cutTo)} are connected again.`
  return [{ ...base, tone: 'good', reason: 'Connected', text, mark: 'recovery' }]
}

function latencyCaption(id: string, extra: number, time: number): Caption {
  const base = { topic: `slow ${id} ${time}`, time, subjects: [machineSubject(id)] }
  if (extra === 0) {
    const text = `The network of ${id} is back to full speed.`
    return { ...base, tone: 'good', reason: 'Network', text, mark: 'recovery' }
  }
  const more = extra < 1_000_000 ? `${Math.round(extra / 1000)} ms` : `${extra / 1_000_000} s`
  const text = `Messages to and from ${id} take ${more} longer.`
  return { ...base, tone: 'warn', reason: 'Slow network', text, mark: 'fault' }
}

/** Returns the captions for a Node that was deleted, cordoned or uncordoned. */
function nodeCaptions({ key, before, now }: Change<Node>, context: ActivityContext): Caption[] {
  const base = { subjects: [machineSubject(key)], time: context.lastSyncTime }
  if (before && !now) {
    const text = `Node ${key} was deleted.`
    const topic = `deleted ${key} ${before.metadata.uid}`
    return [{ ...base, topic, tone: 'warn', reason: 'Node deleted', text, mark: 'fault' }]
  }
  const cordoned = now?.spec?.unschedulable === true
  if (!before || cordoned === (before.spec?.unschedulable === true)) return []
  const topic = `cordon ${key} ${context.now}`
  return cordoned
    ? [
        {
          ...base,
          topic,
          tone: 'warn',
          reason: 'Cordoned',
          mark: 'fault',
          text: `${key} was cordoned, so no new pods start there.`,
        },
      ]
    : [
        {
          ...base,
          topic,
          tone: 'good',
          reason: 'Uncordoned',
          mark: 'recovery',
          text: `${key} was uncordoned, so new pods can start there again.`,
        },
      ]
}
