// `etcdctl snapshot save`, and `etcdutl snapshot status` and `restore`: `client/v3/snapshot` and
// `etcdutl/snapshot` in etcd.

import { sha256 } from '@noble/hashes/sha2.js'
import { celModule } from '../../../api/cel/cel-module'
import { formatMicroTime, formatTime } from '../../../api/machinery/time'
import {
  databasePath,
  decodeDatabase,
  encodeDatabase,
  encodeWal,
  walPath,
} from '../../../control-plane/etcd/data-files'
import {
  defaultClusterToken,
  type InitialCluster,
  parseInitialCluster,
} from '../../../control-plane/etcd/initial-cluster'
import { type Database, initialMemberData } from '../../../control-plane/etcd/member-data'
import { bumpRevision, liveVersionsOf } from '../../../control-plane/etcd/mvcc/versions'
import { hash32 } from '../../../sim/random'
import type { Task } from '../../../sim/task'
import { type Bytes, bytesOf, fromByteArray, toByteArray } from '../../../std/bytes'
import { defineFlags } from '../../../std/pflag/flags'
import { errorText } from '../../../userland/files/errno'
import { CliFailure, unwrapFile } from '../../cobra/failure'
import type { MachineCall } from '../machine-call'
import { badArgs, type EtcdCommand, exitCodes } from './command-line'
import { EtcdConnection, endpointsOf } from './connection'
import { startStopwatch, storageVersion } from './maintenance-commands'
import { formatBytes, formatFields, printOutput } from './output'

/** A snapshot is a database, which is a whole number of sectors long, and then its SHA-256. */
const sectorBytes = 512
const checksumBytes = 32
const defaultPeerUrl = 'http://localhost:2380'

const checksumOf = (bytes: Bytes): Bytes => fromByteArray(sha256(toByteArray(bytes)))

function decode(file: Bytes): Database {
  const database = decodeDatabase(file)
  if (!database) throw new CliFailure('invalid database')
  return database
}

export const snapshotSave: EtcdCommand = {
  short: 'Stores an etcd node backend snapshot to a given file',
  *run(call) {
    const { process, operands } = call
    const { files } = process
    const [path = ''] = operands
    if (operands.length !== 1) throw badArgs('snapshot save expects one argument <filename>')
    const fail = (message: string) => new CliFailure(message, exitCodes.interrupted)
    const endpoints = endpointsOf(call)
    const [endpoint] = endpoints
    if (endpoints.length > 1) {
      const list = endpoints.join(' ')
      throw fail(`snapshot must be requested to one selected node, not multiple [${list}]`)
    }
    const connection = new EtcdConnection(call)
    const part = `${path}.part`
    const created = files.write(part, '', 0o600)
    if (!created.ok) {
      const reason = errorText(created.error).toLowerCase()
      throw fail(`could not open ${part} (open ${part}: ${reason})`)
    }
    const log = (msg: string, fields: object) => {
      const line = { level: 'info', ts: formatMicroTime(process.computer.now()), msg, ...fields }
      return process.errors.write(bytesOf(`${JSON.stringify(line)}\n`))
    }
    try {
      yield* log('created temporary db file', { path: part })
      const elapsed = startStopwatch(call)
      const { database } = yield* connection.send({ type: 'snapshot' }, exitCodes.interrupted)
      yield* log('fetching snapshot', { endpoint })
      const content = encodeDatabase(database)
      unwrapFile(files.write(part, content + checksumOf(content)), 'could not write snapshot')
      const size = formatBytes(content.length)
      yield* log('fetched snapshot', {
        endpoint,
        size,
        took: elapsed(),
        'etcd-version': storageVersion,
      })
      unwrapFile(files.rename(part, path), `could not rename ${part} to ${path}`)
    } finally {
      files.remove(part)
    }
    yield* log('saved', { path })
    yield* process.print(`Snapshot saved at ${path}\nServer version ${storageVersion}\n`)
  },
}

export const snapshotStatus: EtcdCommand = {
  short: 'Gets backend snapshot status of a given file',
  *run(call) {
    const [path = ''] = call.operands
    if (call.operands.length !== 1) throw badArgs('snapshot status requires exactly one argument')
    const file = unwrapFile(call.process.files.read(path), `stat ${path}`)
    const { store } = decode(file).state
    const totalSize = file.length - (file.length % sectorBytes)
    const hash = hash32(file.slice(0, totalSize)) >>> 0
    const { revision } = store
    const totalKey = liveVersionsOf(store).length
    const titles = ['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE', 'VERSION']
    const row = [hash.toString(16), revision, totalKey, formatBytes(totalSize), storageVersion]
    yield* printOutput(call, {
      table: { titles, rows: [row] },
      json: { hash, revision, totalKey, totalSize, version: storageVersion },
      fields: formatFields({ Hash: hash, Revision: revision, Keys: totalKey, Size: totalSize }),
    })
  },
}

