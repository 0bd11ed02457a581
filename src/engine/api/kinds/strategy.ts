import type { CelCompiler } from '../cel/admission/compile-errors'
import type { FieldError } from '../machinery/field'
import { semanticEqual } from '../machinery/semantic-equal'
import type { KubeObject } from '../object'
import type { Requester } from './admission/requester'
import { type NameRule, nameIsDNSSubdomain } from './checks'
import { put } from './copy-on-write'
import { validateObjectMeta, validateObjectMetaUpdate } from './metadata'

/**
 * The defaulting, preparation and validation of one resource, like upstream's `RESTCreateStrategy`
 * and `RESTUpdateStrategy`. A create runs `defaults`, mutating admission, `prepareForCreate` and
 * `validate`; an update runs `defaults`, mutating admission, `prepareForUpdate` and
 * `validateUpdate`. All methods are pure: they never mutate their arguments, and results share
 * unchanged parts.
 */
export interface KindStrategy<T extends KubeObject = KubeObject> {
  readonly namespaced: boolean
  /** Whether the kind has a `status` that only the status subresource may write. */
  readonly hasStatus: boolean
  /** Whether `metadata.generation` counts changes to the spec. */
  readonly hasGeneration: boolean
  /** Whether an update without a resourceVersion overwrites the stored object. */
  readonly allowUnconditionalUpdate: boolean
  /** Whether a PUT to a name that doesn't exist creates the object. */
  readonly allowCreateOnUpdate: boolean
  /**
   * Applies the kind's defaults. Idempotent: returns the same object if nothing is missing. Parts
   * shared with the stored object `old` already have their defaults and may be skipped.
   */
  defaults(object: T, old?: T): T
  /** Clears the fields that clients may not set on create, and sets the first generation. */
  prepareForCreate(object: T, requester?: Requester): T
  /** Keeps the stored status, and increments `metadata.generation` only if the spec changed. */
  prepareForUpdate(next: T, old: T): T
  /** Keeps the stored spec, and the metadata fields that a status update may not change. */
  prepareForStatusUpdate(next: T, old: T, now: string): T
  validate(object: T): readonly FieldError[]
  validateUpdate(next: T, old: T): readonly FieldError[]
  validateStatusUpdate(next: T, old: T): readonly FieldError[]
  /**
   * Returns the compile errors of the object's CEL expressions. `cel` returns the lazily loaded
   * code. Undefined for kinds without expressions.
   */
  compileExpressions?(object: T, cel: () => CelCompiler): readonly FieldError[]
}

/** The kind-specific options and hooks from which `strategyOf` builds a strategy. */
interface KindRules<T extends KubeObject> {
  readonly namespaced?: boolean
  readonly hasStatus?: boolean
  readonly hasGeneration?: boolean
  readonly allowUnconditionalUpdate?: boolean
  readonly allowCreateOnUpdate?: boolean
  readonly nameRule?: NameRule
  /**
   * Whether an update that changes metadata also repeats the create-time metadata validation, as
   * upstream does for some kinds. The repeated errors appear in the Status causes.
   */
  readonly revalidateMetadata?: boolean
  defaults?(object: T, old?: T): T
  /**
   * Kind-specific changes to an object on create. Runs after the status is cleared and
   * `metadata.generation` is set.
   */
  prepareForCreate?(object: T, requester?: Requester): T
  /**
   * Kind-specific changes to an object on update. Runs before `metadata.generation` is computed.
   */
  prepareForUpdate?(next: T, old: T): T
  prepareForStatusUpdate?(next: T, old: T, now: string): T
  /**
   * Whether an update increments the generation. By default, any change outside metadata and status
   * does.
   */
  generationChanged?(next: T, old: T): boolean
  /** Validates an object, except for the `ObjectMeta` checks that all kinds share. */
  validate?(object: T, errors: FieldError[]): void
  /**
   * Validates an update, except for the generic metadata. If undefined, `validate` runs instead.
   */
  validateUpdate?(next: T, old: T, errors: FieldError[]): void
  validateStatusUpdate?(next: T, old: T, errors: FieldError[]): void
  compileExpressions?(object: T, cel: () => CelCompiler): readonly FieldError[]
}

type WithStatus = KubeObject & { readonly status?: unknown }

/**
 * Builds a map of strategies by resource. The object types are erased, so a caller must pass each
 * strategy only objects of its kind.
 */
export const strategyMap = (strategies: {
  readonly [resource: string]: unknown
}): ReadonlyMap<string, KindStrategy> =>
  new Map(Object.entries(strategies) as [string, KindStrategy][])

