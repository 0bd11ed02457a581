import type { ServiceCIDR } from '../../../api/generated/networking-v1'
import { parseTime } from '../../../api/machinery/time'
import { ServiceRange } from '../../../api/networking/service-range'
import { IPADDRESSES, SERVICECIDRS } from '../../../api/resources'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { Controller } from '../context'

const finalizer = 'networking.k8s.io/service-cidr-finalizer'
/** How long a deleted ServiceCIDR stays, so that every API server stops allocating from it. */
const deletionGracePeriod = seconds(10)

const ready = { status: 'True', reason: '', message: 'Kubernetes Service CIDR is ready' }
const terminating = {
  status: 'False',
  reason: 'Terminating',
  message:
    'There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new ServiceCIDR',
}

const contains = ({ spec }: ServiceCIDR, address: string) =>
  spec?.cidrs?.some((cidr) => new ServiceRange(cidr).has(address))

/**
 * Marks ServiceCIDRs as ready, and keeps a deleted one while it has an allocated address that no
 * other contains. Upstream's pkg/controller/servicecidrs.
 */
export const serviceCidrController: Controller = {
  name: 'service-cidr-controller',
  setup: (context) => {
    const client = context.client('service-cidrs-controller')
    const queue = new WorkQueue(context.env)
    const cidrs = context.informer(SERVICECIDRS).store
    const addresses = context.informer(IPADDRESSES).store
    const enqueueAll = () => {
      for (const { metadata } of cidrs.values()) queue.add(metadata.name)
    }
    cidrs.addHandler({ onAdd: enqueueAll, onUpdate: ({ metadata }) => queue.add(metadata.name) })
    addresses.addHandler({ onDelete: enqueueAll })

    function isNeeded(cidr: ServiceCIDR): boolean {
      const others = [...cidrs.values()].filter((other) => other !== cidr)
      return [...addresses.values()].some(
        ({ metadata: { name } }) =>
          contains(cidr, name) && !others.some((other) => contains(other, name)),
      )
    }

    function* setReady(cidr: ServiceCIDR, condition: typeof ready): Task<SyncResult> {
      if (cidr.status?.conditions?.some(({ message }) => message === condition.message))
        return synced
      const conditions = [{ type: 'Ready', ...condition, lastTransitionTime: context.now() }]
      return yield* client.updateStatus(SERVICECIDRS, { ...cidr, status: { conditions } })
    }

    const setFinalizers = (cidr: ServiceCIDR, finalizers: readonly string[]) =>
      client.update(SERVICECIDRS, { ...cidr, metadata: { ...cidr.metadata, finalizers } })

    function* sync(key: string): Task<SyncResult> {
      const cidr = cidrs.get(key)
      if (!cidr) return synced
      const { deletionTimestamp, finalizers = [] } = cidr.metadata
      const isProtected = finalizers.includes(finalizer)
      if (!deletionTimestamp) {
        return yield* isProtected
          ? setReady(cidr, ready)
          : setFinalizers(cidr, [...finalizers, finalizer])
      }
      if (isNeeded(cidr)) {
        context.env.causes.decide({ saw: 'saw that a Service still has an address in the range' })
        return yield* setReady(cidr, terminating)
      }
      const requeueAfter =
        (parseTime(deletionTimestamp) ?? 0) + deletionGracePeriod - context.wall()
      if (requeueAfter > 0) return { ok: true, requeueAfter }
      const remaining = finalizers.filter((name) => name !== finalizer)
      return isProtected ? yield* setFinalizers(cidr, remaining) : synced
    }
    return () => startWorkers(context.env, queue, 5, sync)
  },
}
