import { expect, it } from 'vitest'
import { webDeployment } from '../../testing/scenario/manifest'
import { availablePods, podsOf } from '../../testing/scenario/queries'
import { type Scenario, scenario } from '../../testing/scenario/scenario'
import type { KubeObject } from '../api/object'
import { PODS } from '../api/resources'
import type { LabCommand } from '../lab/commands/commands'
import { minutes, seconds } from '../sim/time'

const image = 'my-app:1.0'
const description: LabCommand = {
  type: 'describeImage',
  image,
  ports: [80],
  answers: { '/': { text: 'hello from $HOSTNAME' }, '/healthz': { status: 503, text: 'no' } },
  logs: 'listening',
  startsIn: '2s',
}

const waiting = (c: Scenario) =>
  podsOf(c, 'web').map((pod) => pod.status?.containerStatuses?.[0]?.state?.waiting?.reason)

it('an image that no registry has runs once it is described, and behaves as described', () => {
  const c = scenario({ seed: 3 })
  c.boot()
  c.apply(webDeployment('web', 2, image))
  c.until('it fails', () => waiting(c).includes('ImagePullBackOff'))
  c.perform(description)
  c.until('it runs', () => availablePods(c, 'web').length === 2, minutes(3))
  // Wait for the pods' servers to listen. Without a readiness probe, a pod is Ready before its port
  // is open.
  c.advance(seconds(3))
  const request = (path: string) => c.request('outside', `http://web.default${path}`)
  expect(request('/some/path').body).toMatch(/^hello from web-/)
  expect(request('/healthz/deep')).toMatchObject({ status: 503, body: 'no' })

  // Redefining an image's behavior affects the containers that start afterwards, even on nodes that
  // already have the image.
  c.perform({ type: 'describeImage', image, ports: [80], logs: 'no license', exitCode: 3 })
  expect(request('/').body).toMatch(/^hello from/)
  for (const pod of podsOf(c, 'web')) {
    c.perform({ type: 'crashContainer', pod: pod.metadata.name ?? '' })
  }
  c.until('it crashes', () => waiting(c).every((reason) => reason === 'CrashLoopBackOff'))
  const [status] = podsOf(c, 'web')[0]?.status?.containerStatuses ?? []
  expect(status?.lastState?.terminated).toMatchObject({ exitCode: 3 })
})

it('only unknown images can be described', () => {
  const c = scenario({ seed: 3 })
  const tryDescribe = (name: string) =>
    c.inject('test', () => c.cluster.perform({ type: 'describeImage', image: name }))
  expect(tryDescribe('nginx:1.27')).toBe(
    "docker.io/library/nginx:1.27 is known here, so it can't be described. Use an image name of your own.",
  )
  expect(tryDescribe('nginx:mine')).toBeUndefined()
  expect(tryDescribe('acme/shop')).toBeUndefined()
})

it('a described image is present on every node, so it works with imagePullPolicy: Never', () => {
  const c = scenario({ seed: 3 })
  c.boot()
  const container = { name: 'job', image: 'my-job', imagePullPolicy: 'Never' }
  c.apply({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'job', namespace: 'default' },
    spec: { restartPolicy: 'Never', containers: [container] },
  } as KubeObject)
  const status = () => c.get(PODS, 'default/job')?.status?.containerStatuses?.[0]
  c.until('it fails', () => status()?.state?.waiting?.reason === 'ErrImageNeverPull')
  c.perform({ type: 'describeImage', image: 'my-job', runsFor: '3s', exitCode: 4, logs: 'done' })
  c.until('it ends', () => status()?.state?.terminated?.exitCode === 4, minutes(2))
  const inspected = c.cluster.inspect({ kind: 'pod', namespace: 'default', name: 'job' })
  expect(inspected).toMatchObject({ containers: [{ name: 'job', source: 'described' }] })
})
