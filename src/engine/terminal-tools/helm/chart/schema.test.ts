import { expect, it } from 'vitest'
import { schemaReport } from './schema'

it('warns about a remote reference, and checks the rest', () => {
  const schema = { required: ['b'], properties: { a: { $ref: 'https://example.com/a.json#/x' } } }
  const log: string[] = []
  const report = schemaReport(JSON.stringify(schema), { a: 1 }, { log: (line) => log.push(line) })
  expect(report).toBe("- at '': missing property 'b'\n")
  expect(log.join()).toContain("doesn't check references to https://example.com/a.json")
})

const doubling = Array.from({ length: 50 }, (_, level) => ({
  allOf: Array(2).fill({ $ref: `#/levels/${level + 1}` }),
}))

it.each([
  ['a cycle', { $ref: '#' }],
  ['exponential work', { $ref: '#/levels/0', levels: [...doubling, true] }],
])('refuses a schema with %s', (_, schema) => {
  expect(() => schemaReport(JSON.stringify(schema), {}, undefined)).toThrow('too complex')
})
