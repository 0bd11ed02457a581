// `kubectl taint`. Mirrors `TaintOptions.RunTaint` in k8s.io/kubectl.
import type { Node, Taint } from '../../../api/generated/core-v1'
import { goQuote } from '../../../api/machinery/go-text'
import { isQualifiedName, isValidLabelValue } from '../../../api/machinery/names'
import type { Call } from '../call'
import type { Command } from '../command'
import { Failure, throwAll } from '../failure'
import { interfaceOf } from '../interface/interface'
import { ObjectPrinter } from '../printers/print-objects'
import { forEachFetched, sendChange } from '../writing/change'
import { createObjectWriter } from '../writing/writing'

const effects = ['NoSchedule', 'PreferNoSchedule', 'NoExecute']

export const taint: Command = {
  ...interfaceOf('taint'),
  *run(call) {
    const { flags } = call
    const writing = yield* createObjectWriter(call)
    const { resources, words } = splitTaints(call)
    const changes = readTaints(call, words)
    const [type = ''] = resources
    const resource = yield* call.client.resource(type)
    if (resource.kind !== 'Node') {
      throw new Failure(`invalid resource type ${type}, only node types are supported`)
    }
    checkTaints(call, resources, changes)
    const printer = new ObjectPrinter(call, { operation: 'tainted', isBuilt: true })
    const isMany = flags.is('all') || flags.text('selector') !== ''
    yield* forEachFetched(call, isMany ? [type] : resources, function* (found) {
      const { node, operation } = tainted(found.object as Node, changes, flags.is('overwrite'))
      yield* printer.print(yield* sendChange(call, writing, found, node), operation)
    })
  },
}

interface TaintChanges {
  readonly added: readonly Taint[]
  /** The taints to remove. An entry without an effect removes all taints with that key. */
  readonly removed: readonly { readonly key: string; readonly effect?: string }[]
}

function splitTaints({ args }: Call) {
  const isTaint = (word: string) => /[=:]|-$/.test(word)
  const first = args.findIndex(isTaint)
  const resources = first < 0 ? args : args.slice(0, first)
  const words = first < 0 ? [] : args.slice(first)
  const late = words.find((word) => !isTaint(word))
  if (late) throw new Failure(`all resources must be specified before taint changes: ${late}`)
  if (resources.length === 0) {
    throw new Failure('one or more resources must be specified as <resource> <name>')
  }
  if (words.length === 0) throw new Failure('at least one taint update is required')
  return { resources, words }
}

function readTaints(call: Call, words: readonly string[]): TaintChanges {
  const added: Taint[] = []
  const removed: { key: string; effect?: string }[] = []
  for (const word of words) {
    const isRemoved = word.endsWith('-')
    const one = parseTaint(call, isRemoved ? word.slice(0, -1) : word)
    if (isRemoved) {
      removed.push({ key: one.key, ...(one.effect ? { effect: one.effect } : {}) })
      continue
    }
    if (!one.effect) throw call.usageError(`invalid taint spec: ${word}`)
    if (added.some((other) => isSame(other, one))) {
      throw call.usageError(
        `duplicated taints with the same key and effect: {${one.key} ${one.value ?? ''} ${one.effect} <nil>}`,
      )
    }
    added.push(one)
  }
  return { added, removed }
}

/** Parses a taint written as `key=value:effect`, `key:effect` or `key`. */
function parseTaint(call: Call, text: string): Taint {
  const wrong = (why = '') => call.usageError(`invalid taint spec: ${text}${why}`)
  const [pair = '', effect, ...more] = text.split(':')
  if (more.length > 0) throw wrong()
  if (effect !== undefined && !effects.includes(effect)) {
    throw call.usageError(`invalid taint effect: ${effect}, unsupported taint effect`)
  }
  const [key = '', value, ...rest] = effect === undefined ? [pair] : pair.split('=')
  if (rest.length > 0) throw wrong()
  const faults = [...(value ? isValidLabelValue(value) : []), ...isQualifiedName(key)]
  if (faults.length > 0) throw wrong(`, ${faults.join('; ')}`)
  return { key, ...(value ? { value } : {}), effect: effect ?? '' }
}

const isSame = (a: Taint, b: { readonly key: string; readonly effect?: string }) =>
  a.key === b.key && (b.effect === undefined || a.effect === b.effect)

function checkTaints(
  { flags }: Call,
  resources: readonly string[],
  { added, removed }: TaintChanges,
): void {
  const both = removed.filter((gone) => added.some((one) => isSame(one, gone)))
  if (both.length > 0) {
    const shown = both.map(({ key, effect = '' }) => `${key}=${effect}`).join(', ')
    throw new Failure(
      `can not both modify and remove the following taint(s) in the same command: ${shown}`,
    )
  }
  if (flags.is('all') && flags.text('selector')) {
    throw new Failure("setting 'all' parameter with a non empty selector is prohibited")
  }
  if (!flags.is('all') && !flags.text('selector') && resources.length < 2) {
    throw new Failure(
      "at least one resource name must be specified since 'all' parameter is not set",
    )
  }
}

/**
 * Returns the node with the taint changes applied, and the operation to print for it. Replacing a
 * taint requires `--overwrite`.
 */
function tainted(node: Node, { added, removed }: TaintChanges, mayOverwrite: boolean) {
  const before = node.spec?.taints ?? []
  const taken = added.filter((one) => before.some((old) => isSame(old, one)))
  if (taken.length > 0 && !mayOverwrite) {
    const keys = taken.map(({ key }) => key).join(',')
    throw new Failure(
      `node ${node.metadata.name} already has ${keys} taint(s) with same effect(s) and --overwrite is false`,
    )
  }
  const kept = before.filter((old) => !added.some((one) => isSame(old, one)))
  const all = [...added, ...kept]
  const left = all.filter((one) => !removed.some((gone) => isSame(one, gone)))
  const missing = removed.filter((gone) => !all.some((one) => isSame(one, gone)))
  throwAll(
    missing.map(({ key, effect }) => {
      const name = effect ? `${key}:${effect}` : key
      return new Failure(`taint ${goQuote(name)} not found`)
    }),
  )
  const isAdded = all.length !== before.length
  const isRemoved = left.length !== all.length
  const operation =
    (isAdded && isRemoved) || mayOverwrite ? 'modified' : isAdded ? 'tainted' : 'untainted'
  const { taints: _, ...spec } = node.spec ?? {}
  const changed: Node = { ...node, spec: left.length > 0 ? { ...spec, taints: left } : spec }
  return { node: changed, operation }
}
