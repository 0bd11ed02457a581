// `kubectl rollout status`. Mirrors `RolloutStatusOptions.Run` and `StatusViewer` in
// k8s.io/kubectl.
import type { DaemonSet, Deployment, StatefulSet } from '../../../../api/generated/apps-v1'
import type { KubeObject } from '../../../../api/object'
import { CliFailure } from '../../../cobra/failure'
import type { Command } from '../../call'
import { interfaceOf } from '../../interface/interface'
import { watchObject, watchTimedOut } from '../../watch-object'
import { groupKind, printNoResourcesFound, rolloutTargets } from './targets'

const revisionAnnotation = 'deployment.kubernetes.io/revision'

interface Progress {
  readonly text: string
  readonly isDone: boolean
}

export const status: Command = {
  ...interfaceOf('rollout status'),
  *run(call) {
    const { flags } = call
    const revision = flags.number('revision')
    const targets = yield* rolloutTargets(call)
    if (revision < 0) throw new CliFailure(`revision must be a positive integer: ${revision}`)
    const timeout = flags.duration('timeout') || undefined
    for (const target of targets) {
      const { namespace, name } = target
      yield* call.client.get(target.resource, { namespace, name })
      if (!Object.hasOwn(viewers, target.resource.kind)) {
        throw new CliFailure(`no status viewer has been implemented for ${groupKind(target)}`)
      }
      const end = yield* watchObject(call, target, timeout, function* ({ object }) {
        if (!object || object.metadata.deletionTimestamp === null) {
          throw new CliFailure('object has been deleted')
        }
        const { text, isDone } = progressOf(object, revision)
        yield* call.print(text)
        return isDone || !flags.is('watch') ? true : undefined
      })
      if (end === watchTimedOut) throw new CliFailure('timed out waiting for the condition')
    }
    if (targets.length === 0) yield* printNoResourcesFound(call)
  },
}

const viewers: { readonly [kind: string]: (object: never, revision: number) => Progress } = {
  Deployment: deploymentProgress,
  DaemonSet: daemonSetProgress,
  StatefulSet: statefulSetProgress,
}

/**
 * Returns a one-line status message for a workload's rollout, and whether the rollout is complete.
 */
function progressOf(object: KubeObject, revision: number): Progress {
  return viewers[object.kind ?? '']!(object as never, revision)
}

const inProgress = (text: string): Progress => ({ text: `${text}...\n`, isDone: false })

function deploymentProgress({ metadata, spec, status = {} }: Deployment, revision: number) {
  const { name, generation = 0, annotations } = metadata
  const running = Number(annotations?.[revisionAnnotation] ?? 0)
  if (revision > 0 && revision !== running) {
    throw new CliFailure(
      `desired revision (${revision}) is different from the running revision (${running})`,
    )
  }
  if (generation > (status.observedGeneration ?? 0)) {
    return inProgress('Waiting for deployment spec update to be observed')
  }
  const condition = status.conditions?.find(({ type }) => type === 'Progressing')
  if (condition?.reason === 'ProgressDeadlineExceeded') {
    throw new CliFailure(`deployment "${name}" exceeded its progress deadline`)
  }
  const { updatedReplicas = 0, replicas = 0, availableReplicas = 0 } = status
  const desired = spec?.replicas ?? 1
  const prefix = `Waiting for deployment "${name}" rollout to finish:`
  if (updatedReplicas < desired) {
    return inProgress(
      `${prefix} ${updatedReplicas} out of ${desired} new replicas have been updated`,
    )
  }
  if (replicas > updatedReplicas) {
    return inProgress(
      `${prefix} ${replicas - updatedReplicas} old replicas are pending termination`,
    )
  }
  if (availableReplicas < updatedReplicas) {
    return inProgress(
      `${prefix} ${availableReplicas} of ${updatedReplicas} updated replicas are available`,
    )
  }
  return { text: `deployment "${name}" successfully rolled out\n`, isDone: true }
}

const rollingUpdateOnlyMessage = 'rollout status is only available for RollingUpdate strategy type'

function daemonSetProgress({ metadata, spec, status }: DaemonSet): Progress {
  const { name, generation = 0 } = metadata
  if (spec?.updateStrategy?.type !== 'RollingUpdate') throw new CliFailure(rollingUpdateOnlyMessage)
  if (generation > (status?.observedGeneration ?? 0)) {
    return inProgress('Waiting for daemon set spec update to be observed')
  }
  const desired = status?.desiredNumberScheduled ?? 0
  const [updated, available] = [status?.updatedNumberScheduled ?? 0, status?.numberAvailable ?? 0]
  const prefix = `Waiting for daemon set "${name}" rollout to finish:`
  if (updated < desired) {
    return inProgress(`${prefix} ${updated} out of ${desired} new pods have been updated`)
  }
  if (available < desired) {
    return inProgress(`${prefix} ${available} of ${desired} updated pods are available`)
  }
  return { text: `daemon set "${name}" successfully rolled out\n`, isDone: true }
}

function statefulSetProgress({ metadata, spec, status }: StatefulSet): Progress {
  const { type, rollingUpdate } = spec?.updateStrategy ?? {}
  if (type !== 'RollingUpdate') throw new CliFailure(rollingUpdateOnlyMessage)
  const observed = status?.observedGeneration ?? 0
  if (observed === 0 || (metadata.generation ?? 0) > observed) {
    return inProgress('Waiting for statefulset spec update to be observed')
  }
  const desired = spec?.replicas ?? 1
  const ready = status?.readyReplicas ?? 0
  const updated = status?.updatedReplicas ?? 0
  if (ready < desired) return inProgress(`Waiting for ${desired - ready} pods to be ready`)
  if (rollingUpdate) {
    const desiredUpdated = desired - (rollingUpdate.partition ?? 0)
    if (rollingUpdate.partition !== undefined && updated < desiredUpdated) {
      return inProgress(
        `Waiting for partitioned roll out to finish: ${updated} out of ${desiredUpdated} new pods have been updated`,
      )
    }
    const text = `partitioned roll out complete: ${updated} new pods have been updated...\n`
    return { text, isDone: true }
  }
  const { updateRevision, currentRevision, currentReplicas = 0 } = status ?? {}
  if (updateRevision !== currentRevision) {
    return inProgress(
      `waiting for statefulset rolling update to complete ${updated} pods at revision ${updateRevision}`,
    )
  }
  const text = `statefulset rolling update complete ${currentReplicas} pods at revision ${currentRevision}...\n`
  return { text, isDone: true }
}
