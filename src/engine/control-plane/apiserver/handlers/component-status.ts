import type { ComponentCondition, ComponentStatus } from '../../../api/generated/core-v1'
import { notFoundStatus } from '../../../api/machinery/status'
import { type HealthResponse, healthPorts } from '../../../client/healthz'
import type { ApiResponse } from '../../../client/request'
import type { CallResult } from '../../../sim/network'
import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { matchesFilter } from '../cache/watcher'
import { listResponse, objectResponse } from '../response'
import { storagePrefix } from '../storage/keys'
import { type Backend, errorResponse, type ResourceRequest } from './backend'
import { formatGetError } from './connection-errors'
import { parseListOptions } from './list-options'

export const componentStatusesPrefix = storagePrefix('', 'componentstatuses')

const probeTimeout = seconds(20)

type Condition = Omit<ComponentCondition, 'type'>

/**
 * The health check of each control plane component, as run from this server's machine. Results are
 * not stored.
 */
const checks: ReadonlyMap<string, (backend: Backend) => Task<Condition>> = new Map([
  ['scheduler', (backend: Backend) => probeComponent(backend, healthPorts.scheduler)],
  [
    'controller-manager',
    (backend: Backend) => probeComponent(backend, healthPorts['controller-manager']),
  ],
  ['etcd-0', probeEtcd],
])

/**
 * Serves GET and LIST on `componentstatuses`, like upstream's `componentstatus.REST`. Every request
 * probes the components again.
 */
export function* serveComponentStatuses(
  backend: Backend,
  request: ResourceRequest,
): Task<ApiResponse> {
  const { info } = request
  if (info.verb === 'get') {
    const check = checks.get(info.name)
    // Upstream uses the singular resource name in this NotFound error.
    const singular = { group: '', name: 'componentstatus' }
    if (!check) return errorResponse(notFoundStatus(singular, info.name))
    return objectResponse(request, statusOf(info.name, yield* check(backend)))
  }
  const options = parseListOptions(request, false)
  if (!options.ok) return errorResponse(options.status)
  const probes = [...checks].map(([name, check]) => ({
    name,
    result: backend.env.spawn(check(backend)),
  }))
  const items: ComponentStatus[] = []
  for (const { name, result } of probes) {
    const item = statusOf(name, yield* wait(result))
    if (matchesFilter(options.value.filter, item)) items.push(item)
  }
  return listResponse(request, items, {})
}

function statusOf(name: string, condition: Condition): ComponentStatus {
  const conditions = [{ type: 'Healthy', ...condition }]
  return { kind: 'ComponentStatus', apiVersion: 'v1', metadata: { name }, conditions }
}

function* probeComponent({ env }: Backend, port: number): Task<Condition> {
  const address = `127.0.0.1:${port}`
  const path = '/healthz'
  const call = env.network.call(address, { method: 'GET', path }, probeTimeout, 'health')
  const result: CallResult = yield* wait(call)
  if (!result.ok) return { status: 'False', message: formatGetError(address, path, result.error) }
  const { status, body } = result.value as HealthResponse
  if (status < 400) return { status: 'True', message: body }
  return { status: 'False', message: `HTTP probe failed with statuscode: ${status}` }
}

function* probeEtcd({ etcd }: Backend): Task<Condition> {
  const revision = yield* etcd.currentRevision()
  if (revision.ok) return { status: 'True', message: 'ok' }
  return { status: 'False', error: revision.message }
}
