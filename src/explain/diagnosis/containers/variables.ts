// A container's environment variables, and the fields that set them.

import type { Caller } from '../../../lab/calls/call'
import { type Setting, variablesOf } from '../../../lab/calls/settings'
import type { Source } from '../../../lab/diagnosis/diagnosis'
import type { DiagnosisContext } from '../context'
import type { ObjectStore } from '../object-store'
import { fieldSource } from '../verdict'
import type { PodContainer } from './containers'

export function callerOf(objects: ObjectStore, { pod, spec }: PodContainer): Caller {
  const { namespace = 'default' } = pod.metadata
  return {
    namespace,
    metadata: pod.metadata,
    spec: pod.spec,
    container: spec,
    configMap: (name) => objects.get('ConfigMap', `${namespace}/${name}`),
    secret: (name) => objects.get('Secret', `${namespace}/${name}`),
  }
}

/** The values are those that the container would get if it started now. */
export const variablesIn = (
  { objects }: DiagnosisContext,
  container: PodContainer,
): readonly Setting[] => [...variablesOf(callerOf(objects, container)).values()]

export function variableSource(
  context: DiagnosisContext,
  { pod, path }: PodContainer,
  { from, path: field }: Pick<Setting, 'from' | 'path'>,
): Source {
  const config = from && context.objects.get(from.kind, `${pod.metadata.namespace}/${from.name}`)
  if (from && config) return fieldSource(config, ['data', from.key])
  return context.podSource(pod, [...path, ...field, 'value'])
}
