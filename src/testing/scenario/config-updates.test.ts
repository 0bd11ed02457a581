// How a ConfigMap or Secret reaches a pod by a folder, a subPath and a variable. The results for
// ConfigMaps are those of real v1.34 workers, or of the kubelet's watch-based manager in v1.36.
import { beforeAll, describe, expect, it } from 'vitest'
import { workstationAt } from '../workstation/workstation'
import { scenario } from './scenario'

const c = scenario({ masters: 1, workers: 2 })
const user = workstationAt(c)
beforeAll(() => void c.boot())

function run(line: string): string {
  const { stdout, stderr } = user.type(line)
  return `${stdout}${stderr}`.trim()
}

function apply(object: object): void {
  const json = JSON.stringify({ apiVersion: 'v1', ...object })
  run(`echo '${json}' | kubectl apply -f -; sleep 5`)
}

const restart = (pod: string) => run(`kubectl exec ${pod} -- sh -c 'kill 1'; sleep 8`)

/** Returns the key `color` as the pod has it in its folder, its subPath and its variable. */
const colors = (pod: string) =>
  run(`kubectl exec ${pod} -- sh -c 'echo $(cat /config/color) $(cat /color) $COLOR' 2>/dev/null`)

describe.each(['ConfigMap', 'Secret'])('a %s', (kind) => {
  const isSecret = kind === 'Secret'
  const prefix = kind.toLowerCase()
  const put = (name: string, data: object, immutable?: true) =>
    apply({ kind, metadata: { name }, [isSecret ? 'stringData' : 'data']: data, immutable })
  const volumeOf = (name: string, optional?: true) =>
    isSecret ? { secret: { secretName: name, optional } } : { configMap: { name, optional } }

  /** Starts a pod that uses the object `source` in all three ways, and returns the pod's name. */
  function start(source: string, { suffix = 'a', nodeName = 'worker-1', hasFiles = true } = {}) {
    const name = `${prefix}-${source}-${suffix}`
    const key = { name: source, key: 'color' }
    const valueFrom = isSecret ? { secretKeyRef: key } : { configMapKeyRef: key }
    const volumeMounts = [
      { name: 'v', mountPath: '/config' },
      { name: 'v', mountPath: '/color', subPath: 'color' },
      { name: 'v', mountPath: '/size', subPath: 'size' },
      { name: 'extra', mountPath: '/extra' },
    ]
    const volumes = [
      { name: 'v', ...volumeOf(source) },
      { name: 'extra', ...volumeOf(`${source}-extra`, true) },
    ]
    const container = { name: 'c', image: 'nginx', env: [{ name: 'COLOR', valueFrom }] }
    const spec = hasFiles
      ? { nodeName, volumes, containers: [{ ...container, volumeMounts }] }
      : { nodeName, containers: [container] }
    apply({ kind: 'Pod', metadata: { name }, spec })
    return name
  }

  it('reaches the folder at the next sync, and everything when the container restarts', () => {
    put('changed', { color: 'red' })
    const pod = start('changed')
    put('changed', { color: 'blue' })
    expect(colors(pod)).toBe('red red red')
    restart(pod)
    expect(colors(pod)).toBe('blue blue blue')
    put('changed', { color: 'green' })
    run('sleep 90')
    expect(colors(pod)).toBe('green blue blue')
  })

  it('still reaches the folder after a restart of the kubelet', () => {
    put('adopted', { color: 'red' })
    const pod = start('adopted')
    run('ssh worker-1 sudo systemctl restart kubelet; sleep 20')
    put('adopted', { color: 'blue' })
    run('sleep 90')
    expect(colors(pod)).toBe('blue red red')
  })

  it('stays on a node, if immutable, until the last pod that refers to it has gone', () => {
    put('fixed', { color: 'red' }, true)
    const first = start('fixed')
    const holder = start('fixed', { suffix: 'holder', hasFiles: false })
    run(`kubectl delete ${kind} fixed`)
    put('fixed', { color: 'blue' })
    run('sleep 120')
    restart(first)
    expect(colors(first)).toBe('red red red')
    expect(colors(start('fixed', { suffix: 'b', nodeName: 'worker-2' }))).toBe('blue blue blue')
    run(`kubectl delete pod ${first}`)
    expect(colors(start('fixed'))).toBe('red red red')
    run(`kubectl delete pod ${first} ${holder}`)
    expect(colors(start('fixed'))).toBe('blue blue blue')
  })

  it('keeps its files when deleted, while the kubelet retries and updates the other volumes', () => {
    put('gone', { color: 'red' })
    put('gone-extra', { note: 'hi' })
    const pod = start('gone')
    expect(run(`kubectl exec ${pod} -- ls /extra`)).toBe('note')
    run(`kubectl delete ${kind} gone gone-extra; sleep 100`)
    expect([colors(pod), run(`kubectl exec ${pod} -- ls /extra`)]).toEqual(['red red red', ''])
    const failures = `--field-selector reason=FailedMount,involvedObject.name=${pod}`
    const count = run(`kubectl get events ${failures} -o jsonpath='{.items[0].count}'`)
    expect(Number(count)).toBeGreaterThan(3)
    restart(pod)
    expect(run(`sleep 15; kubectl get pod ${pod}`)).toContain('CreateContainerConfigError')
  })

  it("gets a directory for a missing subPath, which hides that key for the pod's life", () => {
    put('short', { color: 'red' })
    const pod = start('short')
    const types = () => run(`kubectl exec ${pod} -- stat -L -c %F /config/size /size`)
    expect(types()).toBe('directory\ndirectory')
    put('short', { color: 'blue', size: 'large' })
    restart(pod)
    expect([colors(pod), types()]).toEqual(['blue blue blue', 'directory\ndirectory'])
    run(`kubectl delete pod ${pod}`)
    expect(run(`kubectl exec ${start('short')} -- cat /size`)).toBe('large')
  })
})
