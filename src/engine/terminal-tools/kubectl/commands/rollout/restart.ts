// `kubectl rollout restart`, `pause` and `resume`. Mirrors `RunRestart`, `RunPause` and `RunResume`
// in k8s.io/kubectl.
import type { Deployment } from '../../../../api/generated/apps-v1'
import { semanticEqual } from '../../../../api/machinery/semantic-equal'
import { formatTime } from '../../../../api/machinery/time'
import type { KubeObject } from '../../../../api/object'
import { fullName } from '../../../../client/discovery'
import { goQuote } from '../../../../std/go-text'
import { CliFailure } from '../../../cobra/failure'
import type { Call, Command } from '../../call'
import { ServerFailure, throwAll } from '../../failure'
import { interfaceOf } from '../../interface/interface'
import { ObjectPrinter } from '../../printers/print-objects'
import { sendChange } from '../../writing/change'
import { ObjectWriter, objectLocation } from '../../writing/writing'
import { printNoResourcesFound, rolloutTargets } from './targets'

export const restart = rolloutChangeCommand('restart', {
  done: 'restarted',
  change: (object, call) => withRestartAnnotation(object, formatTime(call.env.now())),
  unchangedError: (name) =>
    new CliFailure(
      `failed to create patch for ${name}: if restart has already been triggered within the past second, please wait before attempting to trigger another`,
    ),
})

export const pause = rolloutChangeCommand('pause', {
  done: 'paused',
  change: (object) => withPause(object, true),
})

export const resume = rolloutChangeCommand('resume', {
  done: 'resumed',
  change: (object) => withPause(object, false),
})

interface RolloutChange {
  /** The operation that is printed on success, such as `restarted`. */
  readonly done: string
  change(object: KubeObject, call: Call): KubeObject
  /**
   * Returns the error to report if the `rollout` subcommand leaves the workload unchanged. If
   * undefined, the subcommand prints a line such as `already paused` instead.
   */
  unchangedError?(name: string): CliFailure
}

function rolloutChangeCommand(
  name: string,
  { done, change, unchangedError }: RolloutChange,
): Command {
  return {
    ...interfaceOf(`rollout ${name}`),
    *run(call) {
      const targets = yield* rolloutTargets(call)
      const writer = new ObjectWriter(call, 'none', {
        fieldManager: call.flags.text('field-manager'),
      })
      const printer = new ObjectPrinter(call, { operation: done, isBuilt: true })
      const failures: CliFailure[] = []
      for (const target of targets) {
        try {
          const location = objectLocation(target.namespace, target.name)
          const object = yield* call.client.get(target.resource, location)
          const after = withErrorSubject(
            () => change(object, call),
            `${fullName(target.resource)} ${goQuote(target.name)}`,
          )
          if (semanticEqual(object, after)) {
            if (unchangedError) throw unchangedError(target.name)
            yield* printer.print(object, `already ${done}`)
          } else yield* printer.print(yield* sendChange(call, writer, { target, object }, after))
        } catch (error) {
          if (!(error instanceof CliFailure)) throw error
          const isPatchError = error instanceof ServerFailure && !error.isNotFound
          failures.push(
            isPatchError ? new CliFailure(`failed to patch: ${error.status.message}`) : error,
          )
        }
      }
      if (targets.length === 0) yield* printNoResourcesFound(call)
      throwAll(failures)
    },
  }
}

function withErrorSubject(change: () => KubeObject, subject: string): KubeObject {
  try {
    return change()
  } catch (error) {
    if (error instanceof CliFailure) throw new CliFailure(`error: ${subject} ${error.message}`)
    throw error
  }
}

/**
 * Sets the `restartedAt` annotation on a workload's pod template, which makes its controller
 * replace all pods.
 */
export function withRestartAnnotation<T extends KubeObject>(object: T, time: string): T {
  if (!['Deployment', 'DaemonSet', 'StatefulSet'].includes(object.kind ?? '')) {
    throw new CliFailure('restarting is not supported')
  }
  const { spec } = object as unknown as Deployment
  if (spec?.paused) {
    throw new CliFailure("can't restart paused deployment (run rollout resume first)")
  }
  const template = spec!.template
  const annotations = {
    ...template.metadata?.annotations,
    'kubectl.kubernetes.io/restartedAt': time,
  }
  const metadata = { ...template.metadata, annotations }
  return { ...object, spec: { ...spec, template: { ...template, metadata } } }
}

function withPause(object: KubeObject, isPaused: boolean): KubeObject {
  if (object.kind !== 'Deployment') {
    throw new CliFailure(`${isPaused ? 'pausing' : 'resuming'} is not supported`)
  }
  const { paused, ...spec } = (object as Deployment).spec!
  if (Boolean(paused) === isPaused) {
    throw new CliFailure(isPaused ? 'is already paused' : 'is not paused')
  }
  return { ...object, spec: isPaused ? { ...spec, paused: true } : spec } as KubeObject
}
