// Words where the Services lead whose endpoints an action has changed.
import type { Pod, Service } from '../../api/generated/core-v1'
import type { Ingress } from '../../api/generated/networking-v1'
import { isPodActive } from '../../api/machinery/pod-phase'
import { selectorTerms, serviceSelects } from '../../api/machinery/service-selector'
import type { KubeObject } from '../../api/object'
import { type Diagnosis, entryOf, objectId } from '../../lab/diagnosis/diagnosis'
import type { Effect } from '../../lab/explanations/effect'
import { formatList, pluralize } from '../../lab/explanations/words'
import { groupBy } from '../../std/group-by'
import type { ObjectStore } from '../diagnosis/object-store'
import { workloadOf } from '../effects/cause-search'
import { readyPodsOf } from '../effects/effect-reader'
import { effectText, podsText } from '../effects/effect-text'
import type { ActionGroup } from './action-group'

export interface RouteTexts {
  /** What the action doesn't imply, such as another workload's pods. */
  readonly major: readonly string[]
  /** What the action implies, such as the pods of a higher count. */
  readonly minor: readonly string[]
}

/** A result names the routes of at most this many Services. */
const servicesMax = 2
const pathsMax = 3

const podsOf = ({ pods, workloads }: Effect, objects: ObjectStore): readonly Pod[] =>
  pods
    .flatMap((name) => objects.get<Pod>('Pod', `${workloads[0]?.namespace}/${name}`) ?? [])
    .filter(isPodActive)

/** Names pods by their workloads: `3 pods of web and a pod of canary`. */
export function podsByWorkload(pods: readonly Pod[]): string {
  const groups = [...groupBy(pods.map(workloadOf), objectId).values()].sort(
    (a, b) => b.length - a.length,
  )
  if (groups.length > 2) return `${pods.length} pods`
  return formatList(
    groups.map((all) => podsText({ count: all.length, workloads: all.slice(0, 1) })),
  )
}

export function externalAddressOf(object: KubeObject | undefined): string | undefined {
  const [first] = (object as Service | undefined)?.status?.loadBalancer?.ingress ?? []
  return first?.ip ?? first?.hostname
}

/** Says how clients reach the Services and the Ingresses that the action has written. */
export function pathTexts({ changes }: ActionGroup, diagnosis: Diagnosis): readonly string[] {
  return [...changes].flatMap(([id, { before, object, isGone }]) => {
    const address = object.kind === 'Service' && !isGone && externalAddressOf(object)
    if (address && address !== externalAddressOf(before))
      return `Service ${object.metadata.name} got the external address ${address}.`
    const entry = object.kind === 'Ingress' && !isGone ? entryOf(diagnosis, id) : undefined
    if (entry?.state !== 'ok' || entry.cause) return []
    const paths = ((object as Ingress).spec?.rules ?? []).flatMap(({ host = '', http }) =>
      (http?.paths ?? []).flatMap(({ path = '', backend: { service } }) =>
        service ? `${host}${path} to ${service.name}` : [],
      ),
    )
    const isPlain = paths[0] && paths.length <= pathsMax
    return isPlain ? `Ingress ${object.metadata.name} sends ${formatList(paths)}.` : []
  })
}

/** Says where the Services whose endpoints have changed lead now. */
export function routeTexts({ effects }: ActionGroup, objects: ObjectStore): RouteTexts {
  const [major, minor]: [string[], string[]] = [[], []]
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
    const [change] = changes as [Effect<'joined'>]
    if (left.length > 0 && !isSelection) {
      const pods = `the unready ${pluralize(left.length, 'pod')}`
      major.push(effectText({ ...change, type: 'left' }, { pods }))
      continue
    }
    const rest = left.length > 0 ? `, and no longer to ${podsByWorkload(left)}` : ''
    const text = effectText({ ...change, type: 'joined' }, { pods: podsByWorkload(ready), rest })
    const reason = `Its selector is ${selectorTerms(service).join(',')}.`
    if (isSelection || isMixed) major.push(`${text} ${reason}`)
    else minor.push(changes.some((one) => one.reason === 'service') ? `${text} ${reason}` : text)
  }
  return { major, minor }
}
