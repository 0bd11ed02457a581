import { expect, it } from 'vitest'
import { addNameSource, splitAtVerbatim } from './verbatim'

/** Puts each verbatim part in brackets. */
const mark = (text: string) =>
  splitAtVerbatim(text)
    .map((part, index) => (index % 2 === 1 ? `[${part}]` : part))
    .join('')

it.each([
  '[worker-2] has sent no heartbeat for [50 s], so it is [NotReady].',
  'Its 2 pods will be replaced in [4:52], or in [1 min 27 s].',
  '[OOMKilled], [CrashLoopBackOff] and [Pending] pods use [80%] of [2Gi].',
  'Set [spec.replicas], [nodeSelector] or [app=web], or pass [--force].',
  'The [kubelet] and [kube-proxy] started [api…2bqfp] with [nginx:1.27].',
  'Pod [crash] and [Service] [shop] were created.',
  'You ran “[kubectl apply -f web.yaml]”.',
  '[kubectl scale deployment web --replicas=3]',
  '[kubectl] fails, but the site works',
  "A two-tier app can't start. Add a worker…",
])('splits %s', (marked) => {
  expect(mark(marked.replace(/[[\]]/g, ''))).toBe(marked)
})

it("keeps an object's name, also after its source is gone, unless the name is used as a word", () => {
  const remove = addNameSource(() => ['basket'])
  expect(mark('Scale basket to 3')).toBe('Scale [basket] to 3')
  remove()
  expect(mark('Deleted the basket Service.')).toBe('Deleted the [basket] [Service].')
  expect(mark('Fill the basket with baskets.')).toBe('Fill the basket with baskets.')
})
