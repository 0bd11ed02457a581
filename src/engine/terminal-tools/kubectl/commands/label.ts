// `kubectl label`. Mirrors `LabelOptions.RunLabel` in k8s.io/kubectl.

import { isValidLabelValue } from '../../../api/machinery/names'
import type { KubeObject } from '../../../api/object'
import type { Task } from '../../../sim/task'
import { goQuote } from '../../../std/go-text'
import { CliFailure } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { throwAll } from '../failure'
import { interfaceOf } from '../interface/interface'
import { ObjectPrinter } from '../printers/print-objects'
import { type FetchedObject, fetchAllObjects, isLocal, sendChange } from '../writing/change'
import { listPairs, validateMetadataChange } from '../writing/metadata-change'
import { applyPairChanges, type PairChanges, splitPairs } from '../writing/pairs'
import { createObjectWriter } from '../writing/writing'

export const label: Command = {
  ...interfaceOf('label'),
  *run(call) {
    const { flags } = call
    const writer = yield* createObjectWriter(call)
    const { resources, pairArgs: labelArgs } = splitPairs(call.args, 'label')
    const changes = parseLabelChanges(labelArgs)
    validateMetadataChange(call, { resources, changes, what: 'label', file: 'pod' })
    const printer = new ObjectPrinter(call, { operation: 'labeled' })
    const found = yield* fetchAllObjects(call, resources)
    const version = flags.text('resource-version')
    if (version && found.length !== 1) {
      throw new CliFailure('--resource-version may only be used with a single resource')
    }
    for (const fetchedObject of found) {
      const isClientOnly = writer.dryRun === 'client' || isLocal(call) || flags.is('list')
      if (!isClientOnly) yield* printMissingLabels(call, fetchedObject, changes)
      const { object, operation } = updateLabels(call, fetchedObject.object, changes)
      if (flags.is('list')) {
        yield* listPairs(call, found.length === 1, object, object.metadata.labels, 'labels')
        continue
      }
      const isChanged = operation !== 'not labeled'
      const versioned = version
        ? { ...object, metadata: { ...object.metadata, resourceVersion: version } }
        : object
      if (isChanged && !isClientOnly) yield* sendChange(call, writer, fetchedObject, versioned)
      yield* printer.print(object, operation)
    }
  },
}

function parseLabelChanges(labelArgs: readonly string[]): PairChanges {
  const set = new Map<string, string>()
  const removed: string[] = []
  for (const arg of labelArgs) {
    const [key = '', value, ...more] = arg.split('=')
    if (value === undefined) {
      removed.push(arg.slice(0, -1))
      continue
    }
    if (more.length > 0) throw new CliFailure(`invalid label spec: ${arg}`)
    const errors = isValidLabelValue(value)
    if (errors.length > 0) {
      throw new CliFailure(`invalid label value: ${goQuote(arg)}: ${errors.join(';')}`)
    }
    set.set(key, value)
  }
  if (removed.some((key) => set.has(key))) {
    throw new CliFailure('can not both modify and remove a label in the same command')
  }
  return { set, removed }
}

function* printMissingLabels(
  call: Call,
  { object }: FetchedObject,
  { removed }: PairChanges,
): Task<void> {
  for (const key of removed) {
    if (object.metadata.labels?.[key] !== undefined) continue
    yield* call.print(`label ${goQuote(key)} not found.\n`)
  }
}

/**
 * Returns the object with the label changes applied, and the operation to print for it. Replacing a
 * value requires `--overwrite`.
 */
function updateLabels(
  { flags }: Call,
  object: KubeObject,
  changes: PairChanges,
): { readonly object: KubeObject; readonly operation: string } {
  const { labels = {} } = object.metadata
  const overwritten = [...changes.set].filter(
    ([key, value]) => Object.hasOwn(labels, key) && labels[key] !== value,
  )
  if (!flags.is('overwrite')) {
    throwAll(
      overwritten.map(
        ([key]) =>
          new CliFailure(`'${key}' already has a value (${labels[key]}), and --overwrite is false`),
      ),
    )
  }
  const isAdded = [...changes.set].some(([key, value]) => labels[key] !== value)
  const isRemoved = changes.removed.some((key) => Object.hasOwn(labels, key))
  const operation = isAdded
    ? isRemoved
      ? 'modified'
      : 'labeled'
    : isRemoved
      ? 'unlabeled'
      : 'not labeled'
  const metadata = { ...object.metadata, labels: applyPairChanges(labels, changes) }
  return { object: { ...object, metadata }, operation }
}
