import { expect, it } from 'vitest'
import { TestComputer } from '../../../../../testing/fixtures/computer'
import { wait } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import { newProgram } from '../../../files/node'
import { root } from '../../../files/user'
import { outputTo, Pipe } from '../../streams'
import { less, more } from './pager'

const text = Array.from({ length: 9 }, (_, i) => `line ${i + 1}\n`).join('')

/** Runs a pager on a five-row terminal. Returns the first screen and the screen after each key. */
function screens(program: typeof less, keys: readonly string[]): string[] {
  const test = new TestComputer(
    { 'bin/pause': newProgram('pause'), text },
    {
      *pause(process) {
        yield* wait(process.computer.sleep(seconds(1)))
        return 0
      },
    },
  )
  const { processes, files } = test.computer
  const keyboard = new Pipe()
  let output = ''
  const process = processes.start({
    program,
    args: ['pager', '/text'],
    variables: new Map(),
    files: files.for(root),
    input: keyboard,
    output: outputTo((bytes) => {
      output += bytes
    }),
    errors: outputTo(() => {}),
    terminal: { columns: 80, rows: 5, foreground: 1, isRaw: false },
  })
  const screen = () => {
    test.run(['pause'])
    const last = output.split('\x1b[J').at(-1) as string
    output = ''
    return process?.exited.done ? 'end' : last
  }
  const first = screen()
  return [
    first,
    ...keys.map((key) => {
      for (const _ of keyboard.write(key)) expect.fail('the pipe should not be full')
      return screen()
    }),
  ]
}

it('less survives pasted text that names a JavaScript property', () => {
  expect(screens(less, ['valueOf']).at(-1)).toContain('line ')
})

it('less scrolls and searches in response to keys', () => {
  const output = screens(less, [' ', 'G', 'k', '/', '2', '\n', 'g', 'q'])
  expect(
    output.map((screen) => screen.match(/\/text|line \d|\(END\)|:$|end|found/g)?.join(' ')),
  ).toEqual([
    'line 1 line 2 line 3 line 4 /text',
    'line 5 line 6 line 7 line 8 :',
    'line 6 line 7 line 8 line 9 (END)',
    'line 5 line 6 line 7 line 8 :',
    undefined,
    undefined,
    'line 5 line 6 line 7 line 8 found',
    'line 1 line 2 line 3 line 4 :',
    'end',
  ])
})

it('more waits for a key after each screen', () => {
  const output = screens(more, ['\n', ' '])
  expect(output[0]).toBe('line 1\nline 2\nline 3\nline 4\n--More--')
  expect(output[1]).toContain('line 5\n--More--')
  expect(output[2]).toBe('end')
})
