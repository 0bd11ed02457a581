// Fetches an index or a chart by its URL. Helm's `pkg/getter`.

import type { Task } from '../../../sim/task'
import type { Bytes } from '../../../std/bytes'
import { refusedGap } from '../../../std/gap'
import { joinPath } from '../../../std/go-path'
import { reasonPhrases } from '../../../userland/net/statuses'
import { defineUnreadFlags } from '../../cobra/flag-gaps'
import type { HelmCall } from '../call'
import { HelmError } from '../chart/error'
import { addBuiltIn, builtInFile, builtInHint } from './built-in'

/** The flags for credentials and TLS, which a download doesn't have. */
export const getterFlags = defineUnreadFlags({
  ignored:
    'username= password= pass-credentials ca-file= cert-file= key-file= insecure-skip-tls-verify',
})

const alternatives = `Instead, you can:
  - get the chart's .tgz with "helm pull" outside Kubarium, and drop it on the page
  - use the charts that work offline: ${addBuiltIn}`

/** Empty if the text is not an absolute URL. */
export const schemeOf = (url: string): string => /^([a-z][\w+.-]*):\/\//i.exec(url)?.[1] ?? ''

export const ociError = (url: string): HelmError =>
  new HelmError(
    refusedGap(
      'download',
      url,
      `${url} is in an OCI registry. Kubarium can't pull from one: registries require a token, and don't let web pages read them.\n${alternatives}`,
    ),
  )

/** Returns the scheme of a URL. Throws unless `fetchFile` supports it. */
export function checkScheme(url: string): string {
  const scheme = schemeOf(url)
  if (scheme === 'oci') throw ociError(url)
  if (['http', 'https', 'builtin'].includes(scheme)) return scheme
  throw new HelmError(`could not find protocol handler for: ${scheme}`)
}

export function* fetchFile({ env }: HelmCall, url: string): Task<Bytes> {
  if (checkScheme(url) === 'builtin') {
    const file = builtInFile(url)
    if (file === undefined) throw new HelmError(`${url} doesn't exist\n${builtInHint}`)
    return file
  }
  const response = env.readUrl ? yield* env.readUrl(url) : 'no network'
  if (typeof response === 'string') {
    const mirror = `  - start Kubarium with --mirror ${url.split('/', 3).join('/')}=URL`
    throw new HelmError(`Get "${url}": ${response}\n${alternatives}\n${mirror}`)
  }
  const { status, body } = response
  if (status === 200) return body
  throw new HelmError(`failed to fetch ${url} : ${status} ${reasonPhrases[status] ?? ''}`)
}

/** Resolves a URL in an index against the repository's. Helm's `ResolveReferenceURL`. */
export function resolveUrl(repository: string, reference: string): string {
  if (schemeOf(reference)) return reference
  const [, origin, path, query] = /^([^/]*\/\/[^/?]*)?([^?]*)(.*)/.exec(repository) ?? []
  return `${origin ?? ''}${joinPath('/', reference.startsWith('/') ? '' : (path ?? ''), reference)}${query}`
}
