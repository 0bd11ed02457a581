// `kubectl wait`. Mirrors `WaitOptions.RunWait` in k8s.io/kubectl.

import { findByPath } from '../../../api/json-path/evaluate'
import { JsonPathError } from '../../../api/json-path/syntax'
import type { KubeObject } from '../../../api/object'
import { wait as pause, type Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { goQuote } from '../../../std/go-text'
import { CliFailure } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { oneWeek, waitForDeletion } from '../deleting'
import { ServerFailure } from '../failure'
import { interfaceOf } from '../interface/interface'
import { relaxedPath, valueText } from '../printers/json-path'
import { ObjectPrinter } from '../printers/print-objects'
import { getLiveObject, type Target, targetsOf } from '../select'
import { watchObject, watchTimedOut } from '../watch-object'

/**
 * One parsed `--for` flag: wait for an object's creation, its deletion, or a predicate on its
 * state.
 */
type Condition =
  | { readonly type: 'create' | 'delete' }
  | { readonly type: 'state'; isMet(object: KubeObject): boolean }

const createPollInterval = seconds(0.5)

export const wait: Command = {
  ...interfaceOf('wait'),
  *run(call) {
    const { flags } = call
    const timeoutFlag = flags.duration('timeout')
    const timeout = timeoutFlag < 0 ? oneWeek : timeoutFlag
    const conditions = flags.list('for').map(parseCondition)
    if (conditions.length === 0) throw new CliFailure('unrecognized condition: []')
    const printer = new ObjectPrinter(call, { operation: 'condition met' })
    const has = (type: Condition['type']) => conditions.some((condition) => condition.type === type)
    const deadline = call.env.now() + timeout
    if (has('create')) yield* waitForCreation(call, deadline)
    const targets = yield* targetsOf(call)
    if (targets.length === 0 && !has('delete')) throw new CliFailure('no matching resources found')
    for (const target of targets) {
      const object = yield* getLiveObject(call, target)
      if (!object) {
        if (has('delete')) continue
        yield* call.client.get(target.resource, { namespace: target.namespace, name: target.name })
      }
      let latest = object!
      for (const condition of conditions) {
        const remaining = timeout === 0 ? 0 : deadline - call.env.now()
        if (condition.type === 'delete') {
          yield* waitForDeletion(call, target, undefined, remaining)
        } else if (condition.type === 'state') {
          latest = yield* waitForCondition(call, target, condition, remaining)
        }
        yield* printer.print(latest)
      }
    }
  },
}

function parseCondition(text: string): Condition {
  const keyword = text.toLowerCase()
  if (keyword === 'create' || keyword === 'delete') return { type: keyword }
  if (text.startsWith('condition=')) {
    const [name = '', ...value] = text.slice('condition='.length).split('=')
    return {
      type: 'state',
      isMet: (object) => hasCondition(object, name, value.join('=') || 'true'),
    }
  }
  if (text.startsWith('jsonpath=')) return parseJsonPathCondition(text.slice('jsonpath='.length))
  throw new CliFailure(`unrecognized condition: ${goQuote(text)}`)
}

interface WithConditions extends KubeObject {
  readonly status?: {
    readonly observedGeneration?: number
    /** The status conditions, which are `null` in a newly created CustomResourceDefinition. */
    readonly conditions?:
      | readonly {
          readonly type: string
          readonly status: string
          readonly observedGeneration?: number
        }[]
      | null
  }
}

/**
 * Whether the object has the named status condition with this value, ignoring case. A condition
 * whose `observedGeneration` is behind the object's generation does not count.
 */
function hasCondition(object: KubeObject, name: string, value: string): boolean {
  const equalsIgnoringCase = (a: string, b: string) => a.toLowerCase() === b.toLowerCase()
  const { conditions, observedGeneration } = (object as WithConditions).status ?? {}
  const found = conditions?.find(({ type }) => equalsIgnoringCase(type, name))
  if (!found) return false
  const observed = found.observedGeneration ?? observedGeneration
  const { generation } = object.metadata
  if (generation !== undefined && observed !== undefined && observed < generation) return false
  return equalsIgnoringCase(found.status, value)
}

/**
 * Parses a JSONPath condition such as `'{.status.phase}'=Running`. A `==` inside a filter does not
 * separate the path from the value.
 */
function parseJsonPathCondition(text: string): Condition {
  const parts = text.split(/(?<!=)=(?!=)/)
  if (parts.length > 2) {
    throw new CliFailure(
      "jsonpath wait format must be --for=jsonpath='{.status.readyReplicas}'=3 or --for=jsonpath='{.status.readyReplicas}'",
    )
  }
  const path = withPathErrors(() => relaxedPath(parts[0] ?? ''))
  if (path === '') throw new CliFailure('jsonpath expression cannot be empty')
  const expected = parts[1]?.replace(/^['"]+|['"]+$/g, '')
  if (expected === '') {
    throw new CliFailure(
      "jsonpath wait has to have a value after equal sign, like --for=jsonpath='{.status.readyReplicas}'=3",
    )
  }
  return { type: 'state', isMet: (object) => matchesJsonPath(object, path, expected) }
}

function matchesJsonPath(object: KubeObject, path: string, expected: string | undefined): boolean {
  const found = withPathErrors(() => findByPath(path, object, { allowsMissing: true }))
  const [first = []] = found
  if (first.length === 0) return false
  if (found.length > 1) {
    throw new CliFailure('given jsonpath expression matches more than one list')
  }
  if (first.length > 1) {
    throw new CliFailure('given jsonpath expression matches more than one value')
  }
  if (expected === undefined) return true
  if (typeof first[0] === 'object' && first[0] !== null) {
    throw new CliFailure('jsonpath leads to a nested object or list which is not supported')
  }
  return valueText(first[0]).trim() === expected.trim()
}

function withPathErrors<T>(read: () => T): T {
  try {
    return read()
  } catch (error) {
    if (error instanceof JsonPathError) throw new CliFailure(error.message)
    throw error
  }
}

/** Polls until all objects that the arguments select exist. Throws once the deadline has passed. */
function* waitForCreation(call: Call, deadline: number): Task<void> {
  while (true) {
    try {
      const targets = yield* targetsOf(call)
      for (const { resource, namespace, name } of targets) {
        yield* call.client.get(resource, { namespace, name })
      }
      if (targets.length > 0) return
    } catch (error) {
      if (!(error instanceof ServerFailure && error.isNotFound)) throw error
    }
    if (call.env.now() >= deadline) throw new CliFailure('timed out waiting for the condition')
    yield* pause(call.env.sleep(createPollInterval))
  }
}

function* waitForCondition(
  call: Call,
  target: Target,
  condition: Extract<Condition, { type: 'state' }>,
  timeout: number,
): Task<KubeObject> {
  const { resource, namespace, name } = target
  const displayName = `${resource.resource}/${name}`
  const timeoutError = new CliFailure(`timed out waiting for the condition on ${displayName}`)
  if (timeout === 0) {
    const object = yield* call.client.get(resource, { namespace, name })
    if (condition.isMet(object)) return object
    throw new CliFailure(`condition not met for ${displayName}`)
  }
  if (timeout < 0) throw timeoutError
  const met = yield* watchObject(call, target, timeout, function* ({ type, object }) {
    // An object that is missing at the start is a NotFound error. An object that is deleted later
    // may be recreated, so keep waiting.
    if (type === 'MISSING') yield* call.client.get(resource, { namespace, name })
    return type !== 'DELETED' && object && condition.isMet(object) ? object : undefined
  })
  if (met === watchTimedOut) throw timeoutError
  return met
}
