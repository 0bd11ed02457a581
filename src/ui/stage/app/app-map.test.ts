import { expect, it } from 'vitest'
import type { Relation } from '#engine/explain/references/reference'
import type { RequestRoute } from '#engine/lab/traffic/requests'
import type { GraphEdge, GraphNode, NodeRole } from '../../kinds/graph/graph'
import { appMap } from './app-map'
import { groupsOf, unfoldedNodes } from './groups'
import { routeLinks } from './route-links'

function node(id: string, role: NodeRole, group?: string): GraphNode {
  const [kind = '', namespace = '', name = ''] = id.split(/[ /]/)
  return {
    id,
    kind,
    namespace,
    name,
    role,
    group,
    presence: 'live',
    subject: { kind: 'object', key: id },
  }
}

function edge(from: GraphNode, relation: Relation, to: GraphNode, label = ''): GraphEdge {
  return {
    id: `${from.name}>${to.name}`,
    from: from.id,
    to: to.id,
    relation,
    label,
    isDraft: false,
  }
}

const gateway = node('Gateway a/front', 'entry')
const route = node('HTTPRoute a/rule', 'route')
const [web, api] = [node('Service a/web', 'service'), node('Service a/api', 'service')]
const nginx = node('Deployment a/nginx', 'workload')
const { links } = appMap(
  {
    nodes: [gateway, route, web, api, nginx],
    edges: [
      edge(gateway, 'routes', route),
      edge(route, 'routes', web, 'example.com/'),
      edge(route, 'routes', api, 'example.com/api'),
      edge(web, 'selects', nginx),
      edge(nginx, 'calls', api),
    ],
  },
  { groups: [], pastCalls: [], visited: [gateway, web] },
)

it('labels routes by their paths if they share a host', () => {
  expect(links.flatMap(({ note }) => note ?? [])).toEqual(['/', '/api'])
})

it('gives a second host its own line', () => {
  const nodes = ['a.test', 'a.test, b.test'].map((note, index) => ({
    ...node(`Ingress a/${index}`, 'entry'),
    note,
  }))
  const { cards } = appMap({ nodes, edges: [] }, { groups: [], pastCalls: [], visited: undefined })
  expect(cards.map(({ hasThirdLine }) => hasThirdLine)).toEqual([false, true])
})

const toWeb = { service: 'a/web', pod: 'a/nginx-1' }

it.each<[string, RequestRoute, string[]]>([
  [
    'into a proxy',
    { caller: 'internet', gate: route.id, service: 'b/proxy' },
    [`visitors>${gateway.id}`, 'front>rule'],
  ],
  [
    'out of a proxy',
    { caller: 'pod/b/proxy', gate: route.id, ...toWeb },
    ['rule>web', 'web>nginx'],
  ],
  [
    'to a dead proxy',
    { caller: 'internet', service: 'ingress-nginx/controller' },
    [`visitors>${gateway.id}`],
  ],
  ['to a node port', { caller: 'internet', ...toWeb }, [`visitors>${web.id}`, 'web>nginx']],
  ['from a shell on a machine', { caller: 'worker-1', ...toWeb }, ['web>nginx']],
  ['to a Service without endpoints', { caller: 'pod/a/nginx-1', service: 'a/api' }, ['nginx>api']],
])('finds the wires of a leg %s', (_, leg, expected) => {
  expect(routeLinks(links, (key) => (key === toWeb.pod ? nginx.id : undefined))(leg)).toEqual(
    expected,
  )
})

it('folds more than 60 workloads by namespace and app, and unfolds an app with its relations', () => {
  const shop = [node('Job a/x', 'workload', 'shop'), node('Job a/y', 'workload', 'shop')]
  const others = Array.from({ length: 59 }, (_, i) => node(`Job b/${i}`, 'workload', `app-${i}`))
  const graph = {
    nodes: [web, api, ...shop, ...others],
    edges: [edge(web, 'selects', shop[0]!)],
  }
  const groups = groupsOf(graph)
  expect(groups.map(({ id }) => id)).toEqual(['group a/', 'group a/shop', 'group b/'])
  expect(unfoldedNodes(graph, [groups[1]!])).toEqual([web, ...shop])
  expect(groupsOf({ ...graph, nodes: graph.nodes.slice(0, -1) })).toEqual([])
})
