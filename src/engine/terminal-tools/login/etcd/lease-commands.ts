// `etcdctl lease`: etcdctl's `lease_command.go`.

import { defineFlags } from '../../../std/pflag/flags'
import { CliFailure } from '../../cobra/failure'
import type { MachineCall } from '../machine-call'
import { badArgs, type Commands } from './command-line'
import { EtcdConnection } from './connection'
import { headerJson, printOutput } from './output'

const formatId = (id: number) => id.toString(16).padStart(16, '0')

export function parseLeaseId(text: string): number {
  if (/^[\da-f]{1,16}$/i.test(text)) return Number.parseInt(text, 16)
  const reason = `strconv.ParseInt: parsing "${text}": invalid syntax`
  throw badArgs(`bad lease ID (${reason}), expecting ID in Hex`)
}

function onlyOperand({ operands }: MachineCall, usage: string): string {
  if (operands.length !== 1) throw badArgs(usage)
  return operands[0] as string
}

export const leaseCommands: Commands = {
  'lease grant': {
    short: 'Creates leases',
    *run(call) {
      const text = onlyOperand(call, 'lease grant command needs TTL argument')
      if (!/^\d+$/.test(text)) {
        throw badArgs(`bad TTL (strconv.ParseInt: parsing "${text}": invalid syntax)`)
      }
      const request = { ttlSeconds: Number(text) }
      const result = yield* new EtcdConnection(call).try({ type: 'leaseGrant', request })
      if (!result.ok) throw new CliFailure(`failed to grant lease (${result.message})`)
      const { header, id, ttlSeconds } = result.value
      yield* printOutput(call, {
        simple: `lease ${formatId(id)} granted with TTL(${ttlSeconds}s)\n`,
        json: { ...headerJson(header), ID: id, TTL: ttlSeconds, Error: '' },
      })
    },
  },
  'lease list': {
    short: 'List all active leases',
    *run(call) {
      const { header, ids } = yield* new EtcdConnection(call).send({ type: 'leaseList' })
      yield* printOutput(call, {
        simple: `found ${ids.length} leases\n${ids.map((id) => `${formatId(id)}\n`).join('')}`,
        json: { ...headerJson(header), leases: ids.map((id) => ({ id })) },
      })
    },
  },
  'lease revoke': {
    short: 'Revokes leases',
    *run(call) {
      const id = parseLeaseId(onlyOperand(call, 'lease revoke command needs 1 argument'))
      const result = yield* new EtcdConnection(call).try({ type: 'leaseRevoke', id })
      if (!result.ok) throw new CliFailure(`failed to revoke lease (${result.message})`)
      const json = { header: headerJson(result.value.header) }
      yield* printOutput(call, { simple: `lease ${formatId(id)} revoked\n`, json })
    },
  },
  'lease timetolive': {
    short: 'Get lease information',
    flags: defineFlags({ bool: 'keys' }),
    *run(call) {
      const id = parseLeaseId(
        onlyOperand(call, 'lease timetolive command needs lease ID as argument'),
      )
      const { result } = yield* new EtcdConnection(call).attempt({ type: 'leaseTimeToLive', id })
      if (!result.ok && result.error !== 'lease not found') throw new CliFailure(result.message)
      if (!result.ok) return yield* call.process.print(`lease ${formatId(id)} already expired\n`)
      const { grantedTtlSeconds, ttlSeconds, keys } = result.value
      const attached = call.flags.is('keys') ? `, attached keys([${keys.join(' ')}])` : ''
      const times = `TTL(${grantedTtlSeconds}s), remaining(${ttlSeconds}s)`
      yield* call.process.print(`lease ${formatId(id)} granted with ${times}${attached}\n`)
    },
  },
}
