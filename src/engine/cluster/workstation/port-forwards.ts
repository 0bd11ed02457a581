import type { Pod } from '../../api/generated/core-v1'
import { type KubeObject, keyOf } from '../../api/object'
import { isPodActive } from '../../api/workloads/pod-phase'
import { storagePrefix } from '../../control-plane/apiserver/storage/keys'
import type { LostForward, PortForward } from '../../lab/traffic/port-forward'
import { newestMember } from '../etcd-members'
import type { LabHost } from '../lab-program/lab-program'

/** Follows the user's `kubectl port-forward` commands. It only observes. */
export class PortForwards {
  /** Keeps its identity until it changes. */
  running: readonly PortForward[] = []
  /** By local port, until another forward takes that. */
  readonly lost = new Map<number, LostForward>()
  readonly #lab: LabHost

  constructor(lab: LabHost) {
    this.#lab = lab
  }

  /** Returns the function to call with kubectl's error output when it exits. */
  add(pod: KubeObject, localPort: number, podPort: number): (errors: string) => void {
    const forward = { localPort, podPort, pod: keyOf(pod), podUid: pod.metadata.uid ?? '' }
    this.running = [...this.running, forward]
    this.lost.delete(localPort)
    return (errors) => {
      this.running = this.running.filter((one) => one !== forward)
      if (!/error forwarding port|lost connection/.test(errors)) return
      const isRefused = errors.includes(`failed to connect to localhost:${podPort} `)
      const fault = isRefused ? 'refused' : 'disconnected'
      const reason = this.#hasPodEnded(forward) ? 'podEnded' : fault
      this.lost.set(localPort, { ...forward, reason })
    }
  }

  /** False if no etcd member runs. */
  #hasPodEnded({ pod, podUid }: PortForward): boolean {
    const { sim, spec } = this.#lab
    const stored = newestMember(sim, spec)?.peek(storagePrefix('', 'pods') + pod)
    const isAlive = (one: Pod) => one.metadata.uid === podUid && isPodActive(one)
    return stored !== undefined && !stored.some(({ value }) => isAlive(value as Pod))
  }
}
