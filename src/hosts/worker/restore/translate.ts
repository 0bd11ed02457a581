import type { Pod, Service } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { isPlainObject } from '#engine/std/plain-object'
import { parseYamlDocuments } from '#engine/std/yaml-text'
import type { Counterparts, NameUsage } from './counterparts'
import { findObject } from './find-object'
import { withIngressAddress } from './ingress-address'

/**
 * Matches `resourceVersion` and `nodeName` fields in a manifest. Their values are too short to
 * search and replace safely without the field name.
 */
const assignedField = /\b(resourceVersion|nodeName)("?: ?"?)([\w.-]+)/g
const address = /[0-9a-f.:]{7,}/g

/**
 * Rewrites the values that the original cluster assigned and the user's inputs repeat: generated
 * names, and in exported manifests also uids, resourceVersions, node names and cluster IPs.
 */
export class InputTranslator {
  readonly #objects: () => readonly KubeObject[]
  readonly #names: Counterparts
  readonly #spec: ClusterSpec
  readonly #addresses = new Map<string, string>()

  constructor(objects: () => readonly KubeObject[], names: Counterparts, spec: ClusterSpec) {
    this.#spec = spec
    this.#objects = objects
    this.#names = names
  }

  /**
   * Returns a copy of a stored input, or of other plain data, in which the original cluster's
   * generated names and assigned values are replaced with this cluster's.
   */
  translate<T>(value: T, isMentionedLater: NameUsage['isMentionedLater'] = () => false): T {
    this.#names.learn({ text: textIn(value), isMentionedLater })
    return mapStrings(value, (text) => this.#translateText(text)) as T
  }

  #translateText(text: string): string {
    const fields = /\b(uid|resourceVersion)"?:/.test(text) ? this.#learnExported(text) : undefined
    const renamed = withIngressAddress(this.#names.rename(text), this.#spec)
    const readdressed =
      this.#addresses.size === 0
        ? renamed
        : renamed.replace(address, (old) => this.#addresses.get(old) ?? old)
    if (!fields) return readdressed
    return readdressed.replace(assignedField, (whole, name, colon, old) => {
      const value = fields.get(`${name} ${old}`)
      return value === undefined ? whole : name + colon + value
    })
  }

  /**
   * Finds the live object for each exported manifest in `text`, and records how uids and cluster
   * IPs have changed. Returns the live resourceVersions and node names, keyed by field name and old
   * value.
   */
  #learnExported(text: string): ReadonlyMap<string, string> {
    const fields = new Map<string, string>()
    const parsed = parseYamlDocuments(this.#names.rename(text))
    const objects = this.#objects()
    for (const manifest of parsed.ok ? parsed.value.flatMap(manifestsOf) : []) {
      const { namespace, uid, resourceVersion, ownerReferences } = manifest.metadata
      for (const owner of listOf(ownerReferences)) {
        const found = findObject(objects, { ...owner, metadata: { name: owner.name, namespace } })
        this.#pairNames(owner.uid, found?.metadata.uid)
      }
      const live = findObject(objects, manifest)
      if (!live) continue
      fields.set(`resourceVersion ${resourceVersion}`, live.metadata.resourceVersion ?? '')
      if (uid === undefined) continue
      this.#pairNames(uid, live.metadata.uid)
      if (live.kind === 'Service') this.#pairAddresses(manifest as Service, live as Service)
      if (live.kind !== 'Pod') continue
      const [old, pod] = [manifest as Partial<Pod>, live as Pod]
      this.#pairNames(accountVolumeOf(old), accountVolumeOf(pod))
      if (pod.spec.nodeName) fields.set(`nodeName ${old.spec?.nodeName}`, pod.spec.nodeName)
    }
    return fields
  }

  #pairNames(old: unknown, name: string | undefined): void {
    // Map only long strings, such as uids and generated volume names. A short string could be a
    // word that the user chose.
    if (typeof old === 'string' && old.length > 20 && name) this.#names.set(old, name)
  }

  #pairAddresses(old: Partial<Service>, { spec }: Service): void {
    for (const [index, ip] of listOf(old.spec?.clusterIPs).entries()) {
      this.#addresses.set(ip, spec.clusterIPs?.[index] ?? ip)
    }
  }
}

/** Joins all strings in plain data. */
export function textIn(value: unknown): string {
  const strings: string[] = []
  mapStrings(value, (text) => String(strings.push(text)))
  return strings.join(' ')
}

function mapStrings(value: unknown, map: (text: string) => string): unknown {
  if (typeof value === 'string') return map(value)
  if (Array.isArray(value)) return value.map((item) => mapStrings(item, map))
  if (!isPlainObject(value)) return value
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, mapStrings(one, map)]))
}

/** The manifests in a YAML document: the document itself, or the items of a List. */
function manifestsOf(document: unknown): readonly KubeObject[] {
  if (!isPlainObject(document)) return []
  if (Array.isArray(document.items)) return document.items.flatMap(manifestsOf)
  return isPlainObject(document.metadata) ? [document as unknown as KubeObject] : []
}

/**
 * Reads a list field defensively, because a manifest from a user's file may have any value there.
 */
function listOf<T>(list: readonly T[] | undefined): readonly T[] {
  return Array.isArray(list) ? list.filter((item) => item !== null) : []
}

function accountVolumeOf({ spec }: Partial<Pod>): string | undefined {
  const names = listOf(spec?.volumes).map(({ name }) => String(name))
  return names.find((name) => name.startsWith('kube-api-access-'))
}
