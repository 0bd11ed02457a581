import type { KubeObject } from '#engine/api/object'
import { stepObject } from '#engine/client/causes'
import { createStories } from '#engine/cluster/create-stories'
import type { Stories } from '#engine/explain/stories/stories'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { Story, StoryAnchor } from '#engine/lab/explanations/story'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { type Micros, seconds } from '#engine/sim/time'
import { examples } from '#teaching/lessons/examples/catalog'
import { type Scenario, scenario } from '../scenario/scenario'

/** The generated part of a name, in the alphabet of Kubernetes' `rand.String`. */
const generatedSuffix = /(?<=[a-z0-9]-|[a-z0-9]…)(?:[4-9bcdf]{7,10}|[2-9bcdfghj-np-tv-xz]{5})\b/g

/** Performs inputs on a settled cluster, and writes down what Follow and Why answer. */
export class StoryRunner {
  readonly scenario: Scenario
  readonly stories: Stories
  readonly #lines: string[] = []

  constructor(spec: Partial<ClusterSpec> = {}) {
    this.scenario = scenario(spec, { freezes: false })
    this.scenario.boot()
    this.scenario.settle()
    this.stories = createStories(this.scenario.cluster)
  }

  /** Types a line or performs a command, runs for `duration`, settles, and returns the input's anchor. */
  enter(input: string | LabCommand, duration: Micros = seconds(1)): StoryAnchor {
    const { scenario } = this
    scenario.advance(1)
    const since = scenario.now
    if (typeof input !== 'string') scenario.perform(input)
    else scenario.inject('lab.command', () => scenario.cluster.type({ session: 'a', line: input }))
    scenario.advance(duration)
    scenario.settle()
    return { type: 'input', since }
  }

  /** Writes an example of the gallery to a file, and returns the line that applies it. */
  applyLine(id: string): string {
    const example = examples.find((candidate) => candidate.id === id)
    if (!example) throw new Error(`the gallery has no example "${id}"`)
    this.scenario.perform({ type: 'writeFile', path: `${id}.yaml`, text: example.yaml })
    return `kubectl apply -f ${id}.yaml`
  }

  follow(input: string | LabCommand, duration?: Micros): void {
    this.#write(
      'Follow',
      this.stories.story({ question: 'follow', anchor: this.enter(input, duration) }),
    )
  }

  why(type: 'object' | 'objectState', object: KubeObject): void {
    const anchor = { type, object: stepObject(object.kind ?? '', object) }
    this.#write('Why', this.stories.story({ question: 'why', anchor }))
  }

  /** Returns the most recently created object of a kind in the namespace `default`. */
  newest<T extends KubeObject>(kind: string): T {
    const createdAt = ({ metadata }: KubeObject) => metadata.creationTimestamp ?? ''
    const objects = this.scenario.cluster
      .objects()
      .filter((object) => object.kind === kind && object.metadata.namespace === 'default')
    return objects.reduce((a, b) => (createdAt(b) > createdAt(a) ? b : a)) as T
  }

  /** Returns the answers so far. Generated names are numbered in the order of their appearance. */
  transcript(): string {
    const numbers = new Map<string, number>()
    return `${this.#lines.join('\n').trim()}\n`.replace(generatedSuffix, (suffix) => {
      if (!numbers.has(suffix)) numbers.set(suffix, numbers.size + 1)
      return `#${numbers.get(suffix)}`
    })
  }

  #write(question: string, story: Story | undefined): void {
    if (!story) throw new Error(`${question} has no answer`)
    const rows = story.rows.map(({ actor, text }) => `${actor} ${text}`)
    this.#lines.push('', `# ${question}: ${story.title} (${story.origin})`, ...rows)
  }
}
