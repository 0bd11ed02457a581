import type { Task } from '../../../sim/task'
import type { HelmCall, HelmCommand } from '../call'
import { HelmError } from '../chart/error'
import { failureOf, inContext } from '../errors'
import { boolFlag, stringFlag } from '../flags'
import { timeoutFlag } from '../release/flags'
import { HookRunner, hooksFor, readLog } from '../release/hooks'
import { formatRelease } from '../release/print'
import type { ReleaseHook } from '../release/release'
import { readRelease, updateRevision } from '../release/storage'

export const test: HelmCommand = {
  name: 'test',
  short: "run a release's test hooks",
  usage: '[RELEASE]',
  args: [1, 1],
  flags: [
    timeoutFlag,
    stringFlag('filter', 'name=TEST to select a test, or !name=TEST to skip it', {
      kind: 'strings',
    }),
    boolFlag('logs', "print the logs of the tests' pods"),
  ],
  *run(call) {
    const release = yield* readRelease(call)
    const filters = call.flags.list('filter')
    const selectsAll = !filters.some((filter) => filter.startsWith('name='))
    const hooks = hooksFor(release, 'test')
      .filter(({ name }) => selectsAll || filters.includes(`name=${name}`))
      .filter(({ name }) => !filters.includes(`!name=${name}`))
    const runner = new HookRunner(call, release, 'test')
    const errors = [yield* failureOf(runner.run(hooks))]
    yield* updateRevision(call, release)
    yield* call.print(
      formatRelease(release, { hasDetails: call.flags.is('debug'), hasNotes: false }),
    )
    if (call.flags.is('logs')) errors.push(yield* failureOf(printLogs(call, hooks)))
    yield* runner.cleanUp()
    if (errors.some(Boolean)) throw new HelmError(errors.filter(Boolean).join('\n'))
  },
}

function* printLogs(call: HelmCall, hooks: readonly ReleaseHook[]): Task<void> {
  yield* call.print('\n')
  for (const { name } of hooks.filter(({ kind }) => kind === 'Pod')) {
    const request = readLog(call, { namespace: call.namespace, name })
    const log = yield* inContext(`unable to get pod logs for ${name}`, request)
    yield* call.print(`POD LOGS: ${name}\n${log}\n`)
  }
}
