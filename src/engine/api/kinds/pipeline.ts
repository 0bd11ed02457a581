// The steps from a request body to the object to store, in the order of upstream's create and update
// handlers and `genericregistry.Store`. The admission plugins are in `admission/all-plugins.ts`.

import { jsonEqual } from '../../std/json-equal'
import type { Fields } from '../../std/plain-object'
import type { Pod, Service } from '../generated/core-v1'
import type { ObjectMeta } from '../generated/meta-v1'
import { type FieldError, invalid, invalidStatus } from '../machinery/field'
import { semanticEqual } from '../machinery/semantic-equal'
import {
  badRequestStatus,
  conflictStatus,
  MODIFIED_MESSAGE,
  preconditionStatus,
  unknownErrorStatus,
} from '../machinery/status'
import type { KubeObject } from '../object'
import { rbacGroup } from '../rbac/policy'
import { PODS } from '../resources'
import type { DecodeResult, FieldValidation } from '../schema/decode'
import { type AdmissionAttributes, isCreateOf, withObject } from './admission/attributes'
import { type PluginPhases, runMutating, runValidating } from './admission/chain'
import {
  type AdmissionContext,
  type AdmissionRejection,
  groupResource,
  reject,
  type StepResult,
  type Waiting,
} from './admission/context'
import { withMetadata } from './admission/patched-object'
import {
  cacheAdmittedTemplate,
  findAdmittedTemplate,
  isUpToDate,
  podFromTemplate,
  templateDependencies,
} from './admission/pod-template-cache'
import { allocateService, type ServiceAllocator } from './admission/service-allocation'
import { put } from './copy-on-write'
import { decodeAs, type KindRef, strategyOfResource } from './custom-kind'
import { generateName } from './generate-name'
import { goShape } from './go-shape'
import { keepSystemMetadata } from './metadata'
import { templatePodStrategy } from './pod/strategy'
import { subresourceStrategy } from './registry'
import type { KindStrategy } from './strategy'
import { dedupOwnerReferences } from './warnings/owners'
import { warningsFor } from './warnings/registry'

interface Write {
  /** The request's attributes, without `object`. */
  readonly attributes: AdmissionAttributes
  readonly phases: PluginPhases
  readonly body: unknown
  /** The time of the request, in RFC 3339 format with whole seconds. */
  readonly now: string
  readonly fieldValidation?: FieldValidation
  /** Allocates cluster IPs and node ports. Undefined unless the resource is a Service. */
  readonly allocator: ServiceAllocator | undefined
}

export interface Create extends Write {
  readonly uid: string
  /** Returns the random integer source for the names generated from a `generateName` prefix. */
  nameSource(prefix: string): (below: number) => number
}

export interface UpdateWrite extends Write {
  /** True if the body is the result of patching the stored object and has already been decoded. */
  readonly isDecoded?: boolean | undefined
}

/**
 * Prepares a POSTed body for storage: decoding, defaults, mutating admission, name and system
 * metadata, allocation, validation and validating admission. The store sets the resourceVersion.
 */
