import { actsAsWorker } from '#engine/lab/machine-roles'
import type { LabState, MachineState } from '#engine/lab/state'

/** A manifest, with a hint on what to watch after applying it. */
export interface ExampleFile {
  readonly title: string
  /**
   * A short hint on what happens after Apply. It must describe only behavior that the engine really
   * simulates. Names, values and commands are in backticks.
   */
  readonly watch: string
  readonly yaml: string
  /** The rate at which visitors start once the example works. Undefined if it doesn't matter. */
  readonly visitorsPerSecond?: number | undefined
}

/** An example in the gallery. */
export interface Example extends ExampleFile {
  readonly id: string
  readonly topic: string
  /** A controller for the manifest's objects. Its first run also applies the manifest. */
  readonly script?: string
  /** The ids of earlier examples that lead to this one. */
  readonly replaces?: readonly string[]
  /** Returns its Markdown, for `parseLesson`. Undefined if it has no steps, and so doesn't play. */
  loadText?(): Promise<string>
}

/** Replaces the default cluster's names, such as `worker-2`, with those of this cluster's workers. */
export function withWorkersOf(lab: LabState | undefined, example: Example): Example {
  const workers = lab?.machines.filter(actsAsWorker) ?? []
  const rename = (text: string) =>
    text.replace(
      /\bworker-(\d)\b/g,
      (name, number) => (workers[number - 1] ?? workers.at(-1))?.id ?? name,
    )
  const watch =
    rename(example.watch) + (lab && !lab.isInferred ? missingText(example, workers) : '')
  return { ...example, yaml: rename(example.yaml), watch }
}

/** Says what an example's hint assumes, and the cluster lacks. Empty if it lacks nothing. */
function missingText({ yaml, watch }: Example, workers: readonly MachineState[]): string {
  if (yaml.includes('topology.kubernetes.io/zone') && workers.every(({ zone }) => !zone))
    return ' This needs zones, and your cluster has none.'
  const needsSeveral = /\bworkers\b|\bworker-[2-9]/.test(watch)
  return needsSeveral && workers.length === 1
    ? ' This assumes several workers, and your cluster has one.'
    : ''
}
