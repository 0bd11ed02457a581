import type {
  LimitRange,
  Namespace,
  PersistentVolumeClaim,
  Pod,
  Service,
} from '../generated/core-v1'
import type { ObjectMeta, Status } from '../generated/meta-v1'
import { type DecodeResult, decodeBody, type FieldValidation } from '../machinery/decode'
import { type FieldError, invalidStatus } from '../machinery/field'
import { semanticEqual } from '../machinery/semantic-equal'
import {
  badRequestStatus,
  conflictStatus,
  forbiddenStatus,
  MODIFIED_MESSAGE,
  unknownErrorStatus,
} from '../machinery/status'
import type { KubeObject, ResourceRef } from '../object'
import { type AdmissionContext, groupResource, reject, type StepResult } from './admission/context'
import { claimLimitViolations, podLimitViolations } from './admission/limit-ranger'
import { limitRangesFor, mutateForCreate, mutateForUpdate } from './admission/mutate'
import {
  applicableSecurityPolicy,
  evaluatePodSecurity,
  existingPodWarnings,
  isSignificantUpdate,
  type SecurityVerdict,
} from './admission/pod-security/pod-security'
import { cacheAdmittedTemplate, findAdmittedTemplate } from './admission/pod-template-cache'
import { allocateService } from './admission/service-allocation'
import { put } from './copy-on-write'
import { generateName } from './generate-name'
import { goShape } from './go-shape'
import { keepSystemMetadata } from './metadata'
import { templatePodStrategy } from './pod/strategy'
import { strategyFor, subresourceStrategy } from './registry'
import type { KindStrategy } from './strategy'
import type { KindWarnings } from './warnings/kind-warnings'
import { dedupOwnerReferences } from './warnings/owners'
import { warningsFor } from './warnings/registry'

interface CreateRequest {
  readonly body: unknown
  readonly fieldValidation?: FieldValidation
  /** True for a dry run, in which the object is not stored. */
  readonly dryRun?: boolean
  /** The creation timestamp, in RFC 3339 format with whole seconds. */
  readonly now: string
  readonly uid: string
}

interface UpdateRequest {
  readonly body: unknown
  readonly fieldValidation?: FieldValidation
  /** The object's name in the request path. */
  readonly name: string
  readonly old: KubeObject
  /** True if the body is the result of patching `old` and has already been decoded. */
  readonly isDecoded?: boolean
}

/** The object to store and its warnings, or the error Status to respond with. */
export type AdmissionResult =
  | { readonly ok: true; readonly object: KubeObject; readonly warnings: readonly string[] }
  | { readonly ok: false; readonly status: Status }

type Plain = Readonly<Record<string, unknown>>

/**
 * Prepares a POSTed body for storage: decoding, defaults, admission, name and system metadata,
 * allocation, validation and conversion to the stored form. The store sets the resourceVersion.
 */
export function admitCreate(request: CreateRequest, context: AdmissionContext): AdmissionResult {
  const { group, version, kind, resource, namespaced } = context.resource
  const { body, fieldValidation } = request
  const ranges = limitRangesFor(context)
  const security = policyFor(context)
  const isCacheable = ranges.length === 0 && !context.plugins && !security
  const template = isCacheable ? findAdmittedTemplate(body, context) : undefined
  const baseline = template && { spec: template.sent }
  const parsed = decodeBody({ body, group, version, kind, fieldValidation, baseline })
  if (!parsed.ok) return parsed
  const decoded = dedupOwners(parsed)
  const strategy = template ? templatePodStrategy : strategyFor(group, resource, namespaced)
  const scoped = ensureNamespace(
    withMetadata(strategy.defaults(withMetadata(decoded.object))),
    context,
  )
  if (!scoped.ok) return scoped
  const mutated = mutateForCreate(scoped.object, context, template)
  if (!mutated.ok) return mutated
  const prepared = prepareNewObject(mutated.object, request, context, strategy)
  const allocated = allocate(prepared, undefined, context)
  if (!allocated.ok) return allocated
  const errors = strategy.validate(allocated.object)
  if (errors.length > 0) return reject(invalidFor(allocated.object, errors, context))
  if (decoded.object.metadata?.resourceVersion && !request.dryRun) {
    return reject(unknownErrorStatus('resourceVersion should not be set on objects to be created'))
  }
  const violations = limitViolations(allocated.object, ranges)
  if (violations !== undefined) {
    const { name } = allocated.object.metadata
    return reject(forbiddenStatus(groupResource(context.resource), name, violations))
  }
  const verdict = security && evaluatePodSecurity(security, allocated.object)
  if (verdict?.rejection !== undefined)
    return reject(podSecurityError(allocated.object, verdict, context))
  const { spec, status } = allocated.object as Pod
  const previous = template && { spec: { ...spec, affinity: undefined }, status }
  const object = toStoredForm(allocated.object, previous, context)
  if (template) return { ok: true, object, warnings: decoded.warnings }
  if (isCacheable) cacheAdmittedTemplate(decoded.object, object, context)
  const warnings = [...decoded.warnings]
  warningsFor(group, resource)?.create?.(object, warnings)
  if (verdict) warnings.push(...verdict.warnings)
  return { ok: true, object, warnings }
}

