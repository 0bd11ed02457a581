import type { KubeObject } from '../../../api/object'
import type { Call } from '../call'

const changeCauseAnnotation = 'kubernetes.io/change-cause'

/**
 * Returns the command line that `--record` stores in the change-cause annotation for `rollout
 * history`. Undefined without `--record`. cli-runtime's `ChangeCauseRecorder`.
 */
export function changeCauseOf(call: Call): string | undefined {
  if (!call.flags.defines('record') || !call.flags.is('record')) return undefined
  return [call.path, ...call.args, ...call.flags.asArguments].join(' ')
}

export function withChangeCause<T extends KubeObject>(call: Call, object: T): T {
  const cause = changeCauseOf(call)
  if (cause === undefined) return object
  const annotations = { ...object.metadata.annotations, [changeCauseAnnotation]: cause }
  return { ...object, metadata: { ...object.metadata, annotations } }
}
