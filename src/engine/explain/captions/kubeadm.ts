import type { Node } from '../../api/generated/core-v1'
import { lacksPodNetwork } from '../../api/machinery/conditions'
import type { CauseStep } from '../../sim/causes'
import { seconds } from '../../sim/time'
import type { Context } from './context'
import { leaderRoles } from './leaders'
import { machineSubjects, type Narrator, type ObjectChange } from './narrator'

const kubeadmVerbs = ['resetMachine', 'initCluster', 'finishPhase']
/** How long to wait before reporting a Node without a pod network. Every new Node lacks one until it has a pod CIDR. */
const networkDelay = seconds(8)

/** Narrates `kubeadm reset`, and how the cluster of a `kubeadm init` comes up. */
export class KubeadmNarrator implements Narrator {
  readonly #context: Context
  #isNewCluster = false
  #hasElected = false

  constructor(context: Context) {
    this.#context = context
  }

  onAction({ actor, verb, machine, text }: CauseStep): void {
    this.#isNewCluster ||= verb === 'initCluster'
    if (kubeadmVerbs.includes(verb)) this.#add('kubeadm', machine, `kubeadm on ${machine} ${text}.`)
    if (!this.#isNewCluster || this.#hasElected || actor !== 'etcd' || verb !== 'elect') return
    this.#hasElected = true
    this.#add('Started', machine, `etcd on ${machine} is up, so the API server can store objects.`)
  }

  onWrite({ kind, object, before, after, step: { machine } }: ObjectChange): void {
    if (!this.#isNewCluster) return
    const { name } = object.metadata
    if (kind === 'Lease' && !before && leaderRoles.has(name)) {
      this.#add(
        'Started',
        machine,
        `${name} on ${machine} took its leader lease and began to work.`,
      )
    }
    if (kind !== 'Node') return
    const timer = `network ${name}`
    if (!lacksPodNetwork(after as Node | undefined)) this.#context.clearTimer(timer)
    else if (!before) {
      const text = `${name} has registered, but stays NotReady until it has a pod network.`
      this.#context.setTimer(timer, networkDelay, () => this.#add('No network', name, text))
    }
  }

  #add(reason: string, machine: string, text: string): void {
    this.#context.add({ tone: 'plain', reason, text, subjects: machineSubjects([machine]) })
  }
}
