import type { Service, ServicePort } from '#engine/api/generated/core-v1'
import { serviceSelects, usesSelector } from '#engine/api/networking/service-selector'
import { ENDPOINTSLICES } from '#engine/api/resources'
import { formatCount } from '../../base/words'
import { equalityRow } from '../cluster/comparison'
import type { Kind, RelatedObjects, Status } from '../kind'
import { endpointsText } from './endpoints'

export const service = {
  status: statusOf,
  relatedKinds: [ENDPOINTSLICES],
  comparison(object, { endpoints, pods, blindSpot }) {
    if (blindSpot || !usesSelector(object)) return []
    const ready = endpoints.filter((endpoint) => endpoint.ready).length
    return [
      equalityRow('Endpoints', pods.length, endpoints.length),
      equalityRow('Ready endpoints', pods.length, ready),
    ]
  },
  details: ({ spec }) => ({
    title: 'Overview',
    facts: [
      { label: 'Type', text: spec?.type ?? 'ClusterIP' },
      { label: 'Cluster IP', text: spec?.clusterIPs?.join(', ') || 'none' },
      ...(spec?.ports ?? []).map((port) => ({
        label: `Port ${port.name ?? port.port}`,
        text: portText(port),
      })),
      { label: 'Session affinity', text: spec?.sessionAffinity ?? 'None' },
    ],
  }),
  selects: (object) => (pod) => serviceSelects(object, pod.metadata),
} satisfies Kind<Service>

function portText({ port, targetPort = port, protocol = 'TCP', nodePort }: ServicePort): string {
  return `${port} → ${targetPort} ${protocol}${nodePort ? `, node port ${nodePort}` : ''}`
}

function statusOf(object: Service, { endpoints, pods, blindSpot }: RelatedObjects): Status {
  if (object.spec?.type === 'ExternalName') {
    const sentence = `A DNS alias for ${object.spec.externalName}, outside the cluster.`
    return { tone: 'blue', word: 'ExternalName', sentence }
  }
  const ready = endpoints.filter((endpoint) => endpoint.ready).length
  const text = endpointsText(endpoints)
  if (ready > 0) {
    const where = ready === 1 ? 'its ready endpoint' : `one of ${ready} ready endpoints`
    const sentence = `Requests go to ${where}.`
    return { tone: 'green', word: text, sentence }
  }
  if (blindSpot) return { tone: 'grey', word: 'Endpoints unknown', sentence: blindSpot }
  const reason = !usesSelector(object)
    ? 'It has no selector, so you have to create its EndpointSlices.'
    : pods.length === 0
      ? 'No pod matches its selector.'
      : `${formatCount(pods.length, 'pod')} matched by its selector, none ready.`
  return { tone: 'amber', word: 'No endpoints', sentence: `Requests fail. ${reason}` }
}
