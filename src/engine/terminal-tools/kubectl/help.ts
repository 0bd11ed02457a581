import type { Flag } from '../../std/pflag/flags'
import type { Command } from './call'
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
  const visible = commands.filter(({ isHidden }) => !isHidden)
  if (visible.length > 0) parts.push(...formatCommandLists(visible, path === 'kubectl'))
  const options = flags.filter(({ isHidden }) => !isHidden)
  if (options.length > 0) parts.push(`Options:\n${options.map(optionHelp).join('\n\n')}`)
  parts.push(`Usage:\n  ${path} ${usage}`)
  const hints = [
    'Use "kubectl options" for a list of global command-line options (applies to all commands).',
  ]
  if (visible.length > 0) {
    hints.unshift(`Use "${path} <command> --help" for more information about a given command.`)
  }
  return `${[...parts, hints.join('\n')].join('\n\n')}\n`
}

/**
 * Formats the lists of subcommands: grouped under kubectl's headings for the root command, and
 * under `Available Commands` for any other.
 */
function formatCommandLists(commands: readonly Command[], isRoot: boolean): readonly string[] {
  const width = Math.max(nameWidthMin, ...commands.map(({ name }) => name.length))
  const formatList = (some: readonly Command[]) =>
    some.map(({ name, short }) => `\n  ${name.padEnd(width)}   ${short}`).join('')
  if (!isRoot) return [`Available Commands:${formatList(commands)}`]
  return Object.entries(commandGroups).map(([heading, names]) => {
    const members = names.flatMap((name) => commands.find((command) => command.name === name) ?? [])
    return `${heading}:${formatList(members)}`
  })
}

export function optionHelp({ name, short, kind, default: defaultValue = '', usage }: Flag): string {
  const value = formatDefault(kind, defaultValue)
  return `    ${short ? `-${short}, ` : ''}--${name}=${value}:\n\t${usage}`
}

function formatDefault(kind: Flag['kind'], defaultValue: string): string {
  if (kind === 'strings' || kind === 'array') return `[${defaultValue}]`
  if (kind === 'pairs') return defaultValue
  if (kind === 'bool') return defaultValue || 'false'
  if (kind === 'int') return defaultValue || '0'
  if (kind === 'duration') return defaultValue || '0s'
  return `'${defaultValue}'`
}
