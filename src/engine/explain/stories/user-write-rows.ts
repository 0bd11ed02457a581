// Explain shows an API write by the user as two rows: the API server accepted the write, and etcd stored it.
import { semanticEqual } from '../../api/machinery/semantic-equal'
import type { KubeObject } from '../../api/object'
import { type Write, writeOf } from '../../client/causes'
import type { StoryRow } from '../../lab/explanations/story'
import { capitalize, formatList } from '../../lab/explanations/words'
import type { CauseStep, StepObject } from '../../sim/causes'
import type { Micros } from '../../sim/time'
import { processPlace } from './actors'
import { extensionEffects } from './admission-items'
import { countOf, displayName, labelOf } from './names'
import { etcdOf, type FoldedRow, momentOf } from './rows'
import type { Topology } from './topology'
import { changedFields, formatFields } from './write-clauses'

/** The number of objects that a sentence names. */
const namedObjectsMax = 3

const numberWords = ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine']

/** Returns a key under which similar writes share rows. A write that a webhook or policy affected gets a unique key. */
export function userTopicOf(step: CauseStep): string {
  return effectsOf(step).length > 0 ? `${step.id}` : requestSortOf(step)
}

function effectsOf(step: CauseStep): readonly string[] {
  return extensionEffects(writeOf(step)?.trace?.admission ?? [])
}

/** Classifies a request by the sentence that it needs. Create, update and patch all count as `write`. */
function requestSortOf({ verb }: CauseStep): 'write' | 'delete' | 'evict' {
  return verb === 'delete' || verb === 'evict' ? verb : 'write'
}

export class UserWriteRow implements FoldedRow {
  readonly moment: Micros
  lastTime: Micros
  readonly #phase: 'accepted' | 'stored'
  readonly #first: CauseStep
  readonly #write: Write
  readonly #topology: Topology
  /** The written objects, by their kind and name as a sentence shows them, such as `Deployment web`. */
  readonly #labels = new Map<string, StepObject>()
  #count = 0
  /** Whether every write in this row was confirmed by as many etcd members as the first write. */
  #isCommitAlike = true
  /** Whether every write left its object in etcd, or every write removed it. */
  #isResultAlike = true

  constructor(phase: 'accepted' | 'stored', step: CauseStep, topology: Topology) {
    this.#phase = phase
    this.#first = step
    this.#write = writeOf(step) as Write
    this.#topology = topology
    this.moment = momentOf(step, topology)
    this.lastTime = step.time
    this.add(step)
  }

  has(): boolean {
    return false
  }

  add(step: CauseStep): void {
    const { commit, after } = writeOf(step) as Write
    const object = step.object as StepObject
    this.#labels.set(labelOf(object), object)
    this.#isCommitAlike &&= commit.confirmedBy.length === this.#write.commit.confirmedBy.length
    this.#isResultAlike &&= !after === !this.#write.after
    this.#count++
    this.lastTime = step.time
  }

  toStoryRow(): StoryRow {
    const { id, time, object } = this.#first
    const { apiServer, acceptedAt, commit } = this.#write
    const row = {
      key: `${id}/${this.#phase}`,
      step: id,
      moment: this.moment,
      count: this.#count,
      object,
    }
    const server = processPlace(apiServer, 'kube-apiserver')
    if (this.#phase === 'accepted') {
      const to = etcdOf(this.#write, this.#topology)
      return {
        ...row,
        time: acceptedAt,
        actor: 'API server',
        text: [this.#acceptedText(), ...effectsOf(this.#first)].join(' '),
        from: server,
        to,
      }
    }
    const follower = commit.confirmedBy.find((machine) => machine !== commit.leader)
    const from = processPlace(commit.leader || apiServer, 'etcd')
    const to = follower === undefined ? server : processPlace(follower, 'etcd')
    return {
      ...row,
      time,
      actor: 'etcd',
      text: `${this.#storedText()} ${this.#commitText()}`,
      from,
      to,
    }
  }

  #objects(): string {
    const labels = [...this.#labels.keys()]
    const objects = [...this.#labels.values()]
    const { kind } = this.#first.object as StepObject
    if (objects.length > 1 && objects.every((object) => object.kind === kind)) {
      const names =
        objects.length > namedObjectsMax ? '' : ` (${formatList(objects.map(displayName))})`
      return `${countOf(objects.length, kind)}${names}`
    }
    if (labels.length <= namedObjectsMax) return formatList(labels)
    return `${labels[0]} and ${labels.length - 1} more objects`
  }

  #acceptedText(): string {
    const objects = this.#objects()
    const { before, after } = this.#write
    switch (requestSortOf(this.#first)) {
      case 'delete':
        return `checked who you are and what you may do, and accepted the deletion of ${objects}.`
      case 'evict':
        return `found no PodDisruptionBudget in the way, and accepted the eviction of ${objects}.`
      default: {
        if (!before || this.#labels.size > 1) {
          return `checked who you are, what you may do, and the manifest. It accepted ${objects}.`
        }
        const change = changeText(before, after as KubeObject)
        return `checked who you are, what you may do, and the new values. It accepted your change to ${objects}${change}.`
      }
    }
  }

  #storedText(): string {
    const objects = this.#objects()
    const { before, after } = this.#write
    if (requestSortOf(this.#first) === 'write' && after) {
      return `stored ${before && this.#labels.size === 1 ? 'the new version of ' : ''}${objects}.`
    }
    if (!this.#isResultAlike) return `stored the deletion of ${objects}.`
    return after ? `stored ${objects} as Terminating.` : `removed ${objects}.`
  }

  #commitText(): string {
    const { confirmedBy, memberCount } = this.#write.commit
    const what = this.#count > 1 ? 'each write' : 'it'
    if (memberCount === 1) return `Its only member confirmed ${what}.`
    const isKnown = this.#isCommitAlike && confirmedBy.length > memberCount / 2
    if (!isKnown) return `A majority of its members confirmed ${what}.`
    const [some, all] = [confirmedBy.length, memberCount].map((n) => numberWords[n] ?? `${n}`)
    return `${capitalize(some === all ? `all ${all}` : `${some} of ${all}`)} members confirmed ${what}.`
  }
}

/** Names what an update changed, in parentheses. Empty if it changed only annotations or the status. */
function changeText(before: KubeObject, after: KubeObject): string {
  const isRelabeled = !semanticEqual(before.metadata.labels, after.metadata.labels)
  const fields = [...(isRelabeled ? ['metadata.labels'] : []), ...changedFields(before, after)]
  if (fields.join() !== 'spec.replicas')
    return fields.length > 0 ? ` (${formatFields(fields)})` : ''
  const [from, to] = [before, after].map(
    (object) => (object as { spec?: { replicas?: number } }).spec?.replicas,
  )
  return ` (replicas from ${from} to ${to})`
}
