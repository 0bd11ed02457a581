/** The shell to emulate: `ash` (busybox's `sh`), `dash` (Debian's `sh`) or `bash`. */
export type Dialect = 'ash' | 'dash' | 'bash'

const order = ['ash', 'dash', 'bash'] as const

/** Error messages in the wording of ash, dash and bash, in that order. */
const messages = {
  notFound: ['%s: not found', '%s: not found', '%s: command not found'],
  noSuchProgram: ['%s: not found', '%s: not found', '%s: No such file or directory'],
  isFolder: ['%s: Permission denied', '%s: Permission denied', '%s: Is a directory'],
  unset: ['%s: parameter not set', '%s: parameter not set', '%s: unbound variable'],
  unsetOrEmpty: [
    '%s: parameter not set or null',
    '%s: parameter not set or null',
    '%s: parameter null or not set',
  ],
  unsetAsked: ['%s: parameter not set', '%s: parameter not set', '%s: parameter not set'],
  readOnly: ['%s: is read only', '%s: is read only', '%s: readonly variable'],
  badSubstitution: ['syntax error: bad substitution', 'Bad substitution', '%s: bad substitution'],
  badDescriptor: ['%s: Bad file descriptor', '%s: Bad file descriptor', '%s: Bad file descriptor'],
  noFork: [
    "can't fork: Resource temporarily unavailable",
    'Cannot fork',
    'fork: retry: Resource temporarily unavailable',
  ],
  noJob: ['%s: no such job', 'No such job: %s', '%s: no such job'],
  noCurrentJob: ['No current job', 'No current job', 'no current job'],
  badName: ['%s: bad variable name', '%s: bad variable name', "`%s': not a valid identifier"],
  badLoopName: [
    'syntax error: bad for loop variable',
    'Syntax error: Bad for loop variable',
    "`%s': not a valid identifier",
  ],
  badNumber: ['Illegal number: %s', 'Illegal number: %s', '%s: numeric argument required'],
  badOption: ['illegal option %s', 'Illegal option %s', '%s: invalid option'],
  badSignal: [
    '%s: invalid signal specification',
    '%s: bad trap',
    '%s: invalid signal specification',
  ],
  notInFunction: ['not in a function', 'not in a function', 'can only be used in a function'],
  noHome: ['HOME not set', 'HOME not set', 'HOME not set'],
  tooDeep: [
    'maximum function nesting level exceeded (%s)',
    'Maximum function recursion depth (%s) reached',
    'maximum function nesting level exceeded (%s)',
  ],
  tooLarge: ['out of memory', 'Out of space', 'xrealloc: cannot allocate memory'],
} as const

export type ShellMessage = keyof typeof messages

export function formatShellMessage(dialect: Dialect, message: ShellMessage, subject = ''): string {
  return messages[message][order.indexOf(dialect)]?.replace('%s', () => subject) ?? ''
}
