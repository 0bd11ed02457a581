import { expect, it } from 'vitest'
import { type FieldError, Path } from '../../machinery/field'
import { validateLimits } from './validate-resources'

it('rejects huge pages whose size is not a quantity', () => {
  const errors: FieldError[] = []
  validateLimits({ 'hugepages-foo': '2Mi', memory: '1Gi' }, Path.of('limits'), errors)
  expect(JSON.stringify(errors)).toContain('2Mi is not positive integer multiple of hugepages-foo')
})
