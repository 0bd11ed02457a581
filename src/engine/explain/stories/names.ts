// How a story's sentences name objects.
import { shortenPodNames } from '../../lab/explanations/pod-names'
import type { StepObject } from '../../sim/causes'
import { shortenEnd, shortenMiddle } from '../../std/shorten'

export { shortenPodNames }

/** Cuts the claim's uid in the names of provisioned volumes to its first four digits. */
export function shortenVolumeNames(text: string): string {
  return text.replace(/\b(pvc-[0-9a-f]{4})[0-9a-f]{4}-[0-9a-f-]{27}\b/g, '$1…')
}

export function displayName({ kind, name }: StepObject): string {
  return kind === 'Pod' ? shortenPodNames(name) : name
}

function nounOf(kind: string): string {
  return kind === 'Pod' || kind === 'Node' ? kind.toLowerCase() : kind
}

/** Returns an object's kind and name: `pod web…x2x9k`, `Deployment web`. */
export function labelOf(object: StepObject): string {
  return `${nounOf(object.kind)} ${displayName(object)}`
}

/** Formats a number of objects: `3 pods`, or with an adjective `2 more NetworkPolicies`. */
export function countOf(count: number, kind: string, adjective?: string): string {
  const noun = nounOf(kind)
  // A step doesn't have a CRD's plural, which a kind such as Redis or Octopus would need.
  const plural = noun
    .replace(/([^aeiou])y$/, '$1ie')
    .replace(/([^s]s|x)$/, '$1 object')
    .replace(/(ss|ch|sh)$/, '$1e')
  return [count, adjective, count === 1 ? noun : `${plural}s`]
    .filter((part) => part !== undefined)
    .join(' ')
}

const messageEndLength = 80

/** Shortens a message to its first `startLength` characters and its end, on one line. */
export const shortenMessage = (text: string, startLength: number): string =>
  shortenMiddle(text.replaceAll('\n', ' ').trim(), startLength, messageEndLength)

/** Shortens a text to at most `lengthMax` characters on one line. */
export function shorten(text: string, lengthMax: number): string {
  const line = text.replaceAll('\n', ' ').trim()
  return line.length > lengthMax ? shortenEnd(line, lengthMax - 1) : line
}
