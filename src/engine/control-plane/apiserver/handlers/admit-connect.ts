// Admission for the subresources that upstream's `ConnectResource` serves.
import { isTrue } from '../../../api/machinery/request-info'
import type { KubeObject } from '../../../api/object'
import type { Task } from '../../../sim/task'
import { type AdmissionResult, admitAction } from './admit'
import type { Backend, ResourceRequest } from './backend'

const streams = ['stdin', 'stdout', 'stderr', 'tty']

/** Admits an exec, attach, port-forward or proxy request, whose object is its options. */
export function admitConnect(backend: Backend, request: ResourceRequest): Task<AdmissionResult> {
  const { kind, ...fields } = connectOptions(request)
  const object = { kind, apiVersion: 'v1', ...fields } as KubeObject
  const action = { operation: 'CONNECT', kind: { group: '', version: 'v1', kind }, object } as const
  return admitAction(backend, request, action)
}

function connectOptions({ info, query, resource, request }: ResourceRequest): {
  readonly kind: string
} {
  if (info.subresource === 'portforward') return { kind: 'PodPortForwardOptions' }
  if (info.subresource === 'proxy') {
    return { kind: `${resource.kind}ProxyOptions`, ...(info.rest && { path: `/${info.rest}` }) }
  }
  const isExec = info.subresource === 'exec'
  return {
    kind: isExec ? 'PodExecOptions' : 'PodAttachOptions',
    ...Object.fromEntries(
      streams.filter((name) => isTrue(query[name])).map((name) => [name, true]),
    ),
    ...(query.container && { container: query.container }),
    ...(isExec && { command: request.command ?? null }),
  }
}
