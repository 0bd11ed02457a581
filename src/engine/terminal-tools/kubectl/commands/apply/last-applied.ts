// `kubectl apply view-last-applied`, `set-last-applied` and `edit-last-applied`. Mirrors
// `ViewLastAppliedOptions`, `SetLastAppliedOptions` and `NewCmdApplyEditLastApplied` in
// k8s.io/kubectl.

import { lastAppliedAnnotationKey } from '../../../../api/apply/last-applied'
import type { KubeObject } from '../../../../api/object'
import { parseYaml } from '../../../../std/yaml-text'
import { CliFailure } from '../../../cobra/failure'
import type { Command } from '../../call'
import { editObjects } from '../../editing'
import { tryEach } from '../../failure'
import { interfaceOf } from '../../interface/interface'
import { compactJson } from '../../printers/json'
import { ObjectPrinter } from '../../printers/print-objects'
import { yamlText } from '../../printers/yaml'
import { manifestTargets } from '../../select'
import { fetchAllObjects, forEachFetched } from '../../writing/change'
import { createObjectWriter, objectLocation } from '../../writing/writing'

const lastAppliedOf = ({ metadata }: KubeObject) => metadata.annotations?.[lastAppliedAnnotationKey]

export const viewLastApplied: Command = {
  ...interfaceOf('apply view-last-applied'),
  *run(call) {
    const output = call.flags.text('output')
    if (output !== 'yaml' && output !== 'json') {
      throw call.usageError(
        `Unexpected -o output mode: ${output}, the flag 'output' must be one of yaml|json`,
      )
    }
    yield* forEachFetched(call, call.args, function* ({ object }) {
      const text = lastAppliedOf(object)
      if (text === undefined) {
        throw new CliFailure(
          `no last-applied-configuration annotation found on resource: ${object.metadata.name}\n`,
        )
      }
      const value = parseConfiguration(text)
      yield* call.print(output === 'yaml' ? yamlText(value) : `${JSON.stringify(value, null, 2)}\n`)
    })
  },
}

function parseConfiguration(text: string): KubeObject {
  const parsed = parseYaml(text)
  if (parsed.ok) return parsed.value as KubeObject
  throw new CliFailure(parsed.error)
}

export const setLastApplied: Command = {
  ...interfaceOf('apply set-last-applied'),
  *run(call) {
    const { flags } = call
    const writer = yield* createObjectWriter(call)
    const printer = new ObjectPrinter(call, { operation: 'configured' })
    const targets = yield* manifestTargets(call, flags.list('filename'))
    yield* tryEach(targets, function* ({ resource, namespace, name, written }) {
      const text = `${compactJson(written)}\n`
      const location = objectLocation(namespace, name)
      const live: KubeObject = yield* call.client.get(resource, location)
      const before = lastAppliedOf(live)
      if (before === undefined && !flags.is('create-annotation')) {
        throw new CliFailure(
          `no last-applied-configuration annotation found on resource: ${name}, to create the annotation, run the command with --create-annotation`,
        )
      }
      if (before === text) {
        yield* call.print(`set-last-applied ${name}: no changes required.\n`)
        return
      }
      const body = { metadata: { annotations: { [lastAppliedAnnotationKey]: text } } }
      if (writer.dryRun === 'client') yield* printer.print(live)
      else yield* printer.print(yield* writer.patch(resource, location, { type: 'merge', body }))
    })
  },
}

export const editLastApplied: Command = {
  ...interfaceOf('apply edit-last-applied'),
  *run(call) {
    const applied = (yield* fetchAllObjects(call, call.args)).flatMap(({ object }) => {
      const text = lastAppliedOf(object)
      return text === undefined ? [] : [parseConfiguration(text)]
    })
    if (applied.length === 0) {
      throw new CliFailure(
        'no last-applied-configuration annotation found on resources, to create the annotation, use command `kubectl apply set-last-applied --create-annotation`',
      )
    }
    const writer = yield* createObjectWriter(call)
    const heading =
      "# Please edit the 'last-applied-configuration' annotations below.\n# Lines beginning with a '#' will be ignored, and an empty file will abort the edit.\n#\n"
    return yield* editObjects(call, applied, {
      heading,
      *save({ resource, namespace, name }, object) {
        const text = `${compactJson(object)}\n`
        const body = { metadata: { annotations: { [lastAppliedAnnotationKey]: text } } }
        yield* writer.patch(resource, objectLocation(namespace, name), { type: 'merge', body })
        return object
      },
    })
  },
}
