// Compares `template`, `lint`, `package` and `show` with the real Helm's recorded output.
// In a transcript, `>> PATH` writes the lines below it to a file, and `$ helm` runs a command whose
// arguments contain no spaces. To record, run this test with KUBARIUM_RECORD=1 and HELM=PATH.

import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { treeOf } from '../../../userland/files/build'
import { FileSystem } from '../../../userland/files/file-system'
import { FileTree } from '../../../userland/files/tree'
import { root } from '../../../userland/files/user'
import { inputOf, outputTo } from '../../../userland/shell/streams'
import type { Environment } from '../../kubectl/environment'
import { runHelm } from '../helm'
import { writeFile } from '../repository/files'

interface Computer {
  write(path: string, content: string): void
  run(args: string[]): { stdout: string; stderr: string; status: number | null }
}

const stdin = 'from: stdin\n'

function simulated(): Computer {
  const files = new FileSystem([{ at: '', tree: new FileTree(treeOf({})) }], () => 0).for(root)
  return {
    write: (path, content) => writeFile(files, path, content),
    run(args) {
      const stdout: string[] = []
      const stderr: string[] = []
      const env: Partial<Environment> = {
        files,
        variables: new Map(),
        input: inputOf(stdin),
        output: outputTo((bytes) => stdout.push(bytes)),
        errors: outputTo((bytes) => stderr.push(bytes)),
        now: () => 0,
      }
      const status = runHelm(env as Environment, args).next().value as number
      return { stdout: stdout.join(''), stderr: stderr.join(''), status }
    },
  }
}

function record(transcript: string): string {
  const cwd = fs.mkdtempSync(join(tmpdir(), 'kubarium-charts-'))
  const options = { cwd, env: { HOME: cwd }, input: stdin, encoding: 'latin1' } as const
  const recorded = play(transcript, {
    write(path, content) {
      fs.mkdirSync(dirname(join(cwd, path)), { recursive: true })
      fs.writeFileSync(join(cwd, path), content, 'latin1')
    },
    run: (args) => spawnSync(process.env.HELM ?? 'helm', args, options),
  })
  fs.rmSync(cwd, { recursive: true })
  return recorded.replaceAll(cwd, '')
}

function play(transcript: string, computer: Computer): string {
  const steps = transcript.split(/^(?=>> |\$ helm )/m).map((step) => {
    const line = step.slice(0, step.indexOf('\n'))
    if (line.startsWith('>> ')) {
      computer.write(line.slice(3), step.slice(line.length + 1))
      return step
    }
    const { stdout, stderr, status } = computer.run(line.split(' ').slice(2))
    // Helm logs some errors before it prints them.
    const errors = stderr.replace(/^level=(ERROR|DEBUG) .*\n/gm, '')
    return `${line}\n${stdout}${errors}[exit ${status}]\n`
  })
  return steps.join('')
}

const directory = join(import.meta.dirname, 'testdata')

it.each(fs.readdirSync(directory))('prints what the real Helm prints in %s', (name) => {
  const path = join(directory, name)
  const read = (): string => fs.readFileSync(path, 'latin1')
  if (process.env.KUBARIUM_RECORD === '1') fs.writeFileSync(path, record(read()), 'latin1')
  expect(play(read(), simulated())).toBe(read())
})
