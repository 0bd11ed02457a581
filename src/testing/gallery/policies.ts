import { expect } from 'vitest'
import { DEPLOYMENTS } from '../../api/resources'
import { seconds } from '../../sim/time'
import type { ExampleChecks } from './example-checks'

export const policies: ExampleChecks = {
  async 'validating-policy'(learner) {
    learner.wait(seconds(10))
    expect(learner.pods('untagged')).toEqual([])
    const { conditions } = learner.get(DEPLOYMENTS, 'untagged').status
    expect(conditions?.find(({ type }) => type === 'ReplicaFailure')?.message).toMatch(
      /ValidatingAdmissionPolicy 'image-tags' .* denied request: every image needs a tag$/,
    )
    await learner.editManifest('image: nginx', 'image: nginx:1.27')
    learner.waitForReady('untagged', 2)
  },

  'mutating-policy'(learner) {
    const pods = learner.waitForReady('plain', 2)
    expect(pods.map(({ spec }) => spec.containers.length)).toEqual([2, 2])
    expect(learner.log(pods[0]!, 'clock')).toMatch(/\d\d:\d\d:\d\d UTC/)
  },
}
