import type { Relation } from '#engine/explain/references/reference'
import { groupBy } from '#engine/std/group-by'
import type { AppGraph, GraphNode } from './graph'

const WIRES: readonly Relation[] = ['routes', 'selects', 'calls']
const BROKEN_STYLE = 'stroke:#c62828,color:#c62828'

/** Quotes lines of text. Whatever Mermaid could read as syntax, Markdown or HTML is escaped. */
function quote(...lines: readonly (string | false | undefined)[]): string {
  const encode = (text: string) =>
    text.replace(/[^\p{L}\p{N} .,/=()→–-]/gu, (sign) => `#${sign.codePointAt(0)};`)
  return `"${lines.flatMap((line) => (line ? encode(line) : [])).join('<br>')}"`
}

/** Returns the graph as a Mermaid flowchart, with a subgraph for each namespace if it has several. */
export function toMermaid({ nodes, edges }: Pick<AppGraph, 'nodes' | 'edges'>): string {
  const ids = new Map(nodes.map(({ id }, index) => [id, `n${index}`]))
  const declaration = ({ id, kind, name, role, presence, note }: GraphNode) => {
    const state = presence === 'draft' ? 'not applied' : presence !== 'live' && note
    const text = quote(`${kind} ${name}`.trim(), state)
    return `${ids.get(id)}${role === 'service' ? `([${text}])` : `[${text}]`}`
  }
  const namespaces = groupBy(nodes, ({ namespace }) => namespace)
  const hasSeveral = [...namespaces.keys()].filter(Boolean).length > 1
  const lines = [...namespaces].flatMap(([namespace, members], index) => {
    if (!hasSeveral || namespace === '') return members.map(declaration)
    const title = `subgraph s${index}[${quote(`namespace ${namespace}`)}]`
    return [title, ...members.map((node) => `  ${declaration(node)}`), 'end']
  })
  edges.forEach(({ from, to, relation, label, problem, isDraft }, index) => {
    const arrow = problem ? '-.-x' : WIRES.includes(relation) ? '-->' : '-.->'
    const name = relation === 'calls' ? `calls ${label}`.trim() : label || relation
    const text = quote(problem?.brief ?? name, isDraft && 'not applied')
    lines.push(`${ids.get(from)} ${arrow}|${text}| ${ids.get(to)}`)
    if (problem) lines.push(`linkStyle ${index} ${BROKEN_STYLE}`)
  })
  for (const { id, owner = '', presence } of nodes) {
    if (ids.has(owner)) lines.push(`${ids.get(owner)} -.->|"owns"| ${ids.get(id)}`)
    if (presence === 'missing') lines.push(`style ${ids.get(id)} ${BROKEN_STYLE}`)
  }
  return `${['flowchart LR', ...lines].join('\n  ')}\n`
}
