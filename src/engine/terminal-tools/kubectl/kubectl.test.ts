import { describe, expect, it } from 'vitest'
import type { ApiRequest, ApiResponse } from '../../client/request'
import type { WatchSink } from '../../client/transport'
import { Future, type Task } from '../../sim/task'
import type { Environment, ServerHandle } from './environment'
import { runKubectl } from './kubectl'

/** Returns a deeply frozen copy of a value, so that a mutation throws. */
const frozenCopy = <T>(value: T): T =>
  JSON.parse(JSON.stringify(value), (_key, field) => Object.freeze(field))

const cups = '/apis/tea.example/v1/namespaces/default/cups'
const cup = {
  spec: { size: 3, colour: 'green' },
  metadata: { name: 'mine', namespace: 'default', resourceVersion: '7' },
  kind: 'Cup',
  apiVersion: 'tea.example/v1',
}
const table = {
  kind: 'Table',
  apiVersion: 'meta.k8s.io/v1',
  metadata: { resourceVersion: '7' },
  columnDefinitions: [
    { name: 'Name', type: 'string', format: 'name', priority: 0 },
    { name: 'Colour', type: 'string', priority: 0 },
  ],
  rows: [{ cells: ['mine', 'green'], object: cup }],
}
const cupResource = {
  resource: 'cups',
  singularResource: 'cup',
  shortNames: ['cu'],
  responseKind: { kind: 'Cup' },
  scope: 'Namespaced',
  verbs: ['get', 'list', 'watch', 'patch'],
}
const teaGroup = {
  metadata: { name: 'tea.example' },
  versions: [{ version: 'v1', resources: [cupResource] }],
}

/** A mock API server that serves one custom kind, for which kubectl has no built-in support. */
function respond({ path, accept }: ApiRequest): ApiResponse {
  if (path === '/api') return { status: 200, body: { items: [] } }
  if (path === '/apis') return { status: 200, body: { items: [teaGroup] } }
  if (path !== cups && path !== `${cups}/mine`) {
    const status = { kind: 'Status', code: 404, reason: 'NotFound', message: 'no such cup' }
    return { status: 404, body: status }
  }
  if (accept?.includes('as=Table')) return { status: 200, body: table }
  const list = { apiVersion: cup.apiVersion, metadata: table.metadata, items: [cup] }
  return { status: 200, body: path === cups ? list : cup }
}

/** Runs a command in a mock `Environment`, without a simulation, until it exits or blocks. */
function kubectl(line: string, handle = respond, kubeconfig?: string) {
  const run = {
    stdout: '',
    stderr: '',
    exitCode: undefined as number | undefined,
    watches: new Set<WatchSink>(),
    interrupt: undefined as (() => void) | undefined,
  }
  const server: ServerHandle = {
    send<T>(request: ApiRequest) {
      const response = new Future<ApiResponse<T>>()
      response.resolve(frozenCopy(handle(request)) as ApiResponse<T>)
      return response
    },
    watch(_request, sink) {
      run.watches.add(sink)
      return { close: () => void run.watches.delete(sink) }
    },
    connect: () => expect.unreachable(),
  }
  const outputTo = (stream: 'stdout' | 'stderr') => ({
    // biome-ignore lint/correctness/useYield: this stream never blocks
    *write(bytes: string): Task<boolean> {
      run[stream] += bytes
      return true
    },
  })
  const env: Environment = {
    variables: new Map(),
    files: {
      read: (path: string) =>
        kubeconfig && path.endsWith('.kube/config')
          ? { ok: true, value: kubeconfig }
          : { ok: false, error: 'ENOENT' },
    } as unknown as Environment['files'],
    input: { read: () => expect.unreachable() },
    output: outputTo('stdout'),
    errors: outputTo('stderr'),
    terminal: undefined,
    pid: 1,
    now: () => 0,
    sleep: () => new Future(),
    random: () => 0,
    recordGap: ({ notice }) => notice,
    listen: () => false,
    run: () => expect.unreachable(),
    onInterrupt(handler) {
      run.interrupt = handler
    },
    dial: () => server,
  }
  const task = runKubectl(env, line.split(' '))
  const resume = (): void => {
    const step = task.next()
    if (step.done) run.exitCode = step.value
    else step.value.onDone(resume)
  }
  resume()
  return run
}