/**
 * Prepares the body of a PUT, or the result of a patch, for storage. If the update changes nothing,
 * the result holds `old` itself and the caller skips the write.
 */
export function admitUpdate(request: UpdateRequest, context: AdmissionContext): AdmissionResult {
  const { resource } = context
  const strategy = strategyFor(resource.group, resource.resource, resource.namespaced)
  const decoded = decodeUpdate(request, context, strategy)
  if (!decoded.ok) return decoded
  const { old } = request
  const next = strategy.prepareForUpdate(mutateForUpdate(decoded.object, old, context), old)
  const allocated = allocate(next, old, context)
  if (!allocated.ok) return allocated
  const errors = strategy.validateUpdate(allocated.object, old)
  const finished = finishUpdate(allocated.object, old, errors, decoded.warnings, context)
  const withWarnings = addWarnings(finished, context, (rules, object, warnings) =>
    rules.update?.(object, old, warnings),
  )
  return applyPodSecurity(withWarnings, old, context)
}

/** Prepares a PUT or patch of the `status`, `resize` or `ephemeralcontainers` subresource. */
export function admitStatusUpdate(
  request: UpdateRequest,
  context: AdmissionContext,
): AdmissionResult {
  const { resource, subresource = 'status' } = context
  const strategy =
    subresourceStrategy(`${resource.resource}/${subresource}`) ??
    strategyFor(resource.group, resource.resource, resource.namespaced)
  const decoded = decodeUpdate(request, context, strategy)
  if (!decoded.ok) return decoded
  const { old } = request
  const next = strategy.prepareForStatusUpdate(decoded.object, old)
  const errors = strategy.validateStatusUpdate(next, old)
  const finished = finishUpdate(next, old, errors, decoded.warnings, context)
  const withWarnings = addWarnings(finished, context, (rules, object, warnings) =>
    rules.status?.(object, warnings),
  )
  return subresource === 'ephemeralcontainers'
    ? applyPodSecurity(withWarnings, old, context)
    : withWarnings
}

/** Runs the PodSecurity plugin on a valid update, which may reject it or add warnings. */
function applyPodSecurity(
  admitted: AdmissionResult,
  old: KubeObject,
  context: AdmissionContext,
): AdmissionResult {
  if (!admitted.ok || admitted.object === old) return admitted
  const { object } = admitted
  const { resource, lookups } = context
  let warnings: readonly string[] = []
  if (resource.resource === 'namespaces' && !context.plugins?.off.has('PodSecurity')) {
    warnings = existingPodWarnings(object as Namespace, old as Namespace, lookups)
  } else {
    const security = policyFor(context)
    const isPod = resource.resource === 'pods'
    if (!security || (isPod && !isSignificantUpdate(object as Pod, old as Pod))) return admitted
    const verdict = evaluatePodSecurity(security, object)
    if (verdict.rejection !== undefined) return reject(podSecurityError(object, verdict, context))
    warnings = verdict.warnings
  }
  if (warnings.length === 0) return admitted
  return { ...admitted, warnings: [...admitted.warnings, ...warnings] }
}

const policyFor = ({ resource, namespace, lookups, plugins }: AdmissionContext) =>
  plugins?.off.has('PodSecurity')
    ? undefined
    : applicableSecurityPolicy(resource, namespace, lookups)

const podSecurityError = (
  { metadata }: KubeObject,
  { rejection = '' }: SecurityVerdict,
  { resource }: AdmissionContext,
) => forbiddenStatus(groupResource(resource), metadata.name, rejection)

/** Adds the kind's warnings to an accepted update (upstream's `WarningsOnUpdate`). */
function addWarnings(
  admitted: AdmissionResult,
  { resource }: AdmissionContext,
  warn: (rules: KindWarnings, object: KubeObject, warnings: string[]) => void,
): AdmissionResult {
  const rules = admitted.ok ? warningsFor(resource.group, resource.resource) : undefined
  if (!admitted.ok || !rules) return admitted
  const warnings: string[] = []
  warn(rules, admitted.object, warnings)
  if (warnings.length === 0) return admitted
  return { ...admitted, warnings: [...admitted.warnings, ...warnings] }
}

function finishUpdate(
  next: KubeObject,
  old: KubeObject,
  errors: readonly FieldError[],
  warnings: readonly string[],
  context: AdmissionContext,
): AdmissionResult {
  if (errors.length > 0) return reject(invalidFor(next, errors, context))
  const object = toStoredForm(next, old, context)
  return { ok: true, object: semanticEqual(object, old) ? old : object, warnings }
}