export function* admitCreate(create: Create, context: AdmissionContext): Waiting<StepResult> {
  const { resource } = create.attributes
  const isPod = isCreateOf(create.attributes, PODS)
  const cached = isPod ? findAdmittedTemplate(create.body) : undefined
  const decoded = decode(create, cached && { spec: cached.sent }, context)
  if (!decoded.ok) return decoded
  const sent = attributesOfNew(create.attributes, decoded.object)
  const plugins = create.phases.mutating
  const dependencies = isPod ? templateDependencies(plugins, sent, context) : undefined
  const template = cached && dependencies && isUpToDate(cached, dependencies) ? cached : undefined
  const strategy = template ? templatePodStrategy : strategyOfResource(resource)
  const defaulted = withObject(sent, withMetadata(strategy.defaults(decoded.object)))
  const toRun = template ? plugins.filter((plugin) => plugin.templateReuse === 'rerun') : plugins
  const mutation = yield* runMutating(toRun, defaulted, context)
  if (!mutation.ok) return mutation
  const scoped = ensureNamespace(mutation.object as KubeObject, sent)
  if (!scoped.ok) return scoped
  const mutated = template
    ? podFromTemplate(scoped.object as Pod, { template, plugins }, context)
    : scoped.object
  const escalation = resource.group === rbacGroup && (yield* context.checkEscalation(mutated))
  if (escalation) return reject(escalation)
  context.trace?.enter('Validation')
  const allocated = allocate(prepareNewObject(mutated, create, strategy), create)
  if (!allocated.ok) return allocated
  const errors = withCompileErrors(
    strategy.validate(allocated.object),
    { strategy, object: allocated.object },
    context,
  )
  if (errors.length > 0) return rejectInvalid(allocated.object, errors, resource)
  const { spec, status } = allocated.object as Pod
  const previous = template && { spec: put(spec, 'affinity', undefined), status }
  const object = toStoredForm(allocated.object, previous, resource)
  if (!template) addKindWarnings(object, sent, context)
  const final = attributesOfNew(sent, object)
  const rejection = yield* runValidating(create.phases.validating, final, context)
  if (rejection) return rejection
  if (decoded.object.metadata.resourceVersion) {
    context.trace?.enter('etcd')
    return reject(unknownErrorStatus('resourceVersion should not be set on objects to be created'))
  }
  if (dependencies && !template) {
    cacheAdmittedTemplate(decoded.object, object, { dependencies, trace: context.trace })
  }
  return { ok: true, object }
}

/**
 * Prepares the body of a PUT, or the result of a patch, for storage. If the update changes nothing,
 * the result holds the stored object itself and the caller skips the write.
 */
export function* admitUpdate(update: UpdateWrite, context: AdmissionContext): Waiting<StepResult> {
  const { attributes, phases } = update
  const { resource, subresource } = attributes
  const old = attributes.oldObject as KubeObject
  const isMain = subresource === ''
  const strategy =
    (isMain || resource.custom
      ? undefined
      : subresourceStrategy(`${resource.resource}/${subresource}`)) ?? strategyOfResource(resource)
  const decoded = decode(update, old, context)
  if (!decoded.ok) return decoded
  const mismatch = nameMismatch(decoded.object.metadata.name, attributes.name)
  if (mismatch) return reject(badRequestStatus(mismatch))
  const defaulted = withMetadata(strategy.defaults(decoded.object, old))
  const sent = withObject(attributes, shareUnchangedFields(defaulted, old, equalityOf(resource)))
  const mutation = yield* runMutating(phases.mutating, sent, context)
  if (!mutation.ok) return mutation
  const checked = checkPreconditions(mutation.object as KubeObject, attributes, strategy)
  if (!checked.ok) {
    context.trace?.enter(checked.status.reason === 'Conflict' ? 'etcd' : 'Validation')
    return checked
  }
  const isRbac = resource.group === rbacGroup
  const escalation = isRbac && (yield* context.checkEscalation(checked.object, old))
  if (escalation) return reject(escalation)
  context.trace?.enter('Validation')
  // As in a Go struct, a zero value such as `readOnly: false` must not count as a change.
  const prepared = isMain
    ? allocate(strategy.prepareForUpdate(toStoredForm(checked.object, old, resource), old), update)
    : {
        ok: true as const,
        object: strategy.prepareForStatusUpdate(checked.object, old, update.now),
      }
  if (!prepared.ok) return prepared
  const errors = isMain
    ? withCompileErrors(
        strategy.validateUpdate(prepared.object, old),
        { strategy, object: prepared.object },
        context,
      )
    : strategy.validateStatusUpdate(prepared.object, old)
  if (errors.length > 0) return rejectInvalid(prepared.object, errors, resource)
  const stored = toStoredForm(prepared.object, old, resource)
  const object = equalityOf(resource)(stored, old) ? old : stored
  addKindWarnings(object, attributes, context)
  const rejection = yield* runValidating(phases.validating, withObject(sent, object), context)
  return rejection ?? { ok: true, object }
}

