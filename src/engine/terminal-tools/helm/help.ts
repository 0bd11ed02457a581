// The help of a command, in the layout of cobra's usage template.

import { compareText } from '../../std/go-text'
import type { Flag } from '../../std/pflag/flags'
import type { HelmCommand } from './call'
import { globalFlags } from './flags'

/** Returns a line such as `helm install [NAME] [CHART] [flags]`. */
export function usageLine({ usage, run }: HelmCommand, path: string): string {
  return run ? `${path}${usage ? ` ${usage}` : ''} [flags]` : `${path} [command]`
}

export function helpOf(command: HelmCommand, path: string): string {
  const { name, short, aliases, examples, commands = [], flags = [] } = command
  const sections = {
    Usage: [usageLine(command, path)],
    Aliases: aliases ? [[name, ...aliases].join(', ')] : [],
    Examples: examples?.split('\n') ?? [],
    'Available Commands': align(sortByName(commands).map(({ name, short }) => [name, short])),
    Flags: flagLines(flags),
    'Global Flags': flagLines(globalFlags),
  }
  const texts = Object.entries(sections)
    .filter(([, lines]) => lines.length > 0)
    .map(([title, lines]) => [`${title}:`, ...lines].join('\n  '))
  return `${[short.replace(/^./, (first) => first.toUpperCase()), ...texts].join('\n\n')}\n`
}

function flagLines(flags: readonly Flag[]): string[] {
  const rows = sortByName(flags.filter(({ isHidden }) => !isHidden)).map((flag): Row => {
    const value = flag.bare ? `[=${flag.bare}]` : flag.kind === 'bool' ? '' : ` ${flag.kind}`
    return [
      `${flag.short ? `-${flag.short},` : '   '} --${flag.name}${value}`,
      flag.default ? `${flag.usage} (default ${flag.default})` : flag.usage,
    ]
  })
  return align(rows)
}

type Row = readonly [term: string, description: string]

function align(rows: readonly Row[]): string[] {
  const width = Math.max(...rows.map(([term]) => term.length))
  return rows.map(([term, description]) => `${term.padEnd(width)}  ${description}`)
}

const sortByName = <T extends { readonly name: string }>(all: readonly T[]) =>
  all.toSorted((a, b) => compareText(a.name, b.name))
