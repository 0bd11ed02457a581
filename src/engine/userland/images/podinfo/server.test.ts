import { expect, it } from 'vitest'
import { unreadOptions } from '../../../../testing/rules/option-reads'
import { podinfoFlags } from './server'

it('podinfo reads every flag that it lists as simulated', () => {
  expect(unreadOptions(podinfoFlags.simulated, ['engine/userland/images/podinfo'])).toEqual([])
})
