import { expect } from 'vitest'
import { workstationAt } from '../workstation/workstation'
import type { ExampleChecks } from './example-checks'

export const customResources: ExampleChecks = {
  async 'custom-resource'(learner) {
    const user = workstationAt(learner.scenario)
    expect(user.type('kubectl get backups').stdout).toMatch(/^nightly +shop +7$/m)
    const backup = 'apiVersion: example.com/v1\nkind: Backup\nmetadata: { name: nightly }\n'
    const errors = await learner.apply(`${backup}spec: { database: shop, keep: 100 }\n`)
    expect(errors.join()).toContain('spec.keep in body should be less than or equal to 30')
  },
}
