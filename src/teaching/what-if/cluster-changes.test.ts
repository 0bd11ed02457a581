import { expect, it } from 'vitest'
import { shellPath } from '#engine/lab/lab'
import type { UntimedInput } from '#engine/lab/runs/run'
import { changesCluster } from './cluster-changes'

const isChange = (input: UntimedInput) => changesCluster({ ...input, at: 0 })
const isTypedChange = (bytes: string) =>
  isChange({ connection: 1, said: { type: 'bytes', channel: 0, bytes } })

it.each(['', 'cat web.yaml', 'k -n shop get pods | grep web', 'ls && helm list'])(
  'the line %j changes nothing',
  (line) => expect(isTypedChange(`${line}\r`)).toBe(false),
)

it.each([
  'cat web.yaml | kubectl apply -f -',
  'ls; kubectl delete pod web',
  'echo $(kubectl delete pod web)',
  'echo down > index.html',
  'kubectl exec web -- rm index.html',
  'kubectl delete pod get',
  './catalog.sh',
])('the line %j may change the cluster', (line) => expect(isTypedChange(`${line}\r`)).toBe(true))

it("counts single keys and a button's write, but not a new terminal and its files", () => {
  const request = { method: 'POST', path: shellPath } as const
  expect(isTypedChange(' ')).toBe(true)
  expect(isChange({ connection: 1, open: { ...request, command: ['kubectl', 'apply'] } })).toBe(
    true,
  )
  expect(isChange({ connection: 1, open: { ...request, query: { shell: 'shell-1' } } })).toBe(false)
  expect(isChange({ connection: 1, said: { type: 'resize', columns: 80, rows: 24 } })).toBe(false)
  expect(isChange({ command: { type: 'writeFile', path: 'web.yaml', text: '' } })).toBe(false)
})
