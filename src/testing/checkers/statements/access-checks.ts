// Checks what the narrator says about requests that stopped at the cluster's edge, the authorizer or a quota.
import type { ResourceQuota } from '#engine/api/generated/core-v1'
import type { Role, RoleBinding } from '#engine/api/generated/rbac-v1'
import { isInRange, parseRange } from '#engine/api/networking/address-range'
import type { AccessAttributes, UserInfo } from '#engine/api/rbac/access'
import type { NearMiss } from '#engine/api/rbac/explain'
import { ruleAllows } from '#engine/api/rbac/rules'
import type { Refusal } from '#engine/client/causes'
import type { accessKinds } from '#engine/explain/statements/access-kinds'
import { podNetworksOf, serviceNetworksOf } from '#engine/lab/spec/spec'
import type { ChecksOf, Evidence } from './evidence'
import { idOf, type Named } from './witness'

type Denied = { readonly user: UserInfo; readonly access: AccessAttributes }

const bindingsIn = (e: Evidence) =>
  ['RoleBinding', 'ClusterRoleBinding'].flatMap((kind) => e.list<RoleBinding>(kind))

export const roleNameOf = ({ metadata, roleRef: { kind, name } }: RoleBinding): Named => ({
  kind,
  name,
  namespace: kind === 'Role' ? metadata.namespace : '',
})

const allows = (role: Role | undefined, { access }: Denied) =>
  !!role?.rules?.some((rule) => ruleAllows(rule, access))

/** A binding allows a request if it has all three. */
function partsOf(binding: RoleBinding | undefined, denied: Denied, e: Evidence) {
  if (!binding) return undefined
  const { user, groups } = denied.user
  const { namespace } = binding.metadata
  return {
    hasUser: (binding.subjects ?? []).some((one) => {
      if (one.kind === 'Group') return groups.includes(one.name)
      const account = `system:serviceaccount:${one.namespace || namespace}:${one.name}`
      return user === (one.kind === 'User' ? one.name : account)
    }),
    hasScope: !namespace || namespace === denied.access.namespace,
    hasRule: allows(e.get<Role>(roleNameOf(binding)), denied),
  }
}

function lacksOnly(part: string, binding: RoleBinding | undefined, denied: Denied, e: Evidence) {
  const parts = partsOf(binding, denied, e)
  return !!parts && Object.entries(parts).every(([name, holds]) => holds === (name !== part))
}

const isUnbound = (denied: Denied, e: Evidence) =>
  bindingsIn(e).every((one) => Object.values(partsOf(one, denied, e)!).includes(false))

function isNearMiss(type: NearMiss['type'], object: Named, denied: Denied, e: Evidence): boolean {
  const binding = e.get<RoleBinding>(object)
  const users = bindingsIn(e).filter((one) => idOf(roleNameOf(one)) === idOf(object))
  switch (type) {
    case 'missingRole':
      return lacksOnly('hasRule', binding, denied, e) && !e.get(roleNameOf(binding!))
    case 'otherScope':
      return lacksOnly('hasScope', binding, denied, e)
    case 'otherSubject':
      return lacksOnly('hasUser', binding, denied, e)
    case 'otherRule':
      return users.some((one) => lacksOnly('hasRule', one, denied, e))
    case 'unboundRole':
      return allows(e.get<Role>(object), denied) && users.length === 0
  }
}

export const accessChecks: ChecksOf<typeof accessKinds> = {
  stoppedAtEdge({ address, network }, e) {
    const { spec } = e.witness.cluster
    const networks = network === 'pods' ? podNetworksOf(spec) : serviceNetworksOf(spec)
    const own = e.witness.outsideLegs.filter(
      ({ time, leg }) => time >= e.from && leg.destination?.host === address,
    )
    return (
      networks.split(',').some((one) => isInRange(parseRange(one)!, address)) &&
      own.length > 0 &&
      own.every(({ leg }) => leg.status === 0 && leg.server === undefined)
    )
  },
  // A refused command is recorded at its end, after the request.
  forbidden({ user: { user }, access }, e) {
    const { verb, resource, subresource, namespace, path, name } = access
    const what = access.isResource
      ? `resource "${resource}${subresource && `/${subresource}`}"`
      : `path "${path}"`
    const parts = [
      `User "${user}" cannot ${verb} ${what}`,
      namespace ? `in the namespace "${namespace}"` : '',
      name && `"${name}" is forbidden`,
    ]
    return e.ever.inputs.some((step) => {
      const { code, message = '' } = step.verb === 'refuse' ? (step.detail as Refusal).status : {}
      const isSameScope = !!namespace || !message.includes('in the namespace')
      return code === 403 && isSameScope && parts.every((part) => message.includes(part))
    })
  },
  boundElsewhere: (all, e) => isUnbound(all, e) && isNearMiss('otherScope', all.binding, all, e),
  nearMiss: (all, e) => isUnbound(all, e) && isNearMiss(all.type, all.object, all, e),
  roleLacksRule(all, e) {
    const binding = e.get<RoleBinding>(all.binding)
    const { kind, name } = binding?.roleRef ?? {}
    return all.role === `${kind} ${name}` && lacksOnly('hasRule', binding, all, e)
  },
  unbound: isUnbound,
  quotaRefused({ quota, object, limit, field }, e) {
    const { hard = {} } =
      e.latest<ResourceQuota>({ ...object, kind: 'ResourceQuota', name: quota })?.spec ?? {}
    const known = Object.entries(hard).flatMap((one) => [one[0], one.join('=')])
    const wasRefused = e.ever.inputs.some(
      (step) =>
        step.verb === 'refuse' &&
        idOf(step.object ?? { kind: '', name: '' }) === idOf(object) &&
        (step.detail as Refusal).trace.admission.at(-1)?.name === 'ResourceQuota',
    )
    return wasRefused && `${limit ?? field}`.split(',').every((one) => known.includes(one))
  },
}
