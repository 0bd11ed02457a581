import { expect } from 'vitest'
import { minutes, seconds } from '../../sim/time'
import { nodeOf } from '../scenario/queries'
import { lastTermination, restartCount, waitingState } from './container-state'
import type { ExampleChecks } from './example-checks'
import { nameOf } from './learner'

export const configuration: ExampleChecks = {
  async 'config-map'(learner) {
    const [pod] = learner.waitForReady('painter')
    await learner.editManifest('COLOR: blue', 'COLOR: green')
    learner.wait(minutes(2))
    const before = new Set(learner.log(pod!).trim().split('\n'))
    expect(before).toEqual(new Set(['painting blue and large']))
    learner.scenario.perform({ type: 'crashContainer', pod: nameOf(pod!) })
    learner.until('the container restarts', () => restartCount(learner.pods('painter')[0]) === 1)
    learner.wait(seconds(1))
    expect(learner.log(pod!)).toBe('painting green and large\n')
  },

  async secret(learner) {
    const [pod] = learner.waitForReady('postgres')
    const select = 'psql -h 127.0.0.1 -U postgres -Atc "SELECT 6 * 7"'
    expect(learner.outputOf(pod!, `PGPASSWORD=not-so-secret ${select}`)).toBe('42\n')
    await learner.editManifest(/ {10}env:\n[\s\S]*?key: password\n/, '')
    const newPod = () =>
      learner.pods('postgres').find((candidate) => nameOf(candidate) !== nameOf(pod!))
    learner.until(
      'the container of the new pod exits',
      () => lastTermination(newPod()) !== undefined,
    )
    expect(lastTermination(newPod())?.exitCode).toBe(1)
    expect(learner.log(newPod()!, '', { previous: 'true' })).toContain(
      'Error: Database is uninitialized and superuser password is not specified.',
    )
  },

  'config-file'(learner) {
    learner.waitForEndpoints('site', 2)
    expect(learner.fetchBody('http://site.default/')).toBe('Hello from a ConfigMap\n')
  },

  async 'missing-config'(learner) {
    const reason = () => waitingState(learner.pods('waiting')[0])
    learner.until(
      'the container fails to start',
      () => reason()?.reason === 'CreateContainerConfigError',
    )
    expect(reason()?.message).toBe('configmap "absent" not found')
    await learner.editManifest(/^# ?/gm, '')
    const [pod] = learner.waitForReady('waiting')
    expect(learner.outputOf(pod!, 'echo $MODE')).toBe('calm\n')
  },

  downward(learner) {
    for (const pod of learner.waitForReady('aware', 2)) {
      const line = `I am ${nameOf(pod)} on ${nodeOf(pod)} at ${pod.status.podIP}\n`
      expect(learner.log(pod)).toBe(line)
    }
  },
  async 'config-update'(learner) {
    const lastLine = () => learner.log('moody').trim().split('\n').at(-1)
    learner.until(
      'the pod logs the initial values',
      () => lastLine() === 'folder: calm, subPath: calm, variable: calm',
    )
    await learner.editManifest('mood: calm', 'mood: busy')
    const after = 'folder: busy, subPath: calm, variable: calm'
    learner.until('the mounted directory is updated', () => lastLine() === after, seconds(100))
    learner.wait(minutes(2))
    expect(lastLine()).toBe(after)
  },

  projected(learner) {
    learner.until('the pod succeeds', () => learner.pod('collector')?.status.phase === 'Succeeded')
    expect(learner.log('collector')).toBe(
      '/all/color:green\n/all/key:open-sesame\n/all/name:collector\n',
    )
  },

  async 'labels-file'(learner) {
    learner.until(
      'the pod logs the initial values',
      () => learner.log('labeled') === 'team="red"\n',
    )
    await learner.editManifest('team: red', 'team: blue')
    learner.until(
      'the labels file is updated',
      () => learner.log('labeled').endsWith('team="blue"\n'),
      seconds(100),
    )
  },

  'dependent-variables'(learner) {
    learner.until('the pod succeeds', () => learner.pod('caller')?.status.phase === 'Succeeded')
    expect(learner.log('caller')).toBe('http://shop.example.com:8080/\nport $(PORT)\n')
  },
}
