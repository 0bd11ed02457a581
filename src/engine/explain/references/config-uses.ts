// Lists the variables and files that a pod's spec asks for, each with the origin of its value.
import type {
  Container,
  EnvVar,
  PodSpec,
  Volume,
  VolumeMount,
  VolumeProjection,
} from '../../api/generated/core-v1'
import { containersOf } from '../../api/workloads/pod-containers'
import type { ContainerConfiguration } from '../../lab/inspections/configuration'
import { groupBy } from '../../std/group-by'
import { isConfigVolume } from './configuration'

export interface ConfigOrigin {
  readonly kind: 'ConfigMap' | 'Secret'
  readonly name: string
}

export interface KeyOrigin {
  readonly type: 'key'
  readonly source: ConfigOrigin
  /** Undefined if the pod uses all keys of the source, but the source is empty or its keys are unknown. */
  readonly key?: string
  /** Whether the spec names the key, so that it must exist unless it is optional. */
  readonly isNamed?: boolean
  readonly isOptional?: boolean
}

export type ValueOrigin =
  | KeyOrigin
  /** A literal `value`, the downward API or a token. */
  | { readonly type: 'field'; readonly field: string; readonly text: string }
  /** The container has a value whose key no longer exists, and which could have come from several sources. */
  | { readonly type: 'removed' }

interface Entry {
  /** The variable's name, or the file's path in its volume. */
  readonly name: string
  readonly origin: ValueOrigin
}

export interface Use extends Entry {
  /** With `item`, it identifies the manifest's entry that asks for the value, so that the page can highlight it. */
  readonly part: 'env' | 'envFrom' | 'volume'
  readonly item: string
  /** Undefined for a volume that no container mounts. */
  readonly container?: string
  readonly way: 'variable' | 'folder' | 'subPath'
  /** The variable's name, or the file's path in the container. */
  readonly place: string
  readonly mountPath?: string
  /** All origins that the kubelet reads along with this one. If a required one is missing, it delivers none of them. */
  readonly together: readonly ValueOrigin[]
}

export interface Known {
  keysOf(source: ConfigOrigin, way: Use['way']): readonly string[]
  readonly containers: readonly ContainerConfiguration[]
}

const withoutSlash = (path: string) => path.replace(/\/+$/, '')

function sourceOf(configMap?: { name?: string }, secret?: { name?: string }): ConfigOrigin {
  return { kind: configMap ? 'ConfigMap' : 'Secret', name: (configMap ?? secret)?.name ?? '' }
}

function variableOrigin({ value = '', valueFrom }: EnvVar): ValueOrigin {
  if (!valueFrom) return { type: 'field', field: 'value', text: value }
  const { configMapKeyRef, secretKeyRef, fieldRef, resourceFieldRef, fileKeyRef } = valueFrom
  const ref = configMapKeyRef ?? secretKeyRef
  if (ref) {
    const source = sourceOf(configMapKeyRef, secretKeyRef)
    return { type: 'key', source, key: ref.key, isNamed: true, isOptional: ref.optional }
  }
  if (fileKeyRef) return { type: 'field', field: 'fileKeyRef', text: fileKeyRef.key }
  if (fieldRef) return { type: 'field', field: 'fieldRef', text: fieldRef.fieldPath }
  return { type: 'field', field: 'resourceFieldRef', text: resourceFieldRef?.resource ?? '' }
}

/** A ConfigMap or Secret whose keys are all used, as with `envFrom`. Each name is `prefix` plus the key. */
interface Whole {
  readonly origin: KeyOrigin
  readonly prefix: string
}

/** Returns an entry for each key of the source, and for each name in `removed`, which only the container still has. */
function wholeEntries(whole: Whole, keys: readonly string[], removed: readonly string[]): Entry[] {
  const { origin, prefix } = whole
  const all = [...keys, ...removed.map((name) => name.slice(prefix.length))]
  if (all.length === 0) return [{ name: `${prefix}*`, origin }]
  return all.map((key) => ({ name: prefix + key, origin: { ...origin, key } }))
}

/**
 * Returns the entries of each source that is used with all of its keys. `extra` lists the variables or files that the
 * container has although the spec doesn't name them. They reveal keys that were removed from a source.
 */
function expand(
  wholes: readonly Whole[],
  keysOf: (source: ConfigOrigin) => readonly string[],
  extra: readonly string[],
): readonly (readonly Entry[])[] {
  const keys = wholes.map(({ origin }) => keysOf(origin.source))
  const current = new Set(wholes.flatMap(({ prefix }, at) => keys[at]!.map((key) => prefix + key)))
  const owners = (name: string) => wholes.filter(({ prefix }) => name.startsWith(prefix))
  return wholes.map((whole, at) => {
    const removed = extra.filter((name) => !current.has(name) && owners(name)[0] === whole)
    const isCertain = (name: string) => owners(name).length === 1
    const uncertain = removed.filter((name) => !isCertain(name))
    return [
      ...wholeEntries(whole, keys[at]!, removed.filter(isCertain)),
      ...uncertain.map((name): Entry => ({ name, origin: { type: 'removed' } })),
    ]
  })
}

/** Returns the entries' origins. A source that is used as a whole counts once, by its first key. */
function originsOf(entries: readonly Entry[]): readonly ValueOrigin[] {
  const origins = entries.map(({ origin }) => origin)
  const groups = groupBy(origins, (one) => (one.type === 'key' && !one.isNamed ? one.source : one))
  return [...groups.values()].map(([first]) => first!)
}

