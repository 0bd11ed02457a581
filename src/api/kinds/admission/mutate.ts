// The mutating phase of kube-apiserver's admission chain.
import type { CertificateSigningRequest } from '../../generated/certificates-v1'
import type { LimitRange, Node, Pod } from '../../generated/core-v1'
import type { Status } from '../../generated/meta-v1'
import type { Ingress } from '../../generated/networking-v1'
import { forbiddenStatus, notFoundStatus } from '../../machinery/status'
import type { KubeObject, ResourceRef } from '../../object'
import { addFields, put } from '../copy-on-write'
import { randomSuffix } from '../generate-name'
import { type AdmissionContext, groupResource, reject, type StepResult } from './context'
import { withDefaultIngressClass } from './ingress-class'
import { withLimitDefaults } from './limit-ranger'
import { withNotReadyTaint, withProtectionFinalizer } from './objects'
import {
  withAlwaysPullImages,
  withDefaultTolerations,
  withPriority,
  withStoredPriority,
} from './pod'
import type { AdmittedTemplate } from './pod-template-cache'
import { withRequester } from './requester'
import { withRuntimeClass } from './runtime-class'
import { serviceAccountNameOf, withServiceAccount, withTokenVolume } from './service-account'

/** Runs NamespaceLifecycle and the mutating admission plugins on a new object. */
export function mutateForCreate(
  object: KubeObject,
  context: AdmissionContext,
  template: AdmittedTemplate | undefined,
): StepResult {
  const { resource, lookups, namespace } = context
  const name = object.metadata.name ?? ''
  if (resource.namespaced && namespace !== undefined) {
    const phase = lookups.namespacePhase(namespace)
    if (phase === undefined) {
      return reject(notFoundStatus({ group: '', name: 'namespaces' }, namespace))
    }
    if (phase === 'Terminating') return reject(terminatingError(name, namespace, resource))
  }
  if (resource.resource === 'volumeattributesclasses') {
    return { ok: true, object: withProtectionFinalizer(object, 'kubernetes.io/vac-protection') }
  }
  if (resource.resource === 'certificatesigningrequests' && context.user) {
    const csr = object as CertificateSigningRequest
    return { ok: true, object: csr.spec ? withRequester(csr, context.user) : csr }
  }
  if (resource.resource === 'ingresses' && !context.plugins?.off.has('DefaultIngressClass')) {
    return {
      ok: true,
      object: withDefaultIngressClass(object as Ingress, lookups.defaultIngressClasses),
    }
  }
  if (resource.group !== '') return { ok: true, object }
  switch (resource.resource) {
    case 'pods':
      return template
        ? { ok: true, object: podFromTemplate(template, object as Pod, context) }
        : mutatePod(object as Pod, context)
    case 'nodes':
      return { ok: true, object: withNotReadyTaint(object as Node) }
    case 'persistentvolumeclaims':
      return { ok: true, object: withProtectionFinalizer(object, 'kubernetes.io/pvc-protection') }
    case 'persistentvolumes':
      return { ok: true, object: withProtectionFinalizer(object, 'kubernetes.io/pv-protection') }
    default:
      return { ok: true, object }
  }
}

/** Runs the mutating plugins that also apply to pod updates. */
export function mutateForUpdate(
  object: KubeObject,
  old: KubeObject,
  { resource }: AdmissionContext,
): KubeObject {
  if (resource.group !== '' || resource.resource !== 'pods') return object
  const [pod, before] = [object as Pod, old as Pod]
  return pod.spec === before.spec ? object : withDefaultTolerations(withStoredPriority(pod, before))
}

function terminatingError(name: string, namespace: string, resource: ResourceRef): Status {
  const reason = `unable to create new content in namespace ${namespace} because it is being terminated`
  const status = forbiddenStatus(groupResource(resource), name, reason)
  const cause = {
    reason: 'NamespaceTerminating',
    message: `namespace ${namespace} is being terminated`,
    field: 'metadata.namespace',
  }
  return { ...status, details: { ...status.details, causes: [cause] } }
}

/**
 * Builds a pod from the cached admission result of its template, adding the pod's own affinity and
 * a new service account token volume.
 */
function podFromTemplate(
  { spec, status }: AdmittedTemplate,
  pod: Pod,
  context: AdmissionContext,
): Pod {
  const withAffinity = put(spec, 'affinity', pod.spec.affinity)
  const podSpec = withTokenVolume(withAffinity, () => randomSuffix(context.randomInt))
  return addFields(pod, { spec: podSpec, status })
}

/** The LimitRanges that apply to a new pod or PersistentVolumeClaim. */
export function limitRangesFor(context: AdmissionContext): readonly LimitRange[] {
  const { resource, namespace, lookups, plugins } = context
  if (plugins?.off.has('LimitRanger')) return noRanges
  const isLimited = resource.resource === 'pods' || resource.resource === 'persistentvolumeclaims'
  if (!isLimited || resource.group !== '' || namespace === undefined) return noRanges
  return lookups.limitRanges(namespace)
}

const noRanges: readonly LimitRange[] = []

function mutatePod(input: Pod, context: AdmissionContext): StepResult {
  const { lookups, resource, plugins } = context
  const namespace = context.namespace ?? ''
  const isEnabled = (plugin: string) => !plugins?.off.has(plugin)
  const forbid = (reason: string) =>
    reject(forbiddenStatus(groupResource(resource), input.metadata.name ?? '', reason))
  let pod = withLimitDefaults(input, limitRangesFor(context))
  const account = isEnabled('ServiceAccount') ? serviceAccountNameOf(pod) : undefined
  if (account !== undefined) {
    const found = lookups.serviceAccount(namespace, account)
    if (!found) {
      return forbid(
        `error looking up service account ${namespace}/${account}: serviceaccount "${account}" not found`,
      )
    }
    pod = withServiceAccount(pod, found, () => randomSuffix(context.randomInt))
  }
  const priority = isEnabled('Priority')
    ? withPriority(pod, (name) => lookups.priorityClass(name))
    : { ok: true as const, pod }
  if (!priority.ok) return forbid(priority.reason)
  pod = plugins?.on.has('AlwaysPullImages') ? withAlwaysPullImages(priority.pod) : priority.pod
  const tolerating = isEnabled('DefaultTolerationSeconds') ? withDefaultTolerations(pod) : pod
  if (!isEnabled('RuntimeClass')) return { ok: true, object: tolerating }
  const result = withRuntimeClass(tolerating, (name) => lookups.runtimeClass(name))
  return result.ok ? { ok: true, object: result.pod } : forbid(result.reason)
}
