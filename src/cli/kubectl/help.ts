import type { Command } from './command'
import type { Flag } from './flags'
import { commandGroups } from './interface/interface'

const nameWidthMin = 11

const indent = (text: string) => text.replace(/^/gm, '  ')

/**
 * Returns the output of `--help` for a command, in the layout of kubectl's `pkg/util/templates`.
 */
export function helpOf(command: Command, path: string): string {
  const { short, long, examples, commands = [], flags = [], usage = '[options]' } = command
  const parts = [long ?? `${short}.`]
  if (command.aliases) parts.push(`Aliases:\n${[command.name, ...command.aliases].join(', ')}`)
  if (examples) parts.push(`Examples:\n${indent(examples)}`)
  const shown = commands.filter(({ isHidden }) => !isHidden)
  if (shown.length > 0) parts.push(...listsOf(shown, path === 'kubectl'))
  const options = flags.filter(({ isHidden }) => !isHidden)
  if (options.length > 0) parts.push(`Options:\n${options.map(optionHelp).join('\n\n')}`)
  parts.push(`Usage:\n  ${path} ${usage}`)
  const hints = [
    'Use "kubectl options" for a list of global command-line options (applies to all commands).',
  ]
  if (shown.length > 0) {
    hints.unshift(`Use "${path} <command> --help" for more information about a given command.`)
  }
  return `${[...parts, hints.join('\n')].join('\n\n')}\n`
}

/**
 * Formats the lists of subcommands: grouped under kubectl's headings for the root command, and
 * under `Available Commands` for any other.
 */
function listsOf(commands: readonly Command[], isRoot: boolean): readonly string[] {
  const width = Math.max(nameWidthMin, ...commands.map(({ name }) => name.length))
  const listed = (some: readonly Command[]) =>
    some.map(({ name, short }) => `\n  ${name.padEnd(width)}   ${short}`).join('')
  if (!isRoot) return [`Available Commands:${listed(commands)}`]
  return Object.entries(commandGroups).map(([heading, names]) => {
    const members = names.flatMap((name) => commands.find((one) => one.name === name) ?? [])
    return `${heading}:${listed(members)}`
  })
}

export function optionHelp({ name, short, kind, default: usual = '', usage }: Flag): string {
  const value = shownDefault(kind, usual)
  return `    ${short ? `-${short}, ` : ''}--${name}=${value}:\n\t${usage}`
}

function shownDefault(kind: Flag['kind'], usual: string): string {
  if (kind === 'strings' || kind === 'array') return `[${usual}]`
  if (kind === 'pairs') return usual
  if (kind === 'bool') return usual || 'false'
  if (kind === 'int') return usual || '0'
  if (kind === 'duration') return usual || '0s'
  return `'${usual}'`
}
