// Expands the lines with which site generators include another file in a page.
import { readTextOrNone } from './files'
import { resolveLink } from './links'
import type { Unread, WorkshopFiles } from './workshop'

/** Each has an example, and captures the path. */
const includeForms = Object.values({
  '<<< @/labs/pod.yaml{2}': /^<<< *([@.\w/][^\s{[]*)/,
  '@[code](./pod.yaml)': /^@\[code[^\]]*\]\((.+)\)/,
  '<!--@include: ./setup.md-->': /^<!-- *@include: *(\S+?) *-->/,
  '--8<-- "labs/pod.yaml"': /^-+8<-+(?: +["'](.+)["']|$)/,
  '{{#include pod.yaml}}': /^\{\{ *#include +(\S+?) *\}\}/,
  '{% include_relative pod.yaml %}': /^\{%-? *include[\w-]* +["']?([^\s"'%]+)/,
  '{{< readfile file="pod.yaml" >}}':
    /^\{\{[<%] *(?:include|readfile|code_sample|codenew)[\w-]* +(?:[^>]*\b(?:file|path)=)?"?([^\s">]+)/i,
})
/** Each include may search all of the workshop's paths. */
const includesMax = 200
const fence = /^\s*(`{3,}[^`]*|~{3,}.*|`{3,}\{\{.*)$/

export interface SourceLine {
  readonly text: string
  /** For an included line, that of its include. */
  readonly line: number
}

/** Undefined if the line is no include. Empty if it has no path, as in MkDocs' list of files. */
function includedPath(line: string): string | undefined {
  const text = line.trim().slice(0, 300)
  const match = includeForms.map((form) => form.exec(text)).find(Boolean)
  return match ? (match[1] ?? '') : undefined
}

/** A generator's configuration says where its paths begin, so a unique ending counts too. */
function findIncluded(source: WorkshopFiles, page: string, path: string): string | undefined {
  // The rest selects some lines or a region of the file.
  if (!/^[^#:]+$/.test(path)) return undefined
  const ending = path.replace(/^(@|\.{1,2})?\/?/, '/')
  const matches = [...source.files.keys()].filter((one) => `/${one}`.endsWith(ending))
  const isRooted = path.startsWith('@') && source.files.has(ending.slice(1))
  const unique = matches.length === 1 && !path.startsWith('.') ? matches[0] : undefined
  return isRooted ? ending.slice(1) : (resolveLink(source, page, path) ?? unique)
}

/** Outside a code block, a file other than a page becomes one. Includes don't nest. */
export function expandIncludes(
  source: WorkshopFiles,
  page: string,
  text: string,
  lengthMax: number,
) {
  const lines: SourceLine[] = []
  const included: string[] = []
  const unread: Unread[] = []
  let [isInFence, length] = [false, text.length]
  for (const [index, own] of text.split('\n').entries()) {
    const line = index + 1
    if (fence.test(own)) isInFence = !isInFence
    const path = includedPath(own)
    const isTried = path && included.length + unread.length < includesMax
    const file = isTried ? findIncluded(source, page, path) : undefined
    const content = file ? readTextOrNone(source, file).trimEnd() : ''
    const fits = file && file !== page && content && length + content.length <= lengthMax
    const inner = fits ? content.split('\n') : [own]
    for (const lost of inner.flatMap((one) => includedPath(one) ?? []))
      unread.push({ line, text: `The include${lost && ` of ${lost}`} wasn't read.` })
    if (!fits) {
      lines.push({ text: own, line })
      continue
    }
    included.push(file)
    length += content.length
    const [indent] = /^\s*/.exec(own)!
    const isCode = !isInFence && !/\.(md|markdown|mdx|html)$/i.test(file)
    const fenced = isCode ? [`~~~~~${file.replace(/.*[./]/, '')}`, ...inner, '~~~~~'] : inner
    for (const one of fenced) lines.push({ text: indent + one, line })
  }
  return { lines, included, unread }
}
