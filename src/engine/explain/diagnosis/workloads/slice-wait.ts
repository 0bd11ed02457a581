// Why a Service with ready pods has no endpoints yet.

import type { Service } from '../../../api/generated/core-v1'
import { serviceNameLabel } from '../../../api/networking/endpoint-slice'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import type { DiagnosisContext } from '../context'
import { fieldSource, stuck } from '../verdict'
import { controllerWait } from './workloads'

/** Finds an EndpointSlice that has lost its service-name label, so that the controller waits for it in vain. */
export function sliceWait(context: DiagnosisContext, service: Service): Verdict {
  const { objects } = context
  const wait = controllerWait(context, { kind: 'EndpointSlice' })
  const [stray] = objects.controlledBy('EndpointSlice', service)
  if (!stray || objects.slicesOf(service)[0] || wait.via) return wait
  const label = `${serviceNameLabel}=${service.metadata.name}`
  const source = fieldSource(stray, ['metadata', 'labels'])
  return stuck({ type: 'sliceUnlabeled', slice: stray.metadata.name, label }, source)
}
