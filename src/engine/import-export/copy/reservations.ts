// Pods that hold the room of the pods that a copy leaves out, so that each Node has as much free
// as in the real cluster. They belong to a DaemonSet, which a drain ignores.
import type { Pod } from '../../api/generated/core-v1'
import { formatQuantity, quantityMilliValue } from '../../api/machinery/quantity'
import type { KubeObject } from '../../api/object'
import { type Amounts, podAmounts, sumOf } from '../../api/workloads/pod-resources'
import { onlyOnNodes } from './missing-controllers'
import { machineNameOf } from './nodes'

const name = 'uncopied-pods'
const namespace = 'kube-system'
const labels = { 'kubarium.io/role': name }
const container = { name: 'pause', image: 'registry.k8s.io/pause:3.10' }

/** Whether a DaemonSet is the one that `reserveRoom` makes. */
export function isReservation({ metadata }: KubeObject): boolean {
  return metadata.name === name && metadata.namespace === namespace
}

export const reservationNote = `The DaemonSet ${namespace}/${name} requests on each Node as much as the pods that aren't copied. That room doesn't move when a Node fails, and takes only one pod slot.`

/** Returns the pods and their DaemonSet. Empty if the uncopied pods request nothing. */
export function reserveRoom(
  uncopied: readonly Pod[],
  machines: ReadonlySet<string>,
): readonly KubeObject[] {
  const byMachine = new Map<string, Amounts>()
  for (const { spec } of uncopied) {
    const machine = machineNameOf(spec.nodeName ?? '')
    const requests = [...podAmounts(spec, 'requests')].filter(([, q]) => quantityMilliValue(q) > 0)
    if (!machines.has(machine) || requests.length === 0) continue
    byMachine.set(machine, sumOf(byMachine.get(machine) ?? new Map(), new Map(requests)))
  }
  if (byMachine.size === 0) return []
  const common = {
    priorityClassName: 'system-node-critical',
    tolerations: [{ operator: 'Exists' }],
    automountServiceAccountToken: false,
  }
  const pods = [...byMachine].map(([nodeName, amounts], index) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `${name}-${index + 1}`, namespace, labels },
    spec: { ...common, nodeName, containers: [{ ...container, resources: resourcesOf(amounts) }] },
  }))
  const affinity = { nodeAffinity: onlyOnNodes([...byMachine.keys()]) }
  const daemonSet = {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { name, namespace, annotations: { 'kubernetes.io/description': reservationNote } },
    spec: {
      selector: { matchLabels: labels },
      // The pods differ from the template, and must not be updated to it.
      updateStrategy: { type: 'OnDelete' },
      template: { metadata: { labels }, spec: { ...common, affinity, containers: [container] } },
    },
  }
  return [...pods, daemonSet]
}

/** Extended resources and huge pages can't be overcommitted, so they need equal limits. */
function resourcesOf(amounts: Amounts): object {
  const requests = [...amounts].map(([key, amount]) => [key, formatQuantity(amount)] as const)
  const limits = requests.filter(([key]) => !['cpu', 'memory', 'ephemeral-storage'].includes(key))
  return { requests: Object.fromEntries(requests), limits: Object.fromEntries(limits) }
}
