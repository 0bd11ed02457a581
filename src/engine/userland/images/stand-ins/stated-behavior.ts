// What a request costs a stand-in whose pod has the behavior annotation.
import { type Behavior, behaviorAnnotation } from '../../../lab/calls/behavior'
import { Future } from '../../../sim/task'
import type { HttpRequest, HttpResponse } from '../../net/network'
import type { Computer } from '../../shell/process'
import { failureResponse } from './guessed-service'

const shareSteps = 10_000

/** Returns the PID of the container's first process, which stands for the program. */
export const mainPid = (computer: Computer): number => computer.fallback?.initPid ?? 1

/** Makes the program's memory the stated one. */
export function chargeStatedMemory(computer: Computer, { memory }: Behavior): void {
  if (memory === undefined) return
  const pid = mainPid(computer)
  computer.chargeMemory(memory - (computer.allocatedBytes?.(pid) ?? 0), pid)
}

interface Work {
  readonly request: HttpRequest
  /** Returns the response that the stand-in gives without the annotation. */
  own(): Future<HttpResponse> | HttpResponse
}

/** Returns a response after its `delay`, with its `cpu`, its `leak` and its chance of `errors`. */
export function respondAsStated(
  computer: Computer,
  { cpu, delay, leak, errors }: Behavior,
  { request, own }: Work,
): Future<HttpResponse> {
  const response = new Future<HttpResponse>()
  const send = (value: HttpResponse) => response.resolve(cpu ? { ...value, cpuTime: cpu } : value)
  const respond = () => {
    const isError = errors ? computer.random(shareSteps) < errors * shareSteps : false
    const value = isError ? statedError(computer, request) : own()
    if (value instanceof Future) value.onDone(send)
    else send(value)
  }
  if (delay) computer.sleep(delay).onDone(respond)
  else respond()
  if (leak) computer.chargeMemory(leak, mainPid(computer))
  return response
}

function statedError(computer: Computer, request: HttpRequest): HttpResponse {
  const reason = `failing on purpose, because of errors in ${behaviorAnnotation}`
  computer.standIn?.log(`kubarium: ${reason}`)
  return failureResponse(computer, request, reason)
}
