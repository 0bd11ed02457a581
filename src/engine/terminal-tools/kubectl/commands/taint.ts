// `kubectl taint`. Mirrors `TaintOptions.RunTaint` in k8s.io/kubectl.
import type { Node, Taint } from '../../../api/generated/core-v1'
import { isQualifiedName, isValidLabelValue } from '../../../api/machinery/names'
import { goQuote } from '../../../std/go-text'
import { CliFailure } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { throwAll } from '../failure'
import { interfaceOf } from '../interface/interface'
import { ObjectPrinter } from '../printers/print-objects'
import { forEachFetched, sendChange } from '../writing/change'
import { createObjectWriter } from '../writing/writing'

const effects = ['NoSchedule', 'PreferNoSchedule', 'NoExecute']

export const taint: Command = {
  ...interfaceOf('taint'),
  *run(call) {
    const { flags } = call
    const writer = yield* createObjectWriter(call)
    const { resources, words: taintArgs } = splitTaints(call)
    const changes = parseTaintChanges(call, taintArgs)
    const [type = ''] = resources
    const resource = yield* call.client.resource(type)
    if (resource.kind !== 'Node') {
      throw new CliFailure(`invalid resource type ${type}, only node types are supported`)
    }
    validateTaints(call, resources, changes)
    const printer = new ObjectPrinter(call, { operation: 'tainted', isBuilt: true })
    const selectsMany = flags.is('all') || flags.text('selector') !== ''
    yield* forEachFetched(call, selectsMany ? [type] : resources, function* (found) {
      const { node, operation } = updateTaints(found.object as Node, changes, flags.is('overwrite'))
      yield* printer.print(yield* sendChange(call, writer, found, node), operation)
    })
  },
}

interface TaintChanges {
  readonly added: readonly Taint[]
  /** The taints to remove. An entry without an effect removes all taints with that key. */
  readonly removed: readonly { readonly key: string; readonly effect?: string }[]
}

function splitTaints({ args }: Call) {
  const isTaint = (arg: string) => /[=:]|-$/.test(arg)
  const first = args.findIndex(isTaint)
  const resources = first < 0 ? args : args.slice(0, first)
  const taintArgs = first < 0 ? [] : args.slice(first)
  const misplaced = taintArgs.find((arg) => !isTaint(arg))
  if (misplaced)
    throw new CliFailure(`all resources must be specified before taint changes: ${misplaced}`)
  if (resources.length === 0) {
    throw new CliFailure('one or more resources must be specified as <resource> <name>')
  }
  if (taintArgs.length === 0) throw new CliFailure('at least one taint update is required')
  return { resources, words: taintArgs }
}

function parseTaintChanges(call: Call, taintArgs: readonly string[]): TaintChanges {
  const added: Taint[] = []
  const removed: { key: string; effect?: string }[] = []
  for (const arg of taintArgs) {
    const isRemoved = arg.endsWith('-')
    const taint = parseTaint(call, isRemoved ? arg.slice(0, -1) : arg)
    if (isRemoved) {
      removed.push({ key: taint.key, ...(taint.effect ? { effect: taint.effect } : {}) })
      continue
    }
    if (!taint.effect) throw call.usageError(`invalid taint spec: ${arg}`)
    if (added.some((other) => matchesTaint(other, taint))) {
      throw call.usageError(
        `duplicated taints with the same key and effect: {${taint.key} ${taint.value ?? ''} ${taint.effect} <nil>}`,
      )
    }
    added.push(taint)
  }
  return { added, removed }
}

/** Parses a taint written as `key=value:effect`, `key:effect` or `key`. */
function parseTaint(call: Call, text: string): Taint {
  const invalidSpec = (detail = '') => call.usageError(`invalid taint spec: ${text}${detail}`)
  const [pair = '', effect, ...more] = text.split(':')
  if (more.length > 0) throw invalidSpec()
  if (effect !== undefined && !effects.includes(effect)) {
    throw call.usageError(`invalid taint effect: ${effect}, unsupported taint effect`)
  }
  const [key = '', value, ...rest] = effect === undefined ? [pair] : pair.split('=')
  if (rest.length > 0) throw invalidSpec()
  const errors = [...(value ? isValidLabelValue(value) : []), ...isQualifiedName(key)]
  if (errors.length > 0) throw invalidSpec(`, ${errors.join('; ')}`)
  return { key, ...(value ? { value } : {}), effect: effect ?? '' }
}

const matchesTaint = (a: Taint, b: { readonly key: string; readonly effect?: string }) =>
  a.key === b.key && (b.effect === undefined || a.effect === b.effect)

function validateTaints(
  { flags }: Call,
  resources: readonly string[],
  { added, removed }: TaintChanges,
): void {
  const both = removed.filter((removal) => added.some((taint) => matchesTaint(taint, removal)))
  if (both.length > 0) {
    const formatted = both.map(({ key, effect = '' }) => `${key}=${effect}`).join(', ')
    throw new CliFailure(
      `can not both modify and remove the following taint(s) in the same command: ${formatted}`,
    )
  }
  if (flags.is('all') && flags.text('selector')) {
    throw new CliFailure("setting 'all' parameter with a non empty selector is prohibited")
  }
  if (!flags.is('all') && !flags.text('selector') && resources.length < 2) {
    throw new CliFailure(
      "at least one resource name must be specified since 'all' parameter is not set",
    )
  }
}

/**
 * Returns the node with the taint changes applied, and the operation to print for it. Replacing a
 * taint requires `--overwrite`.
 */
function updateTaints(node: Node, { added, removed }: TaintChanges, mayOverwrite: boolean) {
  const before = node.spec?.taints ?? []
  const overwritten = added.filter((taint) => before.some((old) => matchesTaint(old, taint)))
  if (overwritten.length > 0 && !mayOverwrite) {
    const keys = overwritten.map(({ key }) => key).join(',')
    throw new CliFailure(
      `node ${node.metadata.name} already has ${keys} taint(s) with same effect(s) and --overwrite is false`,
    )
  }
  const unchanged = before.filter((old) => !added.some((taint) => matchesTaint(old, taint)))
  const all = [...added, ...unchanged]
  const remaining = all.filter((taint) => !removed.some((removal) => matchesTaint(taint, removal)))
  const missing = removed.filter((removal) => !all.some((taint) => matchesTaint(taint, removal)))
  throwAll(
    missing.map(({ key, effect }) => {
      const name = effect ? `${key}:${effect}` : key
      return new CliFailure(`taint ${goQuote(name)} not found`)
    }),
  )
  const isAdded = all.length !== before.length
  const isRemoved = remaining.length !== all.length
  const operation =
    (isAdded && isRemoved) || mayOverwrite ? 'modified' : isAdded ? 'tainted' : 'untainted'
  const { taints: _, ...spec } = node.spec ?? {}
  const changed: Node = {
    ...node,
    spec: remaining.length > 0 ? { ...spec, taints: remaining } : spec,
  }
  return { node: changed, operation }
}
