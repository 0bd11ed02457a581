// `kubectl describe`. Mirrors `DescribeOptions.Run` and `DescribeMatchingResources` in
// k8s.io/kubectl.
import type { KubeObject } from '../../../api/object'
import type { Task } from '../../../sim/task'
import { CliFailure } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { describe as textOf } from '../describers/describe'
import { interfaceOf } from '../interface/interface'
import { reportMiss, reportPrinted } from '../listing'
import { getLiveObject, parseResourceArgs, type Target, targetsOf } from '../select'

export const describe: Command = {
  ...interfaceOf('describe'),
  *run(call) {
    const { args, flags } = call
    if (args.length === 0 && !flags.has('filename') && !flags.has('kustomize')) {
      throw new CliFailure(
        'You must specify the type of resource to describe. Use "kubectl api-resources" for a complete list of supported resources.',
      )
    }
    const targets = yield* targetsOf(call, args, { selectsAll: true })
    // When several objects are described, events are shown only if the user passes `--show-events`.
    const areEventsRequested = flags.has('show-events') && flags.is('show-events')
    const showsEvents = flags.has('show-events') ? areEventsRequested : targets.length === 1
    const failures: CliFailure[] = []
    let isFirst = true
    for (const target of targets) {
      try {
        const object = yield* getLiveObject(call, target)
        if (object) {
          const text = yield* textOf(call, target, object, showsEvents)
          yield* call.print(isFirst ? text : `\n\n${text}`)
          reportPrinted(call, target.resource, [object])
        } else {
          for (const [one, match] of yield* findByPrefix(call, target)) {
            yield* call.print(`${yield* textOf(call, one, match, areEventsRequested)}\n`)
            reportPrinted(call, target.resource, [match])
          }
        }
        isFirst = false
      } catch (error) {
        if (!(error instanceof CliFailure)) throw error
        failures.push(error)
      }
    }
    if (isFirst) {
      const sought = targets.length > 0 ? targets : yield* parseResourceArgs(call, args)
      reportMiss(call, sought, failures)
    }
    if (failures.length > 0) throw new CliFailure(failures.map(({ message }) => message).join('\n'))
    if (isFirst) {
      const isAllNamespaces = flags.is('all-namespaces')
      const namespaceSuffix = isAllNamespaces ? '' : ` in ${call.namespace} namespace`
      yield* call.printError(`No resources found${namespaceSuffix}.`)
    }
  },
}

/**
 * Returns the objects whose names start with the target's name. `describe` falls back to these when
 * no name matches exactly.
 */
function* findByPrefix(
  call: Call,
  target: Target,
): Task<readonly (readonly [Target, KubeObject])[]> {
  const { resource, namespace, name } = target
  const all = yield* call.client.list(resource, namespace || undefined)
  const matches = all.filter((object) => object.metadata.name.startsWith(name))
  // If no object's name has the prefix, get the exact name so that the server's NotFound error is
  // thrown.
  if (matches.length === 0) yield* call.client.get(resource, { namespace, name })
  return matches.map((object) => [{ ...target, name: object.metadata.name }, object] as const)
}
