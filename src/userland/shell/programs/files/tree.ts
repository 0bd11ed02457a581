import { type Task, wait } from '../../../../sim/task'
import { errorText } from '../../../files/errno'
import type { Options } from '../../getopt'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'
import { joined } from './paths'

const rules: OptionRules = { short: 'adfL:', usage: '[PATH]...' }

/** The `tree` program, which prints directories and their contents as a tree. */
export function* tree(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const drawing = new Drawing(process, options)
  for (const path of options.operands.length > 0 ? options.operands : ['.']) {
    yield* drawing.draw(path, '', 1)
  }
  const { folders, files } = drawing
  const count = (number: number, one: string, many: string) =>
    `${number} ${number === 1 ? one : many}`
  const fileText = options.has('d') ? '' : `, ${count(files, 'file', 'files')}`
  yield* process.print(`\n${count(folders, 'directory', 'directories')}${fileText}\n`)
  return drawing.code
}

class Drawing {
  readonly #process: Process
  readonly #options: Options
  readonly #depthMax: number
  folders = 0
  files = 0
  code = 0

  constructor(process: Process, options: Options) {
    this.#process = process
    this.#options = options
    this.#depthMax = Number(options.value('L') ?? Number.POSITIVE_INFINITY)
  }

  *draw(path: string, before: string, depth: number): Task<void> {
    const rest = this.#process.busy()
    if (rest) yield* wait(rest)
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
      const found = files.stat(joined(path, name), false)
      const isShown = this.#options.has('a') || !name.startsWith('.')
      if (!found.ok || !isShown) return []
      return this.#options.has('d') && found.value.type !== 'folder'
        ? []
        : { name, node: found.value }
    })
    for (const [i, { name, node }] of entries.entries()) {
      const isLast = i === entries.length - 1
      const target = node.type === 'link' ? ` -> ${node.target}` : ''
      const shown = this.#options.has('f') ? joined(path, name) : name
      yield* this.#process.print(`${before}${isLast ? '└── ' : '├── '}${shown}${target}\n`)
      if (node.type !== 'folder') this.files++
      else {
        this.folders++
        if (depth >= this.#depthMax) continue
        yield* this.draw(joined(path, name), before + (isLast ? '    ' : '│   '), depth + 1)
      }
    }
  }
}
