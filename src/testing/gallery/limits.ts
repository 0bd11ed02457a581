import { expect } from 'vitest'
import { DEPLOYMENTS, HORIZONTALPODAUTOSCALERS, RESOURCEQUOTAS } from '../../api/resources'
import { minutes, seconds } from '../../sim/time'
import { lastEnd, waiting } from './container-state'
import { nameOf } from './learner'
import type { Promises } from './promise'

export const limits: Promises = {
  quota(me) {
    me.ready('eager', 3)
    me.wait(minutes(1))
    expect(me.pods('eager')).toHaveLength(3)
    const { conditions } = me.get(DEPLOYMENTS, 'small-team/eager').status
    expect(conditions?.find(({ type }) => type === 'ReplicaFailure')?.message).toMatch(
      /^pods "eager-.*" is forbidden: exceeded quota: few-pods, requested: pods=1, used: pods=3, limited: pods=3$/,
    )
    expect(me.get(RESOURCEQUOTAS, 'small-team/few-pods').status).toMatchObject({
      used: { pods: '3' },
    })
  },

  'limit-range'(me) {
    const [pod] = me.ready('modest')
    expect(pod?.spec.containers[0]?.resources).toEqual({
      requests: { cpu: '100m', memory: '64Mi' },
      limits: { cpu: '500m', memory: '128Mi' },
    })
    expect(me.print(pod!, 'cat /sys/fs/cgroup/memory.max')).toBe(`${128 * 2 ** 20}\n`)
  },

  hpa(me) {
    me.ready('elastic', 3, seconds(40))
    expect(me.told('elastic')).toContain(
      'SuccessfulRescale: New size: 3; reason: Current number of replicas below Spec.MinReplicas',
    )
    me.wait(minutes(5))
    expect(me.row(HORIZONTALPODAUTOSCALERS, 'elastic')).toMatchObject({
      MINPODS: '3',
      MAXPODS: '10',
      REPLICAS: '3',
    })
    const [pod] = me.pods('elastic')
    expect(me.page(`http://${pod?.status.podIP}/`)).toBe('OK!')
  },

  'run-as-user'(me) {
    me.until('the pod succeeds', () => me.pod('guest')?.status.phase === 'Succeeded')
    const [who, , note] = me.log('guest').split('\n')
    expect(who).toMatch(/^uid=1000 gid=3000 groups=/)
    expect(note).toMatch(/^-rw-r--r-- +1 1000 +2000 .* note$/)
  },

  async 'non-root'(me) {
    const reason = () => waiting(me.pods('strict')[0])
    me.until(
      'the kubelet rejects the container',
      () => reason()?.reason === 'CreateContainerConfigError',
    )
    expect(reason()?.message).toMatch(/^container has runAsNonRoot and image will run as root/)
    await me.change('image: nginx:1.27', 'image: nginxinc/nginx-unprivileged:1.27')
    me.until(
      'the new pod replaces the old pod',
      () => me.pods('strict').length === 1 && reason() === undefined,
    )
    const [pod] = me.ready('strict')
    expect(me.print(pod!, 'id -u')).toBe('101\n')
    expect(me.page(`http://${pod?.status.podIP}:8080/`)).toContain('Welcome to nginx!')
  },

  async 'read-only'(me) {
    const [pod] = me.ready('sealed')
    expect(me.page(`http://${pod?.status.podIP}/`)).toContain('Welcome to nginx!')
    expect(me.shell(pod!, 'echo changed > /usr/share/nginx/html/index.html')).toMatchObject({
      code: 2,
      errors: expect.stringContaining('Read-only file system'),
    })
    await me.change(/ {10}volumeMounts:\n[\s\S]*$/, '')
    const fresh = () => me.pods('sealed').find((one) => nameOf(one) !== nameOf(pod!))
    me.until('the container of the new pod exits', () => lastEnd(fresh()) !== undefined)
    expect(me.log(fresh()!, '', { previous: 'true' })).toContain(
      'mkdir() "/var/cache/nginx/client_temp" failed (30: Read-only file system)',
    )
  },
}
