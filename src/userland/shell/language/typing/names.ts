// The candidates for tab completion: names of commands, variables and files.
import { builtinNames } from '../builtins'
import type { Shell } from '../shell'
import type { TypedWord } from './typed-words'

const usualPath = '/usr/local/bin:/usr/bin:/bin'
const plain = /[^\w@%+=:,./-]/g

/** Returns the aliases, functions, builtins and programs whose names have the given prefix. */
export function commandNames(shell: Shell, start: string): readonly string[] {
  const folders = (shell.variables.text('PATH') ?? usualPath).split(':')
  const programs = folders.flatMap((folder) => {
    const names = shell.files.list(folder || '.')
    return names.ok ? names.value : []
  })
  const own = [...shell.aliases.keys(), ...shell.functions.keys(), ...builtinNames(shell)]
  return [...own, ...programs].filter((name) => name.startsWith(start))
}

/** Completes a variable name if the typed word ends with one. Undefined for any other word. */
export function variableNames(shell: Shell, typed: string): readonly string[] | undefined {
  const [, before, start] = /^(.*\$)(\w*)$/s.exec(typed) ?? []
  if (before === undefined || start === undefined) return undefined
  const names = shell.variables.names().filter((name) => name.startsWith(start))
  return names.map((name) => before + name)
}

/** Returns the paths that complete a word, quoted so that each continues the typed text. */
export function fileNames(
  shell: Shell,
  { text, quote }: TypedWord,
  typed: string,
  isFolder = false,
): readonly string[] {
  const slash = text.lastIndexOf('/') + 1
  const start = text.slice(slash)
  const folder = folderOf(shell, text.slice(0, slash))
  const names = shell.files.list(folder || '.')
  if (!names.ok) return []
  const before = typed.slice(0, typed.lastIndexOf('/') + 1) || quote
  return names.value.flatMap((name) => {
    if (!name.startsWith(start) || (name.startsWith('.') && !start.startsWith('.'))) return []
    const node = shell.files.stat(folder + name)
    const opens = node.ok && node.value.type === 'folder'
    if (isFolder && !opens) return []
    const shown = quote === '' ? name.replace(plain, '\\$&') : name
    return before + shown + (opens ? '/' : quote)
  })
}

/** Expands `~` and variables in the directory part of a typed path. */
function folderOf(shell: Shell, text: string): string {
  const home = /^~([^/]*)(?=\/)/.exec(text)
  const full = home ? (shell.homeOf(home[1] ?? '') ?? home[0]) + text.slice(home[0].length) : text
  return full.replace(
    /\$\{?(\w+)\}?/g,
    (whole, name: string) => shell.variables.text(name) ?? whole,
  )
}
