// The computer on which kubectl runs for `kubarium attach`: the real clock, files in memory, and one
// API server.
import { randomInt } from 'node:crypto'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import type { Transport } from '#engine/client/transport'
import { Future, wait } from '#engine/sim/task'
import type { Micros } from '#engine/sim/time'
import { type Bytes, bytesOf } from '#engine/std/bytes'
import { CliFailure } from '#engine/terminal-tools/cobra/failure'
import type { Environment, ServerHandle } from '#engine/terminal-tools/kubectl/environment'
import { errorText } from '#engine/userland/files/errno'
import { FileSystem, type UserFiles } from '#engine/userland/files/file-system'
import { FileTree } from '#engine/userland/files/tree'
import { root } from '#engine/userland/files/user'
import { noInput, outputTo } from '#engine/userland/shell/streams'
import { discover } from './kubectl-discovery'
import { patchSchemaReader } from './kubectl-openapi'

interface EnvironmentOptions {
  readonly transport: Transport
  readonly namespace: string
  /** The texts of the command's files, by path. */
  readonly files: { readonly [path: string]: string }
  /** Aborted when the command ends, which cancels its requests, watches and timers. */
  readonly signal: AbortSignal
  write(channel: 1 | 2, bytes: Bytes): void
  readonly onOutcome: Environment['onOutcome']
}

const kubeconfigPath = '/.kubeconfig'
/** The longest delay of `setTimeout`, which fires at once for a longer one. */
const delayMaxMs = 2 ** 31 - 1

const now = (): Micros => Date.now() * 1000

export function createEnvironment(options: EnvironmentOptions): Environment {
  const { transport, namespace, files, signal, write, onOutcome } = options
  // Each request gets its own signal, so that a long drain doesn't pile up abort listeners.
  const send = (request: ApiRequest) => sendAsKubectl(transport, request, AbortSignal.any([signal]))
  const readPatchSchema = patchSchemaReader(send)
  const server: ServerHandle = {
    send: <T>(request: ApiRequest) =>
      futureOf(isDiscovery(request) ? discover(send, request) : send(request)) as Future<
        ApiResponse<T>
      >,
    watch: (request, sink) => {
      const handle = transport.watch(request, sink)
      signal.addEventListener('abort', () => handle.close())
      return handle
    },
    connect: () => {
      throw new CliFailure("kubarium attach doesn't open streams to pods")
    },
  }
  return {
    variables: new Map([['KUBECONFIG', kubeconfigPath]]),
    files: filesInMemory({ ...files, [kubeconfigPath]: kubeconfigFor(namespace) }),
    input: noInput,
    output: outputTo((bytes) => write(1, bytes)),
    errors: outputTo((bytes) => write(2, bytes)),
    terminal: undefined,
    pid: process.pid,
    isRealCluster: true,
    now,
    sleep: (delay) => sleep(delay, signal),
    random: (bound) => randomInt(bound),
    recordGap: ({ notice }) => notice,
    listen: () => false,
    // biome-ignore lint/correctness/useYield: there are no programs to wait for
    *run([name]) {
      throw new CliFailure(`kubarium attach doesn't run "${name}"`)
    },
    onInterrupt: () => {},
    onOutcome,
    *patchSchemaOf(resource, builtIn) {
      return yield* wait(futureOf(readPatchSchema(resource, builtIn)))
    },
    dial: () => server,
  }
}

const isDiscovery = ({ method, path }: ApiRequest): boolean =>
  method === 'GET' && (path === '/api' || path === '/apis')

async function sendAsKubectl(
  transport: Transport,
  request: ApiRequest,
  signal: AbortSignal,
): Promise<ApiResponse> {
  const { method, query } = request
  // Without the parameter, the API server names the field manager after the user agent, `kubarium`.
  const hasManager = method === 'POST' || method === 'PUT' || method === 'PATCH'
  const managed = hasManager ? { query: { fieldManager: 'kubectl', ...query } } : {}
  const response = await transport.send({ ...request, ...managed }, signal)
  const warning = response.headers?.warning
  return warning ? { ...response, headers: { ...response.headers, Warning: warning } } : response
}

/** Converts a promise that never rejects. */
function futureOf<T>(promise: Promise<T>): Future<T> {
  const future = new Future<T>()
  void promise.then((value) => future.resolve(value))
  return future
}

function sleep(delay: Micros, signal: AbortSignal): Future<void> {
  const future = new Future<void>()
  const cancel = () => clearTimeout(timer)
  const timer = setTimeout(() => future.resolve(), Math.min(Math.ceil(delay / 1000), delayMaxMs))
  signal.addEventListener('abort', cancel)
  future.onDone(() => signal.removeEventListener('abort', cancel))
  return future
}

/** A kubeconfig that only sets the namespace. kubectl reads no credentials for an `http` server. */
const kubeconfigFor = (namespace: string): string =>
  JSON.stringify({
    'current-context': 'attached',
    clusters: [{ name: 'attached', cluster: { server: 'http://attached.invalid' } }],
    contexts: [{ name: 'attached', context: { cluster: 'attached', namespace } }],
  })

function filesInMemory(texts: EnvironmentOptions['files']): UserFiles {
  const files = new FileSystem([{ at: '', tree: new FileTree() }], now).for(root)
  for (const [path, text] of Object.entries(texts)) {
    const written = files.write(path, bytesOf(text))
    if (!written.ok) throw new CliFailure(`${path}: ${errorText(written.error)}`)
  }
  return files
}
