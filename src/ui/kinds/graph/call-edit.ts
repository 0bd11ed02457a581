// Turns an edit on the picture into the value of the workload's annotation.
import type { KubeObject } from '#engine/api/object'
import { templateOf } from '#engine/explain/references/pod-template'
import {
  type CallEntry,
  callsAnnotation,
  formatCalls,
  parseCalls,
} from '#engine/lab/calls/annotation'
import { groupBy } from '#engine/std/group-by'
import { withField } from '#engine/std/plain-object'
import type { CallEdit } from '../../session/owners/features'
import { annotationPath, type FoundCall, searchCalls } from './calls'
import type { AppGraph, GraphNode } from './graph'
import { nodeId } from './node-id'
import type { GraphIndex } from './object-index'

/** Returns the annotation with all of a workload's calls after an edit, or why there is none. */
export function annotationAfter(
  workload: KubeObject,
  { to, change }: CallEdit,
  index: GraphIndex,
): { readonly value: string } | { readonly error: string } {
  const { name, namespace } = workload.metadata
  const [error] = annotationErrors(workload)
  if (error) return { error: `Fix the annotation of ${name} first. ${error}` }
  const asAnnotated = (entries: readonly CallEntry[]) => {
    const annotated = withField(workload, annotationPath(workload), formatCalls(entries))
    return searchCalls(annotated as KubeObject, index).calls
  }
  // An unknown host would fail once it is annotated, and a Secret's host isn't known here.
  const isKept = ({ call }: FoundCall) =>
    call.target.type !== 'not simulated' ||
    (asAnnotated([call])[0]?.call.target.type === 'not simulated' &&
      !('from' in call.source && call.source.from?.kind === 'Secret'))
  const found = searchCalls(workload, index).calls.filter(isKept)
  const entries = new Map<string, readonly CallEntry[]>()
  for (const [id, group] of groupBy(found, ({ target }) => nodeId(target))) {
    entries.set(
      id,
      group.map(({ call }) => call),
    )
  }
  const current = entries.get(to.id) ?? []
  const host = to.namespace === namespace ? to.name : `${to.name}.${to.namespace}`
  const isOptional = change === 'optional'
  if (change === 'remove') entries.delete(to.id)
  else if (change === 'add') entries.set(to.id, [{ host, port: undefined, isOptional }])
  else
    entries.set(
      to.id,
      current.map((entry) => ({ ...entry, isOptional })),
    )
  // The finder fills in the ports, and each of the containers repeats the annotation's calls.
  const calls = asAnnotated([...entries.values()].flat())
  if (change !== 'remove' && !calls.some(({ target }) => nodeId(target) === to.id)) {
    return { error: `Kubarium can't simulate a call from ${name} to ${to.name}.` }
  }
  return { value: [...new Set(calls.map(({ call }) => formatCalls([call])))].join(', ') }
}

/** Returns a sentence for each entry of a workload's annotation that isn't a call. */
export function annotationErrors(workload: KubeObject): readonly string[] {
  return parseCalls(templateOf(workload)?.metadata?.annotations?.[callsAnnotation] ?? '').errors
}

/** Returns the Services that have a selector, and that a workload doesn't belong to or call yet. */
export function callableServices({ nodes, edges }: AppGraph, from: string): readonly GraphNode[] {
  const ids = new Set(edges.flatMap((edge) => (edge.relation === 'selects' ? edge.from : [])))
  for (const edge of edges) {
    if (edge.to === from) ids.delete(edge.from)
    const isCalled = edge.from === from && edge.call && edge.afterApply !== 'removed'
    if (isCalled && !edge.problem) ids.delete(edge.to)
  }
  return nodes.filter(({ id }) => ids.has(id))
}
