import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { TestComputer } from '../../../../testing/fixtures/computer'
import { withoutUnknownNotices } from '../../../../testing/fixtures/real-programs'
import { newDirectory, newProgram } from '../../files/node'
import { FileTree } from '../../files/tree'
import { root } from '../../files/user'
import type { Program } from '../process'
import { filePrograms } from '../programs/files'
import { shellPrograms } from '../programs/shell'
import { systemPrograms } from '../programs/system'
import { textPrograms } from '../programs/text'
import { systemMounts } from '../system-files'

/**
 * Output recorded from busybox's ash, dash and bash. An entry lists the shells that agree, then `$`
 * and the script. `> ` starts a further script line, `! ` marks stderr, `[1]` is a nonzero exit
 * code, and `¬` marks a missing newline. `lines.txt` is run with `-c`, and `scripts.txt` as a file.
 *
 * To add a script, write `ash dash bash$ SCRIPT` and run the test with KUBARIUM_RECORD=1 on a host
 * that has all three shells.
 */
const transcripts = ['lines.txt', 'scripts.txt'] as const
type Transcript = (typeof transcripts)[number]

const shells = {
  ash: ['busybox', 'sh'],
  dash: ['dash'],
  bash: ['bash', '--norc'],
} as const
type Name = keyof typeof shells
const names = Object.keys(shells) as Name[]

interface Entry {
  readonly names: readonly Name[]
  readonly script: string
  readonly output: string
}

const variables = { HOME: '/root', PATH: '/usr/bin:/bin' }
const workDirectory = '/work'

const programs: { readonly [name: string]: Program } = {
  ...textPrograms,
  ...filePrograms,
  ...systemPrograms,
  ...shellPrograms,
}

function computerOf(): TestComputer {
  const files = Object.keys(programs).map((name) => [`usr/bin/${name}`, newProgram(name)])
  const testComputer = new TestComputer(
    {
      ...Object.fromEntries(files),
      'etc/passwd': 'root:x:0:0:root:/root:/bin/sh\n',
      root: newDirectory(),
      tmp: newDirectory(),
      work: newDirectory(),
      dev: newDirectory(),
      proc: newDirectory(),
      sys: newDirectory(),
    },
    programs,
  )
  for (const mount of systemMounts(testComputer.computer)) testComputer.computer.files.mount(mount)
  return testComputer
}

interface RunResult {
  readonly stdout: string
  readonly stderr: string
  readonly code: number | null | undefined
}

function formatResult({ stdout, stderr, code }: RunResult): string {
  const markLines = (text: string, mark: string) =>
    text.replace(/[^\n]+$/, '$&¬\n').replace(/^(?=.)/gm, mark)
  return (
    markLines(stdout, '') +
    markLines(withoutUnknownNotices(stderr), '! ') +
    (code ? `[${code}]\n` : '')
  )
}

const testComputer = computerOf()

function runSimulated(name: Name, script: string, transcript: Transcript): string {
  testComputer.computer.processes.killAll()
  for (const at of ['/tmp', workDirectory])
    testComputer.computer.files.mount({ at, tree: new FileTree() })
  const shell = name === 'ash' ? 'sh' : name
  if (transcript === 'lines.txt') {
    return formatResult(
      testComputer.run([shell, '-c', script], { directory: workDirectory, variables }),
    )
  }
  testComputer.computer.files.for(root).write('/work/x.sh', `${script}\n`)
  return formatResult(testComputer.run([shell, 'x.sh'], { directory: workDirectory, variables }))
}

function runReal(name: Name, script: string, transcript: Transcript): string {
  const cwd = mkdtempSync(join(tmpdir(), 'real-'))
  writeFileSync(join(cwd, 'x.sh'), `${script}\n`)
  const isLine = transcript === 'lines.txt'
  if (isLine) rmSync(join(cwd, 'x.sh'))
  const [command, ...args] = shells[name]
  const { stdout, stderr, status } = spawnSync(
    command,
    [...args, ...(isLine ? ['-c', script] : ['x.sh'])],
    { cwd, input: '', encoding: 'utf8', timeout: 10_000, env: variables },
  )
  const normalizePaths = (text: string) => text.replaceAll(cwd, workDirectory)
  rmSync(cwd, { recursive: true })
  return formatResult({
    stdout: normalizePaths(stdout),
    stderr: normalizePaths(stderr),
    code: status,
  })
}

function read(transcript: Transcript): readonly Entry[] {
  const text = readFileSync(join(import.meta.dirname, 'testdata', transcript), 'utf8')
  return text.split(/^(?=(?:(?:ash|dash|bash) ?)+\$ )/m).map((entry) => {
    const [, shellNames = '', script = '', output = ''] =
      /^([a-z ]+)\$ ([^\n]*\n(?:> [^\n]*\n)*)(.*)$/s.exec(entry) ?? []
    const lines = script.slice(0, -1).replaceAll('\n> ', '\n')
    return { names: shellNames.split(' ') as Name[], script: lines, output }
  })
}

/**
 * Regenerates a file of expected output by running its scripts in real ash, dash and bash. Shells
 * with the same output share an entry.
 */
function record(transcript: Transcript): void {
  const shellsByScript = new Map<string, Name[]>()
  for (const { script, names } of read(transcript)) {
    shellsByScript.set(script, [...(shellsByScript.get(script) ?? []), ...names])
  }
  let text = ''
  for (const [script, scriptShells] of shellsByScript) {
    const shellsByOutput = new Map<string, Name[]>()
    for (const name of names.filter((name) => scriptShells.includes(name))) {
      const output = runReal(name, script, transcript)
      shellsByOutput.set(output, [...(shellsByOutput.get(output) ?? []), name])
    }
    for (const [output, shellNames] of shellsByOutput) {
      text += `${shellNames.join(' ')}$ ${script.replaceAll('\n', '\n> ')}\n${output}`
    }
  }
  writeFileSync(join(import.meta.dirname, 'testdata', transcript), text)
}

describe.each(transcripts)('%s', (transcript) => {
  if (process.env.KUBARIUM_RECORD) record(transcript)
  const entries = read(transcript)
  it.each(names)('%s produces the same output as the real shell', (name) => {
    const own = entries.filter((entry) => entry.names.includes(name))
    const expected = own.map(({ script, output }) => `$ ${script}\n${output}`)
    const actual = own.map(({ script }) => `$ ${script}\n${runSimulated(name, script, transcript)}`)
    expect(actual.join('')).toBe(expected.join(''))
  })
})
