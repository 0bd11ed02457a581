import type { LifecycleHandler, Pod } from '../../../api/generated/core-v1'
import { majorMinor } from '../../../api/machinery/releases'
import type { ProcessEnv } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import { type Micros, minutes, seconds } from '../../../sim/time'
import { plainResponseError } from '../../runtime/cri'
import { type ContainerTarget, httpGet } from '../probes/http-get'

const httpTimeout: Micros = minutes(1)
const execTimeout: Micros = minutes(60)
const userAgent = `kube-lifecycle/${majorMinor}`

/**
 * Runs a postStart or preStop hook to completion, like the kubelet's `HandlerRunner`. Returns the
 * error message, or undefined on success.
 */
export function* runHook(
  env: ProcessEnv,
  pod: Pod,
  target: ContainerTarget,
  hook: LifecycleHandler,
): Task<string | undefined> {
  const { cri, container, status } = target
  const { name, namespace, uid } = pod.metadata
  const where = `for Container "${container.name}" in Pod "${name}_${namespace}(${uid})" failed`
  if (hook.exec) {
    const { command = [] } = hook.exec
    const { exitCode, output, error } = yield* wait(cri.exec(status.id, command, execTimeout))
    if (exitCode === 0) return undefined
    const reason = error ?? `command '${command.join(' ')}' exited with ${exitCode}: `
    return `Exec lifecycle hook ([${command.join(' ')}]) ${where} - error: ${reason}, message: ${JSON.stringify(output)}`
  }
  if (hook.httpGet) {
    // An HTTP hook succeeds on any response, whatever its status code. The kubelet falls back to
    // plain HTTP if the server has no TLS.
    const outcome = yield* wait(httpGet(hook.httpGet, target, userAgent, httpTimeout))
    if (outcome.type === 'answer' || outcome.error.endsWith(plainResponseError)) return undefined
    return `HTTP lifecycle hook (${hook.httpGet.path ?? ''}) ${where} - error: ${outcome.error}`
  }
  if (hook.sleep) {
    yield* wait(env.clock.sleep(seconds(hook.sleep.seconds), 'kubelet.hook'))
    return undefined
  }
  // The API accepts a tcpSocket hook, but the kubelet has never supported running one.
  return 'Cannot run handler: invalid handler'
}
