import { expect, it } from 'vitest'
import { TestComputer } from '../../../testing/fixtures/computer'
import { newProgram } from '../files/node'
import { runChild } from './child'
import type { Program } from './process'
import { fileStream, readAll } from './streams'
import { systemMounts } from './system-files'

/** A test program that prints a file or appends to it, and prints the error if that fails. */
const show: Program = function* show(process) {
  const [, path = '', text] = process.args
  const opened = process.files.open(path, text === undefined ? 'read' : 'append')
  if (!opened.ok) {
    yield* process.print(opened.error)
    return 1
  }
  const stream = fileStream(opened.value, () => undefined)
  if (text === undefined) yield* process.write(yield* readAll(stream, 2_000))
  else yield* process.print((yield* stream.write(text)) ? '' : ' full')
  return 0
}

const programs: { readonly [name: string]: Program } = {
  show,
  *run(process) {
    const code = yield* runChild(process, process.args.slice(1))
    if (typeof code === 'number') return code
    yield* process.reportError(code.why)
    return code.code
  },
}

const computer = new TestComputer(
  { 'bin/show': newProgram('show'), 'bin/run': newProgram('run'), 'bin/plain': '' },
  programs,
)
for (const mount of systemMounts(computer.computer)) computer.computer.files.mount(mount)

const variables = { PATH: '/bin' }
const stdoutOf = (...args: string[]) => computer.run(args, { input: 'typed', variables }).stdout

it('reports the current state of processes in /proc', () => {
  expect(stdoutOf('show', '/proc/self/cmdline')).toBe('show\0/proc/self/cmdline\0')
  expect(stdoutOf('run', 'show', '/proc/self/stat')).toMatch(/^\d+ \(show\) R \d+ /)
  expect(stdoutOf('show', '/proc/self/environ')).toBe('PATH=/bin\0')
  expect(stdoutOf('show', '/proc/self/status')).toContain('\nUid:\t0\t0\t0\t0\n')
  expect(stdoutOf('show', '/proc/99/status')).toBe('ENOENT')
  const files = computer.computer.files.for({ uid: 0, gid: 0 })
  expect(files.realPath('/proc/1')).toMatchObject({ error: 'ENOENT' })
  expect(files.remove('/proc/meminfo')).toMatchObject({ error: 'EPERM' })
  expect(files.makeDirectory('/proc/new')).toMatchObject({ error: 'ENOENT' })
})

it("reports the machine's facts in /proc and /sys", () => {
  expect(stdoutOf('show', '/proc/meminfo')).toMatch(/^MemTotal: +4194304 kB\n/)
  expect(stdoutOf('show', '/proc/cpuinfo').match(/^processor/gm)).toHaveLength(2)
  expect(stdoutOf('show', '/proc/mounts')).toContain('\nproc /proc proc rw,nosuid,nodev,noexec,')
  expect(stdoutOf('show', '/proc/sys/kernel/hostname')).toBe('test\n')
  expect(stdoutOf('show', '/sys/fs/cgroup/memory.max')).toBe('max\n')
  expect(stdoutOf('show', '/proc/sys/vm/swappiness', '1')).toBe('EROFS')
})

it('has standard devices, and links to the streams of the process', () => {
  expect(stdoutOf('show', '/dev/stdin')).toBe('typed')
  expect(stdoutOf('show', '/dev/fd/0')).toBe('typed')
  expect(stdoutOf('show', '/dev/stdout', 'out')).toBe('out')
  expect(stdoutOf('show', '/dev/null')).toBe('')
  expect(stdoutOf('show', '/dev/zero')).toBe('\0'.repeat(2_000))
  expect(new Set(stdoutOf('show', '/dev/urandom')).size).toBeGreaterThan(60)
  expect(stdoutOf('show', '/dev/full', 'x')).toBe(' full')
  expect(stdoutOf('show', '/dev/tty')).toBe('ENXIO')
})

it('reports why a child program cannot run', () => {
  expect(computer.run(['run', 'none'])).toMatchObject({
    code: 127,
    stderr: 'run: No such file or directory\n',
  })
  expect(computer.run(['run', 'plain'])).toMatchObject({ code: 126 })
})
