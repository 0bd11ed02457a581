import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { zipSync } from 'fflate'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import type { WorkshopReport } from '#teaching/workshops/check/report'
import { workshopCommand } from './command'

type Files = Record<string, string | Uint8Array>

const temporary = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-workshop-'))
afterAll(() => fs.rmSync(temporary, { recursive: true }))

/** Writes a new folder named `lab`, and returns its path. */
function write(files: Files): string {
  const folder = path.join(fs.mkdtempSync(path.join(temporary, 'case-')), 'lab')
  for (const [name, content] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true })
    fs.writeFileSync(path.join(folder, name), content)
  }
  return folder
}

async function check(folder: string, ...args: string[]) {
  const spies = [vi.spyOn(console, 'log'), vi.spyOn(console, 'error')]
  for (const spy of spies) spy.mockImplementation(() => {})
  try {
    const code = await workshopCommand(['check', ...args], folder)
    const [stdout = '', stderr = ''] = spies.map((spy) => spy.mock.calls.join('\n'))
    return { code, stdout, stderr }
  } finally {
    for (const spy of spies) spy.mockRestore()
  }
}

const index = (details: object, nodes = '1node') =>
  JSON.stringify({ details, backend: { imageid: `kubernetes-kubeadm-${nodes}` } }, null, 2)
const page = (...commands: string[]) => `\`\`\`\n${commands.join('\n')}\n\`\`\`{{exec}}\n`

it("says that a failing check may have read a stand-in's log", async () => {
  const folder = write({
    'index.json': index({ steps: [{ text: 'a.md', verify: 'a.sh' }] }),
    'a.md': page('kubectl run app --image ann/app:1'),
    'a.sh': 'kubectl logs app | grep -q connected',
  })
  expect((await check(folder, '.')).stdout).toContain('without their real logs: ann/app:1.')
})

describe('exits with 2 for', () => {
  const withIntro = (text: string) => ({ 'index.json': index({ intro: { text } }), '../a.md': '' })

  it.each<[string, Files, string, string]>([
    ['a missing path', { 'a.md': '' }, 'b', "Can't read b. It doesn't exist."],
    ['another kind of file', { 'a.txt': '' }, 'a.txt', 'Name a folder'],
    [
      "the settings of a page's course",
      { 'kubarium.yaml': 'setup: gone.sh', 'one/a.md': '' },
      'one/a.md',
      'setup is gone.sh',
    ],
    ['a damaged archive', { 'a.zip': 'text' }, 'a.zip', "It's damaged"],
    ['invalid JSON', { 'index.json': '{"details": {},\n}' }, '.', 'on line 2'],
    ['an empty index', { 'index.json': '', 'a.md': '' }, '.', "isn't valid JSON"],
    [
      'a step that is no text',
      { 'index.json': index({ intro: { text: 'a.md' }, finish: {} }), 'a.md': 'some text\0' },
      '.',
      "isn't a text file",
    ],
    ['a missing file', withIntro('a.md'), 'index.json', "is a.md, which doesn't exist"],
    ['a path that leaves the folder', withIntro('../a.md'), '.', 'outside the folder'],
  ])('%s', async (_, files, arg, message) => {
    const stderr = expect.stringContaining(message)
    expect(await check(write(files), arg)).toEqual({ code: 2, stdout: '', stderr })
  })

  it('an oversized archive', async () => {
    const zip = Buffer.from(zipSync({ 'a.md': Buffer.from('text') }))
    const unpackedSizeOffset = zip.indexOf('PK\x01\x02') + 24
    zip.writeUInt32LE(2 ** 31, unpackedSizeOffset)
    const stderr = expect.stringContaining('more than 1 GB')
    expect(await check(write({ 'a.zip': zip }), 'a.zip')).toMatchObject({ code: 2, stderr })
  })
})

it.each(['utf8', 'utf16le'] as const)(
  'plays a zip with %s, a BOM, CRLF and other letter case',
  async (encoding) => {
    const save = (text: string) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, encoding)
    const step = { text: 'día 1.md', background: 'b', foreground: 'f.sh', verify: 'día 1.sh' }
    const zip = zipSync({
      'Index.JSON': save(index({ steps: [step] })),
      'Día 1.MD': save(page('echo $WORD \\', '>/srv/a/word')),
      B: save('#!/bin/sh\nset -o pipefail\nmkdir -p /srv/a\n'),
      'F.sh': save('WORD=añil\n'),
      'Día 1.sh': save('grep -x añil /srv/a/word\n'),
    })
    expect(await check(write({ 'a.zip': zip }), 'a.zip')).toEqual({
      code: 0,
      stdout: expect.stringContaining(
        '1 ok\n\n== Día 1.MD: Works\nCheck of step 1: failed before its commands, passed',
      ),
      stderr: '[1/1] Día 1.MD',
    })
  },
)

