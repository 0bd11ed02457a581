// Connects the write handlers to the admission chain and to the pipeline in `api/kinds`.
import type { DeleteOptions, Status } from '../../../api/generated/meta-v1'
import {
  type AdmissionAttributes,
  type AdmissionKind,
  type Operation,
  withObject,
} from '../../../api/kinds/admission/attributes'
import { noPhases, runMutating, runValidating } from '../../../api/kinds/admission/chain'
import { reject, type StepResult, type Waiting } from '../../../api/kinds/admission/context'
import { forbid } from '../../../api/kinds/admission/plugin'
import type { ServiceAllocator } from '../../../api/kinds/admission/service-allocation'
import {
  admitCreate,
  admitUpdate,
  type Create,
  type UpdateWrite,
} from '../../../api/kinds/pipeline'
import { alreadyExistsStatus } from '../../../api/machinery/status'
import { formatTime } from '../../../api/machinery/time'
import type { KubeObject } from '../../../api/object'
import type { ApiResponse } from '../../../client/request'
import type { Task } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import type { KeyValue } from '../../etcd/client'
import { addressOf } from '../resources'
import { uuid } from '../uuid'
import { RequestAdmission } from './admission-context'
import { type Backend, errorResponse, type ResourceRequest } from './backend'
import { fieldValidation, isDryRun } from './body'
import { withWarnings } from './warnings'

export const namespacesPrefix = '/registry/namespaces/'
export const servicesPrefix = '/registry/services/specs/'
export const podsPrefix = '/registry/pods/'

/** How long admission waits for the watch cache of a server that has just started. */
const readyTimeout: Micros = seconds(10)

/**
 * The values that a failed etcd transaction read at the keys other than the object's own, such as
 * quotas and IP allocations. A value is undefined if its key does not exist. The map is empty on a
 * write's first attempt.
 */
export type SeenKeys = ReadonlyMap<string, KeyValue | undefined>

/** The admitted object or the error to respond with, and the warnings for either response. */
export type AdmissionResult = StepResult & {
  readonly warnings: readonly string[]
  readonly hasWaited?: boolean
}

export function rejectionResponse(result: AdmissionResult & { readonly ok: false }): ApiResponse {
  return withWarnings(errorResponse(result.status), result.warnings)
}

/** Decodes, defaults, admits and validates the body of a create. Returns the object to store. */
export function admitNew(
  backend: Backend,
  request: ResourceRequest,
  { body, uid, seen }: { readonly body: unknown; readonly uid: string; readonly seen: SeenKeys },
): Task<AdmissionResult> {
  const { env } = backend
  const { resource, info } = request
  const attributes = attributesOf(request, { operation: 'CREATE' })
  const create: Create = {
    attributes,
    phases: backend.admission.phasesFor(attributes),
    body,
    fieldValidation: fieldValidation(request),
    allocator: allocatorFor(backend, request, seen),
    now: formatTime(env.clock.wall()),
    uid,
    nameSource: (prefix) =>
      env.sharedRandom(`name/${resource.resource}/${info.namespace}/${prefix}`).below,
  }
  const context = new RequestAdmission(backend, request, createForPlugin)
  context.trace?.restartAdmission()
  return run(admitCreate(create, context), { backend, attributes, context })
}

/**
 * Admits and validates an update, and returns the object to store: `old` itself if nothing changes.
 * A write through the `scale` subresource has been admitted as a Scale, so no plugin runs.
 */
export function admitChange(
  backend: Backend,
  request: ResourceRequest,
  change: {
    readonly body: unknown
    readonly old: KubeObject
    readonly seen: SeenKeys
    readonly isDecoded?: boolean
  },
): Task<AdmissionResult> {
  const attributes = attributesOf(request, { operation: 'UPDATE', oldObject: change.old })
  const update: UpdateWrite = {
    attributes,
    phases: request.through ? noPhases : backend.admission.phasesFor(attributes),
    body: change.body,
    fieldValidation: fieldValidation(request),
    allocator: allocatorFor(backend, request, change.seen),
    now: formatTime(backend.env.clock.wall()),
    isDecoded: change.isDecoded,
  }
  const context = new RequestAdmission(backend, request, createForPlugin)
  if (!request.through) context.trace?.restartAdmission()
  return run(admitUpdate(update, context), { backend, attributes, context })
}

