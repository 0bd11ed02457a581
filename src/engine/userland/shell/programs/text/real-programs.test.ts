import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { TestComputer } from '../../../../../testing/fixtures/computer'
import { lazyModules } from '../../../../sim/lazy-module'
import { newProgram } from '../../../files/node'
import { root } from '../../../files/user'
import { textPrograms } from '.'

for (const module of lazyModules) if (!module.exports) await module.import()

/**
 * A transcript of the real programs' output. `$` introduces a command whose output is the same for
 * busybox and GNU, and `busybox$` or `gnu$` one that applies to that variant only. `!` prefixes
 * standard error, `[1]` is a nonzero exit code, and `¬` marks a missing final newline.
 *
 * To add a case, append `$ COMMAND` and run the test with KUBARIUM_RECORD=1 on a system that has
 * both variants installed (Debian's busybox, mawk, xxd, bc, gettext-base and bsdextrautils, jq 1.7,
 * and Mike Farah's yq).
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
  'pod.yaml': `# A pod

---
kind: Pod # the kind
metadata:
  name: "web"
  labels: {app.io/name: web, my-tier: 'front'}

spec:
  mode: 0644
  version: 1.10
  empty:
  resources: {}
  containers:
  # The server
  - name: main
    image: nginx:1.25 # pinned
    args: [a, "1"]
  # The sidecar
  - name: log
    image: busybox
    script: |
      echo é
`,
  'two.yaml': 'kind: A\nx: &x {n: 1}\ny: *x\n---\n# Second\nkind: B\ndata: aGk=\n# End\n',
  template: `$LC_ALL \${LC_ALL}x $NONE $1 \${NONE:-a} $$`,
  'pi.bc': '1/3; scale=200; 4*a(1); a(-.5)\n',
  'sums.bc': `(2000 - 200) / 3; 7 % 4; -2^2; 2^3^2; 2^300
scale=2; 1/3; -1/8; 1.50 * 2.25; 10 % 3; 2^-1; 1.5^3; 0.00
a = 4 * 1024; a - .5; a > 3; a <= 3; 1 == 1.0; 1 != 1
`,
  old: 'a\nb\nc\nd\ne\nf\ng\nh\n',
  new: 'a\nB\nc\nd\ne\nf\ng\nH\ni\n',
  'dir/a.txt': 'foo\nbar\nfoo bar\n',
  'dir/sub/b.md': 'xx\nfoo\n',
  'bad.gz': 'no gzip',
  sums: 'a7b1ac3a2b072f71a8e0d463bf4eb822  five\nd41d8cd98f00b204e9800998ecf8427e  log\njunk\nd41d8cd98f00b204e9800998ecf8427e  gone\n',
  left: '1 a\n2 b\n3 c\n',
  right: '1 x\n3 y\n4 z\n',
}

interface CommandResult {
  readonly stdout: string
  readonly stderr: string
  readonly code: number | null | undefined
}

type Style = 'busybox' | 'gnu'
const styles: readonly Style[] = ['busybox', 'gnu']

/**
 * Splits a command line into arguments by shell quoting rules. `input` is the content of the file
 * after `<`.
 */
function parseCommandLine(line: string): { words: string[]; input: string } {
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

function formatResult({ stdout, stderr, code }: CommandResult): string {
  const formatStream = (text: string, prefix: string) =>
    text
      .replace(/[^\n]+$/, '$&¬\n')
      .replace(/(?![\n\t])\p{Cc}/gu, (byte) => `\\x${byte.charCodeAt(0).toString(16)}`)
      .replace(/^(?=.)/gm, prefix)
  return formatStream(stdout, '') + formatStream(stderr, '! ') + (code ? `[${code}]\n` : '')
}

function computerOf(style: Style): TestComputer {
  const bin = Object.keys(textPrograms).map((name) => [
    `bin/${name}`,
    newProgram(style === 'gnu' ? `gnu/${name}` : name),
  ])
  const workFiles = Object.entries(files).map(([name, text]) => [`work/${name}`, text])
  return new TestComputer(Object.fromEntries([...bin, ...workFiles]), textPrograms)
}

function runSimulated(computer: TestComputer, line: string): string {
  const rootFiles = computer.computer.files.for(root)
  for (const [name, text] of Object.entries(files)) rootFiles.write(`/work/${name}`, text)
  const { words, input } = parseCommandLine(line)
  return formatResult(
    computer.run(words, { input, directory: '/work', variables: { LC_ALL: 'C' } }),
  )
}

function runReal(line: string, style: Style): string | undefined {
  const directory = mkdtempSync(join(tmpdir(), 'real-'))
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true })
    writeFileSync(join(directory, name), text)
  }
  const { words, input } = parseCommandLine(line)
  const [name = '', ...args] = style === 'gnu' ? words : ['busybox', ...words]
  // Debian's default awk is mawk.
  const command = name === 'awk' ? 'mawk' : name
  const result = spawnSync(command, args, {
    argv0: name,
    cwd: directory,
    input,
    encoding: 'utf8',
    timeout: 5_000,
    env: { PATH: process.env.PATH, LC_ALL: 'C' },
  })
  // Skip missing applets and usage errors. busybox's option errors come from its C library, which
  // is musl in containers and a different library on Debian.
  if (/applet not found|multi-call binary/.test(result.stderr)) return undefined
  // The order of directory entries depends on the file system, so sort the output of `grep -r`.
  const isRecursive = /^grep .*-\w*r/.test(line)
  const stdout = isRecursive
    ? result.stdout
        .split(/(?<=\n)/)
        .sort()
        .join('')
    : result.stdout
  return formatResult({ stdout, stderr: result.stderr, code: result.status })
}

const entries = readFileSync(transcript, 'utf8')
  .split(/^(?=(?:busybox|gnu)?\$ )/m)
  .map((entry) => {
    const [, only = '', line = '', output = ''] = /^(\w*)\$ ([^\n]*)\n(.*)$/s.exec(entry) ?? []
    return { styles: styles.filter((style) => !only || style === only), line, output }
  })

if (process.env.KUBARIUM_RECORD) {
  const lines = [...new Set(entries.map(({ line }) => line))]
  const text = lines.map((line) => {
    const recordedStyles = entries
      .filter((entry) => entry.line === line)
      .flatMap((entry) => entry.styles)
    const outputs = recordedStyles.map((style) => ({ style, output: runReal(line, style) }))
    const [first, second] = outputs.filter(({ output }) => output !== undefined)
    if (first && first.output === second?.output) return `$ ${line}\n${first.output}`
    return [first, second].map((item) => item && `${item.style}$ ${line}\n${item.output}`).join('')
  })
  writeFileSync(transcript, text.join(''))
}

const commands = [...new Set(entries.map(({ line }) => line.split(' ')[0] as string))]

it.each(commands)('%s produces the same output as the real program', (command) => {
  const own = entries.filter(({ line }) => line.startsWith(`${command} `))
  const cases = own.flatMap(({ styles, line, output }) =>
    styles.map((style) => ({ expected: `${style}$ ${line}\n${output}`, style, line })),
  )
  const computers = { busybox: computerOf('busybox'), gnu: computerOf('gnu') }
  const actual = cases.map(({ style, line }) => {
    return `${style}$ ${line}\n${runSimulated(computers[style], line)}`
  })
  expect(actual.join('')).toBe(cases.map(({ expected }) => expected).join(''))
})
