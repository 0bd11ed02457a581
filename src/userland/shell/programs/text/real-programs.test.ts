import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { TestComputer } from '../../../../testing/computer'
import { newProgram } from '../../../files/node'
import { root } from '../../../files/user'
import { textPrograms } from '.'

/**
 * What the real programs answer, line by line: `$` is said by busybox and GNU alike, `busybox$` and
 * `gnu$` by one of them; `!` stands before what goes to the errors, `[1]` is an exit code other than
 * 0, `¬` the missing end of a line. To add a line, write `$ COMMAND` and run the test with
 * KUBARIUM_RECORD=1 where both are installed (Debian's busybox, mawk, xxd and bsdextrautils; jq is 1.7).
 */
const transcript = join(import.meta.dirname, 'testdata/real-programs.txt')

const files: { readonly [path: string]: string } = {
  empty: '',
  five: '1\n2\n3\n4\n5\n',
  fruits: 'pear 3\napple 10\nfig 3\napple 2\n',
  letters: 'b\na\nc\na\n',
  log: 'INFO start\nERROR disk full\nINFO retry\nWARN slow\nERROR net down\nINFO done\n',
  open: 'one\ntwo',
  passwd:
    'root:x:0:0:root:/root:/bin/sh\nbin:x:1:1:bin:/bin:/sbin/nologin\nann:x:1000:1000::/home/ann:/bin/ash\n',
  poem: 'The quick  brown fox\n\tjumps over\n\n\nthe lazy dog.\n',
  sizes: '10K\n2M\n300\n1.5G\n',
  'doc.json':
    '{"items":[{"metadata":{"name":"web","labels":{"app":"web"}},"status":{"phase":"Running","containerStatuses":[{"restartCount":2,"ready":true}]},"spec":{"containers":[{"image":"nginx:1.25"}]}},{"metadata":{"name":"db","labels":{}},"status":{"phase":"Pending"},"spec":{"containers":[{"image":"pg"}]}}],"a":[1,"x",null,{"b":2}],"s":"str"}\n',
  'pods.json':
    '{"items":[{"name":"web","ready":true,"restarts":0},{"name":"db","ready":false,"restarts":3}]}\n',
  old: 'a\nb\nc\nd\ne\nf\ng\nh\n',
  new: 'a\nB\nc\nd\ne\nf\ng\nH\ni\n',
  'dir/a.txt': 'foo\nbar\nfoo bar\n',
  'dir/sub/b.md': 'xx\nfoo\n',
  'bad.gz': 'no gzip',
  sums: 'a7b1ac3a2b072f71a8e0d463bf4eb822  five\nd41d8cd98f00b204e9800998ecf8427e  log\njunk\nd41d8cd98f00b204e9800998ecf8427e  gone\n',
  left: '1 a\n2 b\n3 c\n',
  right: '1 x\n3 y\n4 z\n',
}

interface Answer {
  readonly stdout: string
  readonly stderr: string
  readonly code: number | null | undefined
}

type Style = 'busybox' | 'gnu'
const styles: readonly Style[] = ['busybox', 'gnu']

/** Words of a line, with quotes as the shell has them, and the file behind `<`. */
function wordsOf(line: string): { words: string[]; input: string } {
  const words = [...line.matchAll(/(?:[^\s'"$]|\$(?!')|'[^']*'|"[^"]*"|\$'[^']*')+/g)].map(
    ([word]) =>
      word.replace(/\$'([^']*)'|'([^']*)'|"([^"]*)"/g, (_, escaped, single, double) =>
        escaped === undefined
          ? (single ?? double)
          : escaped.replace(/\\(.)/g, (_: string, letter: string) => {
              return { n: '\n', t: '\t' }[letter] ?? letter
            }),
      ),
  )
  const from = words.indexOf('<')
  const input = from < 0 ? '' : (files[words[from + 1] as string] ?? '')
  return { words: from < 0 ? words : words.toSpliced(from, 2), input }
}

