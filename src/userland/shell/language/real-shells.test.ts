import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { TestComputer } from '../../../testing/computer'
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
  readonly answer: string
}

const variables = { HOME: '/root', PATH: '/usr/bin:/bin' }
const folder = '/work'

const programs: { readonly [name: string]: Program } = {
  ...textPrograms,
  ...filePrograms,
  ...systemPrograms,
  ...shellPrograms,
}

function computerOf(): TestComputer {
  const files = Object.keys(programs).map((name) => [`usr/bin/${name}`, newProgram(name)])
  const made = new TestComputer(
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
  for (const mount of systemMounts(made.computer)) made.computer.files.mount(mount)
  return made
}

interface Answer {
  readonly stdout: string
  readonly stderr: string
  readonly code: number | null | undefined
}

function written({ stdout, stderr, code }: Answer): string {
  const shown = (text: string, mark: string) =>
    text.replace(/[^\n]+$/, '$&¬\n').replace(/^(?=.)/gm, mark)
  return shown(stdout, '') + shown(stderr, '! ') + (code ? `[${code}]\n` : '')
}

const made = computerOf()

function ours(name: Name, script: string, transcript: Transcript): string {
  made.computer.processes.endAll()
  for (const at of ['/tmp', folder]) made.computer.files.mount({ at, tree: new FileTree() })
  const shell = name === 'ash' ? 'sh' : name
  if (transcript === 'lines.txt') {
    return written(made.run([shell, '-c', script], { folder, variables }))
  }
  made.computer.files.for(root).write('/work/x.sh', `${script}\n`)
  return written(made.run([shell, 'x.sh'], { folder, variables }))
}

function theirs(name: Name, script: string, transcript: Transcript): string {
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
  const moved = (text: string) => text.replaceAll(cwd, folder)
  rmSync(cwd, { recursive: true })
  return written({ stdout: moved(stdout), stderr: moved(stderr), code: status })
}

function read(transcript: Transcript): readonly Entry[] {
  const text = readFileSync(join(import.meta.dirname, 'testdata', transcript), 'utf8')
  return text.split(/^(?=(?:(?:ash|dash|bash) ?)+\$ )/m).map((entry) => {
    const [, who = '', script = '', answer = ''] =
      /^([a-z ]+)\$ ([^\n]*\n(?:> [^\n]*\n)*)(.*)$/s.exec(entry) ?? []
    const lines = script.slice(0, -1).replaceAll('\n> ', '\n')
    return { names: who.split(' ') as Name[], script: lines, answer }
  })
}

/** Records a transcript again from the real shells. Shells with the same output share an entry. */
function record(transcript: Transcript): void {
  const known = new Map<string, Name[]>()
  for (const { script, names } of read(transcript)) {
    known.set(script, [...(known.get(script) ?? []), ...names])
  }
  let text = ''
  for (const [script, own] of known) {
    const answers = new Map<string, Name[]>()
    for (const name of names.filter((one) => own.includes(one))) {
      const answer = theirs(name, script, transcript)
      answers.set(answer, [...(answers.get(answer) ?? []), name])
    }
    for (const [answer, who] of answers) {
      text += `${who.join(' ')}$ ${script.replaceAll('\n', '\n> ')}\n${answer}`
    }
  }
  writeFileSync(join(import.meta.dirname, 'testdata', transcript), text)
}

describe.each(transcripts)('%s', (transcript) => {
  if (process.env.KUBARIUM_RECORD) record(transcript)
  const entries = read(transcript)
  it.each(names)('%s produces the same output as the real shell', (name) => {
    const own = entries.filter((entry) => entry.names.includes(name))
    const told = own.map(({ script, answer }) => `$ ${script}\n${answer}`)
    const answered = own.map(({ script }) => `$ ${script}\n${ours(name, script, transcript)}`)
    expect(answered.join('')).toBe(told.join(''))
  })
})