it('takes the exit code from the conclusion with --fail-on', async () => {
  const folder = write({ 'a.md': page('kubectl logs <pod>') })
  const codeOf = async (gate: string) => (await check(folder, '.', '--fail-on', gate)).code
  expect([await codeOf('look-at-it'), await codeOf('cannot-be-finished')]).toEqual([1, 0])
  await expect(codeOf('failed')).rejects.toThrow('--fail-on takes one of works-with-differences')
})

it("doesn't judge a step that follows one which it couldn't solve", async () => {
  const steps = ['a', 'b'].map((name) => ({ text: 'prose.md', verify: `${name}.sh` }))
  const files = { 'prose.md': 'Do it.', 'a.sh': 'kubectl get pod a', 'b.sh': '! kubectl get pod a' }
  const { stdout } = await check(write({ 'index.json': index({ steps }), ...files }), '.')
  expect(stdout).toContain("The check can't judge this step, because it couldn't solve prose.md.")
})

it('goes on after endless scripts, and exits with 1 for a failed check', async () => {
  const step = { background: 'a.sh', foreground: 'a.sh', verify: 'b.sh', text: 'a.md' }
  const folder = write({
    'index.json': index({ steps: [step] }),
    // A stopped control plane makes the wait cheap.
    'a.sh': 'rm -f /etc/kubernetes/manifests/*; while true; do sleep 9; done',
    'b.sh': 'while [ -f done ]; do sleep 9; done',
    'a.md': page('touch done'),
  })
  const { code, stdout } = await check(folder, '.')
  expect(code).toBe(1)
  expect(stdout.match(/didn't end within 5 minutes/g)).toHaveLength(3)
})

it("lists all of a setup script's gaps, and exits with 1 if it fails for another reason", async () => {
  const folder = write({
    'index.json': index({ intro: { background: 'a.sh' }, steps: [{ text: 'a.md' }] }),
    'a.sh':
      'iptables -F 2>/dev/null; podman ps 2>/dev/null; set -e; cp x y; kubectl create ns shop',
    'a.md': page('kubectl get namespace shop || true', 'kubectl describe namespace shop'),
  })
  const { code, stdout } = await check(folder, '.', '--json')
  const { scripts, commands }: WorkshopReport = JSON.parse(stdout)
  expect(code).toBe(1)
  expect(scripts).toMatchObject([
    { verdict: 'failed', conclusion: 'look-at-it', gaps: [{}, { name: 'podman' }] },
  ])
  expect(commands[1]).toMatchObject({ mayFollowFrom: 'a.sh', lacks: 'shop' })
})

it("doesn't say that a page works after a script's lost download, or if nothing was solved", async () => {
  const steps = [{ verify: 'b.sh' }, { background: 'a.sh' }, { text: 'a.md' }]
  const folder = write({
    'index.json': index({ steps }),
    'a.sh': 'kubectl apply -f https://kubernetes.io/a.yaml; echo done',
    'b.sh': 'true',
    'a.md': page('kubectl get pods'),
  })
  const { pages }: WorkshopReport = JSON.parse((await check(folder, '.', '--json')).stdout)
  expect(pages.map(({ conclusion }) => conclusion)).toEqual(steps.map(() => 'look-at-it'))
})

describe('a scenario', () => {
  const download = 'curl -f https://raw.githubusercontent.com/ann/other/main/a'
  const checks = [
    ['kubectl get namespace shop', 'passed'],
    ['python3 a.py 2>/dev/null || true', 'not-simulated'],
    ['sudo python3 a.py &>/dev/null', 'not-simulated'],
    ['env A=1 /usr/bin/ruby a.rb &>/dev/null', 'not-simulated'],
    ['#!/usr/bin/env python3\nprint(1)', 'not-simulated'],
    ['#!/usr/bin/python3\nprint(1)', 'not-simulated'],
    ['ssh node01 "sudo podman ps 2>/dev/null | grep web"', 'not-simulated'],
    ['ssh node01 "gpg --list-keys &>/dev/null"', 'not-simulated'],
    ['kubectl exec py -- gcc a.c &>/dev/null', 'not-simulated'],
    ['timeout 2 kubectl exec py -- python -c "import os; os.sync()"', 'not-simulated'],
    ['[ -n "$(docker ps 2>/dev/null)" ]', 'not-simulated'],
    ['minikube status &>/dev/null', 'not-simulated'],
    ['command -v podman || exit 1', 'not-simulated'],
    [download, 'not-simulated'],
    ['if command -v podman; then podman ps; fi', 'passed'],
    ['--stray-option', 'failed'],
    ['./answer.sh', 'failed'],
    ['ssh node01 test -f answer', 'failed'],
  ] as const
  const commands = [
    ['greet', 'ok'],
    ['ssh node01 test -s /srv/greet', 'ok'],
    ['git clone https://github.com/ann/lab && test -s lab/a.md', 'ok'],
    [download.replace('other/main/a', 'lab/main/a.md'), 'ok'],
    [download, 'needs-download'],
    ['kubectl exec py -- gcc a.c', 'not-simulated'],
    ['test -f compiled', 'ok'],
    ['echo error: early; seq 5; false', 'failed'],
  ] as const
  let report: WorkshopReport

  beforeAll(async () => {
    const details = {
      intro: { background: 'b.sh', foreground: 'f.sh' },
      steps: checks.map((_, step) => ({ verify: `${step}.sh`, text: step === 0 ? '0.md' : '' })),
      finish: { text: 'a.md' },
      assets: {
        host01: [{ file: 'greet', target: '/usr/local/bin', chmod: '+x' }],
        host02: [{ file: '*', target: '/srv' }],
      },
    }
    const folder = write({
      ...Object.fromEntries(checks.map(([script], step) => [`${step}.sh`, script])),
      'index.json': index(details, '2nodes'),
      '0.md': '```yaml\napiVersion: v1\nkind: Namespace\nmetadata:\n  name: shop\n```',
      'assets/greet': '\ufeff#!/bin/sh\r\ntrue\r\n',
      'b.sh': 'kubectl run py --image python -- sleep 1d; until [ -f go ]; do sleep 1; done',
      'f.sh': `greet && touch go; sleep 60; kubectl exec py -- gcc a.c 2>/dev/null && touch compiled; ${download}`,
      'a.md': page(...commands.map(([command]) => command)),
    })
    report = JSON.parse((await check(folder, '.', '--json')).stdout)
  })

  it('copies its assets, and then runs both scripts side by side', () => {
    expect(report.scripts).toMatchObject([
      { file: 'b.sh', verdict: 'ok' },
      {
        file: 'f.sh',
        verdict: 'needs-download',
        gaps: [{ name: 'gcc' }, { name: download.slice(8) }],
      },
    ])
  })

  it("neither passes nor fails a check that reaches what isn't simulated", () => {
    expect(report.checks.map(({ after }, step) => [checks[step]![0], after])).toEqual(checks)
  })

  it('says that it applied a manifest without a command', () => {
    expect(report.pages[1]?.saved).toEqual([{ name: 'shop.yaml', line: 2, isApplied: true }])
  })

  it('has the files of its own repository, but no other downloads', () => {
    expect(report.commands.map(({ command, verdict }) => [command, verdict])).toEqual([
      ['kubectl apply -f shop.yaml', 'ok'],
      ...commands,
    ])
  })

  it("reports a failure's error, and blames no unrelated script", () => {
    const { detail, mayFollowFrom } = report.commands.at(-1)!
    expect([detail, mayFollowFrom]).toEqual(['error: early\n…\n5', undefined])
  })
})

it('reports of the example what the guide says', async () => {
  const { code, stdout } = await check(import.meta.dirname, '../../../teaching/workshops/example')
  const guide = fs.readFileSync(
    new URL('../../../../docs/teach/workshops.md', import.meta.url),
    'utf8',
  )
  const entry = /^(\S+\.md:\d+: | {2}(Works|Look)|First look).*/gm
  expect([code, stdout.match(entry)]).toEqual([0, guide.match(entry)])
  expect(stdout).not.toContain('stand-in')
})