function written({ stdout, stderr, code }: Answer): string {
  const shown = (text: string, mark: string) =>
    text
      .replace(/[^\n]+$/, '$&¬\n')
      .replace(/(?![\n\t])\p{Cc}/gu, (byte) => `\\x${byte.charCodeAt(0).toString(16)}`)
      .replace(/^(?=.)/gm, mark)
  return shown(stdout, '') + shown(stderr, '! ') + (code ? `[${code}]\n` : '')
}

function computerOf(style: Style): TestComputer {
  const bin = Object.keys(textPrograms).map((name) => [
    `bin/${name}`,
    newProgram(style === 'gnu' ? `gnu/${name}` : name),
  ])
  const here = Object.entries(files).map(([name, text]) => [`work/${name}`, text])
  return new TestComputer(Object.fromEntries([...bin, ...here]), textPrograms)
}

function ours(computer: TestComputer, line: string): string {
  const own = computer.computer.files.for(root)
  for (const [name, text] of Object.entries(files)) own.write(`/work/${name}`, text)
  const { words, input } = wordsOf(line)
  return written(computer.run(words, { input, directory: '/work', variables: { LC_ALL: 'C' } }))
}

function theirs(line: string, style: Style): string | undefined {
  const folder = mkdtempSync(join(tmpdir(), 'real-'))
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  const { words, input } = wordsOf(line)
  const [name = '', ...args] = style === 'gnu' ? words : ['busybox', ...words]
  // Debian's awk is mawk.
  const command = name === 'awk' ? 'mawk' : name
  const ran = spawnSync(command, args, {
    argv0: name,
    cwd: folder,
    input,
    encoding: 'utf8',
    timeout: 5_000,
    env: { PATH: process.env.PATH, LC_ALL: 'C' },
  })
  // What busybox says to misuse is its C library's: musl's in containers, another one's here.
  if (/applet not found|multi-call binary/.test(ran.stderr)) return undefined
  // In which order a folder's files come is up to the disk.
  const isDeep = /^grep .*-\w*r/.test(line)
  const stdout = isDeep
    ? ran.stdout
        .split(/(?<=\n)/)
        .sort()
        .join('')
    : ran.stdout
  return written({ stdout, stderr: ran.stderr, code: ran.status })
}

const entries = readFileSync(transcript, 'utf8')
  .split(/^(?=(?:busybox|gnu)?\$ )/m)
  .map((entry) => {
    const [, only = '', line = '', answer = ''] = /^(\w*)\$ ([^\n]*)\n(.*)$/s.exec(entry) ?? []
    return { styles: styles.filter((style) => !only || style === only), line, answer }
  })

if (process.env.KUBARIUM_RECORD) {
  const lines = [...new Set(entries.map(({ line }) => line))]
  const text = lines.map((line) => {
    const known = entries.filter((entry) => entry.line === line).flatMap((entry) => entry.styles)
    const answers = known.map((style) => ({ style, answer: theirs(line, style) }))
    const [first, second] = answers.filter(({ answer }) => answer !== undefined)
    if (first && first.answer === second?.answer) return `$ ${line}\n${first.answer}`
    return [first, second].map((one) => one && `${one.style}$ ${line}\n${one.answer}`).join('')
  })
  writeFileSync(transcript, text.join(''))
}

const commands = [...new Set(entries.map(({ line }) => line.split(' ')[0] as string))]

it.each(commands)('%s answers as the real one', (command) => {
  const own = entries.filter(({ line }) => line.startsWith(`${command} `))
  const told = own.flatMap(({ styles, line, answer }) =>
    styles.map((style) => ({ expected: `${style}$ ${line}\n${answer}`, style, line })),
  )
  const computers = { busybox: computerOf('busybox'), gnu: computerOf('gnu') }
  const answered = told.map(({ style, line }) => {
    return `${style}$ ${line}\n${ours(computers[style], line)}`
  })
  expect(answered.join('')).toBe(told.map(({ expected }) => expected).join(''))
})
