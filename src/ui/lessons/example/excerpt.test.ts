import { expect, it } from 'vitest'
import { isMap, isNode, isScalar, isSeq, LineCounter, parseAllDocuments } from 'yaml'
import { examples } from '#teaching/lessons/examples/catalog'
import type { LessonFile } from '#teaching/lessons/format/lesson'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { type ExcerptRow, filesAt, isPoint, rowsOf } from './excerpt'
import { type ExcerptRoom, fitExcerpt } from './excerpt-fit'
import type { ExcerptLine } from './excerpt-lines'

/** The ways to write one parent. An item has its first line, its position, and maybe its name. */
type Spellings = readonly string[]

/** Returns the parents of each line by its number, as the yaml library parses the text. */
function parentsByLine(text: string, isFile: boolean): ReadonlyMap<number, readonly Spellings[]> {
  const lineCounter = new LineCounter()
  const lineAt = (offset: number) => lineCounter.linePos(offset).line
  const lines = text.split('\n')
  const found = new Map<number, readonly Spellings[]>()
  const visit = (node: unknown, parents: readonly Spellings[]) => {
    if (!isNode(node) || !node.range) return
    const [first, last] = [lineAt(node.range[0]), lineAt(node.range[1] - 1)]
    for (let line = first; line <= (isScalar(node) ? last : first); line++)
      if (!found.has(line)) found.set(line, parents)
    if (isMap(node)) {
      for (const { key, value } of node.items) {
        visit(key, parents)
        visit(value, [...parents, [String(key)]])
      }
    }
    if (!isSeq(node)) return
    for (const [index, item] of node.items.entries()) {
      if (!isNode(item) || !item.range) continue
      const line = lineAt(item.range[0])
      if (!found.has(line)) found.set(line, parents)
      const name = isMap(item) && item.has('name') ? [`[${item.get('name')}]`] : []
      visit(item, [...parents, [lines[line - 1]!.trim(), `[${index}]`, ...name]])
    }
  }
  for (const document of parseAllDocuments(text, { lineCounter })) {
    if (document.errors.length > 0) expect.fail(`${document.errors[0]?.message} in:\n${text}`)
    const heading = [document.get('kind'), document.getIn(['metadata', 'name'])].join(' ').trim()
    visit(document.contents, isFile ? [[heading]] : [])
  }
  return found
}

