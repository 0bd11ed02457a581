// The Node authorizer: upstream's `NodeAuthorizer`. It limits a kubelet's reads to the objects of
// its own pods. The NodeRestriction admission plugin limits its writes.
import type { ClusterRole } from '../../../api/generated/rbac-v1'
import { BOOTSTRAP_OBJECTS } from '../../../api/machinery/bootstrap'
import { parseFieldSelector } from '../../../api/machinery/selectors'
import type { AccessAttributes, AccessDecision, UserInfo } from '../../../api/rbac/access'
import { nodeNameOfUser } from '../../../api/rbac/node-identity'
import { ruleAllows } from '../../../api/rbac/rules'
import { goQuote } from '../../../std/go-text'
import type { CacheView } from '../cache/cache-view'
import { isRelatedToNode } from './node-graph'

interface NodeRequest {
  readonly cache: CacheView
  readonly node: string
  readonly access: AccessAttributes
  readonly fieldSelector: string | undefined
}

const allow: AccessDecision = { allowed: true, reason: '' }
const noOpinion: AccessDecision = { allowed: false, reason: '' }
const refuse = (reason: string): AccessDecision => ({ allowed: false, reason })

const readVerbs: ReadonlySet<string> = new Set(['get', 'list', 'watch'])
const updateVerbs: ReadonlySet<string> = new Set(['update', 'patch'])
const singleObjectVerbs: ReadonlySet<string> = new Set([
  'get',
  'create',
  'update',
  'patch',
  'delete',
])

/** The rules for all other resources. They are compiled in: editing the ClusterRole has no effect. */
const nodeRole = BOOTSTRAP_OBJECTS.find(
  ({ kind, metadata }) => kind === 'ClusterRole' && metadata.name === 'system:node',
) as ClusterRole

/** The resources with rules of their own, each with its API group. */
const resourceRules = new Map<string, [string, (request: NodeRequest) => AccessDecision]>([
  ['pods', ['', authorizePod]],
  ['nodes', ['', authorizeNode]],
  ['secrets', ['', authorizeRead]],
  ['configmaps', ['', authorizeRead]],
  ['serviceaccounts', ['', authorizeServiceAccount]],
  ['persistentvolumeclaims', ['', authorizeClaim]],
  ['persistentvolumes', ['', authorizeGet]],
  ['leases', ['coordination.k8s.io', authorizeLease]],
  ['csinodes', ['storage.k8s.io', authorizeCsiNode]],
  ['volumeattachments', ['storage.k8s.io', authorizeGet]],
  ['resourceclaims', ['resource.k8s.io', authorizeGet]],
  ['resourceslices', ['resource.k8s.io', authorizeResourceSlice]],
])

export function authorizeByNode(
  user: UserInfo,
  access: AccessAttributes,
  { cache, fieldSelector }: Pick<NodeRequest, 'cache' | 'fieldSelector'>,
): AccessDecision {
  const node = nodeNameOfUser(user)
  if (node === undefined) return noOpinion
  if (node === '') return refuse(`unknown node for user ${goQuote(user.user)}`)
  const special = resourceRules.get(access.resource)
  if (special?.[0] === access.group) return special[1]({ cache, node, access, fieldSelector })
  return nodeRole.rules?.some((rule) => ruleAllows(rule, access)) ? allow : noOpinion
}

function authorizeRelated({ cache, node, access }: NodeRequest): AccessDecision {
  if (access.name === '') return refuse('No Object name found')
  if (isRelatedToNode(cache, node, access)) return allow
  return refuse(`no relationship found between node '${node}' and this object`)
}

function authorizeGet(request: NodeRequest): AccessDecision {
  const { verb, subresource } = request.access
  if (verb !== 'get') return refuse('can only get individual resources of this type')
  return subresource === '' ? authorizeRelated(request) : refuse('cannot get subresource')
}

function authorizeRead(request: NodeRequest): AccessDecision {
  const { verb, subresource, namespace } = request.access
  if (!readVerbs.has(verb)) return refuse('can only read resources of this type')
  if (subresource !== '') return refuse('cannot read subresource')
  if (namespace === '') return refuse('can only read namespaced object of this type')
  return authorizeRelated(request)
}

