import { describe, expect, it } from 'vitest'
import { cluster, events, execIn, pod, run, state } from '../../../../testing/fixtures/node-fixture'
import { isReady } from '../../../api/machinery/conditions'
import { seconds } from '../../../sim/time'

/** Returns the spec of a pod that mounts an image, or a subPath of it, at /v. */
function spec(image: object, mount: object = {}) {
  const volumeMounts = [{ name: 'files', mountPath: '/v', ...mount }]
  const container = { name: 'c', image: 'busybox:1.36', command: ['sleep', '1d'], volumeMounts }
  return { volumes: [{ name: 'files', image }], containers: [container] }
}

describe('an image volume', () => {
  it("exposes the image's files read-only", () => {
    const fixture = cluster()
    const { api } = fixture
    run(api, 'web', spec({ reference: 'nginx:1.27' }))
    api.until(() => isReady(pod(api, 'web')), seconds(20))
    const output = (command: string) => execIn(fixture, 'web', ['sh', '-c', command]).shown
    expect(output('head -c 15 /v/usr/share/nginx/html/index.html')).toBe('<!DOCTYPE html>')
    expect(output('echo x > /v/x')).toContain('Read-only file system')
    expect(events(api, 'web')).toContain('Pulling: Pulling image "nginx:1.27"')
  })

  it('mounts a directory of the image by subPath', () => {
    const fixture = cluster()
    run(fixture.api, 'web', spec({ reference: 'nginx:1.27' }, { subPath: 'usr/share/nginx/html' }))
    fixture.api.until(() => isReady(pod(fixture.api, 'web')), seconds(20))
    expect(execIn(fixture, 'web', ['ls', '/v']).shown).toContain('index.html')
  })

  it.each([
    [{ reference: 'nginx:1.99' }, {}, 'ErrImagePull', 'nginx:1.99: not found'],
    [
      { reference: 'nginx:1.27', pullPolicy: 'Never' },
      {},
      'ErrImageNeverPull',
      'not present with pull policy of Never',
    ],
    [
      { reference: 'nginx:1.27' },
      { subPath: 'no/such' },
      'CreateContainerError',
      'ImageVolumeMountFailed: failed to ensure image subpath "no/such"',
    ],
    [
      { reference: 'nginx:1.27' },
      { subPath: 'etc/passwd' },
      'CreateContainerError',
      'only directory subpath is supported',
    ],
  ])(
    'keeps the container waiting when it cannot be mounted: %j %j',
    (image, mount, reason, why) => {
      const { api } = cluster()
      run(api, 'web', spec(image, mount))
      const waiting = () => state(api, 'web')?.state?.waiting
      api.until(() => waiting()?.reason === reason, seconds(20))
      expect(waiting()?.message).toContain(why)
    },
  )
})
