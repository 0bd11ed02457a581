// What the page can learn about a user's own controllers. Times are virtual microseconds.
import type { ResourceRef } from '../../api/object'
import { digestOf } from './charts'

export const controllerImage = 'kubarium.local/controller'

/** Identifies a script's text, whatever its BOM and line endings. */
export const scriptDigest = (text: string): string =>
  digestOf(text.replace(/^\uFEFF|\r/g, '').trimEnd()).replace(' ', '-')

export interface ScriptsInspection {
  readonly kind: 'scripts'
  /** The running containers and the latest that have ended, oldest first. */
  readonly scripts: readonly ScriptReport[]
}

export interface ScriptReport {
  readonly namespace: string
  readonly pod: string
  readonly machine: string
  /** The module's path in the container. */
  readonly path: string
  /** The `scriptDigest` of the module that was loaded. Undefined if none was. */
  readonly digest?: string | undefined
  /** Its name in the cause record, which always ends in `.js`: `website.js`. */
  readonly actor: string
  /** `standby` waits for the Lease, and `syncing` for the watched resources. */
  readonly state: 'starting' | 'standby' | 'syncing' | 'running' | 'ended'
  /** The resources of `watches` that were found so far: first `for`, and then `owns`. */
  readonly watched: readonly ResourceRef[]
  readonly queueLength: number
  /** The first keys in the queue. Those with `dueAt` wait for a retry or a `requeueAfter`. */
  readonly queue: readonly { readonly key: string; readonly dueAt?: number }[]
  readonly reconcileCount: number
  /** Newest first. */
  readonly reconciles: readonly Reconcile[]
  /** What is wrong now, newest first. */
  readonly problems: readonly ScriptProblem[]
}

export interface Reconcile {
  /** `namespace/name`, or the name of a cluster-scoped object. */
  readonly key: string
  readonly startedAt: number
  /** The first calls of `k8s`, and the number of all. */
  readonly calls: readonly ScriptCall[]
  readonly callCount: number
  readonly outcome: 'running' | 'done' | 'requeued' | 'failed'
  /** The `requeueAfter`, or the error's message. */
  readonly detail?: string | undefined
}

export interface ScriptCall {
  /** A method of `k8s`. */
  readonly method: string
  /** Empty until the resource is found. */
  readonly kind: string
  /** Empty for a list. */
  readonly name: string
  /** The target of a `bind`. */
  readonly node?: string
  /** How many objects a read returned. */
  readonly count?: number
  /** `ok`, `pending`, or an error's reason, such as `Conflict`. */
  readonly status: string
}

export interface ScriptProblem {
  readonly message: string
  /** The innermost place in the script. Undefined for a problem with `watches` or the Lease. */
  readonly at?: { readonly path: string; readonly line: number; readonly column: number }
}
