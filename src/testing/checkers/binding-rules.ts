import type { Node, Pod } from '#engine/api/generated/core-v1'
import type { EtcdHistory } from './etcd-history'
import type { InvariantReporter } from './reporter'

const units: Readonly<Record<string, number>> = {
  m: 1e-3,
  '': 1,
  k: 1e3,
  M: 1e6,
  G: 1e9,
  Ki: 2 ** 10,
  Mi: 2 ** 20,
  Gi: 2 ** 30,
  Ti: 2 ** 40,
}

/** Parses a quantity such as `100m`, `8Gi` or `2`, and returns it in thousandths of its unit. */
function parseMilliQuantity(quantity: string | number | undefined): number {
  const match = /^([\d.]+)([a-zA-Z]*)$/.exec(String(quantity ?? 0))
  const amount = Number(match?.[1]) * (units[match?.[2] ?? ''] ?? Number.NaN)
  // Quantities are rounded to integer thousandths, so that sums have no floating-point error.
  return Math.round(amount * 1000)
}

function requestOf(pod: Pod, resource: string): number {
  const requests = pod.spec.containers.map(
    ({ resources }) => (resources?.requests as { [name: string]: string } | undefined)?.[resource],
  )
  return requests.reduce((sum, quantity) => sum + parseMilliQuantity(quantity), 0)
}

/**
 * Checks SC2 at the revision that binds a pod: the node has room for all the pods bound to it, the
 * node selector matches, and the pod tolerates the control-plane taint if the node has it.
 */
export function checkBinding(reporter: InvariantReporter, history: EtcdHistory, pod: Pod): void {
  const name = pod.spec.nodeName ?? ''
  const node = history.state.get(`/registry/minions/${name}`)?.value as Node | undefined
  const podKey = `${pod.metadata.namespace}/${pod.metadata.name}`
  reporter.assert(
    node !== undefined,
    'SC2',
    () => `${podKey} was bound to ${name}, which does not exist`,
  )
  if (!node) return
  const pods = podsOn(history, name, pod)
  for (const resource of ['cpu', 'memory']) {
    const used = pods.reduce((sum, other) => sum + requestOf(other, resource), 0)
    const allocatable = parseMilliQuantity(
      (node.status.allocatable as { [r: string]: string })?.[resource],
    )
    const message = () =>
      `${podKey}: ${name} would have ${used / 1000} of ${allocatable / 1000} ${resource} in use`
    reporter.assert(used <= allocatable, 'SC2', message)
  }
  const allocatable = parseMilliQuantity((node.status.allocatable as { [r: string]: string })?.pods)
  reporter.assert(
    pods.length <= allocatable,
    'SC2',
    () => `${podKey}: ${name} has ${pods.length} pods`,
  )
  for (const [label, value] of Object.entries(pod.spec.nodeSelector ?? {})) {
    const actual = node.metadata.labels?.[label]
    reporter.assert(
      actual === value,
      'SC2',
      () => `${podKey} requires ${label}=${value}, but ${name} has ${actual}`,
    )
  }
  const controlPlaneTaint = node.spec?.taints?.find(({ key }) => key.endsWith('/control-plane'))
  const tolerated = pod.spec.tolerations?.some(({ key }) => !key || key === controlPlaneTaint?.key)
  const allowed = controlPlaneTaint === undefined || tolerated === true
  reporter.assert(allowed, 'SC2', () => `${podKey} does not tolerate the control plane's taint`)
}

/** Returns the pod being bound, and the other pods on the node that have not terminated. */
function podsOn(history: EtcdHistory, node: string, boundPod: Pod): readonly Pod[] {
  const pods = [boundPod]
  for (const [key, { value }] of history.state) {
    if (!key.startsWith('/registry/pods/')) continue
    const pod = value as Pod
    if (pod.spec.nodeName !== node || pod.metadata.uid === boundPod.metadata.uid) continue
    if (pod.status.phase === 'Succeeded' || pod.status.phase === 'Failed') continue
    pods.push(pod)
  }
  return pods
}
