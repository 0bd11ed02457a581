import type { Node, Pod } from '../../api/generated/core-v1'
import { readyCondition } from '../../api/machinery/conditions'
import type { ContainerDetail, SilenceDetail } from '../../client/causes'
import { pluralize } from '../../lab/explanations/words'
import type { CauseStep } from '../../sim/causes'
import { type Micros, millis, minutes, seconds } from '../../sim/time'
import { actorTitle } from '../stories/actors'
import type { CaptionGroup, Context } from './context'
import { evictionForecast, replaceablePods } from './eviction-forecast'
import {
  itsPods,
  machineSubjects,
  type Narrator,
  namesOrCount,
  type ObjectChange,
  reportAction,
  unknownActor,
} from './narrator'
import { isBeingScaledDown } from './provider'

/** A node's sandbox failures share one caption, until there has been none for this long. */
const sandboxRetryWindow = minutes(2)

/** How long to wait after a write before forecasting evictions, so that the taint eviction controller has seen it. */
const forecastDelay = millis(100)
/** How long a controller manager that has just become the leader needs to schedule its evictions. */
const takeoverDelay = seconds(2)

/** Narrates Nodes: joining, missed heartbeats, recovery, cordons and deletion. */
export class NodeNarrator implements Narrator {
  readonly #context: Context
  /** The caption of each NotReady Node, by node name. Nodes that fail together share a caption. */
  readonly #notReady = new Map<string, CaptionGroup>()
  /** The Nodes that have not been Ready since they registered, or since their machine booted. */
  readonly #starting = new Map<string, 'new' | 'rebooted'>()
  /** The delays for which an update of the eviction forecasts is already scheduled, so that none is scheduled twice. */
  readonly #pendingRevisions = new Set<Micros>()

  constructor(context: Context) {
    this.#context = context
  }

  onCommand(): void {
    this.#reviseForecasts()
  }

  onAction(step: CauseStep): void {
    if (step.actor === 'etcd') this.#reviseForecastsIn(forecastDelay)
    else if (step.verb === 'startFailed') this.#narrateSandboxFailure(step)
  }

