// Changes the fields that a transformer's `fieldSpecs` name, like kustomize's `fsslice.Filter`.
import type { KubeObject } from '../../../api/object'
import { CliFailure } from '../../cobra/failure'
import type { FieldSpec } from './kustomization'
import type { KustomizeResource } from './resource'

type Fields = { readonly [name: string]: unknown }
/** Returns a field's new value. `old` is undefined if the field is being created. */
type Setter = (old: unknown) => unknown

/** Formats a kind as kustomize's errors do, such as `Service.v1.[noGrp]`. */
export const kindText = ({ kind, version, group }: Omit<FieldSpec, 'path'>): string =>
  `${kind || '[noKind]'}.${version || '[noVer]'}.${group || '[noGrp]'}`

function kindOf({ apiVersion = '', kind }: KubeObject): Omit<FieldSpec, 'path'> {
  const [version, group = ''] = String(apiVersion).split('/').reverse()
  return { kind, version, group }
}

/** Formats an object's identity as kustomize's errors do. */
export const idText = (object: KubeObject): string =>
  `${kindText(kindOf(object))}/${object.metadata?.name}.${object.metadata?.namespace ?? '[noNs]'}`

export function appliesTo(spec: FieldSpec, object: KubeObject): boolean {
  const actual = kindOf(object)
  return (['kind', 'version', 'group'] as const).every((at) => !spec[at] || spec[at] === actual[at])
}

export function withFields(
  resource: KustomizeResource,
  specs: readonly FieldSpec[],
  set: Setter,
): KustomizeResource {
  let { object } = resource
  for (const { path, create } of specs.filter((spec) => appliesTo(spec, resource.object))) {
    const visit = (node: unknown, segments: readonly string[]): unknown => {
      const [segment, ...rest] = segments
      if (segment === undefined) return set(node ?? undefined)
      if (Array.isArray(node)) return node.map((item) => visit(item, segments))
      if (typeof node !== 'object') {
        const where = `considering field '${path}' of object ${idText(object)}`
        throw new CliFailure(`${where}: expected sequence or mapping node`)
      }
      const name = segment.replace(/\[\]$/, '').replaceAll('\\/', '/')
      const old = Object.hasOwn(node ?? {}, name) ? (node as Fields)[name] : undefined
      // A list, which `[]` marks, is never created.
      if ((old ?? null) === null && (!create || segment.endsWith('[]'))) return node
      return { ...node, [name]: visit(old ?? null, rest) }
    }
    object = visit(object, path.match(/(?:\\\/|[^/])+/g) ?? ['']) as KubeObject
  }
  return { ...resource, object }
}
