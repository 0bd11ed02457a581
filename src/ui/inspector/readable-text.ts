import { characterStart } from '#engine/std/shorten'

const charactersMax = 240

const withoutTags = (html: string): string =>
  html
    .replace(/<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ')
    .trim()

/**
 * Returns a short preview of an HTTP response body: the visible text of an HTML page, or any other
 * body as is.
 */
export function readableText(body: string): string {
  const isHtml = /<(html|head|title|body|h1)\b/i.test(body)
  const title = /<title>([^<]*)/i.exec(body)?.[1]?.trim() ?? ''
  const visibleText = withoutTags(body.replace(/<(title|style|script)\b[\s\S]*?<\/\1>/gi, ''))
  const text = isHtml ? visibleText || title : body.trim()
  if (text.length <= charactersMax) return text
  return `${text.slice(0, characterStart(text, charactersMax)).trimEnd()}…`
}
