// Derives a controller's RBAC rules from its code, as controller-gen does from markers.
import type { AnyNode } from 'acorn'
import { parse } from 'acorn-loose'
import { findResource, type ResourceVersionInfo } from '#engine/client/discovery'
import { CACHE_VERBS, K8S_METHODS } from './methods'
import { propertyValues, textOf, ValueFlow } from './value-flow'

/** A place where a script watches, reads or writes a resource. */
interface ResourceUse {
  /** As for kubectl: `deploy`, `Website.example.com`. Empty if the script computes it. */
  readonly name: string
  readonly subresource?: string | undefined
  readonly verbs: readonly string[]
  readonly line: number
  readonly isWatched?: true
}

export interface Permission {
  readonly group: string
  /** With its subresource: `pods/binding`. */
  readonly resource: string
  readonly verb: string
  /** The line that needs it. Undefined if the script itself doesn't. */
  readonly line?: number
}

export const isSamePermission = (a: Permission, b: Permission): boolean =>
  a.group === b.group && a.resource === b.resource && a.verb === b.verb

/** Tolerates syntax errors, which the container reports. Misses names that are computed. */
export function resourceUses(script: string): readonly ResourceUse[] {
  const options = { ecmaVersion: 'latest', sourceType: 'module', locations: true } as const
  const flow = new ValueFlow(parse(script, options))
  const watches = flow.trace(flow.valuesOf('watches'))
  const watched = ['for', 'owns']
    .flatMap((key) => propertyValues(watches, key))
    .flatMap((node) => {
      const use = { verbs: CACHE_VERBS, line: node.loc!.start.line, isWatched: true } as const
      return stringsOf(flow.trace([node])).map((name) => ({ ...use, name }))
    })
  const called = flow.calls.flatMap((call) => {
    const method = K8S_METHODS.get(flow.clientMethod(call) ?? '')
    if (!method) return []
    const { resource, subresource, verbs } = method
    const names = resource ? [resource] : resourceNames(flow, call)
    return names.map((name) => ({ name, subresource, verbs, line: call.loc!.start.line }))
  })
  return [...watched, ...called]
}

const stringsOf = (nodes: readonly AnyNode[]): readonly string[] =>
  nodes.flatMap((node) => (node.type !== 'Identifier' && textOf(node)) || [])

function resourceNames(flow: ValueFlow, call: AnyNode): readonly string[] {
  const sources = flow.trace([call])
  const kinds = sources.flatMap((node) => {
    const field = (key: string) => stringsOf(flow.trace(propertyValues([node], key)))
    const groups = field('apiVersion').map((apiVersion) => apiVersion.split('/').at(-2))
    const suffix = groups.length === 1 && groups[0] ? `.${groups[0]}` : ''
    return field('kind').map((kind) => kind + suffix)
  })
  const names = [...stringsOf(sources), ...kinds]
  return names.length > 0 ? names : ['']
}

/** Returns what a script needs on the resources that the API server has. */
export function permissionsOf(
  script: string,
  served: readonly ResourceVersionInfo[],
): readonly Permission[] {
  return resourceUses(script).flatMap(({ name, subresource, verbs, line }) => {
    const found = name && findResource(served, name)
    if (!found) return []
    const resource = subresource ? `${found.resource}/${subresource}` : found.resource
    return verbs.map((verb) => ({ group: found.group, resource, verb, line }))
  })
}

/** The line of the only call that needs `verb` on a computed resource. Undefined if that is ambiguous. */
export function lineOfComputedUse(script: string, verb: string): number | undefined {
  const uses = resourceUses(script).filter(({ name, verbs }) => !name && verbs.includes(verb))
  return uses.length === 1 ? uses[0]!.line : undefined
}
