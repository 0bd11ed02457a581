// Reads what the project's files import, for the check of the layers and the test of the build.
import fs from 'node:fs'
import path from 'node:path'
import { parseSync } from 'rolldown/utils'
import { root } from '../project-files.ts'

export interface Import {
  /** A path from the root, or a package's module as it is written. */
  to: string
  target: 'file' | 'package' | 'missing'
  /** An asset has a query, such as `?worker`. */
  kind: 'static' | 'dynamic' | 'type' | 'asset'
}

const endings = ['', '.ts', '.tsx', '/index.ts', '.d.ts']
/** The parser's list of a module's imports has neither of these. */
const importedType = /\bimport\('([.#][^']+)'\)/g
const globDirectory = /\bimport\.meta\.glob\(\s*'([^'*{]*)\//g

/** Returns the specifier and the kind of each import. */
function parseImports(file: string, text: string) {
  const { staticImports, staticExports, dynamicImports } = parseSync(file, text).module
  // With `verbatimModuleSyntax`, `import { type T }` still loads the module.
  const kindAt = (start: number) =>
    /^\w+ type /.test(text.slice(start, start + 12)) ? 'type' : 'static'
  return [
    ...staticImports.map(
      ({ moduleRequest, start }) => [moduleRequest.value, kindAt(start)] as const,
    ),
    ...staticExports.flatMap(({ entries: [entry], start }) =>
      entry?.moduleRequest ? [[entry.moduleRequest.value, kindAt(start)] as const] : [],
    ),
    ...dynamicImports.flatMap(({ moduleRequest: { start, end } }) =>
      text[start] === "'" ? [[text.slice(start + 1, end - 1), 'dynamic'] as const] : [],
    ),
  ]
}

/** Returns the imports of each module among `files`, which has all files of the project. */
export function readImports(
  files: string[],
  read = (file: string) => fs.readFileSync(path.join(root, file), 'utf8'),
) {
  const known = new Set(files)
  function resolve(from: string, specifier: string, kind: Import['kind']): Import {
    const [name = '', query] = specifier.split('?')
    if (!/^[.#]/.test(name)) return { to: name, target: 'package', kind }
    // The field `imports` of package.json maps `#engine/…` and its like to the directories of `src`.
    const base = name[0] === '#' ? `src/${name.slice(1)}` : path.posix.join(from, '..', name, '.')
    const to = endings.map((ending) => base + ending).find((file) => known.has(file))
    return { to: to ?? base, target: to ? 'file' : 'missing', kind: query ? 'asset' : kind }
  }
  function importsOf(file: string): Import[] {
    const text = read(file)
    const matches = (pattern: RegExp) => [...text.matchAll(pattern)].map(([, name]) => name!)
    const globbed = matches(globDirectory).map((name) => `${path.posix.join(file, '..', name)}/`)
    return [
      ...parseImports(file, text).map(([specifier, kind]) => resolve(file, specifier, kind)),
      ...matches(importedType)
        .map((specifier) => resolve(file, specifier, 'type'))
        .filter(({ target }) => target === 'file'),
      ...globbed
        .flatMap((directory) => files.filter((other) => other.startsWith(directory)))
        .map((to): Import => ({ to, target: 'file', kind: 'asset' })),
    ]
  }
  const modules = files.filter((file) => /\.[cm]?[jt]sx?$/.test(file))
  return new Map(modules.map((file) => [file, importsOf(file)]))
}

/** Returns `entries` and all the files and packages that they can load, at any depth. */
export function loadedBy(imports: Map<string, Import[]>, entries: string[]): Set<string> {
  const loaded = new Set(entries)
  for (const file of loaded) {
    for (const { to, kind } of imports.get(file) ?? []) if (kind !== 'type') loaded.add(to)
  }
  return loaded
}
