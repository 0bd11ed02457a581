// `etcdctl endpoint`, `alarm` and `defrag`: `ep_command.go`, `alarm_command.go` and
// `defrag_command.go`.

import type { EtcdResponses } from '../../../control-plane/etcd/responses'
import type {
  AlarmResponse,
  EtcdAlarm,
  EtcdRequest,
  StatusResponse,
} from '../../../control-plane/etcd/rpc'
import { type Task, wait } from '../../../sim/task'
import { bytesOf } from '../../../std/bytes'
import { formatGoDuration } from '../../../std/go-duration'
import { defineFlags } from '../../../std/pflag/flags'
import { CliFailure } from '../../cobra/failure'
import type { MachineCall } from '../machine-call'
import type { Commands } from './command-line'
import { EtcdConnection, selectEndpoints } from './connection'
import { formatBytes, formatOf, headerJson, idToNumber, omitEmpty, printOutput } from './output'

export const storageVersion = '3.6.0'

const statusTitles = [
  'ENDPOINT,ID,VERSION,STORAGE VERSION,DB SIZE,IN USE,PERCENTAGE NOT IN USE,QUOTA,IS LEADER',
  'IS LEARNER,RAFT TERM,RAFT INDEX,RAFT APPLIED INDEX,ERRORS',
  'DOWNGRADE TARGET VERSION,DOWNGRADE ENABLED',
].flatMap((titles) => titles.split(','))

export const maintenanceCommands: Commands = {
  'endpoint health': {
    short: 'Checks the healthiness of endpoints specified in `--endpoints` flag',
    flags: defineFlags({ bool: 'cluster' }),
    run: checkHealth,
  },
  'endpoint status': {
    short: 'Prints out the status of endpoints specified in `--endpoints` flag',
    flags: defineFlags({ bool: 'cluster' }),
    *run(call) {
      const { responses, exitCode } = yield* askEach(call, { type: 'status' }, 'status')
      const rows = responses.map(([endpoint, status]) => [endpoint, ...statusCells(status)])
      const json = responses.map(([Endpoint, status]) => ({ Endpoint, Status: statusJson(status) }))
      yield* printOutput(call, { table: { titles: statusTitles, rows }, json })
      return exitCode
    },
  },
  'endpoint hashkv': {
    short: 'Prints the KV history hash for each endpoint in --endpoints',
    flags: defineFlags({ bool: 'cluster', int: 'rev' }),
    *run(call) {
      const revision = Math.max(0, call.flags.number('rev'))
      const { responses, exitCode } = yield* askEach(call, { type: 'hashKv', revision }, 'hash')
      const json = responses.map(([Endpoint, { header, hash, compactRevision, hashRevision }]) => {
        const revisions = { compact_revision: compactRevision || -1, hash_revision: hashRevision }
        const low32 = Number.parseInt(hash.slice(-8), 16)
        return { Endpoint, HashKV: { header: headerJson(header), hash: low32, ...revisions } }
      })
      const rows = json.map(({ Endpoint, HashKV }) => [Endpoint, HashKV.hash, HashKV.hash_revision])
      const titles = ['ENDPOINT', 'HASH', 'HASH REVISION']
      yield* printOutput(call, { table: { titles, rows }, json })
      return exitCode
    },
  },
  'alarm list': {
    short: 'Lists all alarms',
    *run(call) {
      yield* printAlarms(call, yield* new EtcdConnection(call).send({ type: 'alarmList' }))
    },
  },
  'alarm disarm': {
    short: 'Disarms all alarms',
    *run(call) {
      yield* printAlarms(call, yield* new EtcdConnection(call).send({ type: 'alarmDisarm' }))
    },
  },
  defrag: {
    short: 'Defragments the storage of the etcd members with given endpoints',
    flags: defineFlags({ bool: 'cluster' }),
    run: defragment,
  },
}

/** Starts a stopwatch. The returned function formats the elapsed time as Go does. */
export function startStopwatch({ env: { clock } }: MachineCall): () => string {
  const start = clock.monotonic()
  return () => formatGoDuration((clock.monotonic() - start) * 1_000)
}

export function* defragment(call: MachineCall): Task<number> {
  const { process } = call
  let exitCode = 0
  for (const endpoint of yield* selectEndpoints(call)) {
    const elapsed = startStopwatch(call)
    const result = yield* new EtcdConnection(call, [endpoint]).try({ type: 'defragment' })
    const subject = `etcd member[${endpoint}]. took ${elapsed()}`
    if (result.ok) yield* process.print(`Finished defragmenting ${subject}\n`)
    else {
      yield* process.errors.write(bytesOf(`Failed to defragment ${subject}. (${result.message})\n`))
      exitCode = 1
    }
  }
  return exitCode
}

