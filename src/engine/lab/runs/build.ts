/** Identifies the Kubarium that runs, or that wrote a file. */
export interface Build {
  /** The hash of the engine's sources. Only the same engine replays a run exactly. */
  readonly engine: string
  /** The version in `package.json`. Undefined in the data of `firstVersion`. */
  readonly version?: string | undefined
}

/** The version that wrote no number into its files. */
export const firstVersion = '0.1.0'

export function formatBuild({ engine, version = firstVersion }: Build): string {
  return `${version} (engine ${engine})`
}
