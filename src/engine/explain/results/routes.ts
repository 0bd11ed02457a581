// Reports which pods a Service sends requests to, after an action has changed its endpoints.
import type { Pod, Service } from '../../api/generated/core-v1'
import type { Ingress } from '../../api/generated/networking-v1'
import { isReady } from '../../api/machinery/conditions'
import { selectorTerms, serviceSelects } from '../../api/networking/service-selector'
import type { KubeObject } from '../../api/object'
import { isPodActive } from '../../api/workloads/pod-phase'
import { type Diagnosis, entryOf, objectId } from '../../lab/diagnosis/diagnosis'
import type { Effect } from '../../lab/explanations/effect'
import { groupBy } from '../../std/group-by'
import type { IndexedObjects } from '../diagnosis/object-store'
import { nameOf } from '../diagnosis/verdict'
import { workloadOf } from '../effects/cause-search'
import { readyPodsOf } from '../effects/effect-reader'
import type { PodShares } from '../statements/request-kinds'
import type { Statement } from '../statements/statement'
import type { ActionGroup } from './action-group'

export interface RouteStatements {
  /** Changes that the user may not expect, such as a Service that now also selects another workload's pods. */
  readonly major: readonly Statement[]
  /** Changes that the user expects, such as new endpoints after scaling up. */
  readonly minor: readonly Statement[]
}

/** A result names the routes of at most this many Services. */
const servicesMax = 2
const pathsMax = 3

const podsOf = ({ pods, workloads }: Effect, objects: IndexedObjects): readonly Pod[] =>
  pods
    .flatMap((name) => objects.get<Pod>('Pod', `${workloads[0]?.namespace}/${name}`) ?? [])
    .filter(isPodActive)

export function sharesOf(pods: readonly Pod[]): PodShares {
  return [...groupBy(pods.map(workloadOf), objectId).values()]
    .map((all) => ({ workload: all[0]!, count: all.length }))
    .sort((a, b) => b.count - a.count)
}

export function externalAddressOf(object: KubeObject | undefined): string | undefined {
  const [first] = (object as Service | undefined)?.status?.loadBalancer?.ingress ?? []
  return first?.ip ?? first?.hostname
}

/** Reports the new external addresses of the Services, and the paths of the Ingresses, that the action wrote. */
export function pathsOf({ changes }: ActionGroup, diagnosis: Diagnosis): readonly Statement[] {
  return [...changes].flatMap(([id, { before, object, isGone }]): Statement | [] => {
    const address = object.kind === 'Service' && !isGone && externalAddressOf(object)
    if (address && address !== externalAddressOf(before))
      return { kind: 'externalAddress', service: nameOf(object), address }
    const entry = object.kind === 'Ingress' && !isGone ? entryOf(diagnosis, id) : undefined
    if (entry?.state !== 'ok' || entry.cause) return []
    const paths = ((object as Ingress).spec?.rules ?? []).flatMap(({ host = '', http }) =>
      (http?.paths ?? []).flatMap(({ path = '', backend: { service } }) =>
        service ? { url: host + path, service: service.name } : [],
      ),
    )
    const isPlain = paths[0] && paths.length <= pathsMax
    return isPlain ? { kind: 'ingressPaths', ingress: nameOf(object), paths } : []
  })
}

/** Reports the current ready pods of each Service whose endpoints have changed. */
export function routesOf({ effects }: ActionGroup, objects: IndexedObjects): RouteStatements {
  const [major, minor]: [Statement[], Statement[]] = [[], []]
  const byService = groupBy(
    [...effects.of('joined'), ...effects.of('left')],
    ({ detail }) => detail,
  )
  for (const [key, changes] of byService.size > servicesMax ? [] : byService) {
    const service = objects.get<Service>('Service', key)
    if (!service) continue
    const keys = new Set(objects.slicesOf(service).flatMap(readyPodsOf))
    const ready = [...keys].flatMap((one) => objects.get<Pod>('Pod', one) ?? [])
    if (ready.length === 0) continue
    const departures = changes.filter(({ type }) => type === 'left')
    const left = [...new Set(departures.flatMap((one) => podsOf(one, objects)))].filter(
      (pod) => !ready.includes(pod),
    )
    const isSelection =
      left.some((pod) => !serviceSelects(service, pod.metadata)) ||
      changes.some(({ reason }) => reason === 'selector' || reason === 'labels')
    const isMixed = new Set(ready.map((pod) => objectId(workloadOf(pod)))).size > 1
    if (left.length > 0 && !isSelection) {
      // A pod whose Node is gone leaves its Service while it is still Ready.
      const pods = left.filter((pod) => !isReady(pod)).map(nameOf)
      if (pods[0]) major.push({ kind: 'unrouted', service: nameOf(service), pods })
      continue
    }
    const isMajor = isSelection || isMixed
    const hasSelector = isMajor || changes.some((one) => one.reason === 'service')
    const selector = hasSelector ? selectorTerms(service).join(',') : undefined
    const route = {
      service: nameOf(service),
      ready: sharesOf(ready),
      left: sharesOf(left),
      selector,
    }
    if (isMajor) major.push({ kind: 'routes', ...route })
    else minor.push({ kind: 'routesAsAsked', ...route })
  }
  return { major, minor }
}
