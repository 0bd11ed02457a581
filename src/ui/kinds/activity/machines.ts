import type { Node } from '../../../api/generated/core-v1'
import type { LabState, MachineState } from '../../../lab/state'
import { counted, listed, worded } from '../../base/words'
import { isUp } from '../../session/lab-store'
import type { Change } from '../../session/table'
import { machinesByName } from '../machine/lookup'
import { type Reach, reachOf, slownessOf } from '../machine/reach'
import { readyStatusOf } from '../machine/state'
import type { Changes, Facts } from './facts'
import { Gathering, namesOrCount } from './gathering'
import { heldPods, lastHeartbeat, SilentNodes } from './silent-nodes'
import { machineSubject, type Teller } from './teller'
import type { Telling } from './telling'

/**
 * A machine that is coming back, or joining for the first time. It has an interim caption until it
 * is on and its Node, if any, is Ready.
 */
interface Return {
  readonly id: string
  readonly why: 'power' | 'restart' | 'wires' | 'new'
  readonly since: number
}

/**
 * Narrates machines: power changes, network links, added and deleted Nodes, cordons, and missed
 * heartbeats.
 */
export class MachineTeller implements Teller {
  readonly #returns = new Map<string, Return>()
  readonly #silent = new SilentNodes()
  readonly #back = new Gathering()
  readonly #off = new Gathering(5_000_000)

  look(changes: Changes, facts: Facts): readonly Telling[] {
    const { lab, labBefore } = facts
    const told = [
      ...this.#ofLab(labBefore, lab, facts),
      ...changes.nodes.flatMap((change) => nodeTellings(change, facts)),
    ]
    const silent = this.#silent.look(changes.nodes, facts, (id) => this.#returns.has(id))
    const returns = [...this.#returns.values()].flatMap((one) => this.#returning(one, facts))
    return [...told, ...silent, ...returns]
  }

  #ofLab(before: LabState, now: LabState, facts: Facts): readonly Telling[] {
    // Skip machine changes during the cluster boot, or every machine would be reported as coming
    // back.
    if (!isUp(before) || before.machines === now.machines) return []
    const known = new Map(before.machines.map((machine) => [machine.id, machine]))
    const told: Telling[] = []
    for (const machine of now.machines) {
      const { id, power, since } = machine
      const old = known.get(id)
      known.delete(id)
      if (!old) this.#returns.set(id, { id, why: 'new', since: before.time })
      if (!old) continue
      if (old.since !== since || old.power !== power) {
        this.#back.end(id)
        this.#off.end(id)
        if (power === 'booting' || power === 'on') this.#comesBack(old, machine)
        else this.#returns.delete(id)
        told.push(...this.#powerTellings(old, machine))
      }
      told.push(...this.#ofWires([old, before], [machine, now], facts))
    }
    for (const id of known.keys()) {
      this.#returns.delete(id)
      told.push(plain(id, `gone ${id}`, before.time, `${id} was removed.`))
    }
    return told
  }

  #powerTellings(old: MachineState, machine: MachineState): readonly Telling[] {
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
    const { topic, names } = this.#off.add(`${how} ${isBalancer}`, id, since)
    const then = isBalancer ? ", so clients and kubelets can't reach the masters" : ''
    const text = `${namesOrCount(names, 'machine')} ${worded(names.length, 'was')} ${how}${then}.`
    const base = { topic, time: since, text, subjects: names.map(machineSubject) }
    return [{ ...base, tone: 'bad', reason: 'Powered off', mark: 'fault' }]
  }

  #comesBack({ power }: MachineState, { id, since }: MachineState): void {
    if (!this.#returns.has(id) || power === 'off') {
      this.#returns.set(id, { id, why: power === 'on' ? 'restart' : 'power', since })
    }
  }

