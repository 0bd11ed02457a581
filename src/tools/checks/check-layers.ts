// `npm test -- layers`: checks the imports in `src` against `layers.ts`, and for cycles.
import fs from 'node:fs'
import { isBuiltin } from 'node:module'
import path from 'node:path'
import { root } from '../project-files.ts'
import type { Import } from './imports.ts'
import { rules } from './layers.ts'

/**
 * The cycles through type imports that remain: one file of each, and its number of files. The numbers should only
 * fall.
 */
const knownCycles: Record<string, number> = {
  'src/engine/api/cel/cel.ts': 10,
  'src/engine/cluster/cluster.ts': 11,
  'src/hosts/command/export-site.ts': 2,
  'src/engine/lab/commands/commands.ts': 2,
  'src/engine/sim/causes.ts': 2,
  'src/engine/sim/simulation.ts': 16,
  'src/engine/std/go-template/values.ts': 2,
  'src/ui/base/controls/menu-button.tsx': 2,
  'src/ui/commands/access/forbidden-help.tsx': 2,
  'src/ui/commands/dialog-state.ts': 2,
  'src/manifest/parse/field-path.ts': 2,
  'src/ui/kinds/wire/wire-view.ts': 2,
  'src/ui/session/objects/cluster-store.ts': 3,
  'src/ui/session/owners/session.ts': 3,
  'src/ui/tables/rows.ts': 2,
  'src/engine/userland/files/node.ts': 5,
  'src/engine/userland/shell/language/shell.ts': 37,
  'src/engine/userland/shell/process.ts': 5,
}

const advice =
  'Move what these files share, usually a type, into a file that imports none of them. If the cycle only moved, correct knownCycles in src/tools/checks/check-layers.ts.'

/** The files that each file imports. */
type Graph = Map<string, string[]>

/** Returns the groups of files that all reach each other, by Tarjan's algorithm. */
function findCycles(graph: Graph) {
  const cycles: string[][] = []
  const stack: string[] = []
  /** The lowest stack position that each visited file reaches. Infinity once it is in a group. */
  const lowest = new Map()
  function visit(file: string) {
    const position = stack.push(file) - 1
    lowest.set(file, position)
    for (const imported of graph.get(file) ?? []) {
      if (!lowest.has(imported)) visit(imported)
      lowest.set(file, Math.min(lowest.get(file), lowest.get(imported)))
    }
    if (lowest.get(file) < position) return
    const group = stack.splice(position)
    for (const member of group) lowest.set(member, Number.POSITIVE_INFINITY)
    if (group.length > 1) cycles.push(group.sort())
  }
  for (const file of graph.keys()) if (!lowest.has(file)) visit(file)
  return cycles
}

/** Returns a message for each cycle that is new, has grown, or has shrunk. */
export function cycleErrors(graph: Graph, known: Record<string, number>): string[] {
  const cycles = findCycles(graph)
  const grown = cycles.flatMap((files) => {
    const allowed = Math.max(...files.map((file) => known[file] ?? 0))
    if (files.length <= allowed) return []
    const imports = files.map((file) => {
      const inside = (graph.get(file) ?? []).filter((imported) => files.includes(imported))
      return `  ${file} imports ${inside.join(', ')}\n`
    })
    const title = allowed ? `An import cycle grew from ${allowed} to` : 'A new import cycle has'
    return `${title} ${files.length} files:\n${imports.join('')}${advice}`
  })
  const shrunk = Object.entries(known).flatMap(([file, allowed]) => {
    const size = cycles.find((files) => files.includes(file))?.length ?? 0
    if (size >= allowed) return []
    const action = size > 0 ? `Lower its number to ${size}` : 'Delete its line'
    return `The import cycle of ${file} shrank. ${action} in src/tools/checks/check-layers.ts.`
  })
  return [...grown, ...shrunk]
}

/** Returns the match of one side of a rule. `group` replaces `$1` in its patterns. */
function matchSide(side: { path: string; pathNot?: string | string[] }, file: string, group = '') {
  const match = file.match(side.path)
  return match && !file.match([side.pathNot].flat().join('|').replace('$1', group) || '^$') && match
}

function exists({ to, target }: Import) {
  if (target !== 'package') return target === 'file'
  const name = to.split('/', to.startsWith('@') ? 2 : 1).join('/')
  const isInstalled = (scope: string) => fs.existsSync(path.join(root, 'node_modules', scope, name))
  return isBuiltin(to) || to.startsWith('virtual:') || ['', '@types'].some(isInstalled)
}

function violationsOf(from: string, imports: Import[]): string[] {
  const missing = imports.filter((imported) => !exists(imported))
  const targets = [...new Set(imports.map(({ to }) => to))]
  const forbidden = rules.flatMap((rule) => {
    const match = matchSide(rule.from, from)
    return targets
      .filter((to) => match && matchSide(rule.to, to, match[1]))
      .map((to) => `${from} imports ${to}\n  ${rule.name}: ${rule.comment}`)
  })
  return [...missing.map(({ to }) => `${from} imports ${to}, which does not exist.`), ...forbidden]
}

export function layerErrors(imports: Map<string, Import[]>, known = knownCycles): string[] {
  const inSource = [...imports].filter(([file]) => file.startsWith('src/'))
  const graphOf = (modules: [string, Import[]][], ignoredKinds: Import['kind'][]) =>
    new Map(
      modules.map(([file, all]) => [
        file,
        all.filter(({ kind }) => !ignoredKinds.includes(kind)).map(({ to }) => to),
      ]),
    )
  return [
    ...inSource.flatMap(([file, all]) => violationsOf(file, all)),
    ...cycleErrors(graphOf(inSource, ['asset']), known),
    ...findCycles(graphOf([...imports], ['asset', 'type'])).map(
      (files) => `These files import each other at run time: ${files.join(', ')}`,
    ),
  ]
}
