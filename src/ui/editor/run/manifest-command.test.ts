import { expect, it } from 'vitest'
import { commandFor } from './manifest-command'

const text = 'kind: Cup\n'

it.each([
  ['web.yaml', 'web.yaml', 'web.yaml'],
  ['my web.yaml', "'my web.yaml'", 'my web.yaml'],
  ['-', '/tmp/tab--', '/tmp/tab--'],
  ['.kube', '/tmp/tab-.kube', '/tmp/tab-.kube'],
  ['http://a.b/c.yaml', '/tmp/tab-http:--a.b-c.yaml', '/tmp/tab-http:--a.b-c.yaml'],
])('a tab called %s is a file that a shell and kubectl take for one', (name, typed, file) => {
  expect(commandFor('apply', { name, text })).toEqual({
    line: `kubectl apply -f ${typed}`,
    command: ['kubectl', 'apply', '-f', file],
    files: { [file]: text },
  })
})

it('takes selected lines out of the file as a person would', () => {
  const lines = { first: 3, last: 9 }
  const line = "sed -n 3,9p 'my web.yaml' | kubectl apply -f - --dry-run=server"
  expect(commandFor('dry-run', { name: 'my web.yaml', text, lines })).toEqual({
    line,
    command: ['bash', '-c', line],
    files: { 'my web.yaml': text },
  })
})
