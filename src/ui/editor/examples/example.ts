import type { LabState } from '../../../lab/state'

export const topics = [
  'First steps',
  'Healing and failure',
  'Rollouts',
  'Services and probes',
  'Multi-container pods',
  'Scheduling',
  'Workloads',
  'Storage',
  'Configuration',
  'Limits and security',
  'Users and permissions',
  'Admission',
  'Extending the API',
  'Complete apps',
] as const

export type Topic = (typeof topics)[number]

/** An example manifest in the gallery, with a hint on what to watch after applying it. */
export interface Example {
  readonly id: string
  readonly topic: Topic
  readonly title: string
  /**
   * A short hint on what happens after Apply. It must describe only behavior that the engine really
   * simulates. Names, values and commands are in backticks.
   */
  readonly watch: string
  readonly yaml: string
  /** A controller for the manifest's objects. Its first run also applies the manifest. */
  readonly script?: string
}

/** Replaces the default cluster's names, such as `worker-2`, with those of this cluster's workers. */
export function withWorkersOf(lab: LabState | undefined, example: Example): Example {
  const workers = lab?.machines.filter(({ role }) => role === 'worker') ?? []
  const rename = (text: string) =>
    text.replace(
      /\bworker-(\d)\b/g,
      (name, number) => (workers[number - 1] ?? workers.at(-1))?.id ?? name,
    )
  return { ...example, yaml: rename(example.yaml), watch: rename(example.watch) }
}
