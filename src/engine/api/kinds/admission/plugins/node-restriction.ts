// Upstream's `NodeRestriction`. The Node authorizer decides from the URL alone, so it lets a kubelet
// write any Node and any pod. This plugin narrows that to the kubelet's own.

import { decodeBase64 } from '../../../../std/base64'
import { goQuote } from '../../../../std/go-text'
import type { TokenRequest } from '../../../generated/authentication-v1'
import type { CertificateSigningRequest } from '../../../generated/certificates-v1'
import type { Node, Pod } from '../../../generated/core-v1'
import type { ResourceSlice } from '../../../generated/resource-v1'
import { isKubeletLabel } from '../../../machinery/kubelet-labels'
import { semanticEqual } from '../../../machinery/semantic-equal'
import { notFoundStatus } from '../../../machinery/status'
import type { KubeObject, ResourceRef } from '../../../object'
import { parseCertificateRequest } from '../../../pki/certificate-request'
import { commonNameOf } from '../../../pki/name'
import { resourceAccess } from '../../../rbac/access'
import { nodeNameOfUser } from '../../../rbac/node-identity'
import { NODES, PODS } from '../../../resources'
import { podReferences } from '../../../workloads/pod-references'
import type { AdmissionAttributes } from '../attributes'
import {
  type AdmissionContext,
  type AdmissionRejection,
  groupResource,
  reject,
  type Waiting,
} from '../context'
import { type AdmissionPlugin, type AdmissionVerdict, allowed, forbid } from '../plugin'

/** The reason for a 403, another error, or undefined if the request is allowed. */
type Refusal = string | AdmissionRejection | undefined

type Check = (
  node: string,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
) => Refusal | Waiting<Refusal>

/** The restricted resources, each with its API group. */
const checks = new Map<string, readonly [string, Check]>([
  ['pods', ['', checkPod]],
  ['nodes', ['', checkNode]],
  ['persistentvolumeclaims', ['', checkClaim]],
  ['serviceaccounts', ['', checkToken]],
  ['leases', ['coordination.k8s.io', checkLease]],
  ['csinodes', ['storage.k8s.io', checkCsiNode]],
  ['resourceslices', ['resource.k8s.io', checkResourceSlice]],
  ['certificatesigningrequests', ['certificates.k8s.io', checkSigningRequest]],
])

export const nodeRestriction: AdmissionPlugin = {
  name: 'NodeRestriction',
  isOffByDefault: true,
  // A kubelet's mirror pods have no template, and other users' pods aren't read.
  templateReuse: 'rerun',
  handles: ({ operation, resource }) =>
    operation !== 'CONNECT' && checks.get(resource.resource)?.[0] === resource.group,
  mutate(attributes, context) {
    const { user, resource } = attributes
    const node = nodeNameOfUser(user)
    if (node === undefined) return undefined
    if (node === '') {
      return forbid(attributes, `could not determine node from user ${goQuote(user.user)}`)
    }
    const refusal = checks.get(resource.resource)?.[1](node, attributes, context)
    const isWaiting = typeof refusal === 'object' && 'next' in refusal
    return isWaiting ? awaitVerdict(attributes, refusal) : verdictOf(attributes, refusal)
  },
}

function verdictOf(attributes: AdmissionAttributes, refusal: Refusal): AdmissionVerdict {
  return typeof refusal === 'string' ? forbid(attributes, refusal) : (refusal ?? allowed)
}

function* awaitVerdict(
  attributes: AdmissionAttributes,
  check: Waiting<Refusal>,
): Waiting<AdmissionVerdict> {
  return verdictOf(attributes, yield* check)
}

/** Reads an object that another API server may have written a moment ago. */
function* getLatest<T extends KubeObject>(
  context: AdmissionContext,
  resource: ResourceRef<T>,
  { namespace = '', name, uid }: { namespace?: string; name: string; uid?: string },
): Waiting<T | undefined> {
  const cached = context.get(resource, namespace, name)
  if (cached && (uid === undefined || cached.metadata.uid === uid)) return cached
  yield* context.refresh()
  return context.get(resource, namespace, name)
}

const notFound = (resource: ResourceRef, name: string) =>
  reject(notFoundStatus({ ...groupResource(resource), name: resource.kind.toLowerCase() }, name))

