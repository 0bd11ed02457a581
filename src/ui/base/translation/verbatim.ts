// The rules for the text that stays as it is on a translated page.

/** Elements whose whole text stays. Any other element can opt out with `translate="no"`. */
export const VERBATIM_SELECTOR = [
  'code, kbd, pre, .font-mono, .cu-pod-name',
  // The stage computes the size of these from their English text.
  '.pod-cell, .workload, .app-title, .failure-word',
  '.machine-name, .component-name, .client-name',
].join()

/** Kubernetes' terms of one word. `IDENTIFIER` matches the longer ones by their camel case. */
const TERMS = `Pending Running Succeeded Failed Unknown Ready Terminating Completed Error Evicted
  Bound Deployment Deployments Service Services Ingress Job Jobs Secret Secrets
  Kubarium kubectl kubelet Kubelet kubeadm etcd containerd`.split(/\s+/)

/** A command in quotes, or a whole text that is a command with a flag. */
const COMMAND = /(?<=“)(?:kubectl|helm|lab) [^”]*|^(?:kubectl|helm) .* -.*/
const MEASURE = /\b\d[\d.]*(?:%| (?:h|min|s|ms)\b(?: \d+ (?:min|s)\b)?)/
const WORD = /-{0,2}\w+(?:[-./:=…]+\w+)*/
const TOKEN = new RegExp(`(${COMMAND.source}|${MEASURE.source})|${WORD.source}`, 'g')
/** Matches `worker-1`, `4:52`, `2Gi`, `OOMKilled`, `spec.replicas`, `kube-proxy` and `--force`. */
const IDENTIFIER = /^[a-z].*\d|\d[a-zA-Z]|[a-z][A-Z]|[A-Z]{3}[a-z]{2}|\w[./:=_…]|^kube-|^-+[a-z]/
/** An object may be called `app` or `default`. After one of these, its name is usually a word. */
const DETERMINER = /\b(?:an?|the|this|each|its|your|own|no|by) $/i
/** A result such as “Pod app was created” can arrive before the page's watch has that object. */
const KIND_BEFORE =
  /\b(?:Pod|Namespace|Deployment|Service|Ingress|Job|Secret|[A-Z][a-z]+[A-Z]\w+) $/
const CHANGE_AFTER = /^(?: w(?:as|ere) created|(?:,|,? and) [A-Z][^.]* were created)/

const objectNames = new Set<string>()
const nameSources = new Set<() => Iterable<string>>()

/**
 * Keeps the names of objects verbatim, also after the objects are gone. `source` is called only on
 * a translated page, and need not repeat a name. Returns the function that removes the source.
 */
export function addNameSource(source: () => Iterable<string>): () => void {
  nameSources.add(source)
  return () => nameSources.delete(source)
}

/** Splits a text into parts. Those at odd indexes stay verbatim, and the others may be empty. */
export function splitAtVerbatim(text: string): string[] {
  for (const source of nameSources) for (const name of source()) objectNames.add(name)
  const parts: string[] = []
  let end = 0
  for (const { 0: token, 1: phrase, index } of text.matchAll(TOKEN)) {
    const isCreated =
      KIND_BEFORE.test(text.slice(0, index)) && CHANGE_AFTER.test(text.slice(index + token.length))
    const isName = isCreated || (objectNames.has(token) && !isUsedAsWord(text, index, token))
    if (!(phrase || isName || TERMS.includes(token) || IDENTIFIER.test(token))) continue
    parts.push(text.slice(end, index), token)
    end = index + token.length
  }
  return [...parts, text.slice(end)]
}

/** True for "the app", but not for "the app Deployment". */
function isUsedAsWord(text: string, index: number, name: string): boolean {
  return DETERMINER.test(text.slice(0, index)) && !/^ [A-Z]/.test(text.slice(index + name.length))
}
