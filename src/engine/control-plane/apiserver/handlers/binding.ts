import type { Binding, Pod, PodCondition } from '../../../api/generated/core-v1'
import type { Status } from '../../../api/generated/meta-v1'
import { addFields, put } from '../../../api/kinds/copy-on-write'
import { invalidStatus, notSupported, required } from '../../../api/machinery/field'
import { conflictStatus, notFoundStatus, preconditionStatus } from '../../../api/machinery/status'
import { formatTime } from '../../../api/machinery/time'
import type { KubeObject } from '../../../api/object'
import type { ApiResponse } from '../../../client/request'
import type { Task } from '../../../sim/task'
import { addressOf } from '../resources'
import { admitAction, rejectionResponse } from './admit'
import { type Backend, errorResponse, type ResourceRequest, successResponse } from './backend'
import { checkName, decodeRequestBody, isDryRun } from './body'
import { withWarnings } from './warnings'

const bindingKind = { group: '', version: 'v1', kind: 'Binding' }
const bindings = { group: '', name: 'pods/binding' }

/**
 * Serves POST on `pods/binding`, like upstream's `BindingREST`: sets the pod's `spec.nodeName`,
 * unless it is already set.
 */
export function* bindPod(backend: Backend, request: ResourceRequest): Task<ApiResponse> {
  const body = decodeRequestBody(request, bindingKind)
  if (!body.ok) return errorResponse(body.status)
  const nameCheck = checkName(request, body.value.object)
  if (!nameCheck.ok) return errorResponse(nameCheck.status)
  const admitted = yield* admitAction(backend, request, {
    operation: 'CREATE',
    kind: bindingKind,
    object: nameCheck.value,
    validate: validateBinding,
  })
  if (!admitted.ok) return rejectionResponse(admitted)
  const binding = admitted.object as Binding
  const { info, resource, trace } = request
  const address = addFields(addressOf(resource, info.namespace, info.name), { trace })
  const result = yield* backend.store.write(address, (current) => {
    if (!current) {
      return { type: 'refuse', status: notFoundStatus(resource.groupResource, info.name) }
    }
    const { uid } = binding.metadata
    if (uid && uid !== current.metadata.uid) {
      const values = { expected: uid, actual: current.metadata.uid ?? '' }
      return { type: 'refuse', status: preconditionStatus(bindings, info.name, values) }
    }
    const pod = current as Pod
    const conflict = bindingConflict(pod)
    if (conflict) return { type: 'refuse', status: conflictStatus(bindings, info.name, conflict) }
    const bound = withNode(pod, binding, formatTime(backend.env.clock.wall()))
    return isDryRun(request) ? { type: 'answer', object: bound } : { type: 'put', object: bound }
  })
  if (!result.ok) return errorResponse(result.status)
  return withWarnings(successResponse(201), [...body.value.warnings, ...admitted.warnings])
}

function validateBinding(object: KubeObject): Status | undefined {
  const { metadata, target } = object as Binding
  const errors = []
  if (!target?.name) errors.push(required('target.name'))
  const kind = target?.kind
  if (kind && kind !== 'Node') errors.push(notSupported('target.kind', kind, ['Node', '<empty>']))
  return errors.length > 0 ? invalidStatus(bindingKind, metadata.name, errors) : undefined
}

/** Returns the reason why a pod cannot be bound. Undefined if it can. */
function bindingConflict(pod: Pod): string | undefined {
  const { name } = pod.metadata
  if (pod.metadata.deletionTimestamp !== undefined) {
    return `pod ${name} is being deleted, cannot be assigned to a host`
  }
  if (pod.spec?.nodeName) {
    return `pod ${name} is already assigned to node "${pod.spec.nodeName}"`
  }
  if ((pod.spec?.schedulingGates?.length ?? 0) > 0) {
    return `pod ${name} has non-empty .spec.schedulingGates`
  }
  return undefined
}

function withNode(pod: Pod, binding: Binding, now: string): Pod {
  const scheduled: PodCondition = {
    type: 'PodScheduled',
    status: 'True',
    lastProbeTime: null,
    lastTransitionTime: now,
  } as unknown as PodCondition
  const before = pod.status?.conditions ?? []
  const hasCondition = before.some(({ type }) => type === 'PodScheduled')
  const conditions = hasCondition
    ? before.map((old) => (old.type === 'PodScheduled' ? scheduled : old))
    : [...before, scheduled]
  const { annotations, labels } = binding.metadata
  let { metadata } = pod
  if (annotations)
    metadata = { ...metadata, annotations: { ...metadata.annotations, ...annotations } }
  if (labels) metadata = { ...metadata, labels: { ...metadata.labels, ...labels } }
  const spec = addFields(pod.spec, { nodeName: binding.target.name })
  const status = put(addFields(pod.status ?? {}, { conditions }), 'nominatedNodeName', undefined)
  return addFields(pod, { metadata, spec, status })
}
