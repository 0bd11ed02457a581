// The home directory of a cluster that only records its inputs.
import { type ChartFilesRequest, digestOf } from '#engine/lab/inspections/charts'
import type { RunInput } from '#engine/lab/runs/run'

export type ReadFilesRequest =
  Extract<ChartFilesRequest, { kind: 'fileText' | 'changedFiles' }> | { readonly kind: 'files' }

/** The text of each file, by path. The only typed line is `rm PATH`. */
export function homeOf(inputs: readonly RunInput[]): ReadonlyMap<string, string> {
  const home = new Map<string, string>()
  for (const command of inputs.flatMap((input) => ('command' in input ? input.command : []))) {
    if (command.type === 'writeFile') home.set(command.path, command.text)
    if (command.type === 'typeLine') home.delete(command.line.slice('rm '.length))
  }
  return home
}

export function inspectHome(
  home: ReadonlyMap<string, string>,
  request: Exclude<ReadFilesRequest, { kind: 'fileText' }>,
): object {
  const paths = [...home.keys()]
  if (request.kind === 'files') {
    const names = paths.filter((path) => !path.includes('/'))
    return { kind: 'files', files: names.map((name) => ({ name, text: home.get(name) })) }
  }
  const files = request.files.flatMap(({ path, digest }): object[] => {
    const isSame = (other: string) => digestOf(home.get(other)!) === digest
    if (home.has(path)) return isSame(path) ? [] : [{ path, text: home.get(path) }]
    // A workshop's files are there from the start.
    return path.includes('/') ? [] : [{ path, copies: paths.filter(isSame) }]
  })
  return { kind: 'changedFiles', files }
}
