// The subcommands of `etcdctl` that read and write keys: `get_command.go` and its siblings.

import {
  type EtcdEvent,
  etcdErrorMessages,
  fromKeyRangeEnd,
  type KeyValue,
  prefixEnd,
  type ResponseHeader,
  type WatchClosed,
} from '../../../control-plane/etcd/rpc'
import { Channel, type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { encodeBase64 } from '../../../std/base64'
import { type Bytes, bytesOf } from '../../../std/bytes'
import { refusedGap } from '../../../std/gap'
import { defineFlags } from '../../../std/pflag/flags'
import { readAll } from '../../../userland/shell/streams'
import { CliFailure } from '../../cobra/failure'
import type { MachineCall } from '../machine-call'
import { badArgs, type Commands, exitCodes } from './command-line'
import { EtcdConnection } from './connection'
import { parseLeaseId } from './lease-commands'
import { formatFields, formatOf, headerFields, headerJson, omitEmpty, printOutput } from './output'
import { encodeStoredValue } from './stored-value'

/** The default of the client's `--max-request-bytes`. */
const messageBytesMax = 2 * 2 ** 20
const registryPrefix = '/registry/'

const sortTargets: { readonly [target: string]: (kv: KeyValue) => string | number } = {
  CREATE: (kv) => kv.createRevision,
  KEY: (kv) => kv.key,
  MODIFY: (kv) => kv.modRevision,
  VALUE: (kv) => encodeStoredValue(kv.value),
  VERSION: (kv) => kv.version,
}

export const keyCommands: Commands = {
  get: {
    short: 'Gets the key or a range of keys',
    flags: defineFlags({
      bool: 'prefix from-key count-only keys-only print-value-only',
      string: 'consistency order sort-by',
      int: 'limit rev',
    }),
    run: get,
  },
  put: {
    short: 'Puts the given key into the store',
    flags: defineFlags({ string: 'lease', bool: 'prev-kv' }),
    run: put,
  },
  del: {
    short: 'Removes the specified key or range of keys [key, range_end)',
    flags: defineFlags({ bool: 'prefix from-key prev-kv range' }),
    *run(call) {
      const request = { ...rangeOf(call, 'del'), prevKv: call.flags.is('prev-kv') }
      const response = yield* new EtcdConnection(call).send({ type: 'deleteRange', request })
      const { header, deleted, prevKvs } = response
      yield* printOutput(call, {
        simple: `${deleted}\n${prevKvs.map((kv) => formatKv(call, kv)).join('')}`,
        json: omitEmpty({ header: headerJson(header), deleted, prev_kvs: prevKvs.map(kvJson) }),
      })
    },
  },
  watch: {
    short: 'Watches events stream on keys or prefixes',
    flags: defineFlags({ bool: 'prefix prev-kv', int: 'rev' }),
    run: watch,
  },
  compaction: compaction(),
  // cobra also accepts a unique prefix of a subcommand, and etcd's documentation uses this one.
  compact: compaction(),
}

function compaction(): Commands[string] {
  return {
    short: 'Compacts the event history in etcd',
    flags: defineFlags({ bool: 'physical' }),
    *run(call) {
      const [text = ''] = call.operands
      if (call.operands.length !== 1) throw badArgs('compaction command needs 1 argument')
      if (!/^\d{1,16}$/.test(text)) {
        throw new CliFailure(`strconv.ParseInt: parsing "${text}": invalid syntax`)
      }
      yield* new EtcdConnection(call).send({ type: 'compact', revision: Number(text) })
      yield* call.process.print(`compacted revision ${text}\n`)
    },
  }
}

function rangeOf(
  { operands, flags }: MachineCall,
  name: string,
): { key: string; rangeEnd?: string } {
  const [key, rangeEnd] = operands
  const isOpen = flags.is('prefix') || flags.is('from-key')
  if (key === undefined || operands.length > 2) {
    throw badArgs(`${name} command needs one argument as key and an optional argument as range_end`)
  }
  if (flags.is('prefix') && flags.is('from-key')) {
    throw badArgs('`--prefix` and `--from-key` cannot be set at the same time, choose one')
  }
  if (!isOpen) return { key, rangeEnd }
  if (rangeEnd !== undefined) {
    const when = 'when `--prefix` or `--from-key` is set'
    throw badArgs(`too many arguments, only accept one argument ${when}`)
  }
  return { key: key || '\0', rangeEnd: flags.is('prefix') ? prefixEnd(key) : fromKeyRangeEnd }
}

export function isSerializable({ flags }: MachineCall): boolean {
  const consistency = flags.get('consistency') ?? 'l'
  if (consistency === 's' || consistency === 'l') return consistency === 's'
  throw new CliFailure(`unknown consistency flag "${consistency}"`, exitCodes.badFeature)
}

function* get(call: MachineCall): Task<void> {
  const { flags } = call
  const format = formatOf(call)
  const countOnly = flags.is('count-only')
  if (countOnly && format !== 'fields')
    throw badArgs('--count-only is only for `--write-out=fields`')
  if (flags.is('print-value-only') && format !== 'simple') {
    throw badArgs('print-value-only is only for `--write-out=simple`')
  }
  const compare = comparisonOf(call)
  const limit = Math.max(0, flags.number('limit'))
  const request = {
    ...rangeOf(call, 'get'),
    limit: compare ? 0 : limit,
    revision: Math.max(0, flags.number('rev')),
    serializable: isSerializable(call),
    keysOnly: flags.is('keys-only'),
    countOnly,
  }
  const { header, count, ...found } = yield* new EtcdConnection(call).send({
    type: 'range',
    request,
  })
  const kvs = compare ? [...found.kvs].sort(compare).slice(0, limit || undefined) : found.kvs
  const more = !countOnly && kvs.length < count
  // Each format encodes every value, so only the selected one is built.
  const select = (name: string) => (format === name ? kvs : [])
  yield* printOutput(call, {
    simple: select('simple')
      .map((kv) => formatKv(call, kv))
      .join(''),
    json: omitEmpty({ header: headerJson(header), kvs: select('json').map(kvJson), more, count }),
    fields: [
      headerFields(header),
      ...select('fields').map(kvFields),
      formatFields({ More: more, Count: count }),
    ].join(''),
  })
}

/** Returns the order of `--sort-by` and `--order`. Undefined for etcd's own order, by key. */
function comparisonOf({ flags }: MachineCall): ((a: KeyValue, b: KeyValue) => number) | undefined {
  const order = flags.get('order')?.toUpperCase() ?? 'ASCEND'
  const target = flags.get('sort-by')?.toUpperCase() ?? 'KEY'
  const field = Object.hasOwn(sortTargets, target) ? sortTargets[target] : undefined
  if (order !== 'ASCEND' && order !== 'DESCEND') {
    throw new CliFailure(`bad sort order ${flags.get('order')}`, exitCodes.badFeature)
  }
  if (!field) throw new CliFailure(`bad sort target ${flags.get('sort-by')}`, exitCodes.badFeature)
  if (order === 'ASCEND' && target === 'KEY') return undefined
  const sign = order === 'ASCEND' ? 1 : -1
  return (a, b) => sign * (Number(field(a) > field(b)) - Number(field(a) < field(b)))
}

function* put(call: MachineCall): Task<void> {
  const { operands, flags, process } = call
  const [key, text] = operands
  const usage = 'put command needs 1 argument and input from stdin or 2 arguments'
  if (key === undefined) throw badArgs(usage)
  if (key.startsWith(registryPrefix)) {
    throw new CliFailure(
      refusedGap(
        'operand',
        key,
        `Kubarium doesn't simulate writing the API server's keys (${registryPrefix})`,
      ),
    )
  }
  const value = text === undefined ? yield* readAll(process.input, messageBytesMax) : bytesOf(text)
  if (text === undefined && value === '') throw badArgs(usage)
  const lease = parseLeaseId(flags.get('lease') ?? '0')
  const request = { key, value, lease, prevKv: flags.is('prev-kv') }
  const { header, prevKv } = yield* new EtcdConnection(call).send({ type: 'put', request })
  yield* printOutput(call, {
    simple: `OK\n${prevKv ? formatKv(call, prevKv) : ''}`,
    json: { header: headerJson(header), prev_kv: prevKv && kvJson(prevKv) },
    fields: headerFields(header),
  })
}

function* watch(call: MachineCall): Task<void> {
  const { flags, process } = call
  const range = { ...rangeOf(call, 'watch'), prevKv: flags.is('prev-kv'), requireLeader: true }
  const connection = new EtcdConnection(call)
  const { header } = yield* connection.send({ type: 'status' })
  const client = connection.client()
  const messages = new Channel<readonly EtcdEvent[] | WatchClosed>()
  const sink = {
    onEvents: (events: readonly EtcdEvent[]) => messages.send(events),
    onClosed: (closed: WatchClosed) => messages.send(closed),
    onProgress: () => {},
  }
  let startRevision = Math.max(0, flags.number('rev')) || header.revision + 1
  let handle = client.watch({ ...range, startRevision }, sink)
  try {
    for (;;) {
      const message = yield* wait(messages.receive())
      if (!('reason' in message)) {
        const revision = message.at(-1)?.kv.modRevision ?? 0
        startRevision = revision + 1
        yield* printEvents(call, { ...header, revision }, message)
      } else if (message.reason === 'compacted' || message.reason === 'no leader') {
        yield* process.errors.write(`watch was canceled (${etcdErrorMessages[message.reason]})\n`)
        throw new CliFailure('watch is canceled by the server', exitCodes.interrupted)
      } else {
        yield* wait(process.computer.sleep(seconds(1)))
        handle = client.watch({ ...range, startRevision }, sink)
      }
    }
  } finally {
    handle.close()
  }
}

function printEvents(
  call: MachineCall,
  header: ResponseHeader,
  events: readonly EtcdEvent[],
): Task<void> {
  const format = ({ type, kv, prevKv }: EtcdEvent) =>
    `${type.toUpperCase()}\n${prevKv ? formatKv(call, prevKv) : ''}${formatKv(call, kv)}`
  const toJson = ({ type, kv, prevKv }: EtcdEvent) =>
    omitEmpty({
      type: Number(type === 'delete'),
      kv: kvJson(kv),
      prev_kv: prevKv && kvJson(prevKv),
    })
  const state = { CompactRevision: 0, Canceled: false, Created: false }
  return printOutput(call, {
    simple: events.map(format).join(''),
    json: { Header: headerJson(header), Events: events.map(toJson), ...state },
  })
}

const toHex = (byte: string) => byte.charCodeAt(0).toString(16).padStart(2, '0')

function formatKv({ flags }: MachineCall, { key, value }: KeyValue): Bytes {
  const lines = [...(flags.is('print-value-only') ? [] : [bytesOf(key)]), encodeStoredValue(value)]
  const escapeAll = (bytes: Bytes) => bytes.replace(/./gs, (byte) => `\\x${toHex(byte)}`)
  return lines.map((line) => `${flags.is('hex') ? escapeAll(line) : line}\n`).join('')
}

function kvJson({ key, createRevision, modRevision, version, value, lease }: KeyValue): object {
  return omitEmpty({
    key: encodeBase64(bytesOf(key)),
    create_revision: createRevision,
    mod_revision: modRevision,
    version,
    value: encodeBase64(encodeStoredValue(value)),
    lease,
  })
}

function kvFields({ key, createRevision, modRevision, version, value, lease }: KeyValue): Bytes {
  const escapeByte = (byte: string) => (/["\\]/.test(byte) ? `\\${byte}` : `\\x${toHex(byte)}`)
  const quote = (bytes: Bytes) => `"${bytes.replace(/[^ -~]|["\\]/g, escapeByte)}"`
  return formatFields({
    Key: quote(bytesOf(key)),
    CreateRevision: createRevision,
    ModRevision: modRevision,
    Version: version,
    Value: quote(encodeStoredValue(value)),
    Lease: lease,
  })
}
