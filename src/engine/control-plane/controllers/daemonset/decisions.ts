// Explains why the DaemonSet controller creates and deletes pods, for the cause record.
import type { DaemonSet } from '../../../api/generated/apps-v1'
import type { Node, Pod } from '../../../api/generated/core-v1'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { daemonSpec, placement } from '../../../api/workloads/daemon-placement'
import { isPodActive, isPodTerminal } from '../../../api/workloads/pod-phase'
import { creationCause, nodeDeletionCause } from '../../../client/causes'
import {
  changeCause,
  explain,
  laterCause,
  specChangeCause,
  withTrigger,
} from '../../../client/decisions'
import type { Reflector } from '../../../client/reflector'
import type { CauseRecord, EventCause } from '../../../sim/causes'
import { lossCause, podLosses } from '../missing-pods'
import { type DaemonView, isPodUpdated, targetNode } from './plan'

export class DaemonDecisions {
  readonly #record: CauseRecord
  readonly #pods: Reflector<Pod>
  readonly #nodes: Reflector<Node>

  constructor(record: CauseRecord, pods: Reflector<Pod>, nodes: Reflector<Node>) {
    this.#record = record
    this.#pods = pods
    this.#nodes = nodes
  }

  /** Explains the pod for one node. The sync creates pods on `count` nodes. */
  explainCreation(view: DaemonView, nodeName: string, count: number): EventCause {
    const { ds, pods } = view
    if (pods.get(nodeName)?.some(isPodActive)) {
      return explain(
        'saw an old revision still running, and had room to surge',
        this.#updateCause(ds),
      )
    }
    const saw = `wanted a pod on every eligible node and saw ${count} without one`
    const losses = podLosses(this.#record, this.#pods, ds)
    const lost = lossCause(losses, (pod) => targetNode(pod) === nodeName)
    const eligible = this.#placementCause(view, nodeName, 'shouldRun')
    // The return of a node only permits the replacement of the pod that was lost on it.
    const node = this.#nodes.get(nodeName)
    const isReturn = node && this.#record.step(eligible.steps[0] ?? 0)?.actor === 'node-controller'
    const wantedSince = isReturn ? creationCause(this.#record, node) : eligible
    const isReplacement = lost.steps.length > 0 && laterCause(wantedSince, lost) === lost
    return explain(saw, isReplacement ? withTrigger(this.#record, lost) : eligible, count)
  }

  explainDeletion(view: DaemonView, pod: Pod): EventCause {
    const { ds, spec, hash } = view
    const nodeName = targetNode(pod)
    const node = this.#nodes.get(nodeName)
    if (!node) {
      const because = nodeDeletionCause(this.#record, nodeName)
      return explain(`saw that the Node ${nodeName} no longer existed`, because)
    }
    if (!placement(spec, node).shouldContinueRunning) {
      const because = this.#placementCause(view, nodeName, 'shouldContinueRunning')
      return explain(`saw that ${nodeName} was no longer eligible`, because)
    }
    if (isPodTerminal(pod)) {
      const losses = podLosses(this.#record, this.#pods, ds)
      const because = lossCause(losses, ({ metadata }) => metadata.uid === pod.metadata.uid)
      return explain(`saw a pod in the phase ${pod.status.phase}`, because)
    }
    if (!isPodUpdated(ds, pod, hash)) {
      return explain('saw an old revision still running', this.#updateCause(ds))
    }
    return explain('saw more than one pod on a node', creationCause(this.#record, pod))
  }

  /** Returns the write that began the rolling update, and then the pod that let it continue. */
  #updateCause(ds: DaemonSet): EventCause {
    const started = specChangeCause(
      this.#record,
      ds,
      ({ spec }) =>
        !semanticEqual(spec.template, ds.spec.template) ||
        spec.updateStrategy?.type !== ds.spec.updateStrategy?.type,
    )
    return withTrigger(this.#record, started)
  }

  /** Returns the change of the DaemonSet or the node that gave `field` its present value. */
  #placementCause(
    { ds, spec }: DaemonView,
    nodeName: string,
    field: 'shouldRun' | 'shouldContinueRunning',
  ): EventCause {
    const node = this.#nodes.get(nodeName)
    if (!node) return creationCause(this.#record, ds)
    const present = placement(spec, node)[field]
    return laterCause(
      specChangeCause(
        this.#record,
        ds,
        (old) => placement(daemonSpec(old), node)[field] !== present,
      ),
      changeCause<Node>(this.#record, node, (old) => placement(spec, old)[field] !== present),
    )
  }
}
