import type { Task } from '../../../../sim/task'
import type { Bytes } from '../../../../std/bytes'
import type { Process } from '../../process'
import { parseProgramFlags } from './flags'
import { eachLine } from './inputs'
import { parseSizeOption, reportInvalidNumber } from './numbers'

const rules = {
  short: 'w:g:sut:c',
  long: { width: 'w', goal: 'g', 'split-only': 's', 'uniform-spacing': 'u' },
  ignored: 't c',
  usage: '[-WIDTH] [OPTION]... [FILE]...',
}

/**
 * GNU coreutils' `fmt`: refills paragraphs. A paragraph is a run of lines with the same
 * indentation.
 */
export function* fmt(process: Process): Task<number> {
  const rawArgs = process.args.slice(1)
  const [, legacyWidth] = /^-(\d+)$/.exec(rawArgs[0] ?? '') ?? []
  const args = legacyWidth ? [`-w${legacyWidth}`, ...rawArgs.slice(1)] : rawArgs
  const options = yield* parseProgramFlags(process, rules, args)
  if (typeof options === 'number') return options
  const text = options.value('w') ?? '75'
  const width = parseSizeOption(text)
  if (width === undefined) return yield* reportInvalidNumber(process, text, 'width')
  const goal = Number(options.value('g') ?? Math.floor((width * 93) / 100))
  let indent = ''
  let words: Bytes[] = []
  const flush = function* (): Task<void> {
    if (words.length === 0) return
    for (const line of fillParagraph(words, width - indent.length, goal - indent.length)) {
      yield* process.write(`${indent}${line}\n`)
    }
    words = []
  }
  const allOpened = yield* eachLine(process, options.operands, function* addLine(line) {
    const [before = ''] = /^[ \t]*/.exec(line) ?? []
    const lineWords = wordsOf(line.trim(), options.has('u'))
    if (lineWords.length === 0 || before !== indent || options.has('s')) yield* flush()
    indent = before
    if (lineWords.length === 0) yield* process.write('\n')
    words.push(...lineWords)
  })
  yield* flush()
  return allOpened ? 0 : 1
}

/**
 * Splits a line into words, each with its trailing whitespace. A line's last word gets two spaces
 * if it ends a sentence, and one otherwise.
 */
function wordsOf(line: Bytes, isUniform: boolean): Bytes[] {
  const words = line.match(/[^ \t]+[ \t]*/g) ?? []
  return words.map((word, i) => {
    const bare = word.trimEnd()
    const endsSentence = /[.?!]["')\]]*$/.test(bare)
    if (i === words.length - 1 || isUniform)
      return bare + (endsSentence && word !== `${bare} ` ? '  ' : ' ')
    return word
  })
}

const square = (value: number) => value * value

/**
 * Breaks a paragraph into lines at the lowest total cost, like GNU's `fmt_paragraph`. A line costs
 * more the more its length differs from the goal and from the next line. `breakCost` adds the cost
 * of each break.
 */
function fillParagraph(words: readonly Bytes[], width: number, goal: number): string[] {
  const costs: number[] = new Array(words.length + 1).fill(0)
  const ends: number[] = new Array(words.length + 1).fill(words.length)
  const lengths: number[] = new Array(words.length + 1).fill(0)
  for (let start = words.length - 1; start >= 0; start--) {
    let best = Number.POSITIVE_INFINITY
    let length = 0
    for (let end = start + 1; end <= words.length; end++) {
      const last = words[end - 1] as Bytes
      length += last.trimEnd().length
      if (length >= width && end > start + 1) break
      let cost = costs[end] as number
      if (end < words.length) {
        cost += square((goal - length) * 10)
        if (ends[end] !== words.length) cost += square((length - (lengths[end] ?? 0)) * 10) / 2
      }
      if (cost < best) {
        best = cost
        ends[start] = end
        lengths[start] = length
      }
      length += last.length - last.trimEnd().length
    }
    costs[start] = best + breakCost(words, start)
  }
  const lines: string[] = []
  for (let index = 0; index < words.length; index = ends[index] as number) {
    lines.push(words.slice(index, ends[index]).join('').trimEnd())
  }
  return lines
}

/**
 * Returns the cost of starting a line with `words[at]`, like GNU's `base_cost`. Breaks after a
 * sentence or punctuation are cheap, and breaks next to a sentence's first or last word are
 * expensive.
 */
function breakCost(words: readonly Bytes[], index: number): number {
  let cost = square(70)
  if (index === 0) return cost
  const before = words[index - 1] as Bytes
  const bare = before.trimEnd()
  if (/[.?!]["')\]]*$/.test(bare)) {
    cost += before.endsWith('  ') ? -square(50) : square(600)
  } else if (/[!-/:-@[-`{-~]$/.test(bare)) cost -= square(40)
  else if (index > 1 && /[.?!]["')\]]* {2}$/.test(words[index - 2] as Bytes)) {
    cost += square(200) / (bare.length + 2)
  }
  const word = (words[index] as Bytes).trimEnd()
  if (word.startsWith('(')) cost -= square(40)
  else if (index === words.length - 1 || /[.?!]["')\]]*$/.test(word))
    cost += square(150) / (word.length + 2)
  return cost
}
