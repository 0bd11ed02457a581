// Finds the routes and LoadBalancer Services that nothing serves. The diagnosis calls them `ok`, with a remark.
import type { Pod, Service } from '#engine/api/generated/core-v1'
import { serviceSelects } from '#engine/api/networking/service-selector'
import { type KubeObject, keyOf } from '#engine/api/object'
import type { Diagnosis, Entry } from '#engine/lab/diagnosis/diagnosis'
import { namedText } from '#engine/lab/diagnosis/text'
import type { Micros } from '#engine/sim/time'
import { send } from '../../lessons/play/send'
import { callsIn } from '../format/needs'
import type { EarlierStep } from './evidence'
import type { UnservedObject } from './report'
import type { StudentBot } from './student'

type Step = Pick<EarlierStep, 'text' | 'finding'>

/** The step that made an object. `page` is an index, and `line` is 0 for a script. */
interface Origin {
  readonly page: number
  readonly line: number
}

/** An object that needs a controller or a load balancer. */
interface Candidate extends Origin {
  readonly seenAt: Micros
  /** Undefined until the diagnosis of a settled cluster has had the remark. */
  remark?: string
  /** Stays true, because a tunnel or a port-forward ends with its page. */
  isServed: boolean
}

interface Snapshot {
  readonly time: Micros
  readonly diagnosis: Diagnosis
  /** The Services of the type LoadBalancer, by their entry. */
  readonly balancers: ReadonlyMap<Entry, Service>
}

/** A deletion resolves nothing, because a page may clean up after a site that never loaded. */
export class UnservedObjects {
  readonly #student: StudentBot
  readonly #candidates: Candidate[] = []
  /** The candidates that exist now, by the id of their entry. */
  #existing: ReadonlyMap<string, Candidate> = new Map()

  constructor(student: StudentBot) {
    this.#student = student
  }

  /** Call this after the last page, because any page may resolve a remark. */
  ofPage(index: number): readonly UnservedObject[] {
    return this.#candidates.flatMap(({ page, line, remark, isServed }) =>
      page === index && remark && !isServed ? { line, text: remark } : [],
    )
  }

  /** Call this after each step. It runs the clock only while an object isn't known to be served. */
  async observe(origin: Origin, steps: readonly Step[]): Promise<void> {
    const first = await this.#takeSnapshot()
    this.#track(first, origin)
    if ([...this.#existing.values()].every(({ isServed }) => isServed)) return
    // A request is counted shortly after its end, and may be forgotten before the cluster settles.
    await send(this.#student.lab, { type: 'advance', by: '2s' })
    for (const [{ id }, service] of first.balancers) {
      const candidate = this.#existing.get(id)!
      candidate.isServed ||= await this.#isReached(service, steps, candidate.seenAt)
    }
    await this.#student.settle()
    const settled = await this.#takeSnapshot()
    this.#track(settled, origin)
    for (const entry of settled.diagnosis.entries) {
      const candidate = this.#existing.get(entry.id)
      if (!candidate) continue
      const balancer = settled.balancers.get(entry)
      const lack = [entry, ...(entry.warnings ?? [])].find(
        ({ cause }) => cause?.type === 'notInstalled' || cause?.type === 'noAddress',
      )
      if (lack)
        candidate.remark ??= namedText({ ...entry, ...lack }, settled.time, settled.diagnosis)
      else if (balancer ? balancer.status?.loadBalancer?.ingress?.length : entry.state === 'ok')
        candidate.isServed = true
    }
  }

  #track({ time, diagnosis, balancers }: Snapshot, origin: Origin): void {
    const existing = new Map<string, Candidate>()
    for (const entry of diagnosis.entries) {
      const known = this.#existing.get(entry.id)
      if (entry.type === 'route' || balancers.has(entry)) {
        const candidate = known ?? { ...origin, seenAt: time, isServed: false }
        if (!known) this.#candidates.push(candidate)
        existing.set(entry.id, candidate)
      } else if (known) {
        // The Service has another type now, which needs no address.
        known.isServed = true
      }
    }
    this.#existing = existing
  }

  /** Whether the latest steps got a response from a Service, or gave the student a URL that leads to it. */
  async #isReached(service: Service, steps: readonly Step[], since: Micros): Promise<boolean> {
    const { requests = [], portForwards = [] } = await this.#student.lab.state()
    // Pods also call each other without any command.
    const hasClient = steps.some(({ text }) => /\b(curl|wget)\b/.test(text))
    const hasResponded = requests.some(
      ({ route, outcome, lastAt }) =>
        route.service === keyOf(service) &&
        outcome === 'ok' &&
        lastAt >= since &&
        (hasClient || !route.caller.startsWith('pod/')),
    )
    if (hasResponded || steps.some((step) => printsUrlOf(service, step))) return true
    const pods = portForwards.length > 0 ? await this.#list<Pod>('pods') : []
    return pods.some(
      (pod) =>
        serviceSelects(service, pod.metadata) && portForwards.some((one) => one.pod === keyOf(pod)),
    )
  }

  async #takeSnapshot(): Promise<Snapshot> {
    const { lab } = this.#student
    const [diagnosis, { time }] = [await lab.diagnosis(), await lab.state()]
    const balancers = new Map<Entry, Service>()
    for (const service of await this.#list<Service>('services')) {
      const entry = diagnosis.entries.find(
        ({ type, object }) =>
          type === 'service' && `${object?.namespace}/${object?.name}` === keyOf(service),
      )
      if (entry && service.spec.type === 'LoadBalancer') balancers.set(entry, service)
    }
    return { time, diagnosis, balancers }
  }

  async #list<T extends KubeObject>(resource: string): Promise<readonly T[]> {
    const found = await this.#student.lab.inspect({ kind: 'lastKnown', group: '', resource })
    return found?.kind === 'lastKnown' ? (found.items as readonly T[]) : []
  }
}

/** `minikube service NAME --url` sends no request, because the student opens the URL. */
function printsUrlOf({ metadata }: Service, { text, finding }: Step): boolean {
  if (finding.verdict !== 'ok') return false
  return callsIn(text).some((call) => {
    const words = call.flatMap((word) => word.split('='))
    const flagAt = words.findIndex((word) => word === '-n' || word === '--namespace')
    return (
      words[0] === 'minikube' &&
      words.includes('service') &&
      (words.includes(metadata.name) || words.includes('--all')) &&
      metadata.namespace === (flagAt < 0 ? 'default' : words[flagAt + 1])
    )
  })
}
