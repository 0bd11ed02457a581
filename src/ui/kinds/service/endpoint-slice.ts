import type { EndpointSlice } from '#engine/api/generated/discovery-v1'
import { serviceNameLabel } from '#engine/api/networking/endpoint-slice'
import { formatCount, pluralize } from '../../base/words'
import type { Detail, Kind } from '../kind'

export const endpointSlice = {
  status({ endpoints, metadata }) {
    const service = metadata.labels?.[serviceNameLabel]
    const endpointsPhrase = service ? `the endpoints of Service ${service}` : 'endpoints'
    if (!endpoints?.length) {
      const sentence = `It lists ${endpointsPhrase}. There are none, because no pod matches.`
      return { tone: 'amber', word: 'Empty', sentence }
    }
    const ready = endpoints.filter(({ conditions }) => conditions?.ready !== false).length
    const sentence = `It lists ${endpointsPhrase}. ${ready} of ${formatCount(endpoints.length, 'endpoint')} ${pluralize(endpoints.length, 'is')} ready.`
    return ready > 0
      ? { tone: 'green', word: 'Ready', sentence }
      : { tone: 'amber', word: 'None ready', sentence }
  },
  details(slice) {
    const [endpoints, ports] = [slice.endpoints ?? [], slice.ports ?? []]
    const portTexts = ports.map(({ port, protocol = 'TCP' }) => `${port}/${protocol}`)
    return {
      title: `Endpoints (${endpoints.length})`,
      facts: [
        { label: 'Ports', text: portTexts.join(', ') || 'none' },
        ...endpoints.map(({ targetRef, conditions, addresses }): Detail => {
          const label = addresses.join(', ')
          const state = conditions?.ready === false ? 'not ready' : 'ready'
          if (targetRef?.kind !== 'Pod') return { label, text: state }
          const { namespace, name = '' } = targetRef
          const subject = { kind: 'pod', key: `${namespace}/${name}` } as const
          return { label, text: name, subject, suffix: state }
        }),
      ],
    }
  },
  selects({ endpoints, metadata }) {
    const names = new Set(endpoints?.map(({ targetRef }) => targetRef?.name))
    return (pod) => pod.metadata.namespace === metadata.namespace && names.has(pod.metadata.name)
  },
} satisfies Kind<EndpointSlice>