type Equality = (a: unknown, b: unknown) => boolean

/** In a custom resource, unlike in a Go struct, an empty value differs from an absent one. */
const equalityOf = ({ custom }: KindRef): Equality => (custom ? jsonEqual : semanticEqual)

function attributesOfNew(attributes: AdmissionAttributes, object: KubeObject): AdmissionAttributes {
  const { name = '' } = object.metadata
  const isNamespace = attributes.kind.kind === 'Namespace' && attributes.kind.group === ''
  return { ...attributes, object, name, namespace: isNamespace ? name : attributes.namespace }
}

/** Adds the warnings of the kind's strategy: upstream's `WarningsOnCreate` and `WarningsOnUpdate`. */
function addKindWarnings(
  object: KubeObject,
  { resource, subresource, oldObject }: AdmissionAttributes,
  context: AdmissionContext,
): void {
  const rules = warningsFor(resource.group, resource.resource)
  const custom = resource.custom ?? resource.lazyRules?.()
  if (!rules && !custom) return
  const warnings = [...(custom?.warnings(object, oldObject) ?? [])]
  if (!oldObject) rules?.create?.(object, warnings)
  else if (subresource === '') rules?.update?.(object, oldObject, warnings)
  else rules?.status?.(object, warnings)
  for (const warning of warnings) context.warn(warning)
}

/** Decodes a request body, skipping the subtrees that it shares with `baseline`. */
function decode(write: UpdateWrite, baseline: unknown, context: AdmissionContext): StepResult {
  const { attributes, body, fieldValidation } = write
  const parsed: DecodeResult =
    write.isDecoded && isOfKind(body, baseline as KubeObject)
      ? { ok: true, object: body, warnings: noWarnings }
      : decodeAs(attributes.resource, { body, fieldValidation, baseline })
  if (!parsed.ok) return parsed
  const warnings = [...parsed.warnings]
  const object = dedupOwnerReferences(parsed.object, warnings)
  for (const warning of warnings) context.warn(warning)
  return ensureNamespace(withMetadata(object), attributes)
}

/**
 * Checks the resourceVersion and the uid of an updated object against the stored one, and restores
 * the metadata that clients can't change.
 */
function checkPreconditions(
  object: KubeObject,
  { resource, name, oldObject }: AdmissionAttributes,
  strategy: KindStrategy,
): StepResult {
  const old = oldObject as KubeObject
  const { resourceVersion: version, uid } = object.metadata
  const current = old.metadata.resourceVersion
  if (version && version !== current) {
    return reject(conflictStatus(groupResource(resource), name, MODIFIED_MESSAGE))
  }
  if (uid && uid !== old.metadata.uid) {
    const values = { expected: uid, actual: old.metadata.uid ?? '' }
    return reject(preconditionStatus(groupResource(resource), name, values))
  }
  if (!version && !strategy.allowUnconditionalUpdate) {
    const error = invalid('metadata.resourceVersion', 0, 'must be specified for an update')
    return reject(invalidStatus({ group: resource.group, kind: resource.resource }, name, [error]))
  }
  let metadata: ObjectMeta = keepSystemMetadata(object.metadata, old.metadata)
  if (!version && current) {
    metadata = { ...metadata, resourceVersion: current }
  }
  return { ok: true, object: put(object, 'metadata', metadata) }
}

const noWarnings: readonly string[] = []

function isOfKind(body: unknown, old: KubeObject): body is KubeObject {
  const { apiVersion, kind } = body as Partial<KubeObject>
  return kind === old.kind && apiVersion === old.apiVersion
}

/**
 * Makes an updated object share its unchanged top-level fields with the stored object `old`, so
 * that later steps can skip them by comparing references.
 */
