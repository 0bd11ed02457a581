// Compares a pod's variables and files with its ConfigMaps and Secrets, and predicts when outdated values are updated.
import type { ConfigMap, Pod, Secret } from '../../api/generated/core-v1'
import { containersOf } from '../../api/workloads/pod-containers'
import type {
  ConfigurationInspection,
  ContainerConfiguration,
} from '../../lab/inspections/configuration'
import { decodeBase64 } from '../../std/base64'
import { type Bytes, bytesOf, textOf } from '../../std/bytes'
import { groupBy } from '../../std/group-by'
import { type ConfigOrigin, type Use, usesOf, type ValueOrigin } from './config-uses'

/** `unknown` if the page may not read the object's values. */
export type Stored = ConfigMap | Secret | 'missing' | 'unknown'
export type Lookup = (source: ConfigOrigin) => Stored

export type Outlook =
  | 'current'
  /** The value doesn't come from a ConfigMap or a Secret. It is a literal, for example, or from the downward API. */
  | 'fixed'
  | 'unknown'
  | 'noPod'
  | 'unmounted'
  | 'overridden'
  | 'notStarted'
  | 'ended'
  // The remaining cases are for an outdated value. Each names what will update the value, or what prevents that.
  | 'refresh'
  | 'restart'
  | 'restartFails'
  | 'replacement'
  | 'frozen'
  | 'blocked'
  | 'noKubelet'
  | 'unseen'

export interface Holding {
  readonly use: Use
  readonly outlook: Outlook
  /** Undefined if the container has no such variable or file, or if that is unknown. */
  readonly value?: Bytes
  /** Whether the container has a directory instead of the file, as after mounting a `subPath` that doesn't exist. */
  readonly isDirectory?: boolean
  readonly isStale?: boolean
  /** Whether the value may come from a Secret. */
  readonly isSecret?: boolean
  readonly refreshAt?: number
}

const own = <T>(values: { readonly [key: string]: T }, key: string): T | undefined =>
  Object.hasOwn(values, key) ? values[key] : undefined

/** Returns the data of a ConfigMap or Secret that a variable or a file can read. A variable can't read `binaryData`. */
function readableIn(object: Stored | undefined, way: Use['way'] | undefined) {
  const { data = {}, binaryData = {} } = typeof object === 'object' ? (object as ConfigMap) : {}
  return { data, binaryData: way === 'variable' ? {} : binaryData }
}

export function keysIn(object: Stored | undefined, way?: Use['way']): readonly string[] {
  return Object.values(readableIn(object, way)).flatMap((values) => Object.keys(values))
}

/** Undefined if the key doesn't exist, or the origin is no key. */
export function valueAt(origin: ValueOrigin, lookup: Lookup, way?: Use['way']): Bytes | undefined {
  if (origin.type !== 'key' || origin.key === undefined) return undefined
  const { data, binaryData } = readableIn(lookup(origin.source), way)
  const binary = own(binaryData, origin.key)
  if (binary !== undefined) return decodeBase64(binary)
  const text = own(data, origin.key)
  if (text === undefined) return undefined
  const value = origin.source.kind === 'Secret' ? decodeBase64(text) : bytesOf(text)
  return way === 'variable' ? bytesOf(textOf(value)) : value
}

function isRequiredAndMissing(origin: ValueOrigin, lookup: Lookup, way: Use['way']): boolean {
  if (origin.type !== 'key' || origin.isOptional) return false
  if (lookup(origin.source) === 'missing') return true
  return origin.isNamed === true && valueAt(origin, lookup, way) === undefined
}

/** Reads a variable or a file, as `kubectl exec` would. */
function read(use: Use, held: ContainerConfiguration): Pick<Holding, 'value' | 'isDirectory'> {
  if (use.way === 'variable') {
    const text = own(held.env, use.name)
    return text === undefined ? {} : { value: bytesOf(text) }
  }
  const { files = {}, directories = [] } =
    held.mounts.find(({ path }) => path === use.mountPath) ?? {}
  if (directories.some((path) => `${path}/`.startsWith(`${use.name}/`)))
    return { isDirectory: true }
  const value = own(files, use.name)
  return value === undefined ? { isDirectory: use.place === use.mountPath } : { value }
}

interface Scope {
  readonly pod: Pod
  readonly lookup: Lookup
  readonly inspection: ConfigurationInspection | undefined
}

function copyOf({ inspection }: Scope, source: ConfigOrigin) {
  return inspection?.kubelet?.copies.find(
    ({ kind, object }) => kind === source.kind && object.metadata.name === source.name,
  )
}

const containerOf = ({ spec }: Pod, use: Use) =>
  containersOf(spec).find(({ name }) => name === use.container)

