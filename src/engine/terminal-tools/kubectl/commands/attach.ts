// `kubectl attach`. Mirrors `AttachOptions.Run` in k8s.io/kubectl.

import type { Pod } from '../../../api/generated/core-v1'
import { resourcePath } from '../../../api/object'
import { PODS } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import { CliFailure, withPrefix } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { interfaceOf } from '../interface/interface'
import { containerOf, resolvePods } from '../pods/find-pod'
import { checkRemoteExitCode, streamRemoteCommand } from '../pods/remote-command'
import { shouldUseTty, streamQuery } from './exec'

export const attach: Command = {
  ...interfaceOf('attach'),
  *run(call) {
    const [podArg, ...more] = call.args
    if (podArg === undefined) throw call.usageError('at least 1 argument is required for attach')
    if (more.length > 0)
      throw call.usageError('expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments)')
    const [pod] = (yield* resolvePods(call, podArg, 'attach')).pods
    if (!pod) throw new CliFailure('timed out waiting for the condition')
    const container = yield* containerToAttach(call, pod)
    return checkRemoteExitCode(yield* attachTo(call, pod, container))
  },
}

function containerToAttach(call: Call, pod: Pod): Task<string> {
  return withPrefix(
    'cannot attach to the container',
    containerOf(call, pod, call.flags.is('quiet')),
  )
}

const attachNotice = `All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.
If you don't see a command prompt, try pressing enter.`

/**
 * Attaches the terminal, or the standard streams, to the container's main process. Returns the exit
 * code of that process.
 */
export function* attachTo(call: Call, pod: Pod, container: string): Task<number> {
  const { flags, env } = call
  const { phase } = pod.status
  if (phase === 'Succeeded' || phase === 'Failed') {
    throw new CliFailure(`cannot attach a container in a completed pod; current phase is ${phase}`)
  }
  const { containers, ephemeralContainers = [] } = pod.spec
  const found = [...containers, ...ephemeralContainers].find(({ name }) => name === container)
  const isTerminal = (yield* shouldUseTty(call)) && found?.tty === true
  const hasInput = flags.is('stdin') && found?.stdin !== false
  if (!flags.is('quiet')) yield* call.printError(attachNotice)
  const { namespace, name } = pod.metadata
  const request = {
    method: 'POST',
    path: resourcePath(PODS, { namespace: namespace ?? '', name, subresource: 'attach' }),
    query: streamQuery(container, hasInput, isTerminal),
  } as const
  const { input, output, errors } = env
  return yield* streamRemoteCommand(call, request, {
    input: hasInput ? input : undefined,
    output,
    errors,
  })
}