  #narrateSandboxFailure({ machine, object, detail }: CauseStep): void {
    const { reason, error } = detail as ContainerDetail
    const lacksDevices = reason === 'FailedPrepareDynamicResources'
    if (!lacksDevices && reason !== 'FailedCreatePodSandBox') return
    const work = lacksDevices ? 'prepare the devices' : 'create a sandbox'
    const timer = `sandbox ${machine} ${object?.namespace}`
    if (this.#context.repeatsWithin(timer, sandboxRetryWindow)) return
    this.#context.add({
      tone: 'bad',
      reason: lacksDevices ? 'No devices' : 'No sandbox',
      mark: 'failure',
      text: `${machine} can't ${work} (${error}), so ${object?.name} can't start.`,
      namespace: object?.namespace,
      subjects: machineSubjects([machine]),
    })
  }

  onWrite(change: ObjectChange): void {
    const { kind, object } = change
    if (kind === 'Node') this.#narrateNode(change as ObjectChange<Node>)
    else if (kind === 'Lease') this.#reviseForecastsIn(takeoverDelay)
    const node = kind === 'Pod' ? (object as Pod).spec.nodeName : object.metadata.name
    if (this.#notReady.has(node ?? '')) this.#reviseForecastsIn(forecastDelay)
  }

  #narrateNode({ object, before, after, step, isListed }: ObjectChange<Node>): void {
    const { name } = object.metadata
    if (!after || isBeingScaledDown(after)) {
      this.#starting.delete(name)
      this.#forget(name)
      if (!isBeingScaledDown(object)) this.#narrateDeletion(name, step)
      return
    }
    if (!before && !isListed) this.#starting.set(name, 'new')
    else if (before && hasRebooted(before, after) && !this.#starting.has(name)) {
      this.#starting.set(name, 'rebooted')
    }
    const status = readyCondition(after)?.status
    const hasChanged = before ? status !== readyCondition(before)?.status : isListed
    if (status === 'True') this.#narrateReady(name)
    else if (hasChanged) this.#narrateNotReady(after, step)
    if (before && !before.spec.unschedulable !== !after.spec.unschedulable) {
      this.#narrateCordon(after, step)
    }
  }

  #narrateReady(name: string): void {
    const context = this.#context
    const start = this.#starting.get(name)
    const wasNotReady = this.#notReady.has(name)
    if (!start && !wasNotReady) return
    this.#starting.delete(name)
    this.#forget(name)
    const hasKeptPods = wasNotReady && replaceablePods(context, name).length > 0
    context.group(`ready ${start} ${hasKeptPods}`, name, (names) => {
      const [nodes, be] = [namesOrCount(names, 'node'), pluralize(names.length, 'is')]
      const again = start === 'rebooted' ? 'on again and Ready' : 'Ready again'
      const what = start === 'new' ? `joined the cluster and ${be} Ready` : `${be} ${again}`
      const pods = hasKeptPods ? names.flatMap((node) => replaceablePods(context, node)).length : 0
      const kept = `${itsPods(pods, names.length)} ${pods === 1 ? 'stays' : 'stay'}`
      const inTime = ` ${names.length === 1 ? 'It' : 'They'} came back in time, so ${kept}.`
      return {
        tone: 'good',
        reason: start === 'new' ? 'Added' : 'Ready',
        mark: 'recovery',
        text: `${nodes} ${what}.${hasKeptPods ? inTime : ''}`,
        subjects: machineSubjects(names),
      }
    })
  }

  #narrateNotReady(node: Node, step: CauseStep): void {
    const context = this.#context
    const { name } = node.metadata
    const { status, message } = readyCondition(node) ?? {}
    const isSilent = status === 'Unknown'
    // A kubelet that has just started reports NotReady until its runtime and network are up.
    if (!isSilent && (this.#starting.has(name) || this.#notReady.has(name))) return
    this.#forget(name)
    const problem = message?.includes('NetworkPluginNotReady')
      ? 'a missing or invalid CNI configuration'
      : `“${message}”`
    const silence = isSilent ? this.#silenceText(name, step) : undefined
    const group = context.group(`not ready ${silence ?? message}`, name, (names) => {
      const count = names.length
      const reports = `${count === 1 ? 'reports' : 'report'} ${problem}`
      const what = silence === undefined ? reports : `${pluralize(count, 'has')} ${silence}`
      return {
        tone: 'bad',
        reason: 'NotReady',
        mark: 'failure',
        text: `${namesOrCount(names, 'node')} ${what}, so ${count === 1 ? 'it is' : 'they are'} NotReady.`,
        subjects: machineSubjects(names),
      }
    })
    for (const member of group.names) {
      const isOpen = member === name || this.#notReady.get(member)?.id === group.id
      if (isOpen) this.#notReady.set(member, group)
    }
  }

  /** Describes why the node controller marked a Node as NotReady, such as `sent no heartbeat for 50 s`. */
  #silenceText(name: string, { because }: CauseStep): string {
    const timeout = this.#context.record.step(because[0] ?? 0)
    const isOwn = timeout?.actor === 'node-controller' && timeout.object?.name === name
    if (!isOwn || timeout.verb !== 'timeout') return 'sent no heartbeat'
    const { silenceSeconds, isSinceTakeover } = timeout.detail as SilenceDetail
    const isSuccessor =
      this.#context.leaders.get('kube-controller-manager')?.tookOverAt !== undefined
    return isSinceTakeover && isSuccessor
      ? `sent no heartbeat in the ${silenceSeconds} s since a new node controller took over`
      : `sent no heartbeat for ${silenceSeconds} s`
  }

  #narrateCordon({ metadata, spec }: Node, { actor }: CauseStep): void {
    const isCordoned = spec.unschedulable === true
    const what = isCordoned ? 'cordoned' : 'uncordoned'
    const effect = isCordoned ? 'no new pods start there' : 'new pods can start there again'
    this.#context.group(what, metadata.name, (names) => ({
      tone: isCordoned ? 'warn' : 'plain',
      reason: isCordoned ? 'Cordoned' : 'Uncordoned',
      mark: isCordoned ? 'fault' : 'recovery',
      text: `${namesOrCount(names, 'node')} ${pluralize(names.length, 'was')} ${what}, so ${effect}.`,
      action: { verb: `was ${what}`, objects: names },
      subjects: machineSubjects(names),
      isInput: actor === 'user',
    }))
  }

  #narrateDeletion(name: string, { actor, decision, pod }: CauseStep): void {
    if (pod) return
    const isInput = actor === 'user'
    const because = decision ? ` ${decision.saw}, so it` : ''
    const report =
      isInput || actor === unknownActor
        ? reportAction(`Node ${name}`, 'was deleted')
        : { text: `The ${actorTitle(actor).toLowerCase()}${because} deleted Node ${name}.` }
    const subjects = machineSubjects([name])
    this.#context.add({
      tone: 'warn',
      reason: 'Node deleted',
      mark: 'fault',
      ...report,
      subjects,
      isInput,
    })
  }

  /** Stops tracking a Node as NotReady, and removes its pods from the eviction forecast of its caption. */
  #forget(name: string): void {
    const group = this.#notReady.get(name)
    this.#notReady.delete(name)
    this.#context.captions.revise(group?.id, { ahead: undefined })
    if (group) this.#reviseForecastsIn(forecastDelay)
  }

  #reviseForecastsIn(delay: Micros): void {
    if (this.#notReady.size === 0 || this.#pendingRevisions.has(delay)) return
    this.#pendingRevisions.add(delay)
    const context = this.#context
    const revise = () => {
      this.#pendingRevisions.delete(delay)
      this.#reviseForecasts()
    }
    if (context.facts) context.facts.observeAt(context.now + delay, revise)
    else context.setTimer(`forecast ${delay}`, delay, revise)
  }

  #reviseForecasts(): void {
    for (const { id, names } of new Set(this.#notReady.values())) {
      const open = names.filter((name) => this.#notReady.get(name)?.id === id)
      this.#context.captions.revise(id, { ahead: evictionForecast(this.#context, open, names) })
    }
  }
}

function hasRebooted(before: Node, after: Node): boolean {
  return before.status?.nodeInfo?.bootID !== after.status?.nodeInfo?.bootID
}