export const snapshotRestore: EtcdCommand = {
  short: 'Restores an etcd member snapshot to an etcd directory',
  flags: defineFlags({
    int: 'bump-revision initial-memory-map-size',
    string: 'data-dir initial-advertise-peer-urls initial-cluster initial-cluster-token name',
    bool: 'mark-compacted skip-hash-check',
  }),
  run: restore,
}

function* restore(call: MachineCall): Task<void> {
  const { process, operands, flags } = call
  const [path = ''] = operands
  const bump = flags.number('bump-revision')
  if (operands.length !== 1) throw badArgs('snapshot restore requires exactly one argument')
  if (bump > 0 !== flags.is('mark-compacted')) {
    throw badArgs('--mark-compacted required if --revision-bump > 0')
  }
  const cluster = clusterOf(call)
  const directory = flags.get('data-dir') || `${flags.get('name') ?? 'default'}.etcd`
  const entries = process.files.list(directory)
  if (entries.ok ? entries.value.length > 0 : entries.error !== 'ENOENT') {
    throw new CliFailure(`data-dir "${directory}" not empty or could not be read`)
  }
  // A snapshot from another cluster may have expressions that no API server of this run has written.
  call.env.preload(celModule)
  const member = `${directory}/member`
  const paths = {
    path,
    'wal-dir': `${member}/wal`,
    'data-dir': directory,
    'snap-dir': `${member}/snap`,
  }
  yield* logRestore(call, 'restoring snapshot', paths)
  const file = unwrapFile(process.files.read(path), `open ${path}`)
  if (!flags.is('skip-hash-check')) verifyChecksum(file)
  const database = decode(file)
  for (const { id, peerUrls } of cluster.members) {
    const peer = { 'added-peer-id': id, 'added-peer-peer-urls': peerUrls }
    yield* logRestore(call, 'added member', { 'cluster-id': cluster.clusterId, ...peer })
  }
  const { state } = database
  const store = bump > 0 ? bumpRevision(state.store, bump) : state.store
  if (store.revision > 2 ** 52) throw badArgs(`--bump-revision ${bump} is too large`)
  if (bump > 0) yield* logRestore(call, 'marking revision compacted', { revision: store.revision })
  const from = { ...database, state: { ...state, store } }
  const data = initialMemberData(cluster, cluster.members.length, from)
  writeFile(call, `${directory}/${databasePath}`, encodeDatabase(data.database))
  writeFile(call, `${directory}/${walPath}`, encodeWal(data))
  yield* logRestore(call, 'restored snapshot', paths)
}

function clusterOf({ flags }: MachineCall): InitialCluster {
  const cluster = parseInitialCluster({
    name: flags.get('name') ?? 'default',
    peerUrls: (flags.get('initial-advertise-peer-urls') ?? defaultPeerUrl).split(','),
    cluster: flags.get('initial-cluster') ?? `default=${defaultPeerUrl}`,
    token: flags.get('initial-cluster-token') ?? defaultClusterToken,
  })
  if (typeof cluster === 'string') throw new CliFailure(cluster)
  return cluster
}

function verifyChecksum(file: Bytes): void {
  if (file.length % sectorBytes !== checksumBytes) {
    throw new CliFailure('snapshot missing hash but --skip-hash-check=false')
  }
  const expected = file.slice(-checksumBytes)
  const actual = checksumOf(file.slice(0, -checksumBytes))
  if (expected === actual) return
  const format = (bytes: Bytes) => `[${toByteArray(bytes).join(' ')}]`
  throw new CliFailure(`expected sha256 ${format(expected)}, got ${format(actual)}`)
}

/** Writes a private file, and creates the missing directories on its path. */
function writeFile({ process: { files } }: MachineCall, path: string, content: Bytes): void {
  for (let end = path.indexOf('/', 1); end > 0; end = path.indexOf('/', end + 1)) {
    const directory = path.slice(0, end)
    if (!files.exists(directory))
      unwrapFile(files.makeDirectory(directory, 0o700), `mkdir ${directory}`)
  }
  unwrapFile(files.write(path, content, 0o600), `open ${path}`)
}

/** Logs a line in zap's console format. */
function logRestore({ process }: MachineCall, message: string, fields: object): Task<boolean> {
  const pairs = Object.entries(fields).map(([name, value]) => `"${name}": ${JSON.stringify(value)}`)
  const line = `${formatTime(process.computer.now())}\tinfo\t${message}\t{${pairs.join(', ')}}\n`
  return process.errors.write(bytesOf(line))
}
