import { expect, it } from 'vitest'
import { connectionsMax, parseBehavior, retriesMax } from './behavior'

it('reads every key, however the entries are separated or spelled', () => {
  const text = `CPU = 50ms,delay=1.5s start=1m30s\r\n memory=200Mi; leak=1 KB, errors=20%,
    timeout=1s, retries=2, connections=10, health=Calls, sigterm=finish,`
  expect(parseBehavior(text)).toMatchObject({
    errors: [],
    behavior: {
      cpu: 50_000,
      delay: 1_500_000,
      start: 90_000_000,
      memory: 200 * 2 ** 20,
      leak: 1_000,
      errors: 0.2,
      timeout: 1_000_000,
      retries: 2,
      connections: 10,
      health: 'calls',
      sigterm: 'finish',
    },
  })
})

it.each(
  `cpu=500m cpu=50 cpu delay=-1s memory=200 errors=0.2 errors=101% timeout=0 retries=1.5 health=yes
  cpus=1s constructor=1 =1`.split(/\s+/),
)('leaves out %s, quotes it, and keeps the other keys', (entry) => {
  const { behavior, errors } = parseBehavior(`${entry}, start=1s`)
  expect(behavior).toEqual({ start: 1_000_000 })
  expect(errors).toEqual([expect.stringContaining(`“${entry}”`)])
})

it('cuts an absurd value to its limit, and says so', () => {
  const { behavior, errors } = parseBehavior('retries=1000, connections=10000')
  expect(behavior).toEqual({ retries: retriesMax, connections: connectionsMax })
  expect(errors[0]).toBe('“retries=1000” is above the limit, so it counts as 10.')
})