/** Whether the kubelet would start the container again in this pod. */
function canRestart(pod: Pod, use: Use): boolean {
  const { restartPolicy = pod.spec.restartPolicy, restartPolicyRules } = containerOf(pod, use) ?? {}
  return restartPolicy !== 'Never' || restartPolicyRules !== undefined
}

/** Returns what will update a container's outdated variable or file, such as a restart, or what prevents the update. */
function forecast(use: Use, isDirectory: boolean, scope: Scope): Outlook {
  const { origin, way, together } = use
  const { lookup, inspection, pod } = scope
  const onNode: Lookup = (source) => copyOf(scope, source)?.object ?? 'missing'
  const eventually: Lookup = (source) =>
    copyOf(scope, source)?.isFrozen ? onNode(source) : lookup(source)
  const wanted = valueAt(origin, lookup, way)
  if (!inspection?.kubelet) return 'noKubelet'
  if (valueAt(origin, eventually, way) !== wanted) return 'frozen'
  if (isDirectory || (way !== 'folder' && !canRestart(pod, use))) return 'replacement'
  if (together.some((one) => isRequiredAndMissing(one, eventually, way)))
    return way === 'variable' ? 'restartFails' : 'blocked'
  if (way !== 'folder') return 'restart'
  const isOnNode =
    valueAt(origin, onNode, way) === wanted &&
    !together.some((one) => isRequiredAndMissing(one, onNode, way))
  return isOnNode && inspection.kubelet.refreshAt !== undefined ? 'refresh' : 'unseen'
}

/** Whether a variable or file is hidden by a later one of the same name, or by another mount on top of it. */
function isOverridden(use: Use, later: readonly Use[], { pod, lookup }: Scope): boolean {
  const isSet = ({ origin, way }: Use) =>
    origin.type === 'field' || valueAt(origin, lookup, way) !== undefined
  const isSame = (other: Use) =>
    other.container === use.container &&
    other.mountPath === use.mountPath &&
    other.name === use.name
  if (later.some((other) => isSame(other) && isSet(other))) return true
  return (containerOf(pod, use)?.volumeMounts ?? []).some(({ mountPath }) => {
    const top = `${mountPath.replace(/\/+$/, '')}/`
    return top.length > `${use.mountPath}/`.length && `${use.place}/`.startsWith(top)
  })
}

function holdingOf(use: Use, scope: Scope): Omit<Holding, 'use'> {
  const { inspection, lookup } = scope
  const { origin, way } = use
  if (!inspection) return { outlook: 'unknown' }
  const held = inspection.containers.find(({ name }) => name === use.container)
  if (!held) return { outlook: 'notStarted' }
  const found = read(use, held)
  const isStale = origin.type !== 'field' && found.value !== valueAt(origin, lookup, way)
  if (!held.isRunning) return { ...found, isStale, outlook: 'ended' }
  if (!isStale) return { ...found, outlook: origin.type === 'field' ? 'fixed' : 'current' }
  const outlook = forecast(use, found.isDirectory === true, scope)
  const refreshAt = outlook === 'refresh' ? inspection.kubelet?.refreshAt : undefined
  return { ...found, isStale, outlook, refreshAt }
}

const isFromSecret = (origin: ValueOrigin) =>
  origin.type === 'key' && origin.source.kind === 'Secret'

/** Whether a value may come from a Secret, even through a removed key, a `$(NAME)`, or an entry of the same name. */
function maySpillSecret({ origin, together }: Use, sharing: readonly Use[]): boolean {
  const isIndirect = origin.type === 'field' ? origin.text.includes('$(') : origin.type !== 'key'
  if (isIndirect && together.some(isFromSecret)) return true
  return sharing.some((other) => isFromSecret(other.origin))
}

/** Returns what a pod has for each variable and file of its spec. */
export function holdingsOf(
  pod: Pod,
  inspection: ConfigurationInspection | undefined,
  lookup: Lookup,
): readonly Holding[] {
  const scope = { pod, inspection, lookup }
  const keysOf = (source: ConfigOrigin, way: Use['way']) => {
    const objects = [lookup(source), copyOf(scope, source)?.object]
    return [...new Set(objects.flatMap((one) => keysIn(one, way)))]
  }
  const uses = usesOf(pod.spec, { keysOf, containers: inspection?.containers ?? [] })
  const byPlace = groupBy(uses, ({ place }) => place)
  return uses.map((use): Holding => {
    if (use.container === undefined) return { use, outlook: 'unmounted' }
    const sharing = byPlace.get(use.place)!
    const later = sharing.slice(sharing.indexOf(use) + 1)
    if (isOverridden(use, later, scope)) return { use, outlook: 'overridden' }
    return { use, ...holdingOf(use, scope), isSecret: maySpillSecret(use, sharing) }
  })
}
