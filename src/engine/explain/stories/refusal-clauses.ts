// Describes a request that the API server refused.
import type { Refusal } from '../../client/causes'
import type { CauseStep } from '../../sim/causes'
import type { Clause } from './clause'
import { countOf, labelOf, shortenMessage, shortenPodNames } from './names'

/** The longest beginning of the API server's message that a sentence quotes. */
const messageStartLength = 130

/** The requests to subresources that kubectl has a verb for. */
const subresourceVerbs: ReadonlyMap<string, string> = new Map([
  ['attach', 'attach to'],
  ['binding', 'bind'],
  ['eviction', 'evict'],
  ['exec', 'exec into'],
  ['log', 'read the logs of'],
  ['portforward', 'forward a port of'],
  ['scale', 'scale'],
])

export const messageText = ({ status }: Refusal): string =>
  shortenMessage(shortenPodNames(status.message ?? ''), messageStartLength)

export function describeRefusal(step: CauseStep, refusal: Refusal): Clause {
  const request = requestText(step, refusal)
  const machine = step.actor === 'kubelet' ? step.machine : undefined
  const topic = `refuse ${request} ${refusal.trace.stage}`
  const text = `tried to ${request}. ${outcomeText(refusal)}: “${messageText(refusal)}”`
  return { topic, kind: 'request', subjects: [topic], machine, text, isRetried: true }
}

/** Returns a sentence without its period: `The API server refused at authorization`. */
export function outcomeText(refusal: Refusal): string {
  const stage = refusal.trace.stage
  if (stage !== 'etcd') return `The API server refused at ${stage.toLowerCase()}`
  return (refusal.status.code ?? 0) >= 500 ? 'The request failed at etcd' : 'The API server refused'
}

/** Returns what the client requested: `create a pod`, `list Secrets`, `scale Deployment web`. */
export function requestText(
  { object }: Pick<CauseStep, 'object'>,
  { info }: Pick<Refusal, 'info'>,
): string {
  const { verb, resource, subresource, name, path } = info
  if (!info.isResource) return `${verb} ${path}`
  const action = verb === 'deletecollection' ? 'delete' : verb
  if (!object) return `${action} ${resource} ${name}`.trim()
  if (object.name === '') {
    const [count, ...words] = countOf(verb === 'create' ? 1 : 2, object.kind).split(' ')
    const noun = words.join(' ')
    return `${action} ${count === '1' ? `${/^[AEIO]/.test(noun) ? 'an' : 'a'} ${noun}` : noun}`
  }
  if (subresource === '') return `${action} ${labelOf(object)}`
  const isScaleRead = subresource === 'scale' && verb === 'get'
  const kubectlVerb = isScaleRead ? undefined : subresourceVerbs.get(subresource)
  return `${kubectlVerb ?? `${action} the ${subresource} of`} ${labelOf(object)}`
}
