import { type KubeObject, type ResourceRef, resourcePath } from '../../../api/object'
import type { ApiRequest } from '../../../client/request'
import type { Task } from '../../../sim/task'
import { goQuote } from '../../../std/go-text'
import { CliFailure, reword } from '../../cobra/failure'
import type { Call } from '../call'
import { type ObjectLocation, requireName } from '../client'
import { ServerFailure } from '../failure'
import { type DryRun, parseDryRunFlag } from './dry-run'

type Query = { readonly [name: string]: string }

/**
 * Sends a command's write requests with the options from `--dry-run`, `--field-manager` and
 * `--validate`. The write methods of cli-runtime's `resource.Helper`.
 */
export class ObjectWriter {
  readonly dryRun: DryRun
  readonly #call: Call
  readonly #query: Query

  constructor(call: Call, dryRun: DryRun, query: Query) {
    this.#call = call
    this.dryRun = dryRun
    this.#query = query
  }

  /** Returns a writer that uses another field manager, such as `kubectl-last-applied`. */
  withFieldManager(fieldManager: string): ObjectWriter {
    return new ObjectWriter(this.#call, this.dryRun, { ...this.#query, fieldManager })
  }

  create<T extends KubeObject>(ref: ResourceRef, location: ObjectLocation, object: T): Task<T> {
    const { name: _, ...collection } = location
    const target = location.subresource ? location : collection
    return this.#send(ref, target, { method: 'POST', body: withoutResourceVersion(object) })
  }

  *replace<T extends KubeObject>(ref: ResourceRef, location: ObjectLocation, object: T): Task<T> {
    requireName(location)
    return yield* this.#send(ref, location, { method: 'PUT', body: object })
  }

  /**
   * Patches an object. The patch's `type` (`strategic`, `merge`, `json` or `apply`) selects the
   * Content-Type.
   */
  *patch<T extends KubeObject>(
    ref: ResourceRef,
    location: ObjectLocation,
    { type, body, query = {} }: Patch,
  ): Task<T> {
    requireName(location)
    return yield* this.#send(ref, location, {
      method: 'PATCH',
      body,
      contentType: contentTypes[type],
      query,
    })
  }

  *delete<T = unknown>(ref: ResourceRef, location: ObjectLocation, options: object): Task<T> {
    requireName(location)
    const isDryRun = this.dryRun === 'server'
    // A real API server ignores the query of a DELETE that has a body. The simulator reads the query
    // to keep a dry run out of the run's inputs.
    const query: Query = isDryRun ? { dryRun: 'All' } : {}
    const body = isDryRun ? { ...options, dryRun: ['All'] } : options
    const path = resourcePath(ref, location)
    return yield* this.#call.client.request<T>({ method: 'DELETE', path, body, query })
  }

  #send<T>(ref: ResourceRef, location: ObjectLocation, request: Omit<ApiRequest, 'path'>): Task<T> {
    const query = { ...this.#query, ...request.query }
    return this.#call.client.request<T>({ ...request, path: resourcePath(ref, location), query })
  }
}

/**
 * The API server rejects a new object that has a resourceVersion, which the output of `kubectl get`
 * includes. kubectl clears the field first, in cli-runtime's `Helper.Create`.
 */
function withoutResourceVersion(object: KubeObject): KubeObject {
  if (!object.metadata?.resourceVersion) return object
  const { resourceVersion: _, ...metadata } = object.metadata
  return { ...object, metadata }
}

export interface Patch {
  readonly type: PatchFlavor
  readonly body: unknown
  readonly query?: Query
}

export type PatchFlavor = keyof typeof contentTypes

export const contentTypes = {
  apply: 'application/apply-patch+yaml',
  json: 'application/json-patch+json',
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
} as const

const validations: Query = {
  strict: 'Strict',
  true: 'Strict',
  warn: 'Warn',
  ignore: 'Ignore',
  false: 'Ignore',
}

export function* createObjectWriter(call: Call): Task<ObjectWriter> {
  const { flags } = call
  const dryRun = yield* parseDryRunFlag(call)
  const fieldManager = flags.text('field-manager')
  const query = {
    ...(fieldManager ? { fieldManager } : {}),
    ...(flags.defines('validate') ? { fieldValidation: validationOf(flags.text('validate')) } : {}),
    ...(dryRun === 'server' ? { dryRun: 'All' } : {}),
  }
  return new ObjectWriter(call, dryRun, query)
}

function validationOf(value: string): string {
  const found = Object.hasOwn(validations, value) ? validations[value] : undefined
  if (found) return found
  const allowed = 'must be one of: strict (or true), warn, ignore (or false)'
  throw new CliFailure(`invalid - validate option ${goQuote(value)}; ${allowed}`)
}

/** Returns an object's location for a request. A cluster-scoped object has no namespace. */
export const objectLocation = (namespace: string, name: string): ObjectLocation =>
  namespace ? { namespace, name } : { name }

/**
 * Runs a request, and prefixes its failure with the action and the source file: `error when
 * creating "web.yaml": …`. kubectl's `AddSourceToErr`.
 */
export function* withSourceInErrors<T>(
  task: Task<T>,
  verb: string,
  source: string | undefined,
): Task<T> {
  try {
    return yield* task
  } catch (error) {
    if (!source || !(error instanceof CliFailure)) throw error
    const prefix = `error when ${verb} ${goQuote(source)}: `
    if (!(error instanceof ServerFailure))
      throw new CliFailure(reword([error], prefix + error.message), error.code)
    const { status } = error
    if (status.code === 0) throw error
    throw new ServerFailure(
      { ...status, message: prefix + (status.message ?? '') },
      error.originalStatus,
    )
  }
}
