import type { Event, Service } from '../../../api/generated/core-v1'
import type { ProviderApiState, ProviderState } from '../../../lab/state'
import { formatCount } from '../../base/words'
import { subjectOf } from '../../session/object-path'
import type { Change } from '../../session/table'
import { providerSubject } from '../provider'
import type { ActivityContext, TableChanges } from './activity-context'
import type { Caption } from './caption'
import { machineSubject, type Narrator } from './narrator'

const API_CAPTIONS: {
  readonly [state in ProviderApiState]: Pick<Caption, 'tone' | 'reason' | 'text' | 'mark'>
} = {
  ok: {
    tone: 'good',
    reason: 'Cloud works',
    mark: 'recovery',
    text: "The cloud provider's API works again, so controllers catch up.",
  },
  throttled: {
    tone: 'warn',
    reason: 'Cloud throttled',
    mark: 'fault',
    text: "The cloud provider's API is throttled, so new load balancers and nodes take longer.",
  },
  failing: {
    tone: 'bad',
    reason: 'Cloud failing',
    mark: 'fault',
    text: "The cloud provider's API is failing, so there are no new load balancers or nodes.",
  },
}

const SCALE_DOWN_MESSAGE = 'node removed by cluster autoscaler'

/**
 * Narrates the cloud provider: its API health, the cluster autoscaler, and the load balancer
 * addresses of Services.
 */
export class ProviderNarrator implements Narrator {
  narrate(
    { services, events }: TableChanges,
    { lab, labBefore }: ActivityContext,
  ): readonly Caption[] {
    const { time } = labBefore
    const { provider } = lab
    const before = labBefore.provider
    return [
      ...(provider && before ? providerCaptions(before, provider, time) : []),
      ...services.flatMap((change) => addressCaptions(change, time)),
      ...events.flatMap(({ now }) => (now ? scaleDownCaptions(now, time) : [])),
    ]
  }
}

function providerCaptions(before: ProviderState, now: ProviderState, time: number): Caption[] {
  const captions: Caption[] = []
  if (before.api !== now.api) {
    captions.push({
      topic: `cloud ${time}`,
      time,
      ...API_CAPTIONS[now.api],
      subjects: [providerSubject],
    })
  }
  for (const { name, size } of now.groups) {
    const added = size - (before.groups.find((group) => group.name === name)?.size ?? size)
    if (added <= 0) continue
    const text = `The cluster autoscaler ordered ${formatCount(added, 'worker')}, because pods didn't fit on any node.`
    const topic = `scale-up ${name} ${time}`
    const subjects = [providerSubject]
    captions.push({ topic, time, tone: 'plain', reason: 'Scaling up', text, subjects })
  }
  return captions
}

function addressCaptions({ key, before, now }: Change<Service>, time: number): Caption[] {
  const address = now?.status?.loadBalancer?.ingress?.[0]?.ip
  const isNew = before !== undefined && !before.status?.loadBalancer?.ingress?.length
  if (!now || !address || !isNew) return []
  const { name, namespace } = now.metadata
  const text = `Service ${name} got the address ${address}, so the internet can reach it.`
  const base = { topic: `address ${key} ${time}`, time, namespace, subjects: [subjectOf(now)] }
  return [{ ...base, tone: 'good', reason: 'Address', text }]
}

function scaleDownCaptions({ involvedObject, message }: Event, time: number): Caption[] {
  if (message !== SCALE_DOWN_MESSAGE) return []
  const { name = '' } = involvedObject
  const text = `The cluster autoscaler deleted ${name}, because its pods fit on other nodes.`
  const base = { topic: `scale-down ${name}`, time, subjects: [machineSubject(name)] }
  return [{ ...base, tone: 'plain', reason: 'Scaling down', text }]
}