/** Whether the kubelet has added a variable for a Service, such as `WEB_PORT_80_TCP`. */
function isServiceVariable(name: string, env: ContainerConfiguration['env']): boolean {
  return [...name.matchAll(/_(SERVICE_HOST$|SERVICE_PORT|PORT$|PORT_\d)/g)].some(({ index }) =>
    Object.hasOwn(env, `${name.slice(0, index)}_SERVICE_HOST`),
  )
}

function variableUses({ name: container, env = [], envFrom = [] }: Container, known: Known): Use[] {
  const held = known.containers.find(({ name }) => name === container)?.env ?? {}
  const wholes = envFrom.map(({ configMapRef, secretRef, prefix = '' }): Whole => {
    const isOptional = (configMapRef ?? secretRef)?.optional
    return {
      origin: { type: 'key', source: sourceOf(configMapRef, secretRef), isOptional },
      prefix,
    }
  })
  const extra = Object.keys(held).filter(
    (name) => !isServiceVariable(name, held) && env.every((one) => one.name !== name),
  )
  const entries = [
    ...expand(wholes, (source) => known.keysOf(source, 'variable'), extra).flatMap((list, index) =>
      list.map((entry) => ({ ...entry, part: 'envFrom' as const, item: `${index}` })),
    ),
    ...env.map((one) => {
      return { name: one.name, origin: variableOrigin(one), part: 'env' as const, item: one.name }
    }),
  ]
  const together = originsOf(entries)
  return entries.map((one) => ({ ...one, container, way: 'variable', place: one.name, together }))
}

/** Returns the files that a projection names. Undefined if it has all keys of a source. */
function namedEntries(projection: VolumeProjection): readonly Entry[] | undefined {
  const { configMap, secret, downwardAPI, serviceAccountToken: token } = projection
  const ref = configMap ?? secret
  if (ref) {
    const origin = { source: sourceOf(configMap, secret), isNamed: true, isOptional: ref.optional }
    return ref.items?.map(({ key, path }) => {
      return { name: path, origin: { type: 'key', ...origin, key } }
    })
  }
  if (token)
    return [{ name: token.path, origin: { type: 'field', field: 'serviceAccountToken', text: '' } }]
  return (downwardAPI?.items ?? []).map(({ path, fieldRef, resourceFieldRef }) => {
    const origin = variableOrigin({ name: path, valueFrom: { fieldRef, resourceFieldRef } })
    return { name: path, origin }
  })
}

function volumeEntries(volume: Volume, known: Known, held: readonly string[]): readonly Entry[] {
  const { configMap, secret, projected } = volume
  const projections: readonly VolumeProjection[] = projected?.sources ?? [
    secret ? { secret: { ...secret, name: secret.secretName } } : { configMap },
  ]
  const named = projections.map(namedEntries)
  const wholes = projections
    .filter((_, at) => !named[at])
    .map(({ configMap, secret }): Whole => {
      const isOptional = (configMap ?? secret)?.optional
      return {
        origin: { type: 'key', source: sourceOf(configMap, secret), isOptional },
        prefix: '',
      }
    })
  const names = new Set(named.flat().map((entry) => entry?.name))
  const extra = held.filter((file) => !names.has(file))
  const expanded = [...expand(wholes, (source) => known.keysOf(source, 'folder'), extra)]
  return named.flatMap((entries) => entries ?? expanded.shift()!)
}

function mountUses(
  volume: Volume,
  { container, mount }: { readonly container?: string; readonly mount?: VolumeMount },
  known: Known,
): Use[] {
  const mountPath = withoutSlash(mount?.mountPath ?? '')
  const mounts = known.containers.find(({ name }) => name === container)?.mounts
  const held = mounts?.find(({ path }) => path === mountPath)
  const entries = volumeEntries(volume, known, Object.keys(held?.files ?? {}))
  const together = originsOf(entries)
  const common = { part: 'volume' as const, item: volume.name, container, mountPath, together }
  const subPath = held?.subPath ?? withoutSlash(mount?.subPath || mount?.subPathExpr || '')
  if (!subPath) {
    const placeOf = (name: string) => (mount ? `${mountPath}/${name}` : name)
    return entries.map((one) => ({ ...one, ...common, way: 'folder', place: placeOf(one.name) }))
  }
  const inside = entries.filter(({ name }) => `${name}/`.startsWith(`${subPath}/`))
  if (inside.length === 0) {
    const [first] = together
    const isKey = !volume.projected && first?.type === 'key' && !first.isNamed
    const origin: ValueOrigin =
      isKey && !subPath.includes('$(')
        ? { ...first, key: subPath }
        : { type: 'field', field: 'subPath', text: subPath }
    inside.push({ name: subPath, origin })
  }
  return inside.map((one) => {
    return { ...one, ...common, way: 'subPath', place: mountPath + one.name.slice(subPath.length) }
  })
}

/** Returns each variable and config file that a pod spec asks for. Of two with one name or path, the later one wins. */
export function usesOf(spec: PodSpec, known: Known): readonly Use[] {
  const containers = containersOf(spec)
  const files = (spec.volumes ?? []).filter(isConfigVolume).flatMap((volume) => {
    const mounts = containers.flatMap(({ name: container, volumeMounts = [] }) =>
      volumeMounts
        .filter(({ name }) => name === volume.name)
        .map((mount) => ({ container, mount })),
    )
    return (mounts.length > 0 ? mounts : [{}]).flatMap((one) => mountUses(volume, one, known))
  })
  return [...containers.flatMap((container) => variableUses(container, known)), ...files]
}
