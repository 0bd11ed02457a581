import { expect, it } from 'vitest'
import { shellPrograms } from '../../userland/shell/programs/shell'
import { utilitiesModule } from '../../userland/shell/utilities-module'
import { programs } from './programs'

it('has a name for each lazy utility, and no others', async () => {
  await utilitiesModule.import()
  const all = { ...shellPrograms, ...utilitiesModule.require().utilities }
  expect(Object.keys(programs).toSorted()).toEqual(Object.keys(all).toSorted())
})
