import { spawnSync } from 'node:child_process'
import {
  chmodSync,
  lutimesSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { constants, tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { treeOf } from '../userland/files/build'
import { newLink, newProgram } from '../userland/files/node'
import type { Program } from '../userland/shell/process'
import { systemMounts } from '../userland/shell/system-files'
import { TestComputer } from './computer'

type Style = 'busybox' | 'gnu'
const styles: readonly Style[] = ['busybox', 'gnu']

/**
 * The files that each transcript section starts with, all with the same modification time. A value
 * that starts with `>` is the target of a symlink.
 */
const files: { readonly [path: string]: string } = {
  alpha: 'alpha\n',
  beta: 'beta beta\n',
  '.hidden': '',
  'box/inner': 'inner\n',
  'box/deep/bottom': 'b'.repeat(5_000),
  'empty/.keep': '',
  link: '>alpha',
  dangling: '>nowhere',
  toBox: '>box',
}
const modified = Date.UTC(2020, 0, 2, 3, 4, 5)

const accounts = {
  'etc/passwd': `root:x:0:0:root:/root:/bin/bash
daemon:x:1:1:daemon:/usr/sbin:/usr/sbin/nologin
www-data:x:33:33:www-data:/var/www:/usr/sbin/nologin
nobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin
`,
  'etc/group': 'root:x:0:\ndaemon:x:1:\nstaff:x:50:\nwww-data:x:33:\nnogroup:x:65534:\n',
}

interface ProgramResult {
  readonly stdout: string
  readonly stderr: string
  readonly code: number | null | undefined
}

type Run = (argv: string[]) => ProgramResult

/**
 * Defines tests that compare simulated programs with a transcript of the real ones. In a
 * transcript:
 * - `# NAME` starts a section, which runs in a new directory that contains `files`.
 * - `$` starts a command with the same output in busybox and GNU; `busybox$` and `gnu$` start a
 *   command for one of them.
 * - `!` marks a line of stderr, and `[1]` is an exit code.
 * - `¬` marks a missing final newline, and `\0` is a zero byte.
 *
 * To add a case, write `$ COMMAND` and run the test as root with KUBARIUM_RECORD=1, on a machine
 * with Debian's busybox.
 */
export function compareWithReal(
  transcript: string,
  programs: { readonly [name: string]: Program },
): void {
  const isRecording = process.env.KUBARIUM_RECORD === '1'
  const sections = readFileSync(transcript, 'utf8')
    .split(/^# /m)
    .slice(1)
    .map((section) => {
      const [name = '', ...rest] = section.split('\n')
      const lines = rest.join('\n')
      return { name, lines: isRecording ? runSection(lines, realRunner) : lines }
    })
  if (isRecording) {
    const text = sections.map(({ name, lines }) => `# ${name}\n${lines}`)
    writeFileSync(transcript, text.join(''))
  }
  it.each(sections)('$name', ({ lines }) => {
    expect(runSection(lines, (style) => simulatedRunner(programs, style))).toBe(lines)
  })
}

/** Runs the commands of a transcript section, and returns the section with their actual output. */
function runSection(section: string, runIn: (style: Style) => Run): string {
  const runs = { busybox: runIn('busybox'), gnu: runIn('gnu') }
  const commands = [...section.matchAll(/^(busybox|gnu)?\$ (.*)/gm)].map(([, only, line = '']) => ({
    line,
    results: styles
      .filter((style) => !only || style === only)
      .map((style) => ({
        style,
        text: formatResult(runs[style](splitArguments(line)), line.split(' ', 1)[0] ?? ''),
      })),
  }))
  return commands
    .flatMap(({ line, results: [first, second] }) => {
      if (first?.text === second?.text) return `$ ${line}\n${first?.text}`
      return [first, second].map((item) => (item ? `${item.style}$ ${line}\n${item.text}` : ''))
    })
    .join('')
}

/** Splits a command line into arguments, handling single and double quotes as a shell does. */
function splitArguments(line: string): string[] {
  return [...line.matchAll(/(?:[^\s'"]|'[^']*'|"[^"]*")+/g)].map(([word]) =>
    word.replace(/'([^']*)'|"([^"]*)"/g, (_, single, double) => single ?? double),
  )
}

/**
 * Formats a command's result for the transcript, normalizing the parts that depend on the program's
 * version, the C library or the time.
 */
function formatResult({ stdout, stderr, code }: ProgramResult, command: string): string {
  // A real directory lists its entries in arbitrary order, so the output of these commands is
  // sorted.
  const isUnordered = ['chmod', 'chown', 'cp', 'du', 'find', 'rm', 'tar'].includes(command)
  const errors = stderr
    .replace(/BusyBox v.*\n\n(Usage: .*\n)[\s\S]*/, '$1')
    .replace(/option -- '(.)'/, 'option: $1')
    .replace(/argument -- '(.)'/, 'argument: $1')
    .replace(/: invalid option:/, ': unrecognized option:')
    .replace(/unrecognized option '--(.*)'/, 'unrecognized option: $1')
  const format = (text: string, mark: string) =>
    (isUnordered && mark === '' ? text.split(/^/m).sort().join('') : text)
      .replace(/[^\n]+$/, '$&¬\n')
      .replaceAll('\0', '\\0')
      .replace(currentTimePattern, 'now')
      .replace(/^(?=.)/gm, mark)
  return format(stdout, '') + format(errors, '! ') + (code ? `[${code}]\n` : '')
}

/**
 * The current date. In transcripts, `now` replaces file times from today (real programs) or from
 * January 1 (the simulated test computer).
 */
const today = new Date().toUTCString()
const currentTimePattern = new RegExp(
  `(Jan  1|${today.slice(8, 11)} ${today.slice(5, 7)}) \\d\\d:\\d\\d`,
  'g',
)

function simulatedRunner(programs: { readonly [name: string]: Program }, style: Style): Run {
  const bin = Object.keys(programs).map((name) => [
    `bin/${name}`,
    newProgram(style === 'gnu' ? `gnu/${name}` : name),
  ])
  const attributes = { modified: modified * 1_000 }
  const entries = Object.entries(files).map(([path, text]) => [
    path,
    text.startsWith('>') ? newLink(text.slice(1), attributes) : text,
  ])
  const work = treeOf(Object.fromEntries(entries), undefined, attributes.modified)
  const computer = new TestComputer({ ...accounts, ...Object.fromEntries(bin), work }, programs)
  for (const mount of systemMounts(computer.computer)) computer.computer.files.mount(mount)
  return (argv) => computer.run(argv, { directory: '/work', variables: { PATH: '/bin' } })
}

function realRunner(style: Style): Run {
  const directory = mkdtempSync(join(tmpdir(), 'real-'))
  chmodSync(directory, 0o755)
  process.on('exit', () => rmSync(directory, { recursive: true, force: true }))
  const paths = new Set<string>([''])
  for (const [path, text] of Object.entries(files)) {
    const full = join(directory, path)
    mkdirSync(dirname(full), { recursive: true })
    if (text.startsWith('>')) symlinkSync(text.slice(1), full)
    else writeFileSync(full, text)
    for (let at = path; at !== '.'; at = dirname(at)) paths.add(at)
  }
  for (const path of [...paths].sort().reverse()) {
    lutimesSync(join(directory, path), modified / 1_000, modified / 1_000)
  }
  return (argv) => {
    const [command = '', ...args] = style === 'gnu' ? argv : ['busybox', ...argv]
    const env = { PATH: '/usr/bin:/usr/sbin', LC_ALL: 'C', TZ: 'UTC' }
    const options = { cwd: directory, input: '', encoding: 'utf8', timeout: 5_000, env } as const
    const result = spawnSync(command, args, options)
    const code = result.signal ? 128 + constants.signals[result.signal] : result.status
    return { stdout: result.stdout.replaceAll(directory, '/work'), stderr: result.stderr, code }
  }
}
