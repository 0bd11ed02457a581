// `kubectl annotate`. Mirrors `AnnotateOptions.RunAnnotate` in k8s.io/kubectl.
import type { KubeObject } from '../../../api/object'
import { CliFailure } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { interfaceOf } from '../interface/interface'
import { ObjectPrinter } from '../printers/print-objects'
import { fetchAllObjects, sendChange } from '../writing/change'
import { listPairs, validateMetadataChange } from '../writing/metadata-change'
import { applyPairChanges, type PairChanges, parsePairArgs, splitPairs } from '../writing/pairs'
import { createObjectWriter } from '../writing/writing'

export const annotate: Command = {
  ...interfaceOf('annotate'),
  *run(call) {
    const { flags } = call
    const writer = yield* createObjectWriter(call)
    const { resources, pairArgs } = splitPairs(call.args, 'annotation')
    const changes = parsePairArgs(pairArgs, 'annotation')
    validateMetadataChange(call, { resources, changes, what: 'annotation', file: 'rsrc' })
    const both = changes.removed.filter((key) => changes.set.has(key))
    if (both.length > 0) {
      throw new CliFailure(
        `can not both modify and remove the following annotation(s) in the same command: ${both.join(', ')}`,
      )
    }
    const printer = new ObjectPrinter(call, { operation: 'annotated' })
    const found = yield* fetchAllObjects(call, resources)
    const version = flags.text('resource-version')
    if (version && found.length !== 1) {
      throw new CliFailure('--resource-version may only be used with a single resource')
    }
    for (const fetchedObject of found) {
      const object = updateAnnotations(call, fetchedObject.object, changes)
      if (flags.is('list')) {
        yield* listPairs(
          call,
          found.length === 1,
          object,
          object.metadata.annotations,
          'annotations',
        )
        continue
      }
      const metadata = version ? { ...object.metadata, resourceVersion: version } : object.metadata
      yield* printer.print(yield* sendChange(call, writer, fetchedObject, { ...object, metadata }))
    }
  },
}

const changeCauseAnnotation = 'kubernetes.io/change-cause'

/**
 * Returns the object with the annotation changes applied. Replacing a value requires `--overwrite`,
 * except for the change-cause annotation.
 */
function updateAnnotations({ flags }: Call, object: KubeObject, changes: PairChanges): KubeObject {
  const { annotations = {} } = object.metadata
  const overwritten = [...changes.set].filter(
    ([key, value]) =>
      key !== changeCauseAnnotation &&
      Object.hasOwn(annotations, key) &&
      annotations[key] !== value,
  )
  if (overwritten.length > 0 && !flags.is('overwrite')) {
    const messages = overwritten.map(
      ([key]) => `'${key}' already has a value (${annotations[key]})`,
    )
    throw new CliFailure(
      `--overwrite is false but found the following declared annotation(s): ${messages.join('; ')}`,
    )
  }
  const metadata = { ...object.metadata, annotations: applyPairChanges(annotations, changes) }
  return { ...object, metadata }
}
