import { expect, it } from 'vitest'
import { TestComputer } from '../../../testing/fixtures/computer'
import { newProgram } from '../files/node'
import { type OptionRules, parseOptions, reportUsageError } from './options'
import type { Process } from './process'

const rules: OptionRules = {
  short: 'ab:c::q',
  long: { all: 'a', bytes: 'b', also: 'a', exclude: ':', color: '::', colour: '::', plain: '' },
  usage: '[-ac] [FILE]...',
  gnu: { short: 'Z', long: { quick: 'q' } },
  ignored: 'q plain',
  operandsMax: 2,
  usageExitCodes: { gnu: 2 },
}

/** A test program that prints its parsed options and operands. */
function* printOptions(process: Process) {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  if (options.operands.length === 0)
    return yield* reportUsageError(process, rules, 'missing operand')
  const parsed = options.entries.map(({ name, value }) => `${name}=${value ?? ''}`)
  yield* process.print([...parsed, '|', ...options.operands].join(' '))
  return 0
}

const computer = new TestComputer(
  { 'bin/ls': newProgram('printOptions'), 'gnu/ls': newProgram('gnu/printOptions') },
  { printOptions },
)

const run = (line: string) => {
  const result = computer.run(line.split(' '), { variables: { PATH: '/bin' } })
  return `${result.code} ${result.stdout || result.stderr.replace(/^BusyBox.*\n\n/m, '# ')}`.trimEnd()
}

const usage = '# Usage: ls [-ac] [FILE]...'
const unknown = "is unknown, or Kubarium doesn't simulate it"
const hint = "Try '/gnu/ls --help' for more information."

it.each([
  ['ls x -a y', '0 a= | x y'],
  ['ls -ab5 -b 6 -ac7 -c x', '0 a= b=5 b=6 a= c=7 c= | x'],
  ['ls --bytes 5 --bytes=a=b --b= x', '0 b=5 b=a=b b= | x'],
  ['ls --al --exclude -z --color --colour=red - -- -a', '0 a= exclude=-z color= colour=red | - -a'],
  ['ls -z', `1 ls: unrecognized option: z\n${usage}\nls: -z ${unknown}`],
  ['ls --zoo=1', `1 ls: unrecognized option: zoo=1\n${usage}\nls: --zoo ${unknown}`],
  ['ls -Z', `1 ls: unrecognized option: Z\n${usage}`],
  ['ls -ab', `1 ls: option requires an argument: b\n${usage}`],
  ['ls --col', `1 ls: option is ambiguous: col\n${usage}`],
  ['ls --all=x', `1 ls: option does not take an argument: all\n${usage}`],
  ['ls', `1 ${usage}`],
  ['ls --help', `0 ${usage}`],
  ['/gnu/ls -az', `2 /gnu/ls: invalid option -- 'z'\n${hint}\n/gnu/ls: -z ${unknown}`],
  [
    '/gnu/ls --zoo=1',
    `2 /gnu/ls: unrecognized option '--zoo=1'\n${hint}\n/gnu/ls: --zoo ${unknown}`,
  ],
  ['/gnu/ls -b', `2 /gnu/ls: option requires an argument -- 'b'\n${hint}`],
  ['/gnu/ls --byt', `2 /gnu/ls: option '--bytes' requires an argument\n${hint}`],
  ['/gnu/ls --all=x', `2 /gnu/ls: option '--all' doesn't allow an argument\n${hint}`],
  [
    '/gnu/ls --col',
    `2 /gnu/ls: option '--col' is ambiguous; possibilities: '--color' '--colour'\n${hint}`,
  ],
  ['/gnu/ls', `2 /gnu/ls: missing operand\n${hint}`],
  ['/gnu/ls -Z x', '0 Z= | x'],
  ['/gnu/ls x --help', '0 Usage: /gnu/ls [-ac] [FILE]...'],
])('%s', (line, expected) => {
  expect(run(line)).toBe(expected)
})

it('prints a notice for the operands that the program leaves out', () => {
  expect(computer.run(['/gnu/ls', 'a', 'b', 'c', 'd']).stderr).toBe(
    `/gnu/ls: Kubarium doesn't simulate "c d" here, so it has no effect\n`,
  )
})

it('prints one notice for the unsimulated options, and runs the program', () => {
  const result = computer.run(['/gnu/ls', '-a', '--quick', '--plain', '--pl', 'x'])
  expect(result.stderr).toBe(
    "/gnu/ls: Kubarium doesn't simulate --quick and --plain, so they have no effect\n",
  )
  expect(result.code).toBe(0)
})
