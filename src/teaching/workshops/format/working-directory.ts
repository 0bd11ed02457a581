// Few courses say in which directory their commands run, so it follows from the files that they name.

import { sum } from '#engine/import-export/app/limits'
import { baseName, isBelow, parentOf } from '#engine/import-export/app/paths'
import { joinPath } from '#engine/std/go-path'
import { isMarkdown, isPicture } from './files'
import type { Workshop, WorkshopCommand } from './workshop'

export interface WorkingDirectory {
  readonly directory: string
  /** The files that aren't where the page's commands expect them, by the name in the command. */
  readonly links: ReadonlyMap<string, string>
}

interface PageFacts {
  readonly path: string
  readonly linked: readonly string[]
  readonly commands: readonly WorkshopCommand[]
}

/** A word with a slash or an ending, or the argument of `cd`, `-f` or `-k`. */
const pathWord =
  /(?<=[\s=]|^)(?:\.{0,2}[\w-]*[./][\w./-]*\w|(?<=(?:^cd|-[fk]) )\w[\w-]*)(?=\/?(?:[\s;]|$))/g

/** Chooses the directory in which most of the named files exist, and in a tie the page's own. */
export function findWorkingDirectory(
  { files, scenario, name: folder }: Workshop,
  page: PageFacts,
): WorkingDirectory {
  if (scenario !== undefined) return { directory: scenario, links: new Map() }
  const all = [...files.keys()].filter((path) => !isMarkdown(path) && !isPicture(path))
  const existing = new Set(all.flatMap(withAncestors))
  const texts = page.commands.map(({ text }) => text.split('<<')[0]!)
  // After a `cd`, names are relative to another directory.
  const firstCd = texts.findIndex((text) => /^cd /.test(text))
  const named = new Set(
    texts
      .slice(0, firstCd < 0 ? undefined : firstCd + 1)
      .flatMap((text) => text.match(pathWord) ?? []),
  )
  const missingIn = (directory: string) =>
    [...named].filter((name) => !existing.has(joinPath(directory, name)))
  const own = parentOf(page.path)
  const linked = page.linked.filter((path) => existing.has(path))
  const below = all.filter(
    (path) => isBelow(path, own) && !/solution|answer/i.test(path.slice(own.length)),
  )
  const candidates = new Set([...withAncestors(own), ...linked.map(parentOf)])
  // A path without an ending may be a URL's, an image's or an object's, so it counts for less.
  const costOf = (directory: string) =>
    sum(missingIn(directory).map((name) => (/\.\w+$/.test(name) ? 10 : 1)))
  const costs = [...candidates].map(costOf)
  const directory = [...candidates][costs.indexOf(Math.min(...costs))] ?? own
  const links = missingIn(directory).flatMap((name): [string, string][] => {
    // A chapter that is opened alone still names its files from the root of its course.
    const inFolder = `/${name}`.split(`/${folder}/`)[1]
    if (inFolder && files.has(inFolder) && !/^\/|\.\./.test(name)) return [[name, inFolder]]
    const isNamed = (path: string) => baseName(path) === name
    const namesakes = below.filter(isNamed)
    const path = linked.find(isNamed) ?? (namesakes.length === 1 ? namesakes[0] : undefined)
    return path ? [[name, path]] : []
  })
  return { directory, links: new Map(links) }
}

const withAncestors = (path: string): readonly string[] =>
  path === '' ? [''] : [path, ...withAncestors(parentOf(path))]
