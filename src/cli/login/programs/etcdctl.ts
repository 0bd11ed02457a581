// The `etcdctl` program, with a subset of the subcommands of etcdctl/ctlv3/command in etcd-io/etcd.
import { fnv1a32 } from '../../../api/machinery/hash'
import { EtcdClient } from '../../../control-plane/etcd/client'
import {
  clientPort,
  fromKeyRangeEnd,
  type KeyValue,
  prefixEnd,
} from '../../../control-plane/etcd/rpc'
import type { ProcessEnv } from '../../../sim/process'
import { Channel, type Task, wait } from '../../../sim/task'
import { bytesOf } from '../../../userland/files/bytes'
import { errorText } from '../../../userland/files/errno'
import type { Process, Program } from '../../../userland/shell/process'

const usage = `NAME:
	etcdctl - A simple command line client for etcd3.

COMMANDS:
	compaction, del, endpoint health, endpoint status, get, member list, put, snapshot save, snapshot status, version, watch
`
/**
 * The start of a file from `snapshot save`. The file is a text header followed by the keys as JSON,
 * not a real bbolt database.
 */
const snapshotMagic = 'etcd-snapshot '

/** The name and IP address of a machine that runs an etcd member. */
export interface EtcdMachine {
  readonly name: string
  readonly ip: string
}

/**
 * Creates the `etcdctl` program, which connects to the etcd member on this machine, or to the
 * members in `--endpoints`.
 */
export function etcdctl(env: ProcessEnv, members: readonly EtcdMachine[]): Program {
  return function* (process) {
    const { positionals, flags } = parseArgs(process.args.slice(1))
    const endpoints = (flags.get('endpoints') ?? `127.0.0.1:${clientPort}`)
      .split(',')
      .map((item) => item.replace(/^https?:\/\//, ''))
    const local = endpoints.map((endpoint) =>
      endpoint.replace(/^(127\.0\.0\.1|localhost)/, env.self.ip),
    )
    const client = new EtcdClient(env, local)
    const name = ['endpoint', 'member', 'snapshot'].includes(positionals[0] ?? '')
      ? `${positionals[0]} ${positionals[1]}`
      : (positionals[0] ?? '')
    const run = Object.hasOwn(commands, name) && commands[name]
    if (!run) {
      yield* process.print(usage)
      return positionals.length === 0 ? 0 : 1
    }
    const operands = positionals.slice(name.split(' ').length)
    return yield* run({ process, client, members, endpoints, operands, flags })
  }
}

interface EtcdctlCall {
  readonly process: Process
  readonly client: EtcdClient
  readonly members: readonly EtcdMachine[]
  readonly endpoints: readonly string[]
  readonly operands: readonly string[]
  readonly flags: ReadonlyMap<string, string>
}

const booleanFlags = new Set([
  'prefix',
  'keys-only',
  'from-key',
  'print-value-only',
  'count-only',
  'cluster',
])

function parseArgs(args: readonly string[]): {
  readonly positionals: readonly string[]
  readonly flags: ReadonlyMap<string, string>
} {
  const positionals: string[] = []
  const flags = new Map<string, string>()
  const rest = [...args]
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    const [, name = '', value] = /^--?([\w-]+)(?:=(.*))?$/.exec(arg) ?? []
    if (name === '') positionals.push(arg)
    else
      flags.set(
        name === 'w' ? 'write-out' : name,
        value ?? (booleanFlags.has(name) ? 'true' : (rest.shift() ?? '')),
      )
  }
  return { positionals, flags }
}

type EtcdResult<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly error: unknown }

/**
 * Returns the value of an etcd response. On an error, prints it as etcdctl does and returns
 * undefined.
 */
function* unwrapOrReport<T>({ process }: EtcdctlCall, result: EtcdResult<T>): Task<T | undefined> {
  if (result.ok) return result.value
  const { error } = result
  const text =
    typeof error === 'string' ? error : ((error as { message?: string }).message ?? 'unavailable')
  yield* process.errors.write(
    `{"level":"warn","msg":"retrying of unary invoker failed"}\nError: ${text}\n`,
  )
  return undefined
}

const formatValue = ({ value }: KeyValue) =>
  typeof value === 'string' ? value : JSON.stringify(value)

