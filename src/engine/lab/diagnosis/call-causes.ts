// The reasons why a container's calls to other programs fail.

import { type CauseTable, row } from './cause-row'

/** Turns a sentence into a clause. One that begins with a kind or a name keeps its capital. */
const because = (reason: string): string =>
  `because ${reason.replace(/^(It|The|No|Nothing) /, (word) => word.toLowerCase())}`

export const callCauses = {
  notOperated: ({ name }: { name: string }) => [
    `needs ${name}`,
    `Service ${name} doesn't exist. An operator may create it.`,
  ],
  /** A remark. */
  localDatabase: row({
    words: ({ workload, setting, host }: { workload: string; setting: string; host: string }) => [
      `${host} is this pod`,
      `${setting || 'An argument'} names ${host}, but the pod of ${workload} has no database container. Use the name of the database's Service.`,
    ],
    marksField: true,
    warns: 'whenTouched',
  }),
  /** A remark. */
  unsetDatabase: row({
    words: ({ workload, variable }: { workload: string; variable: string }) => [
      'no database',
      `${workload} needs a database, but has no variable ${variable} that names one.`,
    ],
    marksField: true,
    warns: 'whenTouched',
  }),
  /** A remark. `variable` is undefined for a known program's database. */
  missingHost: row({
    words: ({
      workload,
      host,
      variable,
    }: {
      workload: string
      host: string
      variable?: string
    }) => [
      'no such Service',
      `${workload} ${variable ? `has the host ${host} in ${variable}` : `looks for its database at ${host}`}, but no Service in its namespace has that name.`,
    ],
    marksField: true,
    warns: 'whenTouched',
    isMendable: true,
  }),
  /** A remark. */
  unseenCalls: row({
    words: ({ service }: { service: string }) => [
      'no endpoints',
      `Service ${service} has no pods, and Kubarium can't see whether your code calls it.`,
    ],
    warns: 'whenNew',
  }),
  /** No setting names `host`, which is the program's default. */
  noDatabase: row({
    words: ({ container, host }: { container: string; host: string }) => [
      'no database',
      `Container ${container} needs a database. It calls its default, ${host}, and no Service has that name.`,
    ],
    isMendable: true,
  }),
  /** A remark, except for an init container that waits for the call. `reason` has sentences. */
  callFails: row({
    words: ({ caller, target, reason }: { caller: string; target: string; reason: string }) => [
      'call fails',
      `A call from ${caller} to ${target} has failed, ${because(reason)}`,
    ],
    warns: 'whenNew',
    isMendable: true,
  }),
  endsAfterCall: row({
    words: (end: { container: string; exitCode: number; target: string; reason: string }) => [
      'call fails',
      `Container ${end.container} ended with exit code ${end.exitCode} after its call to ${end.target} failed, ${because(end.reason)}`,
    ],
    isMendable: true,
  }),
  policyBlocks: row({
    words: ({ policy, caller, target }: { policy: string; caller: string; target: string }) => [
      'blocked by policy',
      `NetworkPolicy ${policy} blocks the calls of ${caller} to ${target}.`,
    ],
    sparesOtherCallers: true,
    isMendable: true,
  }),
  /** A remark. */
  policyDropped: row({
    words: (drop: { policy: string; caller: string; target: string | undefined }) => [
      'request dropped',
      `NetworkPolicy ${drop.policy} has dropped a request from ${drop.caller}${drop.target ? ` to ${drop.target}` : ''}.`,
    ],
    warns: 'whenNew',
  }),
} as const satisfies CauseTable
