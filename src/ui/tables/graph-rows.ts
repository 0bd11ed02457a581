// The rows of the tables of relations and requests: the text of the stage's wires.
import { distinctName } from '#engine/lab/explanations/distinct-names'
import type { RequestCount, RequestRoute } from '#engine/lab/traffic/requests'
import { groupBy } from '#engine/std/group-by'
import { objectMatcher } from '../kinds/cluster/matcher'
import { type GraphEdge, type GraphNode, problemText } from '../kinds/graph/graph'
import { relationSubject } from '../kinds/graph/relation-subject'
import { graphOf } from '../kinds/graph/source'
import type { Mark } from '../marks/mark'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import { hidesExplanations, spoilersOf } from '../session/teaching/spoilers'
import type { Row, TableOptions } from './rows'

const FOUND: Mark = { sign: 'check', tone: 'green', word: 'found' }

/** Returns a row for each edge and each owned node, if either end matches the filter. */
export function relationRows(session: Session, { filter }: TableOptions): readonly Row[] {
  const { graph, objectOf } = graphOf(session)
  const { nodes, edges } = graph.get()
  const byId = new Map(nodes.map((node) => [node.id, node]))
  const matcher = objectMatcher(filter)
  const matches = ({ id, kind, namespace, name }: GraphNode) =>
    matcher(objectOf(id).get() ?? { metadata: { namespace, name } }, kind)
  const rowOf = (from: GraphNode, to: GraphNode, edge?: GraphEdge): Row[] => {
    if (!matches(from) && !matches(to)) return []
    const { id = `owns ${to.id}`, relation = 'owns', label, problem } = edge ?? {}
    const line = problem?.line ? `Line ${problem.line}: ` : ''
    const cells = [
      { text: titleOf(from) },
      { text: relation },
      { text: titleOf(to) },
      { mark: edge ? edgeMark(edge, to) : FOUND },
      { text: problem ? `${line}${problemText(problem)}` : label || '–' },
    ]
    return [{ id, subject: relationSubject({ source: from, target: to, edge }), cells }]
  }
  return [
    ...edges.flatMap((edge) => rowOf(byId.get(edge.from)!, byId.get(edge.to)!, edge)),
    ...nodes.flatMap((node) => (node.owner ? rowOf(byId.get(node.owner)!, node) : [])),
  ]
}

function titleOf({ kind, namespace, name }: GraphNode): string {
  return `${kind || 'pods with'} ${distinctName({ name, namespace })}`
}

function edgeMark(
  { problem, isDraft, afterApply }: GraphEdge,
  { presence, note = '' }: GraphNode,
): Mark {
  if (problem)
    return { sign: 'torn', tone: 'red', word: isDraft ? 'broken, not applied' : 'broken' }
  if (isDraft || presence === 'draft') return { sign: 'arc', tone: 'grey', word: 'not applied' }
  if (afterApply) return { sign: 'arc', tone: 'grey', word: `${afterApply} after Apply` }
  return presence === 'live' || presence === 'external'
    ? FOUND
    : { sign: 'question', tone: 'grey', word: note }
}

/** Returns a row for each caller, destination and outcome of the last minute. */
export function requestRows({ page, lab }: Session): readonly Row[] {
  const groups = groupBy(lab.get()?.requests ?? [], (count) =>
    JSON.stringify(requestTexts(page, count)),
  )
  return [...groups].map(([id, counts]) => {
    const { route, outcome } = counts[0]!
    const [word, ...ends] = requestTexts(page, counts[0]!)
    const mark: Mark = outcome === 'ok' ? { ...FOUND, word } : { sign: 'cross', tone: 'red', word }
    const rate = counts.reduce((sum, { perSecond }) => sum + perSecond, 0)
    const total = counts.reduce((sum, count) => sum + count.total, 0)
    const numbers = [
      { text: rate.toFixed(1), sort: rate },
      { text: String(total), sort: total },
    ]
    return {
      id,
      subject: routeSubject(route),
      cells: [...ends.map((text) => ({ text })), { mark }, ...numbers],
    }
  })
}

/** Returns the wire from a route's Service to its pod, or else the Service. Undefined without one. */
function routeSubject({ service, pod }: RequestRoute): Row['subject'] {
  if (!service) return undefined
  return pod
    ? { kind: 'wire', key: `endpoint:${service}>${pod}` }
    : { kind: 'service', key: service }
}

function requestTexts(page: Page, { route, outcome, policies = [] }: RequestCount) {
  const { caller, gate, service, pod = '–' } = route
  const cause = policies.length > 0 ? `${outcome} by ${policies.join(', ')}` : outcome
  const word = outcome !== 'ok' && hidesExplanations(spoilersOf(page)) ? 'failed' : cause
  const through = [gate, service && `Service ${service}`].filter(Boolean).join(', ')
  return [word, caller.replace(/^pod\//, ''), through || '–', pod] as const
}