function authorizeClaim(request: NodeRequest): AccessDecision {
  const { verb, subresource } = request.access
  if (subresource !== 'status') return authorizeGet(request)
  if (!updateVerbs.has(verb)) return refuse('can only get/update/patch this type')
  return authorizeRelated(request)
}

function authorizeServiceAccount(request: NodeRequest): AccessDecision {
  const { verb, subresource, name } = request.access
  if (verb === 'get' && subresource === '') return authorizeRead(request)
  if (verb !== 'create' || name === '') {
    return refuse('can only create tokens for individual service accounts')
  }
  if (subresource !== 'token') return refuse('can only create token subresource of serviceaccount')
  return authorizeRelated(request)
}

function authorizePod(request: NodeRequest): AccessDecision {
  const { verb, subresource, name } = request.access
  if (subresource === 'status') return updateVerbs.has(verb) ? allow : noOpinion
  if (subresource === 'eviction') return verb === 'create' ? allow : noOpinion
  if (subresource !== '') return noOpinion
  if (verb === 'create' || verb === 'delete') return allow
  if (verb === 'get') return authorizeRelated(request)
  if (!readVerbs.has(verb)) return noOpinion
  if (selectsOwnNode(request)) return allow
  if (name !== '') return authorizeRelated(request)
  return refuse('can only list/watch pods with spec.nodeName field selector')
}

function authorizeNode({ node, access }: NodeRequest): AccessDecision {
  const { verb, subresource, name } = access
  if (subresource === 'status') return updateVerbs.has(verb) ? allow : noOpinion
  if (subresource !== '') return noOpinion
  if (verb === 'create' || updateVerbs.has(verb)) return allow
  if (!readVerbs.has(verb)) return noOpinion
  if (name === node) return allow
  const target = name === '' ? 'all nodes' : `'${name}'`
  return refuse(`node '${node}' cannot read ${target}, only its own Node object`)
}

function authorizeLease({ node, access }: NodeRequest): AccessDecision {
  const { verb, namespace, name } = access
  if (!singleObjectVerbs.has(verb)) {
    return refuse('can only get, create, update, patch, or delete a node lease')
  }
  if (namespace !== 'kube-node-lease') {
    return refuse('can only access leases in the "kube-node-lease" system namespace')
  }
  if (verb === 'create' || name === node) return allow
  return refuse('can only access node lease with the same name as the requesting node')
}

function authorizeCsiNode({ node, access }: NodeRequest): AccessDecision {
  const { verb, subresource, name } = access
  if (!singleObjectVerbs.has(verb)) {
    return refuse('can only get, create, update, patch, or delete a CSINode')
  }
  if (subresource !== '') return refuse('cannot authorize CSINode subresources')
  if (verb === 'create' || name === node) return allow
  return refuse('can only access CSINode with the same name as the requesting node')
}

function authorizeResourceSlice(request: NodeRequest): AccessDecision {
  const { verb, subresource } = request.access
  if (subresource !== '') return refuse('cannot authorize ResourceSlice subresources')
  if (verb === 'create') return allow
  if (singleObjectVerbs.has(verb)) return authorizeRelated(request)
  if (readVerbs.has(verb) || verb === 'deletecollection') {
    if (selectsOwnNode(request)) return allow
    return refuse(
      'can only list/watch/deletecollection resourceslices with nodeName field selector',
    )
  }
  const verbs = 'get, watch, list, create, update, patch, delete, deletecollection'
  return refuse(`only the following verbs are allowed for a ResourceSlice: ${verbs}`)
}

function selectsOwnNode({ node, fieldSelector = '' }: NodeRequest): boolean {
  const parsed = parseFieldSelector(fieldSelector)
  const terms = parsed.ok ? parsed.selector : []
  return terms.some(
    ({ field, operator, value }) => field === 'spec.nodeName' && operator === '=' && value === node,
  )
}
