import type { Service } from '#engine/api/generated/core-v1'
import type { Ingress } from '#engine/api/generated/networking-v1'
import { isOtherProtocol } from '#engine/lab/calls/protocol-ports'
import type { AppIndex } from '../app-index'
import { ingress } from '../builders'
import { type AdditionEntry, firstFree, noted } from '../draft'
import { defaultIngressClass } from '../ingress-controller'
import { needsDatabase } from '../workload/edit-workload'

export function ingressPath(appIndex: AppIndex, service: Service, index: number): AdditionEntry {
  const { name, namespace = '' } = service.metadata
  const backends = appIndex.workloadsOf(service)
  const [existing] = appIndex.referrers('Ingress', service)
  const { port = 0 } =
    service.spec?.ports?.find(
      ({ port, protocol = 'TCP' }) => protocol === 'TCP' && port !== 443 && !isOtherProtocol(port),
    ) ?? {}
  const isHttp = port > 0 && !backends.some(({ store }) => store)
  return {
    id: 'ingress',
    label: 'A host name',
    term: 'Ingress',
    kinds: ['Ingress'],
    disabled: existing
      ? `The Ingress ${existing.metadata.name} leads here`
      : !isHttp && 'It has no port for HTTP',
    draft() {
      const rules = appIndex.all<Ingress>('Ingress').flatMap(({ spec }) => spec?.rules ?? [])
      const host = `${firstFree(name, (one) => rules.some(({ host }) => host === `${one}.test`))}.test`
      const route = { className: defaultIngressClass(appIndex), host, service: name, port }
      const added = ingress(appIndex.metadata(name, ['Ingress'], namespace), route)
      return {
        objects: [noted('Lets visitors in from outside the cluster', added)],
        after: index,
        summary: `an Ingress to ${name}`,
        warnings: backends.map((one) => needsDatabase(appIndex, one)),
      }
    },
  }
}
