import { expect, it } from 'vitest'
import { suggestFix } from './hop-fix'
import type { Hop, RuleHop } from './hops'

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

it("doesn't blame a certificate for a later failure", () => {
  const certificate = { type: 'certificate', fault: 'no secret' } as unknown as Hop
  const server = { type: 'server', machine: 'worker-1', port: 80, fault: 'refused' } as Hop
  expect(suggestFix([certificate, server], 502)).toBe(suggestFix([server], 502))
})
