// Chooses the effects that a result names, the most important first.
import type { Pod, Service } from '../../api/generated/core-v1'
import { isPodActive } from '../../api/machinery/pod-phase'
import { selectorTerms, serviceSelects } from '../../api/machinery/service-selector'
import { controllerOf } from '../../api/object'
import { objectId } from '../../lab/diagnosis/diagnosis'
import type { Effect } from '../../lab/explanations/effect'
import { formatList, pluralize } from '../../lab/explanations/words'
import { groupBy } from '../../std/group-by'
import type { ObjectStore } from '../diagnosis/object-store'
import { workloadOf } from '../effects/cause-search'
import { isDisplacement } from '../effects/effect-list'
import { readyPodsOf } from '../effects/effect-reader'
import { effectText, podsText } from '../effects/effect-text'
import type { ActionGroup } from './action-group'

export interface EffectTexts {
  /** What the action doesn't imply, such as an eviction. */
  readonly major: readonly string[]
  /** What the action implies, such as the pods of a higher count. */
  readonly minor: readonly string[]
}

/** A result names the routes of at most this many Services. */
const servicesMax = 2

const texts = (effects: readonly Effect[]) => effects.map((effect) => effectText(effect))

/** The effects that explain why a workload lacks pods, which its own cause doesn't. */
export const displacementTexts = ({ effects }: ActionGroup): readonly string[] =>
  texts([
    ...effects.all.filter(isDisplacement),
    ...effects.of('restarted', 'memory').filter(({ detail }) => detail === 'node'),
  ])

export function effectTexts(group: ActionGroup, objects: ObjectStore): EffectTexts {
  const { effects } = group
  const routes = routeTexts(group, objects)
  const displaced = effects.all.filter(isDisplacement)
  const adopted = effects.of('adopted')
  const released = effects.of('released')
  const isPreemption = effects.of('ended', 'preempted').length > 0
  const replacements = released[0] || isPreemption ? [] : effects.of('added', 'replacement')
  const added = effects.of('added').flatMap(({ pods }) => pods)
  // A new pod often waits for a moment, as for its volume.
  const placed = effects.of('placed').filter(({ pods }) => pods.some((one) => !added.includes(one)))
  const hasLostBarePod = displaced.some(({ workloads }) =>
    workloads.some(({ kind }) => kind === 'Pod'),
  )
  const major = [
    ...texts(displaced),
    ...(hasLostBarePod ? ['Nothing replaces a pod without a controller.'] : []),
    ...released.map((effect) => releaseText(effect, group, objects)),
    ...texts(adopted[0] ? [...adopted, ...effects.of('ended', 'count')] : []),
    ...texts(displaced[0] ? replacements : []),
    ...texts(placed),
    ...routes.major,
  ]
  const minor = [
    ...effects.of('ended', 'nodeGone', 'shutdown', 'ownerGone', 'namespaceGone'),
    ...effects.of('restarted'),
    ...replacements,
    ...effects.of('added', 'template', 'node', 'count', 'schedule'),
    ...effects.of('ended', 'count', 'node', 'jobStopped', 'failed'),
  ]
  const replaced = replacements.flatMap(({ workloads }) => workloads.map(objectId))
  const lost = effects.of('ended', 'nodeLost').map((effect) => {
    const isReplaced = effect.workloads.every((one) => replaced.includes(objectId(one)))
    return effectText(effect, { rest: isReplaced ? ' and replaced' : '' })
  })
  return { major, minor: [...lost, ...texts(minor), ...routes.minor] }
}

const podsOf = ({ pods, workloads }: Effect, objects: ObjectStore): readonly Pod[] =>
  pods
    .flatMap((name) => objects.get<Pod>('Pod', `${workloads[0]?.namespace}/${name}`) ?? [])
    .filter(isPodActive)

function releaseText(effect: Effect, { effects }: ActionGroup, objects: ObjectStore): string {
  const isOne = effect.count === 1
  const isReplaced = effects.of('added', 'replacement').length > 0
  const text = effectText(effect, {
    rest: isReplaced ? `, and made ${isOne ? 'another' : 'others'}` : '',
  })
  const running = podsOf(effect, objects).filter(
    (pod) => pod.status.phase === 'Running' && !controllerOf(pod),
  )
  if (running.length < effect.count) return text
  return `${text} The released ${isOne ? 'pod still runs' : 'pods still run'}.`
}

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

/** Says where the Services whose endpoints have changed lead now. */
export function routeTexts({ effects }: ActionGroup, objects: ObjectStore): EffectTexts {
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
