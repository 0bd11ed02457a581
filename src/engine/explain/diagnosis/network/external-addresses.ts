// Whether a Service of type LoadBalancer has an external address that leads to it.

import type { Service } from '../../../api/generated/core-v1'
import type { KubeObject } from '../../../api/object'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import type { DiagnosisContext } from '../context'
import { fieldSource, remark, stuck } from '../verdict'

interface Advertisement extends KubeObject {
  readonly spec?: { readonly ipAddressPools?: readonly string[] }
}

const poolAnnotation = 'metallb.io/ip-allocated-from-pool'

/** Undefined if the Service needs no external address, or has one that is announced. */
export function addressVerdict(context: DiagnosisContext, service: Service): Verdict | undefined {
  if (service.spec.type !== 'LoadBalancer') return undefined
  const [first] = service.status?.loadBalancer?.ingress ?? []
  if (first) return advertisementVerdict(context, service, first.ip ?? '')
  const command = context.machinery?.installer === 'minikube' ? 'minikube tunnel' : undefined
  return remark({ type: 'noAddress', command })
}

/** MetalLB's controller hands out a pool's addresses even if no speaker may announce them. */
function advertisementVerdict(
  { objects, machinery }: DiagnosisContext,
  service: Service,
  address: string,
): Verdict | undefined {
  const name = service.metadata.annotations?.[poolAnnotation]
  const pool = objects.list('IPAddressPool.metallb.io').find((one) => one.metadata.name === name)
  // A real cluster can also announce the address with BGP.
  if (!machinery || !name || !pool) return undefined
  const { namespace = '' } = pool.metadata
  const isAnnounced = objects
    .listIn<Advertisement>('L2Advertisement.metallb.io', namespace)
    .some(({ spec }) => !spec?.ipAddressPools?.length || spec.ipAddressPools.includes(name))
  if (isAnnounced) return undefined
  const cause = { type: 'notAdvertised', address, pool: name, namespace } as const
  return { ...stuck(cause, fieldSource(service, ['spec', 'type'])), isPartial: true }
}
