// Replaces generated values in commands, such as pod names, with kubectl look-ups that work in any cluster.
import type { Service } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import type { PodSummary, RecordedState } from './recording'

const randomSuffix = /(-[bcdfghjklmnpqrstvwxz2456789]{6,10})?-[bcdfghjklmnpqrstvwxz2456789]{5}$/
const generatedLabel =
  /^topology\.|(template-hash|revision-hash|controller-uid|template-generation|-index)$/
/** A name, an IPv4 address or a number. */
const token = /[a-z0-9][a-z0-9.-]*[a-z0-9]/g

export const namespaceFlag = (namespace = 'default'): string =>
  namespace === 'default' ? '' : ` -n ${namespace}`

/** The arguments of `get` for an object. */
export const argsOf = ({ kind = '', metadata }: KubeObject): string =>
  `${kind.toLowerCase()}/${metadata.name}${namespaceFlag(metadata.namespace)}`

const lookUp = (args: string, path: string): string =>
  `$(kubectl get ${args} -o jsonpath='{${path}}')`

function selectorOf({ metadata: { labels = {}, namespace } }: PodSummary): string {
  const fixed = Object.entries(labels).filter(([key]) => !generatedLabel.test(key))
  const selector = fixed.map(([key, value]) => `${key}=${value}`).join()
  return `pods${selector && ` -l ${selector}`}${namespaceFlag(namespace)}`
}

function serviceValues({ metadata, spec, status }: Service): (readonly [string, string])[] {
  const field = (path: string) =>
    lookUp(`service ${metadata.name}${namespaceFlag(metadata.namespace)}`, path)
  const values = [
    [spec.clusterIP, field('.spec.clusterIP')],
    [status?.loadBalancer?.ingress?.[0]?.ip, field('.status.loadBalancer.ingress[0].ip')],
    [
      status?.loadBalancer?.ingress?.[0]?.hostname,
      field('.status.loadBalancer.ingress[0].hostname'),
    ],
    ...(spec.ports ?? []).map(
      ({ nodePort }, index) =>
        [nodePort && `:${nodePort}`, field(`.spec.ports[${index}].nodePort`)] as const,
    ),
  ] as const
  return values.flatMap(([value, expression]) => (value ? [[value, expression] as const] : []))
}

/** Rewrites the commands of the `Start` or of one step. Each pod gets a shell variable. */
export class GeneratedNames {
  /** The assignments for pods of the step's start. They must run before any of those is replaced. */
  readonly firstLines: string[] = []
  readonly #variables = new Map<string, string>()
  readonly #podsAtStart: readonly PodSummary[]
  readonly #pods: readonly PodSummary[]
  readonly #services: ReadonlyMap<string, string>

  constructor(snapshots: readonly RecordedState[], atStart: RecordedState | undefined) {
    const all = atStart ? [atStart, ...snapshots] : snapshots
    const services = all.flatMap(({ objects }) => objects).filter(({ kind }) => kind === 'Service')
    this.#podsAtStart = atStart?.pods ?? []
    this.#pods = all.flatMap(({ pods }) => pods)
    this.#services = new Map((services as Service[]).flatMap(serviceValues))
  }

  /** Returns the command, after the assignments that it needs. A here-document stays as it is. */
  rewrite(command: string): readonly string[] {
    const lines: string[] = []
    const [head = '', ...document] = command.split(/(?=<<)/)
    const text = head.replace(token, (word, offset: number) => {
      const before = head.slice(0, offset)
      const key = /[\w.]:$/.test(before) && /^\d+$/.test(word) ? `:${word}` : word
      const expression = this.#services.get(key) ?? this.#podVariable(word, lines)
      if (!expression) return word
      const isInSingleQuotes = before.replace(/\\.|"[^"]*"|'[^']*'/g, '').includes("'")
      return isInSingleQuotes ? `'"${expression}"'` : expression
    })
    return [...lines, text + document.join('')]
  }

  /** Undefined unless the word is the generated name or the address of a pod. */
  #podVariable(word: string, lines: string[]): string | undefined {
    const known = this.#variables.get(word)
    if (known) return known
    const isName = randomSuffix.test(word)
    const family = word.replace(randomSuffix, '')
    const isExact = ({ metadata, address }: PodSummary) =>
      isName ? metadata.name === word && metadata.generateName !== undefined : address === word
    // A pod that came and went between two marks is known only by its replicas.
    const isReplica = ({ metadata: { name, generateName } }: PodSummary) =>
      isName && generateName !== undefined && name.replace(randomSuffix, '') === family
    const pod = this.#pods.find(isExact) ?? this.#pods.find(isReplica)
    if (!pod) return undefined
    const name = `${isName ? 'POD' : 'ADDRESS'}${this.#variables.size === 0 ? '' : this.#variables.size + 1}`
    const field = isName ? 'metadata.name' : 'status.podIP'
    const selector = selectorOf(pod)
    if (this.#podsAtStart.some(isExact)) {
      const position = this.firstLines.filter(
        (line) => line.includes(`${selector} -o`) && line.includes(field),
      ).length
      this.firstLines.push(`${name}=${lookUp(selector, `.items[${position}].${field}`)}`)
    } else {
      const newest = lookUp(
        `${selector} --sort-by=.metadata.creationTimestamp`,
        `.items[-1].${field}`,
      )
      lines.push(`${name}=${newest}`)
    }
    this.#variables.set(word, `$${name}`)
    return `$${name}`
  }
}
