import { goQuote } from '../../../api/machinery/go-text'
import { type KubeObject, type ResourceRef, resourcePath } from '../../../api/object'
import type { ApiRequest } from '../../../client/request'
import type { Task } from '../../../sim/task'
import type { Call } from '../call'
import { type ObjectLocation, requireName } from '../client'
import { Failure, ServerFailure } from '../failure'
import { type DryRun, readDryRun } from './dry-run'

type Query = { readonly [name: string]: string }

/**
 * Sends a command's write requests with the options from `--dry-run`, `--field-manager` and
 * `--validate`. The write methods of cli-runtime's `resource.Helper`.
 */
export class Writing {
  readonly dryRun: DryRun
  readonly #call: Call
  readonly #query: Query

  constructor(call: Call, dryRun: DryRun, query: Query) {
    this.#call = call
    this.dryRun = dryRun
    this.#query = query
  }

  /** Returns a writer that uses another field manager, such as `kubectl-last-applied`. */
  as(fieldManager: string): Writing {
    return new Writing(this.#call, this.dryRun, { ...this.#query, fieldManager })
  }

  create<T extends KubeObject>(ref: ResourceRef, place: ObjectLocation, object: T): Task<T> {
    const { name: _, ...collection } = place
    const where = place.subresource ? place : collection
    return this.#send(ref, where, { method: 'POST', body: withoutResourceVersion(object) })
  }

  *replace<T extends KubeObject>(ref: ResourceRef, place: ObjectLocation, object: T): Task<T> {
    requireName(place)
    return yield* this.#send(ref, place, { method: 'PUT', body: object })
  }

  /**
   * Patches an object. The patch's `type` (`strategic`, `merge`, `json` or `apply`) selects the
   * Content-Type.
   */
  *patch<T extends KubeObject>(
    ref: ResourceRef,
    place: ObjectLocation,
    { type, body, query = {} }: Patch,
  ): Task<T> {
    requireName(place)
    return yield* this.#send(ref, place, {
      method: 'PATCH',
      body,
      contentType: contentTypes[type],
      query,
    })
  }

  *delete<T = unknown>(ref: ResourceRef, place: ObjectLocation, options: object): Task<T> {
    requireName(place)
    const query: Query = this.dryRun === 'server' ? { dryRun: 'All' } : {}
    const path = resourcePath(ref, place)
    return yield* this.#call.client.request<T>({ method: 'DELETE', path, body: options, query })
  }

  #send<T>(ref: ResourceRef, place: ObjectLocation, request: Omit<ApiRequest, 'path'>): Task<T> {
    const query = { ...this.#query, ...request.query }
    return this.#call.client.request<T>({ ...request, path: resourcePath(ref, place), query })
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
  readonly type: PatchType
  readonly body: unknown
  readonly query?: Query
}

export type PatchType = keyof typeof contentTypes

const contentTypes = {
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

export function* beginWriting(call: Call): Task<Writing> {
  const { flags } = call
  const dryRun = yield* readDryRun(call)
  const fieldManager = flags.defines('field-manager') ? flags.text('field-manager') : ''
  const query = {
    ...(fieldManager ? { fieldManager } : {}),
    ...(flags.defines('validate') ? { fieldValidation: validationOf(flags.text('validate')) } : {}),
    ...(dryRun === 'server' ? { dryRun: 'All' } : {}),
  }
  return new Writing(call, dryRun, query)
}

function validationOf(said: string): string {
  const found = Object.hasOwn(validations, said) ? validations[said] : undefined
  if (found) return found
  const allowed = 'must be one of: strict (or true), warn, ignore (or false)'
  throw new Failure(`invalid - validate option ${goQuote(said)}; ${allowed}`)
}

/** Returns an object's location for a request. A cluster-scoped object has no namespace. */
export const placeOf = (namespace: string, name: string): ObjectLocation =>
  namespace ? { namespace, name } : { name }

/**
 * Runs a request, and prefixes its failure with the action and the source file: `error when
 * creating "web.yaml": …`. kubectl's `AddSourceToErr`.
 */
export function* sourced<T>(task: Task<T>, doing: string, source: string | undefined): Task<T> {
  try {
    return yield* task
  } catch (error) {
    if (!source || !(error instanceof Failure)) throw error
    const begin = `error when ${doing} ${goQuote(source)}: `
    if (!(error instanceof ServerFailure)) throw new Failure(begin + error.message, error.code)
    const { status } = error
    if (status.code === 0) throw error
    throw new ServerFailure(
      { ...status, message: begin + (status.message ?? '') },
      error.originalStatus,
    )
  }
}