function checkPod(
  node: string,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): Refusal | Waiting<Refusal> {
  const { operation, subresource, object, oldObject } = attributes
  if (subresource === 'status') return checkPodStatus(node, object as Pod, oldObject as Pod)
  if (subresource === 'eviction') return checkEviction(node, attributes, context)
  if (subresource !== '') {
    return `unexpected pod subresource ${goQuote(subresource)}, only 'status' and 'eviction' are allowed`
  }
  if (operation === 'CREATE') return checkMirrorPod(node, object as Pod, context)
  if (operation === 'UPDATE') {
    return `unexpected operation "UPDATE", node ${goQuote(node)} can only create and delete mirror pods`
  }
  if ((oldObject as Pod).spec.nodeName === node) return undefined
  return `node ${goQuote(node)} can only delete pods with spec.nodeName set to itself`
}

function checkPodStatus(node: string, pod: Pod, old: Pod): Refusal {
  if (old.spec.nodeName !== node) {
    return `node ${goQuote(node)} can only update pod status for pods with spec.nodeName set to itself`
  }
  if (!semanticEqual(pod.metadata.labels, old.metadata.labels)) {
    return `node ${goQuote(node)} cannot update labels through pod status`
  }
  if (semanticEqual(pod.status?.resourceClaimStatuses, old.status?.resourceClaimStatuses)) {
    return undefined
  }
  // The misspelling is upstream's.
  return `node ${goQuote(node)} cannot update resource claim statues`
}

function* checkEviction(
  node: string,
  { namespace, name }: AdmissionAttributes,
  context: AdmissionContext,
): Waiting<Refusal> {
  const pod = yield* getLatest(context, PODS, { namespace, name })
  if (!pod) return notFound(PODS, name)
  if (pod.spec.nodeName === node) return undefined
  return `node ${node} can only evict pods with spec.nodeName set to itself`
}

const mirrorAnnotation = 'kubernetes.io/config.mirror'

function* checkMirrorPod(node: string, pod: Pod, context: AdmissionContext): Waiting<Refusal> {
  const subject = `node ${goQuote(node)}`
  const onlyWith = (what: string) => `${subject} can only create pods with ${what} set to itself`
  const { annotations, ownerReferences: [owner, second] = [] } = pod.metadata
  if (annotations?.[mirrorAnnotation] === undefined) {
    return `pod does not have "${mirrorAnnotation}" annotation, ${subject} can only create mirror pods`
  }
  if (pod.spec?.nodeName !== node) return onlyWith('spec.nodeName')
  if (second) return onlyWith('a single owner reference')
  if (owner?.apiVersion !== 'v1' || owner.kind !== 'Node' || owner.name !== node) {
    return onlyWith('an owner reference')
  }
  if (!owner.controller) return onlyWith('a controller owner reference')
  if (owner.blockOwnerDeletion) {
    return `${subject} must not set blockOwnerDeletion on an owner reference`
  }
  const stored = yield* getLatest(context, NODES, { name: node, uid: owner.uid })
  if (!stored) return notFound(NODES, node)
  const { uid } = stored.metadata
  if (uid !== owner.uid) return `node ${node} UID mismatch: expected ${owner.uid} got ${uid}`
  const [reference] = podReferences(pod)
  return reference && `${subject} can not create pods that reference ${reference.resource}`
}

function checkNode(node: string, { name, object, oldObject }: AdmissionAttributes): Refusal {
  const refuse = (action: string) => `node ${goQuote(node)} is not allowed to ${action}`
  if (name !== node) return refuse(`modify node ${goQuote(name)}`)
  if (!object) return undefined
  const { metadata, spec } = object as Node
  const old = oldObject as Node | undefined
  const labels = forbiddenLabels(metadata.labels, old?.metadata.labels).join(', ')
  if (!old) {
    if (spec?.configSource) return refuse('create pods with a non-nil configSource')
    return labels === '' ? undefined : refuse(`set the following labels: ${labels}`)
  }
  if (spec?.configSource && !semanticEqual(spec.configSource, old.spec.configSource)) {
    return refuse('update configSource to a new non-nil configSource')
  }
  if (!semanticEqual(spec?.taints, old.spec.taints)) return refuse('modify taints')
  if (!semanticEqual(metadata.ownerReferences, old.metadata.ownerReferences)) {
    return refuse('modify ownerReferences')
  }
  return labels === '' ? undefined : `is not allowed to modify labels: ${labels}`
}

type Labels = Node['metadata']['labels']

