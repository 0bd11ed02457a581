import { splitKey } from '#engine/api/object'
import type { TrafficResponse } from '#engine/lab/commands/commands'
import { respondingPod } from '#engine/lab/traffic/hop-text'
import type { Session } from '../session/owners/session'
import { notify } from '../session/view/ui-state'
import { runLab } from './lab'
import { recordServiceResponse } from './service-responses'

/**
 * Sends one HTTP request from a shell on a worker to a Service by name, and shows the result as a
 * notice. Returns undefined if the lab command fails.
 */
export async function sendServiceRequest(
  session: Session,
  key: string,
): Promise<TrafficResponse | undefined> {
  const service = session.cluster.services.get(key)
  const { namespace, name } = splitKey(key)
  const port = service?.spec?.ports?.[0]?.port ?? 80
  const url = `http://${name}.${namespace}${port === 80 ? '' : `:${port}`}/`
  const [result] = await runLab(session, [{ type: 'request', from: 'outside', url }])
  const response = result?.ok ? result.response : undefined
  if (response) {
    recordServiceResponse(session, key, url, response)
    notify(session.page, requestText(url, response), requestTone(response))
  }
  return response
}

function requestTone(response: TrafficResponse): 'good' | 'bad' {
  return response.status >= 200 && response.status < 400 ? 'good' : 'bad'
}

export function requestText(url: string, response: TrafficResponse): string {
  const latency = `${Math.round(response.latencyMicros / 100) / 10} ms`
  if (response.status === 0)
    return `GET ${url}: no response, ${response.error ?? 'timed out'} (${latency}).`
  const pod = respondingPod(response)
  const fromPod = pod ? ` from ${splitKey(pod).name}` : ''
  return `GET ${url}: ${response.status}${fromPod} in ${latency}.`
}
