// `kubectl rollout history`. Mirrors `RolloutHistoryOptions.Run` and `HistoryViewer` in
// k8s.io/kubectl.
import type { KubeObject } from '../../../../api/object'
import { CliFailure } from '../../../cobra/failure'
import type { Command } from '../../call'
import { tryEach } from '../../failure'
import { interfaceOf } from '../../interface/interface'
import { ObjectPrinter } from '../../printers/print-objects'
import { objectLocation } from '../../writing/writing'
import { listRevisions, type RolloutRevision } from './revisions'
import { groupKind, rolloutTargets } from './targets'
import { podTemplateText } from './template-text'

const supportedKinds = ['Deployment', 'DaemonSet', 'StatefulSet']

export const history: Command = {
  ...interfaceOf('rollout history'),
  *run(call) {
    const { flags } = call
    const requestedRevision = flags.number('revision')
    const targets = yield* rolloutTargets(call)
    if (requestedRevision < 0)
      throw new CliFailure(`revision must be a positive integer: ${requestedRevision}`)
    const printer = new ObjectPrinter(call, { operation: '', isBuilt: true })
    yield* tryEach(targets, function* (target) {
      const location = objectLocation(target.namespace, target.name)
      const object: KubeObject = yield* call.client.get(target.resource, location)
      if (!supportedKinds.includes(target.resource.kind)) {
        throw new CliFailure(`no history viewer has been implemented for "${groupKind(target)}"`)
      }
      const all = yield* listRevisions(call, object)
      const found = all.find(({ number }) => number === requestedRevision)
      if (requestedRevision > 0 && !found && (all.length > 0 || flags.has('output'))) {
        throw new CliFailure('unable to find the specified revision')
      }
      if (flags.has('output')) {
        for (const revision of found ? [found] : all) yield* printer.print(revision.object)
        return
      }
      const heading = requestedRevision > 0 ? `with revision #${requestedRevision}` : ''
      const text = found ? podTemplateText(found.template) : tableOf(all)
      yield* printer.print(object, `${heading}\n${text}`)
    })
  },
}

function tableOf(revisions: readonly RolloutRevision[]): string {
  if (revisions.length === 0) return 'No rollout history found.'
  const rows = revisions.map(({ number, cause }) => [String(number), cause || '<none>'] as const)
  const lines = [['REVISION', 'CHANGE-CAUSE'] as const, ...rows]
  return lines.map(([number, cause]) => `${number.padEnd(10)}${cause}\n`).join('')
}