/** Reads an excerpt as a person would: the YAML below each heading or path belongs to it. */
function readBack(lines: readonly ExcerptLine[]): ReadonlyMap<ExcerptLine, readonly string[]> {
  const blocks: { above: readonly string[]; lines: ExcerptLine[] }[] = [{ above: [], lines: [] }]
  for (const line of lines) {
    const { above } = blocks.at(-1)!
    const isHeading = line.row?.type === 'heading'
    const heading = isHeading ? [line.text] : above.slice(0, 1)
    if (isHeading || line.path)
      blocks.push({ above: [...heading, ...(line.path?.split(/ › |(?=\[)/) ?? [])], lines: [] })
    else if (above.length > 1 && !line.text.startsWith(' '))
      blocks.push({ above: heading, lines: [line] })
    else blocks.at(-1)!.lines.push(line)
  }
  const read = new Map<ExcerptLine, readonly string[]>()
  for (const { above, lines } of blocks) {
    if (lines.length === 0) continue
    const parents = parentsByLine(lines.map(({ text }) => text).join('\n'), false)
    for (const [number, own] of parents)
      read.set(lines[number - 1]!, [...above, ...own.map(([spelling]) => spelling!)])
  }
  return read
}

/** The parsed files by their text. Most steps of an example have the same one. */
const fileCache = new Map<string, ReturnType<typeof parentsByLine>>()

function hasParents(text: string, number: number, read: readonly string[]): boolean {
  if (!fileCache.has(text)) fileCache.set(text, parentsByLine(text, true))
  const parents = fileCache.get(text)?.get(number)
  return parents?.length === read.length && parents.every((one, at) => one.includes(read[at]!))
}

/** Returns the shown lines that their file doesn't have with the same parents. */
function misplaced(files: readonly LessonFile[], lines: readonly ExcerptLine[]): readonly string[] {
  const yaml = lines.filter(({ row }) => !row || /\.ya?ml$/.test(row.file))
  const without = (type: ExcerptRow['type']) => yaml.filter(({ row }) => row?.type !== type)
  const hasRemoved = yaml.some(({ row }) => row?.type === 'removed')
  const read = [...(hasRemoved ? readBack(without('added')) : []), ...readBack(without('removed'))]
  return [...new Map(read)].flatMap(([{ row, text: shown }, parents]) => {
    const { text, change } = files.find(({ name }) => name === row?.file)!
    const [version, numbers] = row?.number
      ? [text, [row.number]]
      : [change!.before, change!.removed]
    const isThere = (number: number) =>
      version.split('\n')[number - 1]?.trim() === shown.trim() &&
      hasParents(version, number, parents)
    return numbers.some(isThere) ? [] : [...parents, shown.trim()].join(' › ')
  })
}

const moments: { label: string; files: readonly LessonFile[]; rows: readonly ExcerptRow[] }[] = []
for (const { id, loadText } of examples) {
  if (!loadText) continue
  const parsed = parseLesson(await loadText())
  if (!parsed.ok) throw new Error(`The example ${id} doesn't parse.`)
  for (const [step, { show, whyShow }] of parsed.lesson.steps.entries()) {
    const add = (hasRun: boolean, { lines = [] }: typeof show | Record<string, never> = {}) => {
      const files = filesAt(parsed.lesson, { step, hasRun })
      moments.push({ label: `${id}, step ${step + 1}`, files, rows: rowsOf(files, lines, hasRun) })
    }
    add(false, show)
    add(true, show)
    if (whyShow) add(true, whyShow)
  }
}

/** Chromium's at 360 × 740, 800 × 450 and 1280 × 720. A long text or an output leaves less height. */
const ROOMS = [
  { place: 'a phone', width: 330, heights: [38, 61, 138] },
  { place: 'the player', width: 269, heights: [38, 110, 169] },
  { place: 'the projector', width: 254, heights: [110, 194, 254] },
].flatMap(({ heights, ...room }) => heights.map((height) => ({ ...room, height })))

it.each(ROOMS)('keeps the parents of every line on $place, $height px high', (room) => {
  expect(moments.length).toBeGreaterThan(examples.length)
  const faults = moments.flatMap(({ label, files, rows }) => {
    const { lines } = fitExcerpt(rows, room)
    const lost = rows.filter((row) => isPoint(row) && !lines.some((line) => line.row === row))
    return [...misplaced(files, lines), ...lost.map(({ text }) => `lost ${text}`)].map(
      (fault) => `${label}: ${fault}`,
    )
  })
  expect(faults).toEqual([])
})

const pod = (name: string, image: string) => `apiVersion: v1
kind: Pod
metadata:
  name: ${name}
spec:
  containers:
  - name: main
    image: ${image}
    tty: true
  hostname: ${name}
`
const before = `${pod('a', 'nginx')}---\n${pod('b', 'redis')}`
const file = { type: 'file', name: 'app.yaml', text: before, line: 1 } as const
const mark = (...search: string[]) => ({ file: 'app.yaml', search, line: 1 })

/** Draws an excerpt as text, with `…` for the sign of a gap. */
function drawn(rows: readonly ExcerptRow[], room: Partial<ExcerptRoom>): readonly string[] {
  return fitExcerpt(rows, { width: 400, height: 400, ...room }).lines.map(
    ({ text, path, isBeforeGap }) =>
      [text, path].filter(Boolean).join(' › ') + (isBeforeGap ? ' …' : ''),
  )
}

it('drops the context, and then folds the parents, as the room shrinks', () => {
  const rows = rowsOf([file], [mark('name: b', 'image')], false)
  const item = ['  - name: main', '    image: redis']
  expect(drawn(rows, {})).toEqual([
    'Pod b',
    'spec:',
    '  containers:',
    ...item,
    '    tty: true',
    '  hostname: b',
  ])
  expect(drawn(rows, { height: 85 })).toEqual([
    'Pod b',
    'spec:',
    '  containers:',
    '  - name: main',
    '    image: redis …',
  ])
  expect(drawn(rows, { height: 51 })).toEqual([
    'Pod b › spec › containers',
    '  - name: main',
    '    image: redis …',
  ])
  expect(drawn(rows, { height: 0 })).toEqual([
    'Pod b › spec › containers[main]',
    '  image: redis …',
  ])
})

it('shrinks the type before it scrolls, and keeps the heading of each object', () => {
  const rows = rowsOf([file], [mark('hostname: a'), mark('hostname: b')], false)
  expect(fitExcerpt(rows, { width: 400, height: 48 })).toMatchObject({ fontSize: 10, fits: true })
  expect(fitExcerpt(rows, { width: 400, height: 47 }).fits).toBe(false)
  expect(drawn(rows, { height: 0 })).toEqual([
    'Pod a › spec …',
    '  hostname: a',
    'Pod b › spec …',
    '  hostname: b',
  ])
})

it('shows a changed line beside the one that it has replaced', () => {
  const change = { before, removed: [8], added: [8] }
  const rows = rowsOf([{ ...file, text: before.replace('nginx', 'httpd'), change }], [], true)
  expect(drawn(rows, { height: 45 })).toEqual([
    'Pod a › spec › containers[main]',
    '  image: nginx',
    '  image: httpd …',
  ])
})
