import { expect, test } from 'vitest'
import { helpOf } from '../help'
import { interfaceOf } from './interface'

test("the help text matches the real kubectl's", () => {
  expect(
    helpOf(interfaceOf('create service externalname'), 'kubectl create service externalname'),
  ).toMatch(/^Create an ExternalName service with the specified name\.\n\n ExternalName service/)
  expect(helpOf(interfaceOf('cordon'), 'kubectl cordon')).toBe(`Mark node as unschedulable.

Examples:
  # Mark node "foo" as unschedulable
  kubectl cordon foo

Options:
    --dry-run='none':
	Must be "none", "server", or "client". If client strategy, only print the object that would be sent, without sending it. If server strategy, submit server-side request without persisting the resource.

    -l, --selector='':
	Selector (label query) to filter on, supports '=', '==', '!=', 'in', 'notin'.(e.g. -l key1=value1,key2=value2,key3 in (value3)). Matching objects must satisfy all of the specified label constraints.

Usage:
  kubectl cordon NODE [options]

Use "kubectl options" for a list of global command-line options (applies to all commands).
`)
})

test('interfaceOf throws for a command that was not recorded', () => {
  expect(() => interfaceOf('cordn')).toThrow('kubectl has no command cordn')
})
