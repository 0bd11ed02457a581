// Finds the styles and pictures that a page needs, like a browser's preload scanner. The playground
// parses the page properly, and shows only what was loaded here.
import { pageResourcesMax, type WebResource } from '../../lab/traffic/web-page'
import { textOf } from '../../std/bytes'
import type { ParsedUrl } from '../../userland/net/url'
import { resolveWebUrl } from './web-url'

/** More than a page may load, because several references can have one URL. */
const referencesMax = 10 * pageResourcesMax

// Each repetition stops where the next match could begin, so a scan takes linear time.
const inertParts = /<!--[\s\S]*?(?:-->|$)|<script\b[\s\S]*?(?:<\/script|$)/gi
const tags = /<(base|body|img|link)\s([^<>]*)/gi
const attributes = /([^\s=]+)(?:\s*=\s*(?:"([^"]*)"?|'([^']*)'?|(\S*)))?/g
const cssUrls = /url\(([^()]*)\)|@import\s*("[^"]*"|'[^']*')/gi

/** Returns the URLs in document order, each once. `base` is the resource's URL after redirects. */
export function findReferences({ contentType, body }: WebResource, base: ParsedUrl): ParsedUrl[] {
  const isCss = /^text\/css/i.test(contentType)
  if (!isCss && !/^$|html/i.test(contentType)) return []
  const text = isCss ? textOf(body) : textOf(body).replace(inertParts, '')
  const references = new Set<string>()
  let ownBase: ParsedUrl | undefined
  for (const [, tag = '', rest = ''] of isCss ? [] : text.matchAll(tags)) {
    const { href = '', rel = '', src, background } = attributesOf(rest)
    if (tag.toLowerCase() === 'base') ownBase ??= resolveWebUrl(base, href)
    else references.add(/\bstylesheet\b/i.test(rel) ? href : (src ?? background ?? ''))
  }
  for (const [, inUrl, imported = ''] of text.matchAll(cssUrls))
    references.add((inUrl ?? imported).trim().replace(/^["']|["']$/g, ''))
  return [...references]
    .filter((reference) => !/^($|#|data:)/i.test(reference))
    .slice(0, referencesMax)
    .flatMap((reference) => resolveWebUrl(ownBase ?? base, reference) ?? [])
}

function attributesOf(text: string): { readonly [name: string]: string } {
  return Object.fromEntries(
    [...text.matchAll(attributes)].map(([, name = '', ...values]) => [
      name.toLowerCase(),
      values.join('').trim().replaceAll('&amp;', '&'),
    ]),
  )
}