const commands: { readonly [name: string]: (call: EtcdctlCall) => Task<number> } = {
  *get(call) {
    const { process, client, operands, flags } = call
    const [key = '', to] = operands
    const from = flags.has('from-key') ? fromKeyRangeEnd : undefined
    const rangeEnd = flags.has('prefix') ? prefixEnd(key) : (to ?? from)
    const limit = Number(flags.get('limit') ?? 0)
    const found = yield* unwrapOrReport(
      call,
      yield* client.range({ key, limit, ...(rangeEnd ? { rangeEnd } : {}) }),
    )
    if (!found) return 1
    if (flags.has('count-only')) yield* process.print(`"Count" : ${found.count}\n`)
    else {
      for (const kv of found.kvs) {
        if (!flags.has('print-value-only')) yield* process.print(`${kv.key}\n`)
        if (!flags.has('keys-only')) yield* process.print(`${formatValue(kv)}\n`)
        else yield* process.print('\n')
      }
    }
    return 0
  },
  *put(call) {
    const [key = '', value = ''] = call.operands
    if (!(yield* unwrapOrReport(call, yield* call.client.put({ key, value })))) return 1
    yield* call.process.print('OK\n')
    return 0
  },
  *del(call) {
    const [key = ''] = call.operands
    const range = call.flags.has('prefix') ? { rangeEnd: prefixEnd(key) } : {}
    const deleted = yield* unwrapOrReport(call, yield* call.client.deleteRange({ key, ...range }))
    if (!deleted) return 1
    yield* call.process.print(`${deleted.deleted}\n`)
    return 0
  },
  *compaction(call) {
    const revision = Number(call.operands[0])
    if (!(yield* unwrapOrReport(call, yield* call.client.compact(revision)))) return 1
    yield* call.process.print(`compacted revision ${revision}\n`)
    return 0
  },
  *watch(call) {
    const { process, client, operands, flags } = call
    const [key = ''] = operands
    const output = new Channel<string>()
    const range = flags.has('prefix') ? { rangeEnd: prefixEnd(key) } : {}
    const handle = client.watch(
      { key, ...range },
      {
        onEvents: (events) => {
          for (const { type, kv } of events) {
            const isDelete = String(type).toUpperCase().startsWith('DEL')
            output.send(
              `${isDelete ? 'DELETE' : 'PUT'}\n${kv.key}\n${isDelete ? '' : formatValue(kv)}\n`,
            )
          }
        },
        onProgress: () => {},
        onClosed: () => output.send(''),
      },
    )
    try {
      for (;;) yield* process.print(yield* wait(output.receive()))
    } finally {
      handle.close()
    }
  },
  *'endpoint health'(call) {
    const { process, client, endpoints } = call
    const startTime = process.computer.now()
    const result = yield* client.range({ key: 'health' })
    const took = `${((process.computer.now() - startTime) / 1_000).toFixed(3)}ms`
    for (const endpoint of endpoints) {
      yield* result.ok
        ? process.print(`${endpoint} is healthy: successfully committed proposal: took = ${took}\n`)
        : process.errors.write(
            `${endpoint} is unhealthy: failed to commit proposal: context deadline exceeded\n`,
          )
    }
    return result.ok ? 0 : 1
  },
  *'endpoint status'(call) {
    const status = yield* unwrapOrReport(call, yield* call.client.status())
    if (!status) return 1
    const { header, version, leader, raftIndex, raftAppliedIndex, isLearner } = status
    const cells = [
      call.endpoints[0] ?? '',
      header.memberId.toString(16),
      version,
      `${status.keys} keys`,
      String(leader === header.memberId),
      String(isLearner),
      String(header.raftTerm),
      String(raftIndex),
      String(raftAppliedIndex),
      '',
    ]
    const titles = ['ENDPOINT', 'ID', 'VERSION', 'DB SIZE', 'IS LEADER', 'IS LEARNER', 'RAFT TERM']
    const all = [...titles, 'RAFT INDEX', 'RAFT APPLIED INDEX', 'ERRORS']
    const isTable = call.flags.get('write-out') === 'table'
    yield* call.process.print(isTable ? tableText([all, cells]) : `${cells.join(', ')}\n`)
    return 0
  },
  *'member list'(call) {
    const { process, members } = call
    // `member list` is linearizable by default and so needs a quorum. A linearizable read checks
    // for one.
    if (!(yield* unwrapOrReport(call, yield* call.client.range({ key: 'health' })))) return 1
    const rows = members.map(({ name, ip }, index) => [
      (index + 1).toString(16),
      'started',
      name,
      `https://${ip}:2380`,
      `https://${ip}:2379`,
      'false',
    ])
    const titles = ['ID', 'STATUS', 'NAME', 'PEER ADDRS', 'CLIENT ADDRS', 'IS LEARNER']
    const isTable = call.flags.get('write-out') === 'table'
    yield* process.print(
      isTable ? tableText([titles, ...rows]) : rows.map((row) => `${row.join(', ')}\n`).join(''),
    )
    return 0
  },
  *'snapshot save'(call) {
    const { process, client, operands } = call
    const [path = ''] = operands
    if (path === '') {
      yield* process.errors.write('Error: snapshot save expects one argument\n')
      return 1
    }
    const all = yield* unwrapOrReport(
      call,
      yield* client.range({ key: '\0', rangeEnd: fromKeyRangeEnd }),
    )
    if (!all) return 1
    const { kvs, header } = all
    const content = `${snapshotMagic}${header.revision} ${kvs.length}\n${JSON.stringify(kvs)}`
    const written = process.files.write(path, bytesOf(content), 0o600)
    if (!written.ok) {
      yield* process.errors.write(
        `Error: open ${path}.part: ${errorText(written.error).toLowerCase()}\n`,
      )
      return 1
    }
    yield* process.print(`Snapshot saved at ${path}\n`)
    return 0
  },
  *'snapshot status'({ process, operands }) {
    const snapshotFile = process.files.read(operands[0] ?? '')
    const [, revision, keys] =
      (snapshotFile.ok && /^etcd-snapshot (\d+) (\d+)\n/.exec(snapshotFile.value.slice(0, 100))) ||
      []
    if (!snapshotFile.ok || revision === undefined) {
      yield* process.errors.write(`Error: stat ${operands[0]}: no such file or directory\n`)
      return 1
    }
    const size = `${(snapshotFile.value.length / 1_000_000).toPrecision(2)} MB`
    const rows = [
      ['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE'],
      [fnv1a32(snapshotFile.value).toString(16), revision, keys ?? '', size],
    ]
    yield* process.print(tableText(rows))
    return 0
  },
  *version({ process }) {
    yield* process.print('etcdctl version: 3.6.6\nAPI version: 3.6\n')
    return 0
  },
}

function tableText(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, index) =>
    Math.max(...rows.map((row) => row[index]?.length ?? 0)),
  )
  const border = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`
  const line = (row: readonly string[]) =>
    `|${row.map((cell, index) => ` ${cell.padStart(widths[index] ?? 0)} `).join('|')}|\n`
  const [head = [], ...rest] = rows
  return border + line(head) + border + rest.map(line).join('') + border
}
