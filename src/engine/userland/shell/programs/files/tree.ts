import { type Task, wait } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import type { Options } from '../../getopt'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'
import { joinPath } from './paths'

const rules: OptionRules = { short: 'adfL:', usage: '[PATH]...' }

/** The `tree` program, which prints directories and their contents as a tree. */
export function* tree(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const printer = new TreePrinter(process, options)
  for (const path of options.operands.length > 0 ? options.operands : ['.']) {
    yield* printer.print(path, '', 1)
  }
  const { directoryCount, files } = printer
  const count = (number: number, singular: string, plural: string) =>
    `${number} ${number === 1 ? singular : plural}`
  const fileText = options.has('d') ? '' : `, ${count(files, 'file', 'files')}`
  yield* process.print(`\n${count(directoryCount, 'directory', 'directories')}${fileText}\n`)
  return printer.code
}

class TreePrinter {
  readonly #process: Process
  readonly #options: Options
  readonly #depthMax: number
  directoryCount = 0
  files = 0
  code = 0

  constructor(process: Process, options: Options) {
    this.#process = process
    this.#options = options
    this.#depthMax = Number(options.value('L') ?? Number.POSITIVE_INFINITY)
  }

  *print(path: string, indent: string, depth: number): Task<void> {
    const pause = this.#process.busy()
    if (pause) yield* wait(pause)
    const { files } = this.#process
    const names = files.list(path)
    if (depth === 1)
      yield* this.#process.print(names.ok ? `${path}\n` : `${path}  [error opening dir]\n`)
    if (!names.ok) {
      if (depth > 1) yield* this.#process.reportError(`${path}: ${errorText(names.error)}`)
      this.code = 2
      return
    }
    const entries = names.value.flatMap((name) => {
      const found = files.stat(joinPath(path, name), false)
      const isVisible = this.#options.has('a') || !name.startsWith('.')
      if (!found.ok || !isVisible) return []
      return this.#options.has('d') && found.value.type !== 'folder'
        ? []
        : { name, node: found.value }
    })
    for (const [i, { name, node }] of entries.entries()) {
      const isLast = i === entries.length - 1
      const target = node.type === 'link' ? ` -> ${node.target}` : ''
      const label = this.#options.has('f') ? joinPath(path, name) : name
      yield* this.#process.print(`${indent}${isLast ? '└── ' : '├── '}${label}${target}\n`)
      if (node.type !== 'folder') this.files++
      else {
        this.directoryCount++
        if (depth >= this.#depthMax) continue
        yield* this.print(joinPath(path, name), indent + (isLast ? '    ' : '│   '), depth + 1)
      }
    }
  }
}
