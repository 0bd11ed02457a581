import type { Task } from '../../../sim/task'
import type { Shell } from './shell'

/** Returns the prompt: PS1, or PS2 if the command is incomplete. */
export function* prompt(shell: Shell, isUnfinished: boolean): Task<string> {
  const { dialect, files, variables } = shell
  const isRoot = files.user.uid === 0
  if (isUnfinished) return variables.text('PS2') ?? '> '
  const given = variables.text('PS1')
  if (given === undefined) {
    if (dialect === 'dash') return isRoot ? '# ' : '$ '
    const usual = dialect === 'ash' ? '\\w \\$ ' : '\\u@\\h:\\w\\$ '
    return yield* shell.expandInner(withSigns(shell, usual))
  }
  return yield* shell.expandInner(dialect === 'dash' ? given : withSigns(shell, given))
}

function withSigns(shell: Shell, text: string): string {
  return text.replace(/\\([0-7]{3}|[\s\S])/g, (whole, sign: string) => {
    if (/^\d/.test(sign)) return String.fromCharCode(Number.parseInt(sign, 8))
    return signs[sign]?.(shell) ?? whole
  })
}

const signs: { readonly [sign: string]: (shell: Shell) => string } = {
  $: ({ files }) => (files.user.uid === 0 ? '#' : '\\$'),
  h: ({ process }) => process.computer.hostname.split('.')[0] ?? '',
  H: ({ process }) => process.computer.hostname,
  n: () => '\n',
  r: () => '\r',
  a: () => '\x07',
  e: () => '\x1b',
  s: ({ name }) => name.split('/').at(-1) ?? '',
  u: userName,
  v: () => '5.2',
  w: shownFolder,
  W: (shell) => shownFolder(shell).split('/').at(-1) || '/',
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

function shownFolder(shell: Shell): string {
  const home = shell.variables.text('HOME')
  const here = shell.variables.text('PWD') ?? shell.files.cwd
  if (!home || home === '/') return here
  return here === home || here.startsWith(`${home}/`) ? `~${here.slice(home.length)}` : here
}
