interface Condition {
  readonly type: string
  readonly status: string
}

/** An object with `status.conditions`, such as a Node or a Pod. */
interface WithConditions<C extends Condition = Condition> {
  readonly status?: { readonly conditions?: readonly C[] | undefined } | undefined
}

/**
 * Returns an object's status condition of this type, like apimachinery's `FindStatusCondition`.
 * Undefined if the object or the condition is missing.
 */
export function findCondition<C extends Condition>(
  object: WithConditions<C> | undefined,
  type: string,
): C | undefined {
  for (const condition of object?.status?.conditions ?? []) {
    if (condition.type === type) return condition
  }
  return undefined
}

/** apimachinery's `IsStatusConditionTrue`. */
export function hasCondition(object: WithConditions | undefined, type: string): boolean {
  return findCondition(object, type)?.status === 'True'
}

export function readyCondition<C extends Condition>(
  object: WithConditions<C> | undefined,
): C | undefined {
  return findCondition(object, 'Ready')
}

/** Kubernetes' `IsNodeReady` and `IsPodReady`: the Ready condition exists and is True. */
export function isReady(object: WithConditions | undefined): boolean {
  return readyCondition(object)?.status === 'True'
}

/** Whether a Node's kubelet reports that the runtime has no CNI configuration. */
export const lacksPodNetwork = (
  node: WithConditions<Condition & { readonly message?: string }> | undefined,
): boolean =>
  node?.status?.conditions?.some(({ message }) => message?.includes('NetworkPluginNotReady')) ??
  false

/** The taint of a Node with the condition NetworkUnavailable. */
export const networkUnavailableTaint = 'node.kubernetes.io/network-unavailable'

interface WithTaints {
  readonly spec?: { readonly taints?: readonly { readonly key: string }[] | undefined } | undefined
}

/** Whether a Node has the condition NetworkUnavailable, or still its taint, and so takes no pods. */
export const awaitsRoute = (node: (WithConditions & WithTaints) | undefined): boolean =>
  hasCondition(node, 'NetworkUnavailable') ||
  (node?.spec?.taints?.some(({ key }) => key === networkUnavailableTaint) ?? false)
