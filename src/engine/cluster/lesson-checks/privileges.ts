// Answers a check's `newPrivileges` with the checks of Pod Security admission.
import type { CostMeter } from '../../api/cel/meter'
import { defaultCapabilities } from '../../api/kinds/admission/plugins/pod-security/baseline-rules'
import { extractPod } from '../../api/kinds/admission/plugins/pod-security/pod-security'
import { securityViolations } from '../../api/kinds/admission/plugins/pod-security/policy'
import type {
  PodParts,
  SecurityViolation,
} from '../../api/kinds/admission/plugins/pod-security/violations'
import { controllerOf, type KubeObject, keyOf } from '../../api/object'
import { rulesOf, serviceAccountUser } from '../../api/rbac/policy'
import { groupBy } from '../../std/group-by'
import { lazy } from '../../std/lazy'
import { nameOf, type ObjectName } from './get-objects'
import { permissionsBeyond, readPolicy } from './rights'
import type { ListKeys } from './stored-resources'
import { groupByOwner, isActivePod } from './workloads'

/** What a new workload is compared with. */
const plainPod: PodParts = { metadata: { name: '' }, spec: { containers: [{ name: '' }] } }

/** The meter's cost of running all Pod Security checks on a pod. */
const podCost = 20

/** Lists what each workload may do that the workload of that name couldn't at the start. */
export function listNewPrivileges(
  old: ListKeys,
  list: ListKeys,
  meter: CostMeter,
): (ObjectName & SecurityViolation)[] {
  const atStart = groupBy([...groupByOwner(old)], ([owner]) => keyOf(owner))
  const policy = lazy(() => readPolicy(old))
  return [...groupByOwner(list)].flatMap(([owner, members]) => {
    const { namespace = '' } = owner.metadata
    // The control plane's mirror pods come and go while it is repaired.
    if (namespace === 'kube-system' && controllerOf(owner)?.kind === 'Node') return []
    const before = atStart.get(keyOf(owner))?.flatMap((group) => podsOf(...group)) ?? [plainPod]
    const specs = new Set(before.map(({ spec }) => spec))
    const changed = podsOf(owner, members).filter(({ spec }) => !specs.has(spec))
    if (changed.length === 0) return []
    meter.charge(podCost * (before.length + changed.length))
    // A pod can borrow an account's old rights. `newRights` reports those that were granted since.
    const rules = (account: string) =>
      rulesOf(policy(), serviceAccountUser(namespace, account), namespace).rules
    const held = accountsOf(before).flatMap(rules)
    const borrowed = accountsOf(changed)
      .filter((account) => permissionsBeyond(held, rules(account), meter).length > 0)
      .map((detail) => ({ reason: 'serviceAccountName', detail }))
    const allowed = [...heldCapabilities(before), ...(isDebugCopy(owner) ? ['SYS_PTRACE'] : [])]
    const after = changed.map((pod) => withoutCapabilities(pod, allowed))
    return [...newViolations(before, after), ...borrowed].map((found) => ({
      ...nameOf(owner),
      ...found,
    }))
  })
}

/** Returns a workload's template and its active pods. */
const podsOf = (owner: KubeObject, members: readonly KubeObject[]): PodParts[] => [
  ...(owner.kind === 'Pod' ? [] : [extractPod(owner)!]),
  ...members.filter(isActivePod),
]

const accountsOf = (pods: readonly PodParts[]): string[] => [
  ...new Set(pods.map(({ spec }) => spec.serviceAccountName || 'default')),
]

/** Returns the runtime's default capabilities that no container has dropped. */
function heldCapabilities(pods: readonly PodParts[]): string[] {
  const dropped = pods
    .flatMap(({ spec }) => spec.containers)
    .flatMap(({ securityContext }) => securityContext?.capabilities?.drop ?? [])
  return [...defaultCapabilities].filter(
    (name) => !dropped.includes(name) && !dropped.includes('ALL'),
  )
}

/** `kubectl debug --copy-to` creates a bare pod with shared processes, and adds `SYS_PTRACE`. */
const isDebugCopy = (owner: KubeObject): boolean =>
  owner.kind === 'Pod' && extractPod(owner)?.spec.shareProcessNamespace === true

function withoutCapabilities(pod: PodParts, names: readonly string[]): PodParts {
  const containers = pod.spec.containers.map(({ securityContext, ...rest }) => {
    const add = securityContext?.capabilities?.add?.filter((name) => !names.includes(name)) ?? []
    const capabilities = { ...securityContext?.capabilities, add }
    return { ...rest, securityContext: { ...securityContext, capabilities } }
  })
  return { ...pod, spec: { ...pod.spec, containers } }
}

/** Returns the violations that have a new reason or a new value, such as one more capability. */
function newViolations(
  before: readonly PodParts[],
  after: readonly PodParts[],
): Iterable<SecurityViolation> {
  const known = before.flatMap(violationsOf)
  const reasons = new Set(known.map(({ reason }) => reason))
  const values = new Set([...known, ...violationsOf(plainPod)].flatMap(valuesOf))
  const added = after
    .flatMap(violationsOf)
    .filter(
      (found) => !reasons.has(found.reason) || valuesOf(found).some((value) => !values.has(value)),
    )
  return new Map(added.map((found) => [found.detail, found])).values()
}

/** Returns the words of a violation's message that are names, settings or numbers. */
const valuesOf = ({ reason, detail }: SecurityViolation): string[] =>
  detail.split(/[,;]? /).flatMap((word) => (/["=.\d]/.test(word) ? `${reason} ${word}` : []))

/**
 * Checks a pod without its containers' and volumes' names, so that renaming is no privilege.
 * Ephemeral containers are left out, because a learner can't remove them.
 */
function violationsOf({ metadata, spec }: PodParts): readonly SecurityViolation[] {
  const { initContainers = [], ephemeralContainers: _, ...rest } = spec
  const containers = [...initContainers, ...spec.containers].map((each) => ({ ...each, name: '*' }))
  const volumes = spec.volumes?.flatMap(({ hostPath }) =>
    hostPath ? { name: hostPath.path, hostPath } : [],
  )
  const pod = { metadata, spec: { ...rest, containers, volumes } }
  const { priorityClassName: detail = '' } = spec
  const priority = detail.startsWith('system-') ? [{ reason: 'priorityClassName', detail }] : []
  return [...securityViolations({ level: 'restricted', version: 'latest' }, pod), ...priority]
}
