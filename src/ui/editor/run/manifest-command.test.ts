import { beforeEach, expect, it } from 'vitest'
import type { Page } from '../../session/owners/page'
import { pageFixture } from '../../session/owners/session-fixture'
import { commandFor } from './manifest-command'

let page: Page
beforeEach(() => {
  page = pageFixture()
})

const text = 'kind: Cup\n'

it.each([
  ['web.yaml', 'web.yaml', 'web.yaml'],
  ['my web.yaml', "'my web.yaml'", 'my web.yaml'],
  ['-', '/tmp/tab--', '/tmp/tab--'],
  ['.kube', '/tmp/tab-.kube', '/tmp/tab-.kube'],
  ['http://a.b/c.yaml', '/tmp/tab-http:--a.b-c.yaml', '/tmp/tab-http:--a.b-c.yaml'],
])(
  'a tab named %s maps to a path that the shell and kubectl treat as a file',
  (name, typed, file) => {
    expect(commandFor(page, 'apply', { name, text })).toEqual({
      line: `kubectl apply -f ${typed}`,
      command: ['kubectl', 'apply', '-f', file],
      files: { [file]: text },
    })
  },
)

it('pipes the selected lines to kubectl with sed', () => {
  const lines = { first: 3, last: 9 }
  const line = "sed -n 3,9p 'my web.yaml' | kubectl apply -f - --dry-run=server"
  expect(commandFor(page, 'dry-run', { name: 'my web.yaml', text, lines })).toEqual({
    line,
    command: ['bash', '-c', line],
    files: { 'my web.yaml': text },
  })
})
