import type { Event, Service } from '../../../api/generated/core-v1'
import type { ProviderApiState, ProviderState } from '../../../lab/state'
import { counted } from '../../base/words'
import { subjectOf } from '../../session/object-path'
import type { Change } from '../../session/table'
import { providerSubject } from '../provider'
import type { Changes, Facts } from './facts'
import { machineSubject, type Teller } from './teller'
import type { Telling } from './telling'

const API: {
  readonly [state in ProviderApiState]: Pick<Telling, 'tone' | 'reason' | 'text' | 'mark'>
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

const givenBack = 'node removed by cluster autoscaler'

/**
 * Narrates the cloud provider: its API health, the cluster autoscaler, and the load balancer
 * addresses of Services.
 */
export class ProviderTeller implements Teller {
  look({ services, events }: Changes, { lab, labBefore }: Facts): readonly Telling[] {
    const { time } = labBefore
    const { provider } = lab
    const before = labBefore.provider
    return [
      ...(provider && before ? ofProvider(before, provider, time) : []),
      ...services.flatMap((change) => ofAddress(change, time)),
      ...events.flatMap(({ now }) => (now ? ofScaleDown(now, time) : [])),
    ]
  }
}

function ofProvider(before: ProviderState, now: ProviderState, time: number): Telling[] {
  const told: Telling[] = []
  if (before.api !== now.api) {
    told.push({ topic: `cloud ${time}`, time, ...API[now.api], subjects: [providerSubject] })
  }
  for (const { name, size } of now.groups) {
    const more = size - (before.groups.find((group) => group.name === name)?.size ?? size)
    if (more <= 0) continue
    const text = `The cluster autoscaler ordered ${counted(more, 'worker')}, because pods didn't fit on any node.`
    const topic = `scale-up ${name} ${time}`
    const subjects = [providerSubject]
    told.push({ topic, time, tone: 'plain', reason: 'Scaling up', text, subjects })
  }
  return told
}

function ofAddress({ key, before, now }: Change<Service>, time: number): Telling[] {
  const address = now?.status?.loadBalancer?.ingress?.[0]?.ip
  const isNew = before !== undefined && !before.status?.loadBalancer?.ingress?.length
  if (!now || !address || !isNew) return []
  const { name, namespace } = now.metadata
  const text = `Service ${name} got the address ${address}, so the internet can reach it.`
  const base = { topic: `address ${key} ${time}`, time, namespace, subjects: [subjectOf(now)] }
  return [{ ...base, tone: 'good', reason: 'Address', text }]
}

function ofScaleDown({ involvedObject, message }: Event, time: number): Telling[] {
  if (message !== givenBack) return []
  const { name = '' } = involvedObject
  const text = `The cluster autoscaler deleted ${name}, because its pods fit on other nodes.`
  const base = { topic: `scale-down ${name}`, time, subjects: [machineSubject(name)] }
  return [{ ...base, tone: 'plain', reason: 'Scaling down', text }]
}
