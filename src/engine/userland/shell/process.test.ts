import { expect, it } from 'vitest'
import { TestComputer } from '../../../testing/fixtures/computer'
import { minutes, seconds } from '../../sim/time'
import { newProgram } from '../files/node'
import { runChild } from './child'
import type { Program } from './process'
import { readAll } from './streams'

const programs: { readonly [name: string]: Program } = {
  *echo(process) {
    yield* process.print(`${process.args.slice(1).join(' ')}\n`)
    return 0
  },
  *count(process) {
    const all = yield* readAll(process.input)
    yield* process.print(`${all.length}\n`)
    return 3
  },
  *spin(process) {
    for (;;) {
      const pause = process.busy()
      if (pause) yield pause
    }
  },
}

const computer = new TestComputer(
  {
    'bin/echo': newProgram('echo'),
    'bin/count': newProgram('count'),
    'bin/spin': newProgram('spin'),
    'bin/plain': 'no program',
    'home/greet': 'x',
  },
  programs,
)

it('finds programs in PATH and reports those that cannot run', () => {
  expect(computer.run(['echo', 'a', 'ü'])).toMatchObject({ stdout: 'a ü\n', code: 0 })
  expect(computer.run(['count'], { input: 'four' })).toMatchObject({ stdout: '4\n', code: 3 })
  expect(computer.run(['nothing'])).toMatchObject({ code: 127, stderr: 'not found' })
  expect(computer.run(['/bin/plain'])).toMatchObject({ code: 126, stderr: 'Permission denied' })
  expect(computer.run(['/bin'])).toMatchObject({ code: 126 })
})

it('runs a script with its interpreter', () => {
  const files = computer.computer.files.for({ uid: 0, gid: 0 })
  files.write('/home/greet', '#!/bin/echo hi\nrest\n')
  files.changeMode('/home/greet', 0o755)
  expect(computer.run(['./greet', 'you'], { directory: '/home' }).stdout).toBe('hi ./greet you\n')
})

it('throttles a program that runs for long without waiting', () => {
  let rounds = 0
  let children = 0
  const counting = new TestComputer(
    {
      'bin/spin': newProgram('spin'),
      'bin/begin': newProgram('begin'),
      'bin/no': newProgram('no'),
    },
    {
      *spin(process) {
        for (;;) {
          rounds++
          const pause = process.busy()
          if (pause) yield pause
        }
      },
      *begin(process) {
        for (;;) {
          children++
          yield* runChild(process, ['no'])
        }
      },
      // biome-ignore lint/correctness/useYield: this program exits at once
      *no() {
        return 1
      },
    },
  )
  expect(counting.run(['spin'], { timeout: minutes(10) }).code).toBeUndefined()
  expect(rounds).toBeLessThan(10_000_000)
  expect(counting.run(['begin'], { timeout: minutes(10) }).code).toBeUndefined()
  expect(children).toBeLessThan(50_000)
})

it('advances virtual time for a program that never waits, until it is killed', () => {
  const signal = { name: 'TERM', after: seconds(5) } as const
  const result = computer.run(['spin'], { signal })
  expect(result.code).toBe(143)
  expect(result.seconds).toBeCloseTo(5, 0)
})

it('ends only the process whose program throws an exception', () => {
  const broken = new TestComputer(
    { 'bin/broken': newProgram('broken') },
    {
      // biome-ignore lint/correctness/useYield: this program throws at once
      *broken() {
        throw new Error('a fault of ours')
      },
    },
  )
  broken.computer.onException = (name, error) => `${name}: ${error}`
  const stderr = 'broken: Error: a fault of ours\n'
  expect(broken.run(['broken'])).toMatchObject({ code: 139, stderr })
})
