import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { recordError, refusedGap } from '../../../std/gap'
import { boundAddress } from '../../net/bind-address'
import { machineProgramPrefix } from '../../shell/execute'
import { parseKnownOptions, reportUnsimulated } from '../../shell/options'
import type { Process } from '../../shell/process'
import { bindsLoopback } from '../servers/bind-options'
import { GoFlags } from '../servers/go'
import { jsonResponse, pathOf, textResponse } from '../servers/http'
import { flagsOf, standaloneEtcdSupport, unsimulatedNames } from '../servers/option-support'
import { Server, simulateStartup } from '../servers/server'
import { isoTime } from '../servers/times'

/** Matches the real etcdctl's commands that this one lacks. */
const otherCommands =
  /^(alarm|auth|check|compaction|defrag|downgrade|elect|lease|lock|make-mirror|move-leader|role|snapshot|txn|user|watch)$/

const version = '3.6.5'
const healthPaths = ['/health', '/livez', '/readyz']

/**
 * A minimal `etcd` binary for users' pods: an in-memory key-value store for `etcdctl`. It is
 * unrelated to the cluster's own etcd.
 */
export function* etcd(process: Process): Task<number> {
  const { computer, args } = process
  const flags = new GoFlags(args.slice(1))
  const port = flags.number('listen-client-urls', 2379)
  const imageVersion = /:v?(\d+\.\d+\.\d+)/.exec(computer.declared?.image ?? '')?.[1] ?? version
  if (args.includes('--version')) {
    yield* process.print(
      `etcd Version: ${imageVersion}\nGit SHA: unknown\nGo Version: go1.24\nGo OS/Arch: linux/amd64\n`,
    )
    return 0
  }
  const logLine = (msg: string, fields: object = {}) =>
    `${JSON.stringify({ level: 'info', ts: isoTime(computer.now(), 6), caller: 'embed/etcd.go:140', msg, ...fields })}\n`
  yield* reportUnsimulated(process, unsimulatedNames(flagsOf(args), standaloneEtcdSupport))
  yield* simulateStartup(process, 20, 300)
  const entries = new Map<string, string>()
  const server = new Server(process)
  const http = (request: { path: string }) => {
    const path = pathOf({ ...request, method: 'GET', headers: {}, body: '' })
    if (healthPaths.includes(path)) return jsonResponse({ health: 'true', reason: '' })
    return path === '/version'
      ? jsonResponse({ etcdserver: imageVersion, etcdcluster: '3.6.0' })
      : textResponse('404 page not found\n', 404)
  }
  const isBound = server.listen(port, {
    name: 'etcd',
    http,
    onMessage: ({ protocol, text }) => {
      if (protocol !== 'etcd') return ''
      const [verb = '', key = '', value = '', isPrefix] = JSON.parse(text) as string[]
      const matched = [...entries]
        .filter(([name]) => (isPrefix ? name.startsWith(key) : name === key))
        .sort(([a], [b]) => (a < b ? -1 : 1))
      if (verb === 'put') entries.set(key, value)
      if (verb === 'del') for (const [name] of matched) entries.delete(name)
      return JSON.stringify(verb === 'put' ? [] : matched)
    },
  })
  if (!isBound) {
    yield* process.errors.write(
      logLine(`listen tcp 127.0.0.1:${port}: bind: address already in use`),
    )
    return 1
  }
  const metricsPort = flags.number('listen-metrics-urls', 0)
  if (metricsPort > 0) server.listen(metricsPort, { name: 'etcd', http })
  yield* process.errors.write(
    logLine('ready to serve client requests') +
      logLine('serving client traffic insecurely; this is strongly discouraged!', {
        address: `${boundAddress(bindsLoopback(process, port))}:${port}`,
      }),
  )
  server.exitOnSignal(['TERM', 'INT'], 0, 50, () =>
    server.printError(logLine('received signal; shutting down', { signal: 'terminated' })),
  )
  return yield* server.run()
}

/** Runs one of the machine's etcd tools, which work with the cluster's own etcd and its snapshots. */
function* runMachineTool(process: Process, name: string): Task<number> {
  const program = process.computer.program(`${machineProgramPrefix}${name}`)
  return program ? yield* program(process) : 127
}

export const etcdutl = (process: Process): Task<number> => runMachineTool(process, 'etcdutl')

const clientOptions = {
  short: 'w:',
  long: { endpoints: ':', 'keys-only': '', prefix: '', 'print-value-only': '', 'write-out': 'w' },
  ignored: 'w=simple',
}

export function* etcdctl(process: Process): Task<number> {
  // The server above has no TLS, so a client with certificates is meant for the cluster's etcd.
  const hasTls = process.args.some((arg) => /^--(ca)?cert\b/.test(arg))
  if (hasTls || process.variables.has('ETCDCTL_CERT'))
    return yield* runMachineTool(process, 'etcdctl')
  const options = yield* parseKnownOptions(process, clientOptions)
  if (typeof options === 'number') return options
  const endpoints =
    options.value('endpoints') ?? process.variables.get('ETCDCTL_ENDPOINTS') ?? '127.0.0.1:2379'
  const [host = '', port] = endpoints.replace(/^https?:\/\//, '').split(/[:,]/)
  const [verb = '', key = '', value = ''] = options.operands
  if (verb === 'version') {
    yield* process.print(`etcdctl version: ${version}\nAPI version: 3.6\n`)
    return 0
  }
  const text = JSON.stringify([verb, key, value, ...(options.has('prefix') ? ['prefix'] : [])])
  const outcome = yield* wait(
    process.computer.network.sendMessage(
      host,
      Number(port ?? 2379),
      { protocol: 'etcd', session: '', text },
      seconds(5),
    ),
  )
  if (!outcome.ok) {
    yield* process.errors.write(`Error: context deadline exceeded\n`)
    return 1
  }
  const found = JSON.parse(outcome.value) as [string, string][]
  if (verb === 'put') yield* process.print('OK\n')
  else if (verb === 'del') yield* process.print(`${found.length}\n`)
  else if (verb === 'get') {
    const valuesOnly = options.has('print-value-only')
    const keysOnly = options.has('keys-only')
    yield* process.print(
      found
        .map(([name, one]) =>
          valuesOnly ? `${one}\n` : keysOnly ? `${name}\n\n` : `${name}\n${one}\n`,
        )
        .join(''),
    )
  } else if (verb === 'endpoint') {
    yield* process.print(
      key === 'health'
        ? `${endpoints} is healthy: successfully committed proposal: took = 1.2ms\n`
        : `${endpoints}, 8e9e05c52164694d, ${version}, 20 kB, true, false, 2, 4, 4, \n`,
    )
  } else if (verb === 'member')
    yield* process.print(
      '8e9e05c52164694d, started, default, http://localhost:2380, http://localhost:2379, false\n',
    )
  else {
    const reason = otherCommands.test(verb ?? '')
      ? refusedGap('program', `etcdctl ${verb}`)
      : `unknown command "${verb}" for "etcdctl"`
    yield* process.errors.write(`Error: ${recordError(process.computer, reason)}\n`)
    return 1
  }
  return 0
}
