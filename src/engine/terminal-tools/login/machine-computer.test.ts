import { expect, it } from 'vitest'
import type { ProcessEnv } from '../../sim/process'
import { machineProgramPrefix } from '../../userland/shell/execute'
import { type LoginOptions, machinePrograms } from './machine-computer'
import { administrationPrograms } from './programs'

it('has a name for each lazy administration program, and no others', () => {
  const env = { self: { ip: '10.0.0.2' } } as ProcessEnv
  const options = { podRange: '10.244.0.0/16', programs: () => ({}) } as unknown as LoginOptions
  const names = Object.keys(administrationPrograms(env, options)).toSorted()
  expect(Object.keys(machinePrograms(env, options)).toSorted()).toEqual(
    names.map((name) => machineProgramPrefix + name),
  )
})
