import { expect } from 'vitest'
import { minutes, seconds } from '../../sim/time'
import { nodeOf } from '../scenario/queries'
import { lastEnd, restarts, waiting } from './container-state'
import { nameOf } from './learner'
import type { Promises } from './promise'

export const configuration: Promises = {
  async 'config-map'(me) {
    const [pod] = me.ready('painter')
    await me.change('COLOR: blue', 'COLOR: green')
    me.wait(minutes(2))
    const before = new Set(me.log(pod!).trim().split('\n'))
    expect(before).toEqual(new Set(['painting blue and large']))
    me.c.perform({ type: 'crashContainer', pod: nameOf(pod!) })
    me.until('the container restarts', () => restarts(me.pods('painter')[0]) === 1)
    me.wait(seconds(1))
    expect(me.log(pod!)).toBe('painting green and large\n')
  },

  async secret(me) {
    const [pod] = me.ready('postgres')
    const select = 'psql -h 127.0.0.1 -U postgres -Atc "SELECT 6 * 7"'
    expect(me.print(pod!, `PGPASSWORD=not-so-secret ${select}`)).toBe('42\n')
    await me.change(/ {10}env:\n[\s\S]*?key: password\n/, '')
    const fresh = () => me.pods('postgres').find((one) => nameOf(one) !== nameOf(pod!))
    me.until('the container of the new pod exits', () => lastEnd(fresh()) !== undefined)
    expect(lastEnd(fresh())?.exitCode).toBe(1)
    expect(me.log(fresh()!, '', { previous: 'true' })).toContain(
      'Error: Database is uninitialized and superuser password is not specified.',
    )
  },

  'config-file'(me) {
    me.served('site', 2)
    expect(me.page('http://site.default/')).toBe('Hello from a ConfigMap\n')
  },

  async 'missing-config'(me) {
    const reason = () => waiting(me.pods('waiting')[0])
    me.until(
      'the container fails to start',
      () => reason()?.reason === 'CreateContainerConfigError',
    )
    expect(reason()?.message).toBe('configmap "absent" not found')
    await me.change(/^# ?/gm, '')
    const [pod] = me.ready('waiting')
    expect(me.print(pod!, 'echo $MODE')).toBe('calm\n')
  },

  downward(me) {
    for (const pod of me.ready('aware', 2)) {
      const line = `I am ${nameOf(pod)} on ${nodeOf(pod)} at ${pod.status.podIP}\n`
      expect(me.log(pod)).toBe(line)
    }
  },
  async 'config-update'(me) {
    const said = () => me.log('moody').trim().split('\n').at(-1)
    me.until(
      'the pod logs the initial values',
      () => said() === 'folder: calm, subPath: calm, variable: calm',
    )
    await me.change('mood: calm', 'mood: busy')
    const after = 'folder: busy, subPath: calm, variable: calm'
    me.until('the mounted directory is updated', () => said() === after, seconds(100))
    me.wait(minutes(2))
    expect(said()).toBe(after)
  },

  projected(me) {
    me.until('the pod succeeds', () => me.pod('collector')?.status.phase === 'Succeeded')
    expect(me.log('collector')).toBe(
      '/all/color:green\n/all/key:open-sesame\n/all/name:collector\n',
    )
  },

  async 'labels-file'(me) {
    me.until('the pod logs the initial values', () => me.log('labeled') === 'team="red"\n')
    await me.change('team: red', 'team: blue')
    me.until(
      'the labels file is updated',
      () => me.log('labeled').endsWith('team="blue"\n'),
      seconds(100),
    )
  },

  'dependent-variables'(me) {
    me.until('the pod succeeds', () => me.pod('caller')?.status.phase === 'Succeeded')
    expect(me.log('caller')).toBe('http://shop.example.com:8080/\nport $(PORT)\n')
  },
}
