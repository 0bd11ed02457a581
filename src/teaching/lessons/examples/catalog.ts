// The gallery's examples. Each is a file `topics/TOPIC/NUMBER-ID.md` in the lesson format.
import { type LessonEntry, toLessonFile } from '../lesson-file'
import { controllerExamples } from './controller-examples'
import type { Example, ExampleFile } from './example'

export type { Example }

/** The title of each directory in `topics`, in the gallery's order. */
export const topics: { readonly [directory: string]: string } = {
  'first-steps': 'First steps',
  healing: 'Healing and failure',
  rollouts: 'Rollouts',
  services: 'Services and probes',
  'multi-container': 'Multi-container pods',
  scheduling: 'Scheduling',
  workloads: 'Workloads',
  storage: 'Storage',
  configuration: 'Configuration',
  limits: 'Limits and security',
  permissions: 'Users and permissions',
  admission: 'Admission',
  extending: 'Extending the API',
  apps: 'Complete apps',
}

// With a type argument, Vitest would cache this module and miss a new file.
const summaries: Record<string, ExampleFile> = import.meta.glob('./topics/*/*.md', {
  query: '?example',
  import: 'default',
  eager: true,
})
const texts: Record<string, LessonEntry> = import.meta.glob('./topics/*/*.md', {
  query: '?entry',
  import: 'default',
  eager: true,
})

function examplesIn(directory: string): readonly Omit<Example, 'topic'>[] {
  const played = Object.keys(summaries)
    .filter((path) => path.startsWith(`./topics/${directory}/`))
    .toSorted()
    .map((path) => ({
      ...summaries[path]!,
      id: path.replace(/^.*\/\d+-|\.md$/g, ''),
      loadText: toLessonFile(texts[path]!).loadText,
    }))
  return directory === 'extending' ? [...played, ...controllerExamples] : played
}

/** All examples, ordered by topic. */
export const examples: readonly Example[] = Object.entries(topics).flatMap(([directory, topic]) =>
  examplesIn(directory).map((example) => ({ ...example, topic })),
)

/** Also finds the successor of an example that was merged into another. Undefined if there is none. */
export const findExample = (id: string): Example | undefined =>
  examples.find((example) => example.id === id || example.replaces?.includes(id))

/** How much of an unknown id a message repeats, in characters. */
const ID_SHOWN_MAX = 40

/** Returns an example's text for the lessons' player, or else a message for the user. */
export async function loadExample(id: string): Promise<{ id: string; text: string } | string> {
  const example = findExample(id)
  if (!example)
    return `This version of Kubarium has no example called “${id.slice(0, ID_SHOWN_MAX)}”.`
  if (!example.loadText) return `“${example.title}” has no steps to play. Open it from Examples.`
  return { id: `example:${example.id}`, text: await example.loadText() }
}
