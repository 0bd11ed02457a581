// Builds the status of GatewayClasses, Gateways, routes and policies.
import { gatewayGroup } from '../../../api/gateway-group'
import type {
  BackendTLSPolicy,
  Gateway,
  GatewayClass,
  GatewayStatusAddress,
  RouteParentStatus,
} from '../../../api/generated/gateway-v1'
import type { Condition } from '../../../api/generated/meta-v1'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import type { KubeObject } from '../../../api/object'
import type { ParentVerdict, ServedGateway } from './attach'
import type { BackendTls } from './snapshot'
import { type GatewayCondition, type GatewayRoute, verdict } from './snapshot'

export const controllerName = 'kubarium/gateway-controller'

export interface GatewayStatusContext {
  /** The current time in RFC 3339 format, for `lastTransitionTime`. */
  readonly now: string
}

/**
 * Converts validation results into Gateway API status conditions. Like `meta.SetStatusCondition`,
 * it keeps `lastTransitionTime` while a condition's status is unchanged.
 */
function conditionsOf(
  verdicts: readonly GatewayCondition[],
  old: readonly Condition[] | undefined,
  observedGeneration: number | undefined,
  { now }: GatewayStatusContext,
): readonly Condition[] {
  return verdicts.map((verdict): Condition => {
    const before = old?.find(({ type }) => type === verdict.type)
    const lastTransitionTime = before?.status === verdict.status ? before.lastTransitionTime : now
    const next = { ...verdict, lastTransitionTime }
    return observedGeneration === undefined ? next : { ...next, observedGeneration }
  })
}

/** Returns the object with the new status, or undefined if the status is unchanged. */
function withStatusIfChanged<T extends KubeObject & { readonly status?: unknown }>(
  object: T,
  status: T['status'],
): T | undefined {
  return semanticEqual(object.status, status) ? undefined : { ...object, status }
}

export function classWithStatus(
  gatewayClass: GatewayClass,
  context: GatewayStatusContext,
): GatewayClass | undefined {
  const accepted = verdict('Accepted', true, 'Accepted', 'GatewayClass is accepted')
  const { conditions } = gatewayClass.status ?? {}
  const next = conditionsOf([accepted], conditions, gatewayClass.metadata.generation, context)
  return withStatusIfChanged(gatewayClass, { ...gatewayClass.status, conditions: next })
}

export interface AddressStatus {
  readonly addresses: readonly GatewayStatusAddress[]
  /** The false `Programmed` condition, if the Gateway has no address or not the requested one. */
  readonly error?: GatewayCondition
  /** The false `Accepted` condition, if the Gateway requests an unsupported type of address. */
  readonly rejection?: GatewayCondition
}

export function gatewayWithStatus(
  { gateway, listeners, attachments }: ServedGateway,
  { addresses, error, rejection }: AddressStatus,
  context: GatewayStatusContext,
): Gateway | undefined {
  const { status, metadata } = gateway
  const isValid = listeners.some(({ isProgrammed }) => isProgrammed)
  const areAllValid = listeners.every(({ isProgrammed }) => isProgrammed)
  const accepted = isValid
    ? areAllValid
      ? verdict('Accepted', true, 'Accepted', 'Gateway is accepted')
      : verdict('Accepted', true, 'ListenersNotValid', 'Gateway has listeners that are not valid')
    : verdict('Accepted', false, 'ListenersNotValid', 'Gateway has no valid listeners')
  const programmed = !isValid
    ? verdict('Programmed', false, 'Invalid', 'Gateway has no valid listeners')
    : (error ?? verdict('Programmed', true, 'Programmed', 'Gateway is programmed'))
  const generation = metadata.generation
  return withStatusIfChanged(gateway, {
    ...(addresses.length > 0 ? { addresses } : {}),
    conditions: conditionsOf(
      [rejection ?? accepted, programmed],
      status?.conditions,
      generation,
      context,
    ),
    listeners: listeners.map((validatedListener) => {
      const { name } = validatedListener.listener
      const old = status?.listeners?.find((before) => before.name === name)?.conditions
      const routes = attachments.filter(({ listener }) => listener === validatedListener)
      return {
        attachedRoutes: new Set(routes.map(({ route }) => route)).size,
        conditions: conditionsOf(validatedListener.verdicts, old, generation, context),
        name,
        supportedKinds: validatedListener.kinds,
      }
    }),
  })
}

/**
 * Returns the route with this controller's `status.parents` entries replaced and those of other
 * controllers preserved. Undefined if nothing changes.
 */
export function routeWithStatus(
  { object }: GatewayRoute,
  parents: readonly ParentVerdict[],
  context: GatewayStatusContext,
): GatewayRoute['object'] | undefined {
  const before = object.status?.parents ?? []
  const others = before.filter((status) => status.controllerName !== controllerName)
  const ownEntries = parents.map(({ parentRef, verdicts }): RouteParentStatus => {
    const old = before.find(
      (status) =>
        status.controllerName === controllerName && semanticEqual(status.parentRef, parentRef),
    )
    const { generation } = object.metadata
    return {
      parentRef,
      controllerName,
      conditions: conditionsOf(verdicts, old?.conditions, generation, context),
    }
  })
  if (ownEntries.length === 0 && others.length === before.length) return undefined
  return withStatusIfChanged(object, { ...object.status, parents: [...others, ...ownEntries] })
}

const ancestorsMax = 16

/** Like `routeWithStatus`, for the `status.ancestors` of a BackendTLSPolicy. */
export function policyWithStatus(
  { policy, verdicts }: BackendTls,
  gateways: readonly Gateway[],
  context: GatewayStatusContext,
): BackendTLSPolicy | undefined {
  const before = policy.status?.ancestors ?? []
  const others = before.filter((status) => status.controllerName !== controllerName)
  const ownEntries = gateways.map(({ metadata: { name, namespace = '' } }) => {
    const ancestorRef = { group: gatewayGroup, kind: 'Gateway', name, namespace }
    const old = before.find((status) => semanticEqual(status.ancestorRef, ancestorRef))
    const conditions = conditionsOf(verdicts, old?.conditions, policy.metadata.generation, context)
    return { ancestorRef, controllerName, conditions }
  })
  if (ownEntries.length === 0 && others.length === before.length) return undefined
  return withStatusIfChanged(policy, {
    ancestors: [...others, ...ownEntries].slice(0, ancestorsMax),
  })
}