/** Admits and stores an object that a plugin creates. */
function* createForPlugin(
  backend: Backend,
  request: ResourceRequest,
  body: object,
): Task<StepResult> {
  const create = { body, uid: uuid(backend.env), seen: new Map() }
  const admitted = yield* admitNew(backend, request, create)
  if (!admitted.ok) return admitted
  const { object } = admitted
  const { resource } = request
  const status = alreadyExistsStatus(resource.groupResource, object.metadata.name)
  return yield* backend.store.write(addressOf(resource, '', object.metadata.name), (current) =>
    current ? { type: 'refuse', status } : { type: 'put', object },
  )
}

/** The attributes that a handler knows, as opposed to those that follow from the request. */
interface HandlerAttributes {
  readonly operation: Operation
  /** Defaults to the resource's kind. */
  readonly kind?: AdmissionKind
  /** Defaults to the name in the request path. */
  readonly name?: string
  readonly object?: KubeObject
  readonly oldObject?: KubeObject
  readonly deleteOptions?: DeleteOptions
  /** Validates the mutated object, between the two phases. Returns undefined if it is valid. */
  readonly validate?: (object: KubeObject) => Status | undefined
}

/**
 * Runs both phases of admission for a request that has no strategy: a DELETE, a CONNECT, or a
 * subresource with a kind of its own. For a DELETE, the result's object is the stored one.
 */
export function admitAction(
  backend: Backend,
  request: ResourceRequest,
  action: HandlerAttributes,
): Task<AdmissionResult> {
  const attributes = attributesOf(request, action)
  const context = new RequestAdmission(backend, request, createForPlugin)
  context.trace?.restartAdmission()
  const attempt = { backend, attributes, context }
  return run(runBothPhases(attempt, action), attempt)
}

interface Attempt {
  readonly backend: Backend
  readonly attributes: AdmissionAttributes
  readonly context: RequestAdmission
}

function* runBothPhases(
  { backend, attributes, context }: Attempt,
  { validate }: HandlerAttributes,
): Waiting<StepResult> {
  const { mutating, validating } = backend.admission.phasesFor(attributes)
  const mutation = yield* runMutating(mutating, attributes, context)
  if (!mutation.ok) return mutation
  const object = (mutation.object ?? attributes.oldObject) as KubeObject
  if (validate) context.trace?.enter('Validation')
  const invalid = validate?.(object)
  if (invalid) return reject(invalid)
  const final = withObject(attributes, mutation.object)
  return (yield* runValidating(validating, final, context)) ?? { ok: true, object }
}

/** Runs admission once the watch cache is ready. With an empty cache, it would skip all webhooks. */
function* run(
  admission: Waiting<StepResult>,
  { backend: { cache }, attributes, context }: Attempt,
): Task<AdmissionResult> {
  if (!cache.ready) context.trace?.enter('Mutating admission')
  const isReady = cache.ready || (yield* cache.waitUntilReady(readyTimeout))
  const result = isReady
    ? yield* admission as Task<StepResult>
    : forbid(attributes, 'not yet ready to handle request')
  const { warnings, hasWaited } = context
  return result.ok
    ? { ok: true, object: result.object, warnings, hasWaited }
    : { ok: false, status: result.status, warnings, hasWaited }
}

function attributesOf(request: ResourceRequest, action: HandlerAttributes): AdmissionAttributes {
  const { resource, info, user } = request
  const { operation, object, oldObject, deleteOptions } = action
  return {
    operation,
    resource,
    subresource: info.subresource,
    kind: action.kind ?? resource,
    namespace: info.namespace,
    name: action.name ?? info.name,
    object,
    oldObject,
    options: optionsOf(request, action),
    dryRun: isDryRun(request) || deleteOptions?.dryRun?.includes('All') === true,
    user,
  }
}

const apiVersion = 'meta.k8s.io/v1'

/** As upstream, a patch has the options of the create or update that it results in. */
function optionsOf({ query }: ResourceRequest, action: HandlerAttributes): object | undefined {
  const { operation, deleteOptions } = action
  if (operation === 'CONNECT') return undefined
  if (operation === 'DELETE') return { ...deleteOptions, kind: 'DeleteOptions', apiVersion }
  const { dryRun, fieldManager, fieldValidation } = query
  return {
    kind: operation === 'CREATE' ? 'CreateOptions' : 'UpdateOptions',
    apiVersion,
    ...(dryRun ? { dryRun: [dryRun] } : undefined),
    ...(fieldManager ? { fieldManager } : undefined),
    ...(fieldValidation ? { fieldValidation } : undefined),
  }
}

function allocatorFor(
  { pools }: Backend,
  request: ResourceRequest,
  seen: SeenKeys,
): ServiceAllocator | undefined {
  if (request.resource.prefix !== servicesPrefix) return undefined
  return pools.allocator(seen, request.info.namespace, isDryRun(request))
}
