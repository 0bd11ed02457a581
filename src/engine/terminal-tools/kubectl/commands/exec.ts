// `kubectl exec`. Mirrors `ExecOptions.Run` and `StreamOptions.SetupTTY` in k8s.io/kubectl.
import { resourcePath } from '../../../api/object'
import { PODS } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import { CliFailure } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { interfaceOf } from '../interface/interface'
import { containerOf, resolvePods } from '../pods/find-pod'
import { checkRemoteExitCode, streamRemoteCommand } from '../pods/remote-command'

export const exec: Command = {
  ...interfaceOf('exec'),
  *run(call) {
    const { flags, args, env } = call
    const [podArg, ...command] = args
    if (flags.dash === undefined && args.length > 1) {
      throw call.usageError(
        'exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead',
      )
    }
    if (podArg === undefined || flags.dash === 0) {
      throw new CliFailure('pod, type/name or --filename must be specified')
    }
    if (command.length === 0) {
      throw new CliFailure('you must specify at least one command for the container')
    }
    const [pod] = (yield* resolvePods(call, podArg, 'attach')).pods
    if (!pod) throw new CliFailure('timed out waiting for the condition')
    const { phase } = pod.status
    if (phase === 'Succeeded' || phase === 'Failed') {
      throw new CliFailure(
        `cannot exec into a container in a completed pod; current phase is ${phase}`,
      )
    }
    const container = yield* containerOf(call, pod, flags.is('quiet'))
    const isTerminal = yield* shouldUseTty(call)
    const { namespace, name } = pod.metadata
    const request = {
      method: 'POST',
      path: resourcePath(PODS, { namespace: namespace ?? '', name, subresource: 'exec' }),
      query: streamQuery(container, flags.is('stdin'), isTerminal),
      command,
    } as const
    const { input, output, errors } = env
    const streams = { input: flags.is('stdin') ? input : undefined, output, errors }
    return checkRemoteExitCode(yield* streamRemoteCommand(call, request, streams))
  },
}

/**
 * Returns whether to request a TTY, which needs `-t`, `-i` and a terminal on stdin. With `-it` but
 * no terminal, prints a warning and returns false.
 */
export function* shouldUseTty(call: Call): Task<boolean> {
  const { flags, env } = call
  if (!flags.is('tty')) return false
  if (flags.is('stdin') && env.terminal) return true
  if (flags.is('stdin')) {
    yield* call.printError(
      'Unable to use a TTY - input is not a terminal or the right kind of file',
    )
  }
  return false
}

/**
 * Builds the query of an exec or attach request. A TTY merges stderr into stdout, so stderr is
 * requested only without one.
 */
export function streamQuery(container: string, hasInput: boolean, isTerminal: boolean) {
  return {
    container,
    stdout: 'true',
    ...(hasInput ? { stdin: 'true' } : {}),
    ...(isTerminal ? { tty: 'true' } : { stderr: 'true' }),
  }
}
