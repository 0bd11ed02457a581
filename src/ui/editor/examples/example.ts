import type { LabState } from '../../../lab/state'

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
}

/** Splits a file into its manifest and its first comment, which has the title, the hint and any rate. */
export function parseExample(text: string): ExampleFile {
  const end = text.indexOf('\n\n')
  const comment = text.slice(0, end).replace(/^# /gm, '')
  const [words = '', rate] = comment.split('\n#\nVisitors per second: ')
  const [title = '', , ...hint] = words.split('\n')
  const visitorsPerSecond = rate === undefined ? undefined : Number(rate)
  return { title, watch: hint.join(' '), yaml: text.slice(end + 2), visitorsPerSecond }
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