/** Returns the changed labels that could attract pods which the node isn't meant to run. */
function forbiddenLabels(labels: Labels = {}, old: Labels = {}): string[] {
  if (labels === old) return []
  const changed = Object.keys({ ...labels, ...old }).filter((key) => labels[key] !== old[key])
  return changed.sort().filter((key) => !isKubeletLabel(key))
}

function checkClaim(node: string, attributes: AdmissionAttributes): Refusal {
  if (attributes.subresource !== 'status') return 'may only update PVC status'
  const [next, old] = [attributes.object, attributes.oldObject].map((claim) => {
    const { metadata, status, ...rest } = claim as KubeObject & { readonly status?: object }
    const resizing = { allocatedResources: null, allocatedResourceStatuses: null }
    return {
      ...rest,
      metadata: { ...metadata, resourceVersion: '', managedFields: null },
      status: { ...status, capacity: null, conditions: null, ...resizing },
    }
  })
  if (semanticEqual(next, old)) return undefined
  return `node ${goQuote(node)} is not allowed to update fields other than status.quantity and status.conditions`
}

function* checkToken(
  node: string,
  { subresource, namespace, name, object, user }: AdmissionAttributes,
  context: AdmissionContext,
): Waiting<Refusal> {
  if (subresource !== 'token') return undefined
  const { boundObjectRef: ref, audiences = [] } = (object as Partial<TokenRequest>).spec ?? {}
  if (ref?.apiVersion !== 'v1' || ref.kind !== 'Pod' || !ref.name) {
    return 'node requested token not bound to a pod'
  }
  if (!ref.uid) return 'node requested token with a pod binding without a uid'
  const pod = yield* getLatest(context, PODS, { namespace, name: ref.name, uid: ref.uid })
  if (!pod) return notFound(PODS, ref.name)
  if (pod.metadata.uid !== ref.uid) {
    return `the UID in the bound object reference (${ref.uid}) does not match the UID in record. The object might have been deleted and then recreated`
  }
  if (pod.spec.nodeName !== node) {
    return 'node requested token bound to a pod scheduled on a different node'
  }
  if (audiences.length > 1) return 'node may only request 0 or 1 audiences'
  const [audience = ''] = audiences
  const isProjected = pod.spec.volumes?.some(({ projected }) =>
    projected?.sources?.some(
      ({ serviceAccountToken: token }) => token && (token.audience ?? '') === audience,
    ),
  )
  if (isProjected) return undefined
  const verb = 'request-serviceaccounts-token-audience'
  const access = resourceAccess({ verb, resource: audience, namespace, name })
  if (context.authorize(user, access).allowed) return undefined
  return `${user.user} is not authorized to request tokens for audience ${goQuote(audience)}`
}

function checkLease(node: string, { namespace, name }: AdmissionAttributes): Refusal {
  if (namespace !== 'kube-node-lease') {
    return 'can only access leases in the "kube-node-lease" system namespace'
  }
  if (name === node) return undefined
  return 'can only access node lease with the same name as the requesting node'
}

function checkCsiNode(node: string, { name }: AdmissionAttributes): Refusal {
  if (name === node) return undefined
  return 'can only access CSINode with the same name as the requesting node'
}

function checkResourceSlice(node: string, attributes: AdmissionAttributes): Refusal {
  const { operation, object, oldObject } = attributes
  const slice = (object ?? oldObject) as Partial<ResourceSlice>
  if (operation === 'UPDATE' || slice.spec?.nodeName === node) return undefined
  const verb = operation.toLowerCase()
  return `can only ${verb} ResourceSlice with the same NodeName as the requesting node`
}

const kubeletSigners = [
  'kubernetes.io/kubelet-serving',
  'kubernetes.io/kube-apiserver-client-kubelet',
]

function checkSigningRequest(node: string, { operation, object }: AdmissionAttributes): Refusal {
  if (operation !== 'CREATE') return undefined
  const { signerName = '', request = '' } =
    (object as Partial<CertificateSigningRequest>).spec ?? {}
  if (!kubeletSigners.includes(signerName)) return undefined
  const parsed = parseCertificateRequest(decodeBase64(request))
  if (typeof parsed === 'string') return `unable to parse csr: ${parsed}`
  const expected = `system:node:${node}`
  if (commonNameOf(parsed.subject) === expected) return undefined
  return `can only create a node CSR with CN=${expected}`
}
