import type { Container, Pod, Toleration } from '../../generated/core-v1'
import type { PriorityClass } from '../../generated/scheduling-v1'
import { mapField, mapItems, put } from '../copy-on-write'

const tolerationSeconds = 300
const NOT_READY = 'node.kubernetes.io/not-ready'
const UNREACHABLE = 'node.kubernetes.io/unreachable'

/**
 * The DefaultTolerationSeconds admission plugin: by default, a pod tolerates a not-ready or
 * unreachable node for five minutes.
 */
export function withDefaultTolerations(pod: Pod): Pod {
  const tolerations = pod.spec?.tolerations ?? []
  const untolerated = [NOT_READY, UNREACHABLE].filter(
    (key) => !tolerations.some((toleration) => tolerates(toleration, key)),
  )
  if (untolerated.length === 0) return pod
  const added = untolerated.map(
    (key): Toleration => ({ key, operator: 'Exists', effect: 'NoExecute', tolerationSeconds }),
  )
  return { ...pod, spec: { ...pod.spec, tolerations: [...tolerations, ...added] } }
}

function tolerates(toleration: Toleration, key: string): boolean {
  if (toleration.key && toleration.key !== key) return false
  return !toleration.effect || toleration.effect === 'NoExecute'
}

/**
 * The AlwaysPullImages admission plugin: forces `imagePullPolicy: Always`, so that a pod can run an
 * image only with the credentials to pull it.
 */
export function withAlwaysPullImages(pod: Pod): Pod {
  const withPullAlways = <T extends Container>(container: T): T =>
    put(container, 'imagePullPolicy', 'Always')
  const spec = mapField(pod.spec, 'containers', (list) => mapItems(list, withPullAlways))
  return put(
    pod,
    'spec',
    mapField(spec, 'initContainers', (list) => mapItems(list, withPullAlways)),
  )
}

/**
 * The Priority admission plugin on update: an omitted `priority` or `preemptionPolicy` keeps its
 * stored value.
 */
export function withStoredPriority(pod: Pod, old: Pod): Pod {
  let { spec } = pod
  if (spec.priority === undefined) spec = put(spec, 'priority', old.spec.priority)
  if (spec.preemptionPolicy === undefined) {
    spec = put(spec, 'preemptionPolicy', old.spec.preemptionPolicy)
  }
  return put(pod, 'spec', spec)
}

/** The pod with its priority resolved, or the reason why the Priority plugin rejects it. */
type PriorityResult =
  | { readonly ok: true; readonly pod: Pod }
  | { readonly ok: false; readonly reason: string }

/**
 * The Priority admission plugin: sets a pod's priority and preemption policy from its
 * PriorityClass. `findClass` looks a class up by name, or returns the global default when called
 * without a name.
 */
export function withPriority(
  pod: Pod,
  findClass: (name: string | undefined) => PriorityClass | undefined,
): PriorityResult {
  const name = pod.spec?.priorityClassName
  const found = findClass(name || undefined)
  if (name && !found) return { ok: false, reason: `no PriorityClass with name ${name} was found` }
  const priority = found?.value ?? 0
  const preemptionPolicy = found?.preemptionPolicy ?? 'PreemptLowerPriority'
  const requested = pod.spec?.priority
  if (requested !== undefined && requested !== priority) {
    const reason = `the integer value of priority (${requested}) must not be provided in pod spec; priority admission controller computed ${priority} from the given PriorityClass name`
    return { ok: false, reason }
  }
  const policy = pod.spec?.preemptionPolicy
  if (policy !== undefined && policy !== preemptionPolicy) {
    const reason = `the string value of PreemptionPolicy (${policy}) must not be provided in pod spec; priority admission controller computed ${preemptionPolicy} from the given PriorityClass name`
    return { ok: false, reason }
  }
  const spec = { ...pod.spec, priority, preemptionPolicy }
  const className = name || found?.metadata.name
  return {
    ok: true,
    pod: { ...pod, spec: className ? { ...spec, priorityClassName: className } : spec },
  }
}