/** Builds a strategy from the generic behavior and a kind's own rules. */
export function strategyOf<T extends KubeObject>(rules: KindRules<T>): KindStrategy<T> {
  const namespaced = rules.namespaced ?? true
  const hasStatus = rules.hasStatus ?? false
  const hasGeneration = rules.hasGeneration ?? false
  const nameRule = rules.nameRule ?? nameIsDNSSubdomain
  const meta = { namespaced, nameRule }
  const strategy: KindStrategy<T> = {
    namespaced,
    hasStatus,
    hasGeneration,
    allowUnconditionalUpdate: rules.allowUnconditionalUpdate ?? true,
    allowCreateOnUpdate: rules.allowCreateOnUpdate ?? false,
    defaults: rules.defaults ?? ((object) => object),
    prepareForCreate(object, requester) {
      let next = hasStatus ? withoutStatus(object) : object
      next = withGeneration(next, hasGeneration ? 1 : undefined)
      return rules.prepareForCreate?.(next, requester) ?? next
    },
    prepareForUpdate(input, old) {
      let next = hasStatus ? withStatusOf(input, old) : input
      next = rules.prepareForUpdate?.(next, old) ?? next
      if (!hasGeneration) return next
      const changed = (rules.generationChanged ?? contentChanged)(next, old)
      const generation = old.metadata.generation ?? 0
      return withGeneration(next, changed ? generation + 1 : old.metadata.generation)
    },
    prepareForStatusUpdate(input, old, now) {
      const next = withOnlyStatusOf(input, old)
      return rules.prepareForStatusUpdate?.(next, old, now) ?? next
    },
    validate(object) {
      const errors: FieldError[] = []
      validateObjectMeta(object.metadata, meta, errors)
      rules.validate?.(object, errors)
      return errors
    },
    validateUpdate(next, old) {
      const errors = metadataErrors(next, old)
      if (rules.revalidateMetadata && next.metadata !== old.metadata) {
        validateObjectMeta(next.metadata, meta, errors)
      }
      if (rules.validateUpdate) rules.validateUpdate(next, old, errors)
      else rules.validate?.(next, errors)
      return errors
    },
    validateStatusUpdate(next, old) {
      const errors = metadataErrors(next, old)
      rules.validateStatusUpdate?.(next, old, errors)
      return errors
    },
  }
  if (rules.compileExpressions) strategy.compileExpressions = rules.compileExpressions
  return strategy
}

/**
 * Validates the metadata of an update. Each error is listed twice, because kube-apiserver validates
 * metadata once generically and again for the kind.
 */
function metadataErrors(next: KubeObject, old: KubeObject): FieldError[] {
  const errors: FieldError[] = []
  validateObjectMetaUpdate(next.metadata, old.metadata, errors)
  return errors.length === 0 ? errors : [...errors, ...errors]
}

function withoutStatus<T extends KubeObject>(object: T): T {
  if ((object as WithStatus).status === undefined) return object
  const { status: _, ...rest } = object as T & WithStatus
  return rest as unknown as T
}

function withStatusOf<T extends KubeObject>(next: T, old: T): T {
  const status = (old as WithStatus).status
  if ((next as WithStatus).status === status) return next
  return status === undefined ? withoutStatus(next) : { ...next, status }
}

/**
 * Returns the stored object with the new status and metadata, except that `deletionTimestamp` and
 * `generation` keep their stored values.
 */
function withOnlyStatusOf<T extends KubeObject>(next: T, old: T): T {
  const { status } = next as WithStatus
  let metadata = put(next.metadata, 'deletionTimestamp', old.metadata.deletionTimestamp)
  metadata = put(metadata, 'generation', old.metadata.generation)
  return { ...old, metadata, status }
}

function withGeneration<T extends KubeObject>(object: T, generation: number | undefined): T {
  if (object.metadata.generation === generation) return object
  if (generation !== undefined) return { ...object, metadata: { ...object.metadata, generation } }
  const { generation: _, ...metadata } = object.metadata
  return { ...object, metadata }
}

/** Whether two objects differ in any field other than apiVersion, kind, metadata and status. */
export function contentChanged(next: KubeObject, old: KubeObject): boolean {
  const a = next as unknown as Readonly<Record<string, unknown>>
  const b = old as unknown as Readonly<Record<string, unknown>>
  for (const key of Object.keys(a))
    if (isContent(key) && !semanticEqual(a[key], b[key])) return true
  for (const key of Object.keys(b))
    if (isContent(key) && !(key in a)) {
      if (!semanticEqual(a[key], b[key])) return true
    }
  return false
}

function isContent(key: string): boolean {
  return key !== 'metadata' && key !== 'status' && key !== 'apiVersion' && key !== 'kind'
}
