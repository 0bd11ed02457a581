import type { ReplicaSet } from '#engine/api/generated/apps-v1'
import type { Pod } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import type { DrawnValues } from '#engine/lab/runs/run'

/** The five characters that the API server appends to a `generateName`. */
const randomSuffix = /-[bcdfghjklmnpqrstvwxz2456789]{5}$/
/** A `pod-template-hash`, or the scheduled minute that ends the name of a CronJob's Job. */
const hashSuffix = /-(?:[bcdf4-9]{6,10}|\d{8})$/
/**
 * Name suffixes that users choose, but that resemble a random `generateName` suffix because they
 * have no vowels.
 */
const commonSuffixes = /-(?:grpcs|httpd|https|mssql|pgsql|smtps)$/
/** An IPv4 address, a name or a number. */
const nameToken = /\d{1,3}(?:\.\d{1,3}){3}|[a-z0-9][a-z0-9-]*/g
const generatedKinds = new Set(['Pod', 'ReplicaSet', 'Job', 'ControllerRevision'])

export const tokensOf = (text: string): readonly string[] => text.match(nameToken) ?? []

/**
 * The pattern that a name shares with its regenerated forms: `web-#-*` for `web-6667559c97-rbs4f`.
 * Undefined for a name that doesn't look generated.
 */
export function familyOf(name: string): string | undefined {
  const hasSuffix = randomSuffix.test(name) && !commonSuffixes.test(name)
  const family = (hasSuffix ? name.slice(0, -6) : name).replace(hashSuffix, '-#')
  if (hasSuffix) return `${family}-*`
  return family === name ? undefined : family
}

/**
 * The context in which a stored run uses a generated object name. It decides which of several live
 * objects the name is mapped to.
 */
export interface NameUsage {
  /** The text of the stored input that contains the generated name. */
  readonly text: string
  /**
   * Whether a later input of the stored run mentions a machine, and so might power it off or remove
   * it.
   */
  isMentionedLater(machine: string): boolean
}

/**
 * Maps the generated object names in a stored run, such as `web-6667559c97-rbs4f`, to the names of
 * the equivalent objects in its replay.
 */
export class Counterparts {
  readonly #objects: () => readonly KubeObject[]
  /** Maps each stored name to its name in the replay. A name that exists in both maps to itself. */
  readonly #names = new Map<string, string>()
  readonly #taken = new Set<string>()

  /**
   * `chosen` lists the object names that the user chose. They stay the same in the replay, even if
   * they look generated.
   */
  constructor(objects: () => readonly KubeObject[], chosen: readonly string[]) {
    this.#objects = objects
    for (const name of chosen) this.set(name, name)
  }

  /**
   * The object names that differ between the stored run and its replay, from old name to new name.
   */
  get renamed(): { readonly [name: string]: string } {
    return Object.fromEntries([...this.#names].filter(([old, name]) => old !== name))
  }

  set(old: string, name: string): void {
    this.#names.set(old, name)
    this.#taken.add(name)
  }

  /** Maps each new value in `stored` to the free value in `live` whose traits match best. */
  match(stored: DrawnValues, live: DrawnValues): void {
    for (const [old, [required, ...preferred]] of Object.entries(stored)) {
      if (this.#names.has(old)) continue
      const wanted = preferred.map((trait) => this.rename(trait))
      const candidates = Object.entries(live).filter(
        ([value, [first]]) => first === required && !this.#taken.has(value),
      )
      const found = bestOf(candidates, ([, traits]) => wanted.map((one) => traits.includes(one)))
      if (found) this.#adopt(old, found[0])
    }
  }

  /** Guesses the live object for each generated name in a stored input that isn't mapped yet. */
  learn(usage: NameUsage): void {
    const tokens = new Set(tokensOf(usage.text))
    const unknown = [...tokens].filter((token) => !this.#names.has(token) && familyOf(token))
    if (unknown.length === 0) return
    const objects = this.#objects()
    const existing = new Set(objects.map(({ metadata }) => metadata.name))
    for (const name of unknown) if (existing.has(name)) this.set(name, name)
    const hasSlices = /endpointslice/i.test(usage.text)
    const generated = objects.filter(({ kind = '' }) => {
      return generatedKinds.has(kind) || (hasSlices && kind === 'EndpointSlice')
    })
    for (const name of unknown) {
      if (this.#names.has(name)) continue
      const found = likeliest(this.#candidates(name, generated, existing), tokens, usage)
      if (found) this.#adopt(name, found.metadata.name)
    }
  }

  /** Replaces the stored run's object names in a string with their names in the replay. */
  rename(text: string): string {
    return text.replace(nameToken, (token) => this.#names.get(token) ?? token)
  }

  #candidates(name: string, objects: readonly KubeObject[], existing: ReadonlySet<string>) {
    const family = familyOf(name)
    const owner = this.rename(ownerOf(name))
    // If a pod's ReplicaSet exists in the replay, only pods of that ReplicaSet are candidates.
    const prefix = owner !== name && existing.has(owner) ? `${owner}-` : ''
    return objects.filter(({ metadata: { name: other } }) => {
      return other.startsWith(prefix) && !this.#taken.has(other) && familyOf(other) === family
    })
  }

  /**
   * Records that the object named `old` in the stored run is named `name` in the replay. For a pod,
   * also maps its ReplicaSet's name and its `pod-template-hash`.
   */
  #adopt(old: string, name: string): void {
    this.set(old, name)
    const [oldOwner, owner] = [ownerOf(old), ownerOf(name)]
    const [oldHash, hash] = [oldOwner, owner].map((item) => hashSuffix.exec(item)?.[0].slice(1))
    if (oldHash === undefined || hash === undefined) return
    this.set(oldOwner, owner)
    this.set(oldHash, hash)
  }
}

const ownerOf = (name: string) => name.replace(randomSuffix, '')

/**
 * Returns the live object that best matches a generated name in a stored input. `tokens` holds the
 * words of that input.
 */
function likeliest(
  candidates: readonly KubeObject[],
  tokens: ReadonlySet<string>,
  usage: NameUsage,
): KubeObject | undefined {
  const isForced = /--force|gracePeriodSeconds\W+0/.test(usage.text)
  return bestOf(candidates, (object) => {
    const { namespace = '', deletionTimestamp } = object.metadata
    const pod = object.kind === 'Pod' ? (object as Pod) : undefined
    const node = pod?.spec.nodeName
    // The criteria for choosing among candidate objects, most important first. The last one avoids
    // a pod whose machine may later go down, which would lose the user's changes in that pod.
    return [
      tokens.has(namespace),
      namespace === 'default',
      (deletionTimestamp !== undefined) === isForced,
      pod ? pod.status.phase === 'Running' : (object as Partial<ReplicaSet>).spec?.replicas !== 0,
      node === undefined || !usage.isMentionedLater(node),
    ]
  })
}

/** Returns the first candidate that meets the most important criteria, which come first. */
function bestOf<T>(
  candidates: readonly T[],
  criteriaOf: (candidate: T) => readonly boolean[],
): T | undefined {
  let best: T | undefined
  let bestScore = ''
  for (const candidate of candidates) {
    const score = criteriaOf(candidate).map(Number).join('')
    if (best === undefined || score > bestScore) [best, bestScore] = [candidate, score]
  }
  return best
}
