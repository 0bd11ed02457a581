import { expect, it, onTestFinished } from 'vitest'
import { softwareModule } from '../../cluster/software-module'
import { shellPath } from '../../lab/lab'
import { type ClusterSpec, defaultSpec, newClusterDefaults } from '../../lab/spec'
import '../../testing/fixtures/loaded-software'
import { Session } from './session'

const small = { ...defaultSpec, ...newClusterDefaults, masters: 1, workers: 1 }
const onFailure = (message: string) => expect.fail(message)

async function bootWithoutSoftware(spec: ClusterSpec = small): Promise<Session> {
  softwareModule.exports = undefined
  const session = new Session({ spec, speed: 0, defersSoftware: true, onFailure })
  onTestFinished(() => session.close())
  expect(await session.booted).toBe(true)
  return session
}

/** Runs a program as the page's buttons do, with `object` in `a.json`. Returns its output. */
async function runProgram(session: Session, line: string, object = {}): Promise<string> {
  const body = { files: { 'a.json': JSON.stringify(object) }, staysPaused: true }
  const request = { method: 'POST', path: shellPath, command: line.split(' '), body } as const
  let output = ''
  session.transport.connect(request, (frame) => {
    if (frame.type === 'bytes') output += frame.bytes
  })
  await session.command([{ type: 'advance', by: '20s' }])
  return output
}

it('applies a manifest without the software, and loads it for a pod without changing the run', async () => {
  const session = await bootWithoutSoftware()
  const apply = (object: object) =>
    runProgram(session, 'kubectl apply -f a.json', {
      apiVersion: 'v1',
      metadata: { name: 'a' },
      ...object,
    })
  expect(await apply({ kind: 'ConfigMap' })).toBe('configmap/a created\n')
  await session.moment()
  expect(softwareModule.exports).toBeUndefined()

  await apply({ kind: 'Pod', spec: { containers: [{ name: 'web', image: 'nginx' }] } })
  expect(await runProgram(session, 'kubectl get pod a')).toContain('Running')
  const past = await session.run()
  softwareModule.exports = undefined
  const replay = new Session({ spec: small, speed: 0, past, defersSoftware: true, onFailure })
  onTestFinished(() => replay.close())
  expect((await replay.run()).traceHash).toBe(past.traceHash)
})

it('holds any other program, and the commands after it, until the software has loaded', async () => {
  const session = await bootWithoutSoftware()
  const line = 'kubectl exec -n kube-system etcd-master-1 -- etcdctl version'
  expect(await runProgram(session, line)).toContain('etcdctl version')
})

it.each([
  ['kubectl apply -f a.json -o yaml', 'kind: ConfigMap'],
  ['kubectl apply -f a.json -v=6', 'status="201 Created"'],
  ['kubectl apply -f http://localhost:1/a.json', 'connection refused'],
])('loads the software for %s', async (line, output) => {
  const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }
  expect(await runProgram(await bootWithoutSoftware(), line, object)).toContain(output)
})

it.each<Partial<ClusterSpec>>([
  { provider: 'metallb' },
  { exam: true },
  { runtimes: ['docker', 'cri-o'], dualStack: true, etcdMachines: 1 },
])('boots with %j, and runs a typed line', async (changes) => {
  const session = await bootWithoutSoftware({ ...small, ...changes })
  await session.command([{ type: 'advance', by: '10s' }])
  const [result] = await session.command([
    { type: 'typeLine', session: 'a', line: 'seq 3 | wc -l' },
  ])
  expect(result).toMatchObject({ typed: { stdout: '3\n' } })
})
