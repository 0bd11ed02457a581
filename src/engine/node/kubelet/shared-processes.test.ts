import { describe, expect, it } from 'vitest'
import { cluster, execIn, pod, run, state } from '../../../testing/fixtures/node-fixture'
import { isReady } from '../../api/machinery/conditions'
import { PODS } from '../../api/resources'
import { seconds } from '../../sim/time'

const sleeper = (name: string, more: object = {}) => ({
  name,
  image: 'busybox:1.36',
  command: ['sh', '-c', `echo ${name} > /tmp/name; exec sleep 1000`],
  ...more,
})

type Fixture = ReturnType<typeof cluster>

/** Runs a shell script in one container of the pod, and returns its output. */
function inside(fixture: Fixture, container: string, script: string): string {
  const { api, runtime } = fixture
  const { containers } = runtime().pod(pod(api, 'it')?.metadata.uid ?? '')
  const id = containers.findLast(({ config }) => config.name === container)?.id ?? ''
  let output = ''
  api.sim.inject('test.exec', () => {
    const opened = runtime().openExec(id, {
      command: ['sh', '-c', script],
      stdin: false,
      tty: false,
    })
    if (!opened.ok) throw new Error(opened.error)
    opened.value.onOutput = (_, bytes) => {
      output += bytes
    }
  })
  api.advance(seconds(1))
  return output
}

describe('containers that share a process namespace', () => {
  it("see each other's processes and files", () => {
    const fixture = cluster()
    const { api } = fixture
    run(api, 'it', { shareProcessNamespace: true, containers: [sleeper('a'), sleeper('b')] })
    api.until(() => isReady(pod(api, 'it')))
    const list = inside(fixture, 'a', 'ps')
    expect(list).toMatch(/^ +1 65535 .* \/pause$/m)
    expect(list.match(/sleep 1000/g)).toHaveLength(2)
    const script = 'for p in $(pidof sleep); do cat /proc/$p/root/tmp/name; done | sort'
    expect(inside(fixture, 'a', script)).toBe('a\nb\n')
    inside(fixture, 'a', 'for p in $(pidof sleep); do echo new > /proc/$p/root/tmp/name; done')
    expect(inside(fixture, 'b', 'cat /tmp/name')).toBe('new\n')
    expect(inside(fixture, 'b', 'cd /proc/1/root && ls')).toContain('pause')
  })

  it('lose their sandbox if the pause process gets SIGTERM, but not SIGKILL', () => {
    const fixture = cluster()
    const { api } = fixture
    run(api, 'it', { shareProcessNamespace: true, containers: [sleeper('a'), sleeper('b')] })
    api.until(() => isReady(pod(api, 'it')))
    expect(inside(fixture, 'a', 'touch /dev/shm/x; kill -9 1; pidof pause; kill 1')).toBe('1\n')
    api.until(() => state(api, 'it')?.restartCount === 1 && isReady(pod(api, 'it')))
    expect(inside(fixture, 'b', 'ls /dev/shm; pidof pause')).toBe('1\n')
  })

  it('can kill each other, and restart individually', () => {
    const fixture = cluster()
    const { api } = fixture
    run(api, 'it', { shareProcessNamespace: true, containers: [sleeper('a'), sleeper('b')] })
    api.until(() => isReady(pod(api, 'it')))
    inside(
      fixture,
      'a',
      'for p in $(pidof sleep); do grep -q b /proc/$p/root/tmp/name && kill $p; done',
    )
    api.until(() => pod(api, 'it')?.status?.containerStatuses?.[1]?.restartCount === 1)
    expect(state(api, 'it')?.restartCount).toBe(0)
    api.runTask(api.client.delete(PODS, { namespace: 'default', name: 'it' }))
    api.until(() => pod(api, 'it') === undefined)
  })
})

it("kubectl debug --target sees the target's processes, and exits with the target", () => {
  const fixture = cluster()
  const { api, runtime } = fixture
  run(api, 'it', { containers: [{ name: 'web', image: 'nginx:1.27' }, sleeper('other')] })
  api.until(() => isReady(pod(api, 'it')))
  api.advance(seconds(10))
  const debug = { ...sleeper('debug'), targetContainerName: 'web' }
  const where = { namespace: 'default', name: 'it', subresource: 'ephemeralcontainers' }
  const patch = { spec: { ephemeralContainers: [debug] } }
  const patched = api.runTask(api.client.patch(PODS, where, 'strategic-merge', patch))
  expect(patched.ok).toBe(true)
  const debugging = () => pod(api, 'it')?.status?.ephemeralContainerStatuses?.[0]?.state
  api.until(() => debugging()?.running !== undefined)
  const list = inside(fixture, 'debug', 'ps')
  expect(list).toMatch(/^ +1 root .*nginx/m)
  expect(list.match(/sleep 1000/g)).toHaveLength(1)
  expect(inside(fixture, 'debug', 'head -c 15 /proc/1/root/usr/share/nginx/html/index.html')).toBe(
    '<!DOCTYPE html>',
  )
  expect(execIn(fixture, 'it', ['ls', '/proc/1/root']).shown).toContain('docker-entrypoint.sh')
  for (const name of ['web', 'debug']) {
    expect(inside(fixture, name, 'kill -9 1 && kill -STOP 1 && sleep 0.1 && echo on')).toBe('on\n')
  }
  expect(inside(fixture, 'debug', 'pkill -9 nginx; killall -9 nginx; pidof nginx')).toBe('1\n')
  api.sim.inject('test.crash', () => runtime().crashContainer('default', 'it', 'web'))
  api.until(() => debugging()?.terminated?.exitCode === 137)
})

it("containers share their sandbox's files, of which a restart resets only /etc/hosts", () => {
  const fixture = cluster()
  const { api, runtime } = fixture
  const readOnly = { securityContext: { readOnlyRootFilesystem: true } }
  run(api, 'it', { containers: [sleeper('a'), sleeper('b', readOnly)] })
  api.until(() => isReady(pod(api, 'it')))
  const paths = '/dev/shm/x /etc/hosts /etc/resolv.conf'
  const edited = (name: string) => inside(fixture, name, `echo $(grep -l pear ${paths})`).trim()
  inside(fixture, 'a', `echo pear | tee -a ${paths}`)
  expect(edited('b')).toBe(paths)
  expect(inside(fixture, 'b', `touch ${paths}`)).toMatch(/^touch: .etc.resolv.conf: Read-only.*\n$/)
  api.sim.inject('test.crash', () => runtime().crashContainer('default', 'it', 'a'))
  api.until(() => state(api, 'it')?.restartCount === 1)
  expect(edited('a')).toBe('/dev/shm/x /etc/resolv.conf')
})
