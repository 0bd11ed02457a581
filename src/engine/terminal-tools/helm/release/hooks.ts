// Runs a release's hooks, like Helm's `execHook`.

import { resourcePath } from '../../../api/object'
import { PODS } from '../../../api/resources'
import type { ApiRequest } from '../../../client/request'
import type { Task } from '../../../sim/task'
import { compareText } from '../../../std/go-text'
import type { HelmCall } from '../call'
import { HelmError } from '../chart/error'
import { failureOf, inContext } from '../errors'
import { ReleaseApplier } from './applier'
import { type Release, type ReleaseHook, timestamp } from './release'
import { updateRevision } from './storage'
import { buildTargets, deleteTargets, type ReleaseObject } from './targets'
import { waitUntil } from './wait'

/** Returns the hooks for an event such as `pre-install`, by weight and then by name. */
export function hooksFor({ hooks = [] }: Release, event: string): ReleaseHook[] {
  return hooks
    .filter(({ events }) => events?.includes(event))
    .sort((a, b) => (a.weight ?? 0) - (b.weight ?? 0) || compareText(a.name, b.name))
}

export function* runHooks(call: HelmCall, release: Release, event: string): Task<void> {
  if (call.flags.is('no-hooks')) return
  const runner = new HookRunner(call, release, event)
  const error = yield* failureOf(runner.run(hooksFor(release, event)))
  yield* runner.cleanUp()
  if (error) throw new HelmError(error)
}

/** Runs the hooks of one event. They are deleted only afterwards, since later ones may need them. */
export class HookRunner {
  readonly #call: HelmCall
  readonly #release: Release
  readonly #event: string
  readonly #finished: { hook: ReleaseHook; targets: ReleaseObject[]; policy: string }[] = []

  constructor(call: HelmCall, release: Release, event: string) {
    this.#call = call
    this.#release = release
    this.#event = event
  }

  /** Runs one hook at a time, and throws at the first that fails. */
  *run(hooks: readonly ReleaseHook[]): Task<void> {
    for (const hook of hooks) {
      const context = `unable to build kubernetes object for ${this.#event} hook ${hook.path}`
      const targets = yield* inContext(context, buildTargets(this.#call, hook.manifest))
      yield* this.#deleteByPolicy(hook, targets, 'before-hook-creation')
      const started_at = timestamp(this.#call)
      hook.last_run = { started_at, phase: 'Running' }
      yield* updateRevision(this.#call, this.#release)
      const error = yield* failureOf(this.#createAndWait(hook, targets))
      const phase = error ? 'Failed' : 'Succeeded'
      hook.last_run = { started_at, completed_at: timestamp(this.#call), phase }
      if (error) throw new HelmError(error)
    }
  }

  *cleanUp(): Task<void> {
    for (const { hook, targets, policy } of this.#finished.toReversed()) {
      yield* this.#deleteByPolicy(hook, targets, policy)
    }
  }

  *#createAndWait(hook: ReleaseHook, written: readonly ReleaseObject[]): Task<void> {
    const call = this.#call
    const creation = new ReleaseApplier(call, this.#release.apply_method).create(written)
    const targets = yield* inContext(`warning: Hook ${this.#event} ${hook.path} failed`, creation)
    const error = yield* failureOf(waitUntil(call, targets, 'complete'))
    const policy = error ? 'hook-failed' : 'hook-succeeded'
    this.#finished.push({ hook, targets, policy })
    for (const target of hook.output_log_policies?.includes(policy) ? targets : []) {
      const logError = yield* failureOf(printLogs(call, target))
      if (logError) yield* call.log('INFO', `error outputting logs for hook failure: ${logError}`)
    }
    if (error) throw new HelmError(error)
  }

  *#deleteByPolicy(
    hook: ReleaseHook,
    targets: readonly ReleaseObject[],
    policy: string,
  ): Task<void> {
    const policies = hook.delete_policies?.length ? hook.delete_policies : ['before-hook-creation']
    // Deleting a CRD would delete all of its objects.
    if (hook.kind === 'CustomResourceDefinition' || !policies.includes(policy)) return
    yield* deleteTargets(this.#call, targets)
    yield* waitUntil(this.#call, targets, 'deleted')
  }
}

function* printLogs(call: HelmCall, { kind, namespace, name }: ReleaseObject): Task<void> {
  if (kind !== 'Job' && kind !== 'Pod') return
  const query: ApiRequest['query'] =
    kind === 'Job'
      ? { labelSelector: `job-name=${name}` }
      : { fieldSelector: `metadata.name=${name}` }
  for (const { metadata, spec } of yield* call.client.list(PODS, namespace, query)) {
    for (const container of spec?.containers ?? []) {
      yield* call.log('INFO', (yield* readLog(call, metadata, container.name)).trimEnd())
    }
  }
}

export function readLog(
  call: HelmCall,
  { namespace, name }: { namespace?: string; name: string },
  container = '',
): Task<string> {
  const path = resourcePath(PODS, { namespace, name, subresource: 'log' })
  return call.client.request({ method: 'GET', path, query: container ? { container } : {} })
}
