// `kubectl edit`. Mirrors `EditOptions.Run` in k8s.io/kubectl.

import { withLastApplied } from '../../../api/apply/last-applied'
import type { KubeObject } from '../../../api/object'
import { mergeDiff, strategicDiff } from '../../../api/patch/strategic-diff'
import { CliFailure } from '../../cobra/failure'
import type { Command } from '../call'
import { editHeading, editObjects } from '../editing'
import { interfaceOf } from '../interface/interface'
import { omitManagedFields } from '../printers/print-objects'
import { targetsOf } from '../select'
import { typeOfObject } from '../writing/local-patch'
import { withChangeCause } from '../writing/record'
import { createObjectWriter, objectLocation } from '../writing/writing'

export const edit: Command = {
  ...interfaceOf('edit'),
  *run(call) {
    const { flags } = call
    const writer = yield* createObjectWriter(call)
    const objects: KubeObject[] = []
    for (const target of yield* targetsOf(call, call.args, { selectsAll: true })) {
      const { resource, namespace, name } = target
      const location = objectLocation(namespace, name)
      objects.push(omitManagedFields(call, yield* call.client.get(resource, location)))
    }
    if (objects.length === 0) throw new CliFailure('edit cancelled, no objects found')
    const subresource = flags.text('subresource')
    return yield* editObjects(call, objects, {
      heading: editHeading,
      *save({ resource, namespace, name }, edited, before) {
        const saved = flags.is('save-config') ? withLastApplied(edited) : edited
        const after = withChangeCause(call, saved)
        const type = typeOfObject(after)
        const body = type
          ? strategicDiff(type, before, after)
          : mergeDiff({ ...before }, { ...after })
        if (flags.is('output-patch')) yield* call.print(`Patch: ${JSON.stringify(body)}\n`)
        const location = {
          ...objectLocation(namespace, name),
          ...(subresource ? { subresource } : {}),
        }
        return yield* writer.patch(resource, location, { type: type ? 'strategic' : 'merge', body })
      },
    })
  },
}
