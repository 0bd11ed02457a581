// Describes the logged API requests as tracks through five main stages, from their traces.

import { type StageName, stageNames } from '../../api/request-trace'
import type { LoggedRequest, RequestLog } from '../../control-plane/apiserver/request-log'
import { actorTitle } from '../../explain/stories/actors'
import { requestText } from '../../explain/stories/refusal-clauses'
import { passedItems } from '../../explain/stories/request-stages'
import {
  type ApiRequestsInspection,
  mainStages,
  type RequestTrack,
} from '../../lab/inspections/store-inspection'
import { resolveResource } from '../../lab/lessons/stage-targets'
import type { Simulation } from '../../sim/simulation'
import { seconds } from '../../sim/time'
import { reasonPhrases } from '../../userland/net/statuses'

/** Where each stage is on the track, as in `RequestTrack.stop`. */
const positions: { readonly [stage in StageName]: number } = {
  Authentication: 0,
  Authorization: 1,
  Routing: 1.5,
  'The aggregated API server': 1.5,
  Decoding: 1.5,
  'The field ownership check': 1.5,
  'Mutating admission': 2,
  'The escalation check': 2.5,
  Validation: 3,
  'Validating admission': 3,
  'The disruption budget check': 3.5,
  "Kubarium's pod limit": 3.5,
  'The watch cache': 3.5,
  etcd: 4,
  'The subresource handler': 4.5,
}
const beforeServer = -0.5
const lookupWindow = seconds(1)

export function inspectRequests(sim: Simulation, { entries }: RequestLog): ApiRequestsInspection {
  const listed = entries.filter((entry) => !entries.some((write) => isLookupFor(entry, write)))
  return { kind: 'apiRequests', requests: listed.map((entry) => trackOf(sim, entry)) }
}

/** Whether a request is one of the reads that kubectl sends around a write, or before a log. */
function isLookupFor(read: LoggedRequest, write: LoggedRequest): boolean {
  return (
    read.request.method === 'GET' &&
    (write.request.method !== 'GET' || write.info.subresource === 'log') &&
    read.info.subresource !== 'log' &&
    read.actor === write.actor &&
    (read.result?.code === 200 || read.result?.code === 404) &&
    (['resource', 'name'] as const).every((key) => read.info[key] === write.info[key]) &&
    (read.id < write.id || write.info.verb === 'delete') &&
    Math.abs(read.startedAt - write.startedAt) < lookupWindow
  )
}

export function trackOf(sim: Simulation, entry: LoggedRequest): RequestTrack {
  const { id, actor, request, info, server, startedAt, result } = entry
  const { trace, kind = resolveResource(info.resource, [])?.kind, machine = '' } = server ?? {}
  const process = sim.machine(machine)?.process('kube-apiserver')
  const isPending = !result && process?.status === 'running' && process.startedAt <= startedAt
  const outcome = isPending ? 'pending' : result && !result.failure ? 'succeeded' : 'failed'
  // A client that rejects the server's certificate never sends its request.
  const hasArrived = trace && (result?.code !== 0 || trace.authentication)
  const stop =
    outcome === 'succeeded' ? undefined : hasArrived ? positions[trace.stage] : beforeServer
  const isComponent = actor !== 'user' && actor !== 'http-client'
  const object = kind ? { kind, namespace: info.namespace, name: info.name } : undefined
  return {
    id,
    text: entry.command ?? requestText({ object }, { info }),
    client: (!isComponent && request.userAgent?.split('/')[0]) || actorTitle(actor),
    isComponent,
    isStored: trace?.isStored === true,
    user: (trace?.impersonated ?? trace?.authentication?.caller)?.user,
    server: server?.machine,
    startedAt,
    durationMicros: result && result.at - startedAt,
    outcome,
    status: result?.code
      ? `${result.code} ${result.failure ? result.failure.reason || 'Error' : reasonPhrases[result.code]}`
      : isPending
        ? 'Waiting'
        : 'No response',
    message: result?.failure?.message,
    stop,
    note: noteOf(entry),
    passed: mainStages.map((_, position) =>
      position < (stop ?? Infinity) ? passedText(entry, position) : null,
    ),
  }
}

function passedText({ server, request }: LoggedRequest, position: number): string | null {
  const trace = server?.trace
  const stages = stageNames.filter(
    (name) => positions[name] === position && trace?.hasEntered(name),
  )
  if (!trace || stages.length === 0) return null
  if (position !== positions.etcd)
    return stages.flatMap((name) => passedItems(name, trace)).join(' ')
  if (request.method === 'GET') return 'etcd confirmed that the data is the latest.'
  return trace.isStored ? 'etcd stored the change.' : null
}

function noteOf({ server, request, result }: LoggedRequest): string | undefined {
  if (!server || !result) return undefined
  const { stage, admission, isStored } = server.trace
  if (result.failure) {
    if (stage.endsWith('admission'))
      return admission.find(({ outcome }) => outcome === 'denied')?.name
    return mainStages[positions[stage]] || positions[stage] > positions.etcd ? undefined : stage
  }
  if (request.method === 'GET' || isStored) return undefined
  return request.query?.dryRun ? 'Dry run, so nothing was stored' : 'Nothing was stored'
}