function shareUnchangedFields(next: KubeObject, old: KubeObject, isEqual: Equality): KubeObject {
  const before = old as unknown as Fields
  const source = next as unknown as Fields
  let out: Record<string, unknown> | undefined
  for (const key of Object.keys(source)) {
    if (key === 'metadata' || source[key] === before[key]) continue
    if (!isEqual(source[key], before[key])) continue
    out ??= { ...source }
    out[key] = before[key]
  }
  return (out as KubeObject | undefined) ?? next
}

function nameMismatch(bodyName: string | undefined, name: string): string | undefined {
  if (bodyName === name) return undefined
  if (!bodyName)
    return `the name of the object (${name} based on URL) was undeterminable: name must be provided`
  return `the name of the object (${bodyName}) does not match the name on the URL (${name})`
}

function ensureNamespace(object: KubeObject, attributes: AdmissionAttributes): StepResult {
  const { namespace, resource } = attributes
  const requested = object.metadata.namespace
  if (!resource.namespaced) {
    if (!requested) return { ok: true, object }
    const { namespace: _, ...metadata } = object.metadata
    return { ok: true, object: { ...object, metadata } }
  }
  if (requested === namespace) return { ok: true, object }
  if (!requested) {
    return { ok: true, object: { ...object, metadata: { ...object.metadata, namespace } } }
  }
  const message =
    'the namespace of the provided object does not match the namespace sent on the request'
  return reject(badRequestStatus(message))
}

type Writable<T> = { -readonly [K in keyof T]: T[K] }

/** Sets a new object's system metadata and generated name, then calls `prepareForCreate`. */
function prepareNewObject(object: KubeObject, create: Create, strategy: KindStrategy): KubeObject {
  const metadata: Writable<ObjectMeta> = Object.assign({}, withoutSystemFields(object.metadata))
  metadata.uid = create.uid
  metadata.creationTimestamp = create.now
  if (!metadata.name && metadata.generateName) {
    metadata.name = generateName(metadata.generateName, create.nameSource(metadata.generateName))
  }
  if (strategy.hasGeneration) metadata.generation = 1
  return strategy.prepareForCreate(put(object, 'metadata', metadata), create.attributes.user)
}

/**
 * Drops server-managed metadata fields. Clients rarely send them, so this usually copies nothing.
 */
function withoutSystemFields(input: ObjectMeta): ObjectMeta {
  const hasNone =
    input.deletionTimestamp === undefined &&
    input.deletionGracePeriodSeconds === undefined &&
    input.managedFields === undefined &&
    input.selfLink === undefined &&
    input.resourceVersion === undefined
  if (hasNone) return input
  const {
    deletionTimestamp: _deletion,
    deletionGracePeriodSeconds: _grace,
    managedFields: _managers,
    selfLink: _link,
    resourceVersion: _version,
    ...metadata
  } = input
  return metadata
}

function allocate(object: KubeObject, { allocator, attributes }: Write): StepResult {
  if (!allocator) return { ok: true, object }
  const old = attributes.oldObject as Service | undefined
  const result = allocateService(object as Service, old, allocator)
  if (result.ok) return { ok: true, object: result.service }
  return 'status' in result ? result : rejectInvalid(object, result.errors, attributes.resource)
}

function withCompileErrors(
  errors: readonly FieldError[],
  { strategy, object }: { readonly strategy: KindStrategy; readonly object: KubeObject },
  context: AdmissionContext,
): readonly FieldError[] {
  if (!strategy.compileExpressions) return errors
  return [...errors, ...strategy.compileExpressions(object, () => context.cel())]
}

function rejectInvalid(
  object: KubeObject,
  errors: readonly FieldError[],
  { group, kind }: KindRef,
): AdmissionRejection {
  return reject(
    invalidStatus({ group, kind: object.kind ?? kind }, object.metadata.name ?? '', errors),
  )
}

function toStoredForm(object: KubeObject, old: object | undefined, resource: KindRef): KubeObject {
  return goShape(resource.group, resource.version, resource.kind, object, old)
}
