import { pathOfSubject } from '../../session/objects/object-path'
import type { Subject } from '../../session/subject'
import type { GraphEdge, GraphNode } from './graph'

interface RelationEnds {
  /** Undefined for the visitors. */
  readonly source: GraphNode | undefined
  readonly target: GraphNode
  /** Undefined if `source` is the visitors or the target's owner. */
  readonly edge?: GraphEdge | undefined
}

const wire = (key: string): Subject => ({ kind: 'wire', key })

const CALL_PREFIX = 'call:'

export const callSubject = ({ id }: GraphEdge): Subject => wire(`${CALL_PREFIX}${id}`)

/** Returns the ID of the edge that a wire's key stands for. Undefined unless the wire is a call. */
export const callEdgeId = (key: string): string | undefined =>
  key.startsWith(CALL_PREFIX) ? key.slice(CALL_PREFIX.length) : undefined

/** Returns what the inspector shows for a relation's wire, or for its row in the tables. */
export function relationSubject({ source, target, edge }: RelationEnds): Subject {
  if (edge?.relation === 'calls') return callSubject(edge)
  if (edge?.problem) return edge.problem.subject
  if (target.presence !== 'live' || edge?.isDraft) return target.subject
  const { kind, key } = target.subject
  if (!source) return wire(`${kind === 'service' ? 'exposed' : 'gate'}:client>${key}`)
  if (!edge) return wire(`owner:${pathOfSubject(source.subject)}>${pathOfSubject(target.subject)}`)
  if (source.kind === 'Ingress' && kind === 'service') {
    return wire(`gate:${source.subject.key}>${key}`)
  }
  return source.role === 'workload' ? target.subject : source.subject
}
