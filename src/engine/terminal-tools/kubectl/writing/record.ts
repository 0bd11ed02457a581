import type { KubeObject } from '../../../api/object'
import type { Call } from '../call'

const changeCauseAnnotation = 'kubernetes.io/change-cause'

/**
 * Returns the command line that `--record` stores in the change-cause annotation for `rollout
 * history`. Undefined without `--record`. cli-runtime's `ChangeCauseRecorder`.
 */
export function changeCauseOf(call: Call): string | undefined {
  if (!call.flags.is('record')) return undefined
  const flags = call.flags.names.map((name) => `--${name}=${call.flags.get(name)}`)
  return [call.path, ...call.args, ...flags].join(' ')
}

export function withChangeCause<T extends KubeObject>(call: Call, object: T): T {
  const cause = changeCauseOf(call)
  if (cause === undefined) return object
  const annotations = { ...object.metadata.annotations, [changeCauseAnnotation]: cause }
  return { ...object, metadata: { ...object.metadata, annotations } }
}