describe('kubectl', () => {
  it.each(['cups', 'cup', 'cu', 'Cup', 'cups.tea.example'])(
    'KC1 KC3 resolves %s by discovery, and prints the columns of the Table',
    (name) => {
      expect(kubectl(`get ${name}`)).toMatchObject({
        stdout: 'NAME   COLOUR\nmine   green\n',
        stderr: '',
        exitCode: 0,
      })
    },
  )

  it.each([
    ['get pods', `error: the server doesn't have a resource type "pods"\n`],
    ['get cup yours', 'Error from server (NotFound): no such cup\n'],
  ])('KC2 prints the failure of `%s` to stderr, and exits with 1', (line, stderr) => {
    expect(kubectl(line)).toMatchObject({ stdout: '', stderr, exitCode: 1 })
  })

  it('KC2 does not catch an exception that is not a CliFailure', () => {
    const crash = () => {
      throw new RangeError('a bug')
    }
    expect(() => kubectl('get cups', crash)).toThrow(RangeError)
  })

  it('KC4 prints an object as the server returned it', () => {
    expect(JSON.parse(kubectl('get cup mine -o json').stdout)).toEqual(cup)
  })

  it('KC4 edits a copy of a frozen object', () => {
    const { stdout } = kubectl('label cup mine hot=yes --dry-run=client -o json')
    const metadata = { ...cup.metadata, labels: { hot: 'yes' } }
    expect(JSON.parse(stdout)).toEqual({ ...cup, metadata })
  })

  it('KC5 waits with a watch, and closes it when the condition is met', () => {
    const run = kubectl('wait cup/mine --for=condition=Full')
    expect(run.exitCode).toBeUndefined()
    const status = { conditions: [{ type: 'Full', status: 'True' }] }
    for (const watch of run.watches) watch.onEvent({ type: 'MODIFIED', object: { ...cup, status } })
    expect(run).toMatchObject({ stdout: 'cup.tea.example/mine condition met\n', exitCode: 0 })
    expect(run.watches.size).toBe(0)
  })

  it('KC5 closes its watch on Ctrl+C', () => {
    const run = kubectl('get cups --watch')
    expect(run.watches.size).toBe(1)
    run.interrupt?.()
    expect(run.exitCode).toBe(1)
    expect(run.watches.size).toBe(0)
  })

  it.each(['name', 'json', 'yaml', 'jsonpath={.spec.size}', 'go-template={{.spec.colour}}'])(
    'KC6 prints -o %s the same for get and for patch',
    (format) => {
      const { stdout } = kubectl(`get cup mine -o ${format}`)
      expect(stdout).not.toBe('')
      expect(kubectl(`patch cup mine --type=merge -p {} -o ${format}`).stdout).toBe(stdout)
    },
  )

  it.each([
    ['get cup mine', ['apiVersion', 'kind', 'metadata', 'spec']],
    ['create namespace tea --dry-run=client', ['kind', 'apiVersion', 'metadata', 'spec', 'status']],
  ])('KC6 orders the JSON keys of `%s` as the real program does', (line, keys) => {
    expect(Object.keys(JSON.parse(kubectl(`${line} -o json`).stdout))).toEqual(keys)
  })
})

describe('kubectl -v', () => {
  const url = `url="http://localhost:8080${cups}/mine"`
  const logOf = (level: number) =>
    kubectl(`get cup mine -o name -v=${level}`).stderr.replace(/^I0101 .*?\] /gm, '')

  it('logs nothing below 6', () => {
    expect(logOf(5)).toBe('')
  })

  it.each([
    [6, `"Response" verb="GET" ${url} status="200 OK" milliseconds=0\n`],
    [7, `"Request" verb="GET" ${url} headers=<\n\tAccept: application/json\n`],
    [8, `"Response Body" body=<\n\t${JSON.stringify(cup)}\n >\n`],
    [9, '"Request" curlCommand=<\n\tcurl -v -XGET  -H "Accept: application/json"'],
  ])('logs the requests at %i', (level, text) => {
    expect(logOf(level)).toContain(text)
  })

  it('logs a failed request before the error', () => {
    expect(kubectl('get cup other -v6').stderr).toMatch(/"404 Not Found".*\nError from server/)
  })
})

it.each([
  ['get cup --profile cpu', "Warning: Kubarium doesn't simulate --profile, so it has no effect\n"],
  ['get cup --profile none --cache-dir /tmp', ''],
])('`kubectl %s` reports only the flags that lose their effect', (line, stderr) => {
  expect(kubectl(line)).toMatchObject({ stderr, exitCode: 0 })
})

it("reports a kubeconfig's proxy once", () => {
  const kubeconfig =
    'clusters: [{ name: a, cluster: { server: "http://a", proxy-url: "http://b" } }]'
  expect(kubectl('get cup --cluster a', respond, kubeconfig)).toMatchObject({
    stderr:
      "Warning: Kubarium doesn't simulate the kubeconfig field proxy-url, so it has no effect\n",
    exitCode: 0,
  })
})
