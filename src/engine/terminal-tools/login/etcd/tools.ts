// etcd's two command-line tools. `etcdctl` talks to members, and `etcdutl` works only on files.

import type { ProcessEnv } from '../../../sim/process'
import { defineFlags } from '../../../std/pflag/flags'
import type { Program } from '../../../userland/shell/process'
import { checkPerf } from './check-perf'
import { type EtcdTool, toolProgram, versionCommand } from './command-line'
import { connectionFlags } from './connection'
import { keyCommands } from './key-commands'
import { leaseCommands } from './lease-commands'
import { maintenanceCommands } from './maintenance-commands'
import { memberCommands } from './member-commands'
import { snapshotRestore, snapshotSave, snapshotStatus } from './snapshot-commands'

export const etcdctl: EtcdTool = {
  name: 'etcdctl',
  short: 'A simple command line client for etcd3.',
  globalFlags: [...connectionFlags, ...defineFlags({ bool: 'hex', string: 'w|write-out' })],
  commands: {
    ...keyCommands,
    ...leaseCommands,
    ...maintenanceCommands,
    ...memberCommands,
    'check perf': checkPerf,
    'snapshot save': snapshotSave,
    version: versionCommand('etcdctl'),
  },
  notSimulated: 'auth completion downgrade elect lock make-mirror role txn user'.split(' '),
}

export const etcdutl: EtcdTool = {
  name: 'etcdutl',
  short: 'An administrative command line tool for etcd3.',
  globalFlags: defineFlags({ string: 'w|write-out' }),
  commands: {
    'snapshot restore': snapshotRestore,
    'snapshot status': snapshotStatus,
    version: versionCommand('etcdutl'),
  },
  notSimulated: ['completion', 'defrag', 'hashkv', 'migrate'],
}

export function etcdPrograms(env: ProcessEnv): {
  readonly [name in 'etcdctl' | 'etcdutl']: Program
} {
  return { etcdctl: toolProgram(env, etcdctl), etcdutl: toolProgram(env, etcdutl) }
}
