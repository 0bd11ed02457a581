import type { Pod } from '../../../api/generated/core-v1'
import type { Source } from '../../../lab/diagnosis/diagnosis'
import type { DiagnosisContext } from '../context'
import { podContainers } from './containers'

/** Returns the `containerPort` field of the pod's port with this name. Undefined if `port` is a number. */
export function namedPortSource(
  context: DiagnosisContext,
  pod: Pod,
  port: string | number | undefined,
): Source | undefined {
  if (typeof port !== 'string') return undefined
  for (const { spec, path } of podContainers(pod)) {
    const index = spec.ports?.findIndex(({ name }) => name === port) ?? -1
    if (index >= 0) return context.podSource(pod, [...path, 'ports', index, 'containerPort'])
  }
  return undefined
}
