import type { Task } from '../../../sim/task'
import { hostnameOf } from '../namespaces'
import type { Shell } from './shell'

/** Returns the prompt: PS1, or PS2 if the command is incomplete. */
export function* prompt(shell: Shell, isUnfinished: boolean): Task<string> {
  const { dialect, files, variables } = shell
  const isRoot = files.user.uid === 0
  if (isUnfinished) return variables.text('PS2') ?? '> '
  const ps1 = variables.text('PS1')
  if (ps1 === undefined) {
    if (dialect === 'dash') return isRoot ? '# ' : '$ '
    const defaultPrompt = dialect === 'ash' ? '\\w \\$ ' : '\\u@\\h:\\w\\$ '
    return yield* shell.expandHereText(expandPromptEscapes(shell, defaultPrompt))
  }
  return yield* shell.expandHereText(dialect === 'dash' ? ps1 : expandPromptEscapes(shell, ps1))
}

function expandPromptEscapes(shell: Shell, text: string): string {
  return text.replace(/\\([0-7]{3}|[\s\S])/g, (whole, code: string) => {
    if (/^\d/.test(code)) return String.fromCharCode(Number.parseInt(code, 8))
    return promptEscapes[code]?.(shell) ?? whole
  })
}

const promptEscapes: { readonly [code: string]: (shell: Shell) => string } = {
  $: ({ files }) => (files.user.uid === 0 ? '#' : '\\$'),
  h: ({ process }) => hostnameOf(process).split('.')[0] ?? '',
  H: ({ process }) => hostnameOf(process),
  n: () => '\n',
  r: () => '\r',
  a: () => '\x07',
  e: () => '\x1b',
  s: ({ name }) => name.split('/').at(-1) ?? '',
  u: userName,
  v: () => '5.2',
  w: abbreviatedCwd,
  W: (shell) => abbreviatedCwd(shell).split('/').at(-1) || '/',
  '[': () => '',
  ']': () => '',
  '\\': () => '\\\\',
}

export function userName(shell: Shell): string {
  const { uid } = shell.files.user
  const users = shell.files.read('/etc/passwd')
  const lines = users.ok ? users.value.split('\n') : []
  const line = lines.find((entry) => entry.split(':')[2] === String(uid))
  return line?.split(':')[0] ?? (uid === 0 ? 'root' : 'I have no name!')
}

function abbreviatedCwd(shell: Shell): string {
  const home = shell.variables.text('HOME')
  const cwd = shell.variables.text('PWD') ?? shell.files.cwd
  if (!home || home === '/') return cwd
  return cwd === home || cwd.startsWith(`${home}/`) ? `~${cwd.slice(home.length)}` : cwd
}
