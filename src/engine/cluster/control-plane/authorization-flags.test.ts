import { expect, it } from 'vitest'
import { parseAuthorizationModes } from './authorization-flags'
import { ComponentFlags } from './flags'

it.each([
  ['Node,RBAC', ['Node', 'RBAC']],
  ['', ['AlwaysAllow']],
  ['rbac', 'authorization-mode "rbac" is not a valid mode'],
  ['RBAC,RBAC', 'authorization-mode ["RBAC" "RBAC"] has mode specified more than once'],
  ['Node,Webhook', "authorization-mode Webhook's authorization config file not passed"],
])('parses --authorization-mode=%s', (value, expected) => {
  const flags = new ComponentFlags(new Map([['authorization-mode', value]]))
  expect(parseAuthorizationModes(flags)).toEqual(expected)
})
