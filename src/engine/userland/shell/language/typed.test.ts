import { expect, it } from 'vitest'
import { TestComputer } from '../../../../testing/fixtures/computer'
import { wait } from '../../../sim/task'
import { millis, seconds } from '../../../sim/time'
import { textOf } from '../../../std/bytes'
import { newDirectory, newProgram } from '../../files/node'
import { root } from '../../files/user'
import type { Program, Terminal } from '../process'
import { filePrograms } from '../programs/files'
import { bash, sh } from '../programs/shell/sh'
import { textPrograms } from '../programs/text'
import { outputTo, Pipe } from '../streams'

const programs: { readonly [name: string]: Program } = {
  bash,
  sh,
  cat: textPrograms.cat,
  ls: filePrograms.ls,
  *sleep(process) {
    yield* wait(process.computer.sleep(seconds(Number(process.args[1]))))
    return 0
  },
}
const interrupt = '^C'
const end = '^D'

interface SessionOptions {
  readonly program: Program
  /**
   * Whether the shell has a terminal. By default its input is a pipe, as with `kubectl exec -i`.
   */
  readonly hasTerminal?: boolean
  readonly isUnprivileged?: boolean
}

/** Types one line per second into a shell, and returns the screen's content and the exit code. */
function typeLines(
  { program, hasTerminal, isUnprivileged }: SessionOptions,
  lines: readonly string[],
) {
  const files = Object.keys(programs).map((name) => [`bin/${name}`, newProgram(name)])
  const testComputer = new TestComputer(
    { ...Object.fromEntries(files), tmp: newDirectory() },
    programs,
  )
  const { computer } = testComputer
  const keys = new Pipe()
  const terminal: Terminal = { columns: 80, rows: 24, foreground: 1, isRaw: false }
  let screen = ''
  const output = outputTo((bytes) => {
    screen += bytes
  })
  const shell = computer.processes.start({
    program,
    args: [program === bash ? 'bash' : 'sh'],
    output,
    errors: output,
    input: keys,
    variables: new Map([['HOME', '/root']]),
    files: computer.files.for(isUnprivileged ? { uid: 1000, gid: 1000 } : root),
    ...(hasTerminal ? { terminal } : {}),
  })
  lines.forEach((line, second) => {
    computer.sleep(seconds(second) + millis(500)).onDone(() => {
      if (line === interrupt) computer.processes.signalGroup(terminal.foreground, 'INT')
      else if (line === end) keys.close()
      else keys.write(`${line}\n`).next()
    })
  })
  testComputer.run(['sleep', String(lines.length + 1)])
  return { screen: textOf(screen), code: shell?.exited.value }
}

it('shows prompts, continues after Ctrl+C and exits on Ctrl+D', () => {
  const lines = ['if true; then', 'echo in; fi', 'sleep 50', interrupt, 'echo $?', 'cd /tmp', end]
  expect(typeLines({ program: sh, hasTerminal: true }, lines)).toEqual({
    screen: '/ # > in\n/ # \n/ # 130\n/ # /tmp # \n',
    code: 0,
  })
  expect(typeLines({ program: sh, hasTerminal: true, isUnprivileged: true }, [end]).screen).toBe(
    '/ $ \n',
  )
})

it("shows bash's default prompt, and then the one in PS1", () => {
  const lines = ['nosuch', "PS1='\\w> '", 'while :; do :; done', interrupt, 'fi', 'exit 4']
  expect(typeLines({ program: bash, hasTerminal: true }, lines)).toEqual({
    screen:
      'root@test:/# bash: nosuch: command not found\nroot@test:/# /> \n/> ' +
      "bash: syntax error near unexpected token `fi'\n/> exit\n",
    code: 4,
  })
})

it('lists files in columns on a terminal, and one per line in a pipe', () => {
  const lines = ["PS1=''", 'ls --color=never /bin', 'ls /bin | cat', end]
  expect(typeLines({ program: sh, hasTerminal: true }, lines).screen).toMatch(
    /bash +cat +ls +sh +sleep\nbash\ncat\nls\nsh\nsleep\n\n$/,
  )
})

it('runs background jobs while it reads typed commands', () => {
  const lines = ['sleep 2 &', 'jobs', 'fg', 'cat', interrupt, 'kill %1', end]
  expect(typeLines({ program: sh, hasTerminal: true }, lines).screen).toBe(
    '/ # / # [1]+  Running                    sleep 2\n/ # sleep 2\n/ # \n/ # ' +
      'sh: kill: %1: no such job\n/ # \n',
  )
})

it('runs each line as it arrives through a pipe, without prompts', () => {
  const lines = ['echo one', 'for i in 1 2; do', 'echo $i', 'done', 'nosuch', 'exit 3']
  expect(typeLines({ program: sh }, lines)).toEqual({
    screen: 'one\n1\n2\nsh: nosuch: not found\n',
    code: 3,
  })
})

it.each([
  [['echo a', 'echo !!', '!!'], 'a\necho echo a\necho a\necho echo a\necho a\n'],
  [['echo a', 'echo b', '!2', '!-2', '!ec c'], 'a\nb\necho a\na\necho b\nb\necho b c\nb c\n'],
  [['false', '!nosuch', 'echo $?'], 'bash: !nosuch: event not found\n1\n'],
  [['history -c', 'echo !$'], 'bash: !$: event not found\n'],
  [['cat <<E', '!!', 'E'], '!!\n'],
  [['set +H', 'echo !!'], '!!\n'],
  [["bash -c 'echo !! !$'"], '!! !$\n'],
  [
    [': a', ': a', ' : b', '', ': c', '!!', 'history 3 | cat'],
    ': c\n    2  : a\n    3  : c\n    4  history 3 | cat\n',
  ],
  [
    ['history -c', 'history', 'history x'],
    '    1  history\nbash: history: x: numeric argument required\n',
  ],
])('keeps the history of %j', (lines, expected) => {
  const { screen } = typeLines({ program: bash, hasTerminal: true }, ['PS1= PS2=', ...lines])
  expect(screen).toBe(`root@test:/# ${expected}`)
})

const signalled: readonly [script: string, stdout: string, code: number | undefined][] = [
  ["trap 'exit 0' TERM; sleep 900 & wait", '', 0],
  ["trap 'echo bye; exit 3' TERM; while true; do sleep 2; done", 'bye\n', 3],
  [
    "trap 'kill $child' TERM; sleep 900 & child=$!; wait $child; echo $?; wait $child; echo $?",
    '143\n143\n',
    0,
  ],
  // PID 1 receives only the signals for which it has a handler.
  ['sleep 900', '', undefined],
]

it.each(signalled)('%s: reacts correctly to SIGTERM', (script, stdout, code) => {
  const files = Object.keys(programs).map((name) => [`bin/${name}`, newProgram(name)])
  const testComputer = new TestComputer(Object.fromEntries(files), programs)
  const { processes, sleep } = testComputer.computer
  sleep(seconds(3)).onDone(() => processes.find(1)?.signal('TERM'))
  const result = testComputer.run(['sh', '-c', script], { timeout: seconds(20) })
  expect([result.stdout, result.code]).toEqual([stdout, code])
})

it('expands an alias in every stage of a pipeline', () => {
  const lines = ["alias say='echo said'", 'say one | cat; echo two | (say three)']
  const { screen } = typeLines({ program: bash, hasTerminal: true }, lines)
  expect(screen).toMatch(/said one\r?\nsaid three/)
})
