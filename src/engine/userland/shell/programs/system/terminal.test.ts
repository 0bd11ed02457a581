import '../../../../../testing/fixtures/all-modules'
import { expect, it } from 'vitest'
import { TestComputer } from '../../../../../testing/fixtures/computer'
import { newDirectory, newProgram } from '../../../files/node'
import { root } from '../../../files/user'
import { outputTo, Pipe } from '../../streams'
import { filePrograms } from '../files'
import { systemPrograms } from '.'

const programs = { ...filePrograms, ...systemPrograms }

/**
 * Runs a program on a terminal of 8 rows and types each string of `keys`, one second apart. Returns
 * the output that preceded each string, and the final output.
 */
function runOnTerminal(args: readonly [keyof typeof programs, ...string[]], ...keys: string[]) {
  const test = new TestComputer(
    { 'bin/sleep': newProgram('sleep'), hello: 'one\ntwo\n', box: newDirectory(), x: '' },
    programs,
  )
  const { processes, files } = test.computer
  const input = new Pipe()
  let printed = ''
  const process = processes.start({
    program: programs[args[0]],
    args,
    variables: new Map(),
    files: files.for(root),
    input,
    output: outputTo((bytes) => {
      printed += bytes
    }),
    errors: outputTo(() => {}),
    terminal: { columns: 40, rows: 8, foreground: 1, isRaw: false },
  })
  const screens = [...keys, ''].map((key) => {
    test.run(['sleep', '1'])
    for (const _ of key === '' ? [] : input.write(key)) expect.fail('the input pipe must not block')
    const screen = printed.replaceAll('\x1b[K', '')
    printed = ''
    return screen
  })
  return {
    screens,
    code: process?.exited.value,
    files: files.for(root),
    terminal: process?.terminal,
  }
}

it('edits and saves a file with vi', () => {
  const { screens, code, files, terminal } = runOnTerminal(['vi', '/hello'], 'Ohi', '\x1b', ':wq\r')
  expect(screens[0]).toContain('one\r\ntwo\r\n~\r\n')
  expect(screens[0]).toMatch(/\/hello +1,1/)
  expect(screens[1]).toContain('hi\r\none\r\n')
  expect(screens[1]).toMatch(/-- INSERT -- +1,3/)
  expect(code).toBe(0)
  expect(files.read('/hello')).toMatchObject({ value: 'hi\none\ntwo\n' })
  expect(terminal?.isRaw).toBe(false)
})

it('vi discards unsaved changes only with :q!', () => {
  const discarded = runOnTerminal(['vi', '/hello'], 'x:q\r', ':q!\r')
  expect(discarded.screens[1]).toContain('No write since last change')
  expect(discarded.code).toBe(0)
  expect(discarded.files.read('/hello')).toMatchObject({ value: 'one\ntwo\n' })
  expect(runOnTerminal(['vi'], 'ia\x1b:w\r', ':w /new\r', ':q\r').files.read('/new')).toMatchObject(
    {
      value: 'a\n',
    },
  )
})

it('vim indents YAML with spaces, leaves a paste alone, and highlights a selection', () => {
  const keys = [':set ai nu\ria:\r\tb:\r', 'c:\r  d:', '\x1bV', '>ZZ']
  const { screens, files } = runOnTerminal(['vim', '/pod.yaml'], ...keys)
  expect(screens[3]).toContain('  4 \x1b[0m\x1b[7m  d:\x1b[0m')
  expect(files.read('/pod.yaml')).toMatchObject({ value: 'a:\n  b:\n  c:\n    d:\n' })
})

it('vi inserts a bracketed paste in normal mode as text, also if it arrives in parts', () => {
  const keys = ['\x1b[200~kubectl get', ' pods -A\n\x1b[201~ZZ']
  expect(runOnTerminal(['vi', '/hello'], ...keys).files.read('/hello')).toMatchObject({
    value: 'kubectl get pods -A\none\ntwo\n',
  })
})

it('top refreshes until q is pressed', () => {
  const result = runOnTerminal(['top', '-d', '0.1'], '', 'q')
  expect(result.screens[0]?.match(/Load average/g)?.length).toBeGreaterThan(5)
  expect(result.code).toBe(0)
})

it('ls prints colored columns on a terminal, and tty and stty describe the terminal', () => {
  const [printed] = runOnTerminal(['ls', '/']).screens
  expect(printed).toBe(
    '\x1b[1;34mbin\x1b[m    \x1b[1;34mbox\x1b[m    \x1b[0;0mhello\x1b[m  \x1b[0;0mx\x1b[m\n',
  )
  expect(runOnTerminal(['tty']).screens[0]).toBe('/dev/pts/0\n')
  expect(runOnTerminal(['stty', 'size']).screens[0]).toBe('8 40\n')
})

it('substitutes in vi with a basic regular expression that cannot hang', () => {
  const keys = [
    `O${'a'.repeat(40)}b\x1b`,
    ':s/^\\(a*\\)*$/x/\r',
    ':%s/\\(.\\)o/[&\\1]/g\r',
    ':wq\r',
  ]
  const { files } = runOnTerminal(['vi', '/hello'], ...keys)
  expect(files.read('/hello')).toMatchObject({ value: `${'a'.repeat(40)}b\none\nt[wow]\n` })
})