function decodeUpdate(
  request: UpdateRequest,
  context: AdmissionContext,
  strategy: KindStrategy,
): AdmissionResult {
  const { resource } = context
  const parsed = decodeChanges(request, resource)
  if (!parsed.ok) return parsed
  const decoded = dedupOwners(parsed)
  const { old } = request
  const defaulted = strategy.defaults(withMetadata(decoded.object), old)
  const scoped = ensureNamespace(withMetadata(defaulted), context)
  if (!scoped.ok) return scoped
  const mismatch = nameMismatch(scoped.object.metadata.name, request.name)
  if (mismatch) return reject(badRequestStatus(mismatch))
  const version = scoped.object.metadata.resourceVersion
  const current = old.metadata.resourceVersion
  if (version && version !== current) {
    return reject(conflictStatus(groupResource(resource), request.name, MODIFIED_MESSAGE))
  }
  const uid = scoped.object.metadata.uid
  if (uid && uid !== old.metadata.uid) {
    const reason = `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${old.metadata.uid ?? ''}`
    return reject(conflictStatus(groupResource(resource), request.name, reason))
  }
  let metadata: ObjectMeta = keepSystemMetadata(scoped.object.metadata, old.metadata)
  if (!version && strategy.allowUnconditionalUpdate && current) {
    metadata = { ...metadata, resourceVersion: current }
  }
  const object = shareUnchangedFields(withMetadataOf(scoped.object, metadata), old)
  return { ok: true, object, warnings: decoded.warnings }
}

function dedupOwners(
  parsed: Extract<DecodeResult, { ok: true }>,
): Extract<DecodeResult, { ok: true }> {
  const dedupWarnings: string[] = []
  const object = dedupOwnerReferences(parsed.object, dedupWarnings)
  return object === parsed.object
    ? parsed
    : { ok: true, object, warnings: [...parsed.warnings, ...dedupWarnings] }
}

/** Decodes the body of an update, skipping the subtrees that it shares with the stored object. */
function decodeChanges(request: UpdateRequest, resource: ResourceRef): DecodeResult {
  const { body, old, fieldValidation } = request
  if (request.isDecoded && isOfKind(body, old))
    return { ok: true, object: body, warnings: noWarnings }
  const { group, version, kind } = resource
  return decodeBody({ body, group, version, kind, fieldValidation, baseline: old })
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
function shareUnchangedFields(next: KubeObject, old: KubeObject): KubeObject {
  const before = old as unknown as Plain
  const source = next as unknown as Plain
  let out: Record<string, unknown> | undefined
  for (const key of Object.keys(source)) {
    if (key === 'metadata' || source[key] === before[key]) continue
    if (!semanticEqual(source[key], before[key])) continue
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

function withMetadata(object: KubeObject): KubeObject {
  return object.metadata === undefined ? { ...(object as object), metadata: { name: '' } } : object
}

function withMetadataOf(object: KubeObject, metadata: ObjectMeta): KubeObject {
  return object.metadata === metadata ? object : { ...object, metadata }
}

function ensureNamespace(object: KubeObject, context: AdmissionContext): StepResult {
  const { namespace, resource } = context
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

function limitViolations(object: KubeObject, ranges: readonly LimitRange[]): string | undefined {
  if (ranges.length === 0) return undefined
  return object.kind === 'Pod'
    ? podLimitViolations(object as Pod, ranges)
    : claimLimitViolations(object as PersistentVolumeClaim, ranges)
}

type Writable<T> = { -readonly [K in keyof T]: T[K] }

/** Sets a new object's system metadata and generated name, then calls `prepareForCreate`. */
function prepareNewObject(
  object: KubeObject,
  request: CreateRequest,
  context: AdmissionContext,
  strategy: KindStrategy,
): KubeObject {
  const metadata: Writable<ObjectMeta> = Object.assign({}, withoutSystemFields(object.metadata))
  metadata.uid = request.uid
  metadata.creationTimestamp = request.now
  if (!metadata.name && metadata.generateName) {
    metadata.name = generateName(metadata.generateName, context.nameSource(metadata.generateName))
  }
  if (strategy.hasGeneration) metadata.generation = 1
  return strategy.prepareForCreate(put(object, 'metadata', metadata))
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

function allocate(
  object: KubeObject,
  old: KubeObject | undefined,
  context: AdmissionContext,
): StepResult {
  const { resource, allocator } = context
  if (!allocator || resource.group !== '' || resource.resource !== 'services') {
    return { ok: true, object }
  }
  const result = allocateService(object as Service, old as Service | undefined, allocator)
  if (result.ok) return { ok: true, object: result.service }
  return reject(invalidFor(object, result.errors, context))
}

function invalidFor(
  object: KubeObject,
  errors: readonly FieldError[],
  context: AdmissionContext,
): Status {
  const { group, kind } = context.resource
  return invalidStatus({ group, kind }, object.metadata.name ?? '', errors)
}

function toStoredForm(
  object: KubeObject,
  old: object | undefined,
  context: AdmissionContext,
): KubeObject {
  const { group, version, kind } = context.resource
  return goShape(group, version, kind, object, old)
}