  #ofWires(
    [old, before]: readonly [MachineState, LabState],
    [machine, now]: readonly [MachineState, LabState],
    facts: Facts,
  ): readonly Telling[] {
    const { id } = machine
    const [was, is] = [reachOf(old, before.machines), reachOf(machine, now.machines)]
    const told: Telling[] = []
    if (reachKey(was) !== reachKey(is)) {
      this.#back.end(id)
      const wasAlone = was.kind === 'nobody' || was.kind === 'no-master'
      if (is.kind === 'all' && wasAlone && machine.power === 'on') {
        this.#returns.set(id, { id, why: 'wires', since: before.time })
      } else if (is.kind !== 'all') this.#returns.delete(id)
      told.push(...reachTellings(machine, [was, is], facts))
    }
    const [slow, slower] = [slownessOf(old), slownessOf(machine)]
    const [before0, now0] = [slow?.extraLatencyMicros ?? 0, slower?.extraLatencyMicros ?? 0]
    if (before0 !== now0) told.push(slowTelling(id, now0, before.time))
    return told
  }

  #returning({ id, why, since }: Return, facts: Facts): readonly Telling[] {
    const machine = machinesByName(facts.lab.machines).get(id)
    const node = facts.tables.nodes.get(id)
    const topic = `return ${id} ${since}`
    const isNode = machine?.role === 'worker' || node !== undefined
    const heard = lastHeartbeat(id, facts)
    const isReady = !isNode || (readyStatusOf(node) === 'True' && heard > since)
    const base = { topic, subjects: [machineSubject(id)], tone: 'good' } as const
    if (machine?.power === 'on' && isReady) {
      this.#returns.delete(id)
      const ready = node?.status?.conditions?.find(({ type }) => type === 'Ready')
      const readyAt = facts.timeOf(ready?.lastTransitionTime)
      const time = isNode ? Math.min(facts.now, readyAt > since ? readyAt : heard) : facts.now
      const { topic: all, names } = this.#back.add(`${why} ${isNode}`, id, time)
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
function returnedText(why: Return['why'], names: readonly string[], isNode: boolean): string {
  const who = namesOrCount(names, 'machine')
  const be = worded(names.length, 'is')
  if (why === 'new') return `${who} joined the cluster and ${be} Ready.`
  if (why === 'restart') return `${who} restarted${isNode ? ` and ${be} Ready again` : ''}.`
  const how = why === 'power' ? 'on' : 'connected'
  return `${who} ${be} ${how} again${isNode ? ' and Ready' : ''}.`
}

const REASONS: { readonly [why in Return['why']]: string } = {
  power: 'Powered on',
  restart: 'Restarted',
  wires: 'Connected',
  new: 'Added',
}

function plain(id: string, topic: string, time: number, text: string): Telling {
  const subjects = [machineSubject(id)]
  return { topic, time, tone: 'warn', reason: 'Removed', text, subjects, mark: 'fault' }
}

function reachKey(reach: Reach): string {
  return reach.kind === 'some' ? reach.cutTo.join(' ') : reach.kind
}

function reachTellings(
  { id, role, power }: MachineState,
  [was, is]: readonly [Reach, Reach],
  facts: Facts,
): Telling[] {
  const base = {
    time: facts.earliest,
    subjects: [machineSubject(id)],
    topic: `wires ${id} ${facts.now}`,
  }
  const cut = { ...base, tone: 'bad', reason: 'Cut off', mark: 'fault' } as const
  if (is.kind === 'nobody') {
    const pods = role === 'worker' ? heldPods(facts, id).length : 0
    const running = `Its ${pods === 1 ? 'pod keeps' : `${counted(pods, 'pod')} keep`} running`
    const then = pods > 0 ? ` ${running}, but can't be reached.` : ''
    return [{ ...cut, text: `${id} was cut off from the network.${then}` }]
  }
  if (is.kind === 'no-master') {
    return [{ ...cut, text: `${id} was cut off from the other masters.` }]
  }
  if (is.kind === 'some') {
    const text = `The ${worded(is.cutTo.length, 'connection')} between ${id} and ${listed(is.cutTo)} ${worded(is.cutTo.length, 'was')} cut.`
    return [{ ...cut, reason: 'Connection cut', text }]
  }
  if (was.kind !== 'some' || power === 'off') return []
  const text = `${id} and ${listed(was.cutTo)} are connected again.`
  return [{ ...base, tone: 'good', reason: 'Connected', text, mark: 'recovery' }]
}

function slowTelling(id: string, extra: number, time: number): Telling {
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
function nodeTellings({ key, before, now }: Change<Node>, facts: Facts): Telling[] {
  const base = { subjects: [machineSubject(key)], time: facts.earliest }
  if (before && !now) {
    const text = `Node ${key} was deleted.`
    const topic = `deleted ${key} ${before.metadata.uid}`
    return [{ ...base, topic, tone: 'warn', reason: 'Node deleted', text, mark: 'fault' }]
  }
  const cordoned = now?.spec?.unschedulable === true
  if (!before || cordoned === (before.spec?.unschedulable === true)) return []
  const topic = `cordon ${key} ${facts.now}`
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
