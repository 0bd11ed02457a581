import { expect, it } from 'vitest'
import { seconds } from '#engine/sim/time'
import { workstationAt } from '../workstation/workstation'
import { scenario } from './scenario'

it('pulls the private image only for a pod with the right login for its registry', () => {
  const cluster = scenario({ seed: 1, masters: 1, workers: 1 })
  cluster.boot()
  const user = workstationAt(cluster)
  const createSecret = (name: string, flags: string) =>
    user.type(`kubectl create secret docker-registry ${name} --docker-username=student ${flags}`)
  const run = (name: string) => {
    const spec = JSON.stringify({ spec: { imagePullSecrets: [{ name }] } })
    user.type(`kubectl run ${name} --image=kubarium/private:1.0 --overrides='${spec}'`)
    cluster.advance(seconds(5))
    return user.type(`kubectl get pod ${name} -o jsonpath={.status.containerStatuses[0].state}`)
      .stdout
  }
  createSecret('right', '--docker-password=secret')
  createSecret('wrong', '--docker-password=guess')
  createSecret('elsewhere', '--docker-password=secret --docker-server=ghcr.io')
  expect(run('right')).toContain('running')
  // The node has the image now, but not for these.
  expect(run('wrong')).toContain('401 Unauthorized')
  expect(run('elsewhere')).toContain('pull access denied')
  expect(run('late')).toContain('pull access denied')
  const diagnosis = () => user.type('lab diagnose').stdout
  expect(diagnosis()).toMatch(/pod\/late +stuck .*is private/)
  expect(diagnosis()).toMatch(/pod\/wrong +stuck .*refuses the login/)
  createSecret('late', '--docker-password=secret')
  expect(diagnosis()).toMatch(/pod\/late +waiting/)
  cluster.advance(seconds(60))
  expect(diagnosis()).toMatch(/pod\/late +ok/)
})