/** Sends a request to each endpoint in turn, and reports those that fail. */
function* askEach<R extends EtcdRequest>(call: MachineCall, request: R, what: string) {
  const responses: [endpoint: string, response: EtcdResponses[R['type']]][] = []
  let exitCode = 0
  for (const endpoint of yield* selectEndpoints(call)) {
    const result = yield* new EtcdConnection(call, [endpoint]).try(request)
    if (result.ok) responses.push([endpoint, result.value])
    else {
      const message = `Failed to get the ${what} of endpoint ${endpoint} (${result.message})\n`
      yield* call.process.errors.write(bytesOf(message))
      exitCode = 1
    }
  }
  return { responses, exitCode }
}

interface Health {
  readonly endpoint: string
  readonly health: boolean
  readonly took: string
  readonly error: string | undefined
}

/** Checks all endpoints at once, and prints them in the order of their responses. */
function* checkHealth(call: MachineCall): Task<void> {
  const { env, process } = call
  const results: Health[] = []
  let warnings = ''
  function* check(endpoint: string, connection: EtcdConnection): Task<void> {
    const elapsed = startStopwatch(call)
    const read = yield* connection.attempt({ type: 'range', request: { key: 'health' } })
    const took = elapsed()
    warnings += read.warning
    const error = read.result.ok ? yield* describeAlarms(connection) : read.result.message
    results.push({ endpoint, health: error === undefined, took, error })
  }
  const checks = (yield* selectEndpoints(call)).map((url) =>
    check(url, new EtcdConnection(call, [url])),
  )
  for (const done of checks.map((task) => env.spawn(task))) yield* wait(done)
  yield* process.errors.write(bytesOf(warnings))
  if (formatOf(call) !== 'simple') {
    const rows = results.map(({ endpoint, health, took, error }) => [
      endpoint,
      health,
      took,
      error ?? '',
    ])
    const titles = ['ENDPOINT', 'HEALTH', 'TOOK', 'ERROR']
    yield* printOutput(call, { table: { titles, rows }, json: results })
  } else for (const result of results) yield* printHealth(call, result)
  if (results.some(({ health }) => !health)) throw new CliFailure('unhealthy cluster')
}

function* printHealth({ process }: MachineCall, { endpoint, took, error }: Health): Task<void> {
  const text = error
    ? `is unhealthy: failed to commit proposal: ${error}`
    : `is healthy: successfully committed proposal: took = ${took}`
  yield* (error ? process.errors : process.output).write(bytesOf(`${endpoint} ${text}\n`))
}

/** Returns the health error for a cluster's alarms. Undefined if there are none. */
function* describeAlarms(connection: EtcdConnection): Task<string | undefined> {
  const { result } = yield* connection.attempt({ type: 'alarmList' })
  if (!result.ok) return 'Unable to fetch the alarm list'
  const types = result.value.alarms.map(({ type }) => `${type} `)
  return types.length > 0 ? `Active Alarm(s): ${types.join('')}` : undefined
}

const formatAlarm = ({ memberId, type }: EtcdAlarm) =>
  `memberID:${idToNumber(memberId)} alarm:${type} `

function printAlarms(call: MachineCall, { header, alarms }: AlarmResponse): Task<void> {
  const list = alarms.map(({ memberId }) => ({ memberID: idToNumber(memberId), alarm: 1 }))
  return printOutput(call, {
    simple: alarms.map((alarm) => `${formatAlarm(alarm)}\n`).join(''),
    json: omitEmpty({ header: headerJson(header), alarms: list }),
  })
}

function errorsOf({ leader, alarms }: StatusResponse): string[] {
  return [...(leader === '0' ? ['etcdserver: no leader'] : []), ...alarms.map(formatAlarm)]
}

function statusCells(status: StatusResponse): unknown[] {
  const { header, dbBytes, dbBytesInUse } = status
  return [
    header.memberId,
    status.version,
    storageVersion,
    formatBytes(dbBytes),
    formatBytes(dbBytesInUse),
    `${100 - Math.floor((dbBytesInUse * 100) / dbBytes)}%`,
    formatBytes(status.quotaBytes),
    status.leader === header.memberId,
    status.isLearner,
    header.raftTerm,
    status.raftIndex,
    status.raftAppliedIndex,
    errorsOf(status).join(', '),
    '',
    false,
  ]
}

function statusJson(status: StatusResponse): object {
  return omitEmpty({
    header: headerJson(status.header),
    version: status.version,
    dbSize: status.dbBytes,
    leader: idToNumber(status.leader),
    raftIndex: status.raftIndex,
    raftTerm: status.header.raftTerm,
    raftAppliedIndex: status.raftAppliedIndex,
    errors: errorsOf(status),
    dbSizeInUse: status.dbBytesInUse,
    isLearner: status.isLearner,
    storageVersion,
    dbSizeQuota: status.quotaBytes,
    downgradeInfo: {},
  })
}
