import { expect, it } from 'vitest'
import { suggestFix } from './hop-fix'
import type { RuleHop } from './hops'

it('suggests describing an ignored route, with its namespace', () => {
  const hop: RuleHop = {
    type: 'rule',
    machine: 'worker-1',
    pod: 'gateway/proxy',
    among: 'Gateway shop/site',
    host: 'shop.example.com',
    path: '/tea',
    object: 'HTTPRoute shop/tea',
    fault: 'ignored',
  }
  expect(suggestFix([hop], 404)).toBe(
    'To see its conditions, run “kubectl describe httproute tea -n shop”.',
  )
})
