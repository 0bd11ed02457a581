import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, afterEach, expect, it, vi } from 'vitest'
import { kubeconfigPaths, loadContext } from './context'

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-context-'))
afterAll(() => fs.rmSync(directory, { recursive: true }))
afterEach(() => vi.unstubAllEnvs())

function write(name: string, text: string | Buffer): string {
  const file = path.join(directory, name)
  fs.mkdirSync(path.dirname(file), { recursive: true })
  fs.writeFileSync(file, text)
  return file
}

const first = write(
  'first',
  `current-context: dev
contexts: [{ name: dev, context: { cluster: shared, user: sso, namespace: shop } }]
clusters: [{ name: shared, cluster: { server: 'https://first:6443', certificate-authority: ca.crt } }]`,
)
const second = write(
  'team/second',
  `current-context: prod
contexts:
- { name: prod, context: { cluster: shared, user: cloud } }
- { name: orphan, context: { cluster: gone } }
- { name: stranger, context: { cluster: shared, user: gone } }
clusters: [{ name: shared, cluster: { server: 'https://second:6443' } }]
users:
- { name: sso, user: { exec: { command: ./login } } }
- { name: cloud, user: { exec: { command: aws } } }`,
)

it('takes each entry from the first file that has it, with paths relative to that file', () => {
  expect(loadContext([first, second])).toEqual({
    name: 'dev',
    namespace: 'shop',
    cluster: {
      server: 'https://first:6443',
      'certificate-authority': path.join(directory, 'ca.crt'),
    },
    user: { exec: { command: path.join(directory, 'team', 'login') } },
  })
  expect(loadContext([first, second], 'prod').user).toEqual({ exec: { command: 'aws' } })
})

it('skips the missing files of KUBECONFIG, and never falls back to another cluster', () => {
  vi.stubEnv('KUBECONFIG', ['missing', second, 'first'].join(path.delimiter))
  expect(kubeconfigPaths(undefined, directory)).toEqual([second, first])
  expect(kubeconfigPaths('first', directory)).toEqual([first])
  vi.stubEnv('KUBECONFIG', 'missing')
  expect(() => kubeconfigPaths(undefined, directory)).toThrow('no kubeconfig at missing')
})

it.each([
  [
    second,
    'stage',
    /^context "stage" does not exist in .*: choose with --context from prod, orphan/,
  ],
  [second, 'orphan', /^the cluster of context "orphan" needs a server/],
  [second, 'stranger', /^user "gone" of context "stranger" does not exist$/],
  [write('empty', ''), undefined, /^no current context is set in /],
  [write('broken', 'users:\n- token: "secret\n'), undefined, /broken:\d: this isn't valid YAML$/],
  [path.join(directory, 'missing'), undefined, /^cannot read the kubeconfig: ENOENT/],
])('explains what is wrong with %s and the context %s', (file, name, message) => {
  expect(() => loadContext([file], name)).toThrow(message)
})

it.each(['utf8', 'utf16le'] as const)('reads YAML 1.1 in %s, with a BOM and CRLF', (encoding) => {
  const lines = [
    '\ufeffcurrent-context: 2026-01-01',
    'contexts: [{ name: 2026-01-01, context: { cluster: b } }]',
    'clusters:',
    "- { name: a, cluster: &base { server: 'https://first:6443' } }",
    '- { name: b, cluster: { <<: *base, insecure-skip-tls-verify: yes } }',
  ]
  expect(loadContext([write(encoding, Buffer.from(lines.join('\r\n'), encoding))])).toMatchObject({
    name: '2026-01-01',
    cluster: { server: 'https://first:6443', 'insecure-skip-tls-verify': true },
  })
})
