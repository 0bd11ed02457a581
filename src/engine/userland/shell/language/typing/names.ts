// The candidates for tab completion: names of commands, variables and files.
import { builtinNames } from '../builtins'
import type { Shell } from '../shell'
import type { TypedWord } from './typed-words'

const defaultPath = '/usr/local/bin:/usr/bin:/bin'
const needsEscape = /[^\w@%+=:,./-]/g

/** Returns the aliases, functions, builtins and programs whose names have the given prefix. */
export function commandNames(shell: Shell, prefix: string): readonly string[] {
  const directories = (shell.variables.text('PATH') ?? defaultPath).split(':')
  const programs = directories.flatMap((directory) => {
    const names = shell.files.list(directory || '.')
    return names.ok ? names.value : []
  })
  const shellNames = [...shell.aliases.keys(), ...shell.functions.keys(), ...builtinNames(shell)]
  return [...shellNames, ...programs].filter((name) => name.startsWith(prefix))
}

/** Completes a variable name if the typed word ends with one. Undefined for any other word. */
export function variableNames(shell: Shell, typed: string): readonly string[] | undefined {
  const [, before, prefix] = /^(.*\$)(\w*)$/s.exec(typed) ?? []
  if (before === undefined || prefix === undefined) return undefined
  const names = shell.variables.names().filter((name) => name.startsWith(prefix))
  return names.map((name) => before + name)
}

/** Returns the paths that complete a word, quoted so that each continues the typed text. */
export function fileNames(
  shell: Shell,
  { text, quote }: TypedWord,
  typed: string,
  directoriesOnly = false,
): readonly string[] {
  const slash = text.lastIndexOf('/') + 1
  const prefix = text.slice(slash)
  const directory = expandDirectory(shell, text.slice(0, slash))
  const names = shell.files.list(directory || '.')
  if (!names.ok) return []
  const before = typed.slice(0, typed.lastIndexOf('/') + 1) || quote
  return names.value.flatMap((name) => {
    if (!name.startsWith(prefix) || (name.startsWith('.') && !prefix.startsWith('.'))) return []
    const node = shell.files.stat(directory + name)
    const isDirectory = node.ok && node.value.type === 'folder'
    if (directoriesOnly && !isDirectory) return []
    const escaped = quote === '' ? name.replace(needsEscape, '\\$&') : name
    return before + escaped + (isDirectory ? '/' : quote)
  })
}

/** Expands `~` and variables in the directory part of a typed path. */
function expandDirectory(shell: Shell, text: string): string {
  const home = /^~([^/]*)(?=\/)/.exec(text)
  const full = home ? (shell.homeOf(home[1] ?? '') ?? home[0]) + text.slice(home[0].length) : text
  return full.replace(
    /\$\{?(\w+)\}?/g,
    (whole, name: string) => shell.variables.text(name) ?? whole,
  )
}
