// Statements about requests of the user that were stopped by the cluster's edge, the authorizer or a quota.
import { type AccessAttributes, combinedResource, type UserInfo } from '../../api/rbac/access'
import type { NearMiss } from '../../api/rbac/explain'
import type { EdgeStop } from '../../lab/traffic/requests'
import { kind, type StatementSubject, title } from './kind'

type Denied = { user: UserInfo; access: AccessAttributes }

/** Has either the `limit` that the object would exceed, such as `pods=2`, or the `field` that it must specify. */
type OverQuota = {
  quota: string
  object: StatementSubject
  limit?: string | undefined
  field?: string | undefined
}

function userText({ user }: UserInfo): string {
  const [, namespace, account] = /^system:serviceaccount:(.+):(.+)$/.exec(user) ?? []
  return account ? `ServiceAccount ${account} of ${namespace}` : user
}

/** Describes a request in the terms that an RBAC rule would need: `get pods/log named web in dev`. */
function accessText(access: AccessAttributes): string {
  const { verb, isResource, resource, name, namespace, path } = access
  if (!isResource) return `${verb} the path ${path}`
  const place = namespace ? ` in ${namespace}` : ' at the cluster scope'
  const what = `${combinedResource(access)}${name && ` named ${name}`}`
  return `${verb} ${what}${resource === 'namespaces' && name ? '' : place}`
}

export const accessKinds = {
  stoppedAtEdge: kind('point', ({ address, network }: Omit<EdgeStop, 'at'>) => [
    `${network === 'pods' ? "Pods' addresses" : 'Cluster IPs'} work only inside the cluster.`,
    'From outside, use a node port, a load balancer or an Ingress.',
    `The request to ${address} stopped at the cluster's edge.`,
  ]),
  forbidden: kind(
    'point',
    ({ user, access }: Denied) => `${userText(user)} may not ${accessText(access)}.`,
  ),
  boundElsewhere: kind('warning', ({ binding, access }: Denied & { binding: StatementSubject }) => [
    `RoleBinding ${binding.name} covers only the namespace ${binding.namespace}.`,
    ...(access.namespace ? [] : ['The cluster scope needs a ClusterRoleBinding.']),
  ]),
  nearMiss: kind(
    'warning',
    ({
      object,
      text,
    }: Denied & Omit<NearMiss, 'object' | 'field'> & { object: StatementSubject }) =>
      `${title(object)} ${text}`,
  ),
  roleLacksRule: kind(
    'warning',
    ({ binding, role }: Denied & { binding: StatementSubject; role: string }) =>
      `${title(binding)} grants the ${role}, which has no rule for that.`,
  ),
  unbound: kind('warning', (_: Denied) => 'No RoleBinding or ClusterRoleBinding allows that.'),
  quotaRefused: kind('point', ({ quota, object, limit, field }: OverQuota) => {
    const which = object.name ? title(object) : `the ${object.kind}`
    return limit
      ? `ResourceQuota ${quota} has no room for ${which}, because its limit is ${limit}.`
      : `ResourceQuota ${quota} refused ${which}, which must specify ${field}.`
  }),
}
