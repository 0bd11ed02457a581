// The additions that expose a Service by changing its `type` to NodePort or LoadBalancer.
import type { Service } from '#engine/api/generated/core-v1'
import type { AppIndex } from '../app-index'
import { type AdditionEntry, noted } from '../draft'
import { connectionsThrough, evaluate } from '../policies'

const types = [
  { id: 'node-port', noun: 'node port', term: 'NodePort', note: 'Opens a port on every node' },
  {
    id: 'load-balancer',
    noun: 'load balancer',
    term: 'LoadBalancer',
    note: 'Asks for an address outside the cluster',
  },
]

function refusalOf(appIndex: AppIndex, service: Service, wanted: string): string | undefined {
  const { type, clusterIP } = service.spec ?? {}
  if (type === wanted || type === 'LoadBalancer') return 'It has one already'
  if (type === 'ExternalName') return 'It is only another name'
  if (clusterIP === 'None') return 'A headless Service has no address'
  const verdicts = connectionsThrough(appIndex, service, { from: undefined }).map((visit) =>
    evaluate(appIndex, visit, 'ingress'),
  )
  const [policy] = verdicts.some(({ isAllowed }) => isAllowed) ? [] : (verdicts[0]?.policies ?? [])
  return policy && `The policy ${policy.metadata.name} keeps visitors out`
}

export const serviceTypes = (
  appIndex: AppIndex,
  service: Service,
  index: number,
): readonly AdditionEntry[] =>
  types.map(({ id, noun, term, note }) => ({
    id,
    label: `A ${noun}`,
    term,
    disabled: refusalOf(appIndex, service, term),
    draft: () => ({
      fields: [{ object: index, path: ['spec', 'type'], value: noted(note, term) }],
      summary: `a ${noun} to ${service.metadata.name}`,
    }),
  }))
