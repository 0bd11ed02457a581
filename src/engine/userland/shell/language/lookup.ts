import { executeAccess } from '../../files/user'
import type { Shell } from './shell'

/**
 * The path of a command's executable, as `command -v` and `type` print it. Undefined if there is
 * none.
 */
export function findCommandPath(shell: Shell, name: string): string | undefined {
  const { files } = shell
  const isExecutable = (path: string) => {
    const found = files.stat(path)
    return found.ok && found.value.type === 'file' && files.canAccess(path, executeAccess)
  }
  if (name === '') return undefined
  if (name.includes('/')) return isExecutable(name) ? name : undefined
  const directories = (shell.variables.text('PATH') ?? '/dev/null').split(':')
  return directories.map((directory) => `${directory || '.'}/${name}`).find(isExecutable)
}

export const keywords: ReadonlySet<string> = new Set([
  'if',
  'then',
  'else',
  'elif',
  'fi',
  'case',
  'esac',
  'for',
  'while',
  'until',
  'do',
  'done',
  'in',
  '{',
  '}',
  '!',
  '[[',
  ']]',
  'function',
  'select',
  'time',
])
