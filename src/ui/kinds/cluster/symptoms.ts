// The views of pods and machines as the page shows them: complete, or reduced to what kubectl would
// print while `session/spoilers.ts` hides explanations.
import type { Node, Pod } from '#engine/api/generated/core-v1'
import type { MachineState } from '#engine/lab/state'
import { formatCount, formatList, pluralize } from '../../base/words'
import type { Spoilers } from '../../session/teaching/spoilers'
import { hidesExplanations, hidesMachineFaults } from '../../session/teaching/spoilers'
import { type MachineView, machineView } from '../machine/state'
import { isSystemNamespace } from '../objects/system-namespaces'
import { readyContainers } from '../pod/containers'
import { type PodState, type PodView, type PodViewContext, podView } from '../pod/state'

/** `podView`, reduced to the columns STATUS, READY and RESTARTS of `kubectl get pods`. */
export function shownPodView(spoilers: Spoilers, pod: Pod, context: PodViewContext): PodView {
  const view = podView(pod, context)
  if (!hidesExplanations(spoilers)) return view
  const { state, word, progress, restarts } = view
  const { ready, total } = readyContainers(pod)
  const sentence = `${ready} of ${formatCount(total, 'container')} ready, ${formatCount(restarts, 'restart')}.`
  return { state, word, progress, restarts, sentence }
}

/** Counts the user's pods whose STATUS shows a problem, in a sentence. Empty if there are none. */
export function podSymptoms(pods: readonly Pod[]): string {
  const views = pods
    .filter(({ metadata }) => !isSystemNamespace(metadata.namespace) && !metadata.deletionTimestamp)
    .map((pod) => podView(pod, { nodeReady: 'True' }))
  const count = (state: PodState) => views.filter((view) => view.state === state).length
  const restarting = views.filter(({ state, restarts }) => state === 'running' && restarts > 0)
  const [failing, failed] = [count('backing-off') + restarting.length, count('failed')]
  const pending = views.some(({ word }) => /^(Unschedulable|SchedulingGated)$/.test(word))
    ? count('unscheduled')
    : 0
  const parts = [
    failing > 0 && `${formatCount(failing, 'pod')} ${failing === 1 ? 'keeps' : 'keep'} failing`,
    failed > 0 && `${formatCount(failed, 'pod')} failed`,
    pending > 0 && `${formatCount(pending, 'pod')} ${pluralize(pending, 'is')} Pending`,
  ].filter((part) => part !== false)
  return parts.length > 0 ? `${formatList(parts)}.` : ''
}

/** `machineView`, reduced to the machine's power and the STATUS column of `kubectl get nodes`. */
export function shownMachineView(
  spoilers: Spoilers,
  machine: MachineState,
  node: Node | undefined,
  machines: readonly MachineState[],
): MachineView {
  if (!hidesExplanations(spoilers)) return machineView(machine, node, machines)
  const view = machineView(
    withoutHiddenLinks(spoilers, [machine])[0]!,
    node,
    withoutHiddenLinks(spoilers, machines),
  )
  const status = node ? ` Its Node is ${view.readyWord}.` : ''
  const sentence = `${machine.id} is ${machine.power.replace('-', ' ')}.${status}`
  const disagreement = view.disagreement && { ...view.disagreement, sentence }
  return { ...view, sentence, disagreement }
}

/** Removes the cut and slow links while the page hides network faults. */
export function withoutHiddenLinks(
  spoilers: Spoilers,
  machines: readonly MachineState[],
): readonly MachineState[] {
  if (!hidesMachineFaults(spoilers) || machines.every(({ links }) => links.length === 0))
    return machines
  return machines.map((machine) => ({ ...machine, links: [] }))
}
