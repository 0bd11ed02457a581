// The Sprig functions that come from Masterminds/goutils and huandu/xstrings.

import { spendOnCharacters } from '../../../../std/go-template/limits'
import { type Functions, func, type TemplateFunction } from '../../../../std/go-template/signature'
import { sliceString, stringBytes } from '../../../../std/go-template/values'
import { join } from './strings'

const upper = (text: string): string => text.toUpperCase()
const lower = (text: string): string => text.toLowerCase()

const converter = (convert: (text: string) => string): TemplateFunction =>
  func('string', (text) => {
    spendOnCharacters(text.length)
    return convert(text)
  })

export const wordFunctions: Functions = {
  title: converter((text) => text.replace(/(?<![\w\P{ASCII}])\p{Ll}/gu, upper)),
  untitle: converter((text) => text.replace(/(?<!\S)\S/gu, lower)),
  nospace: converter((text) => text.replace(/\s/g, '')),
  initials: converter((text) => text.match(/(?<!\S)\S/gu)?.join('') ?? ''),
  swapcase: converter((text) =>
    text.replace(/\p{L}/gu, (char) => (char === lower(char) ? upper(char) : lower(char))),
  ),
  snakecase: converter((text) => joinWords(text, '_')),
  kebabcase: converter((text) => joinWords(text, '-')),
  camelcase: converter(pascalCase),
  abbrev: func('int string', (width, text) => abbreviate(0, width, text)),
  abbrevboth: func('int int string', abbreviate),
  wrap: func('int string', (width, text) => wrap(text, Math.max(1, width), false).join('\n')),
  wrapWith: func('int string string', (width, separator, text) =>
    join(wrap(text, Math.max(1, width), true), separator || '\n'),
  ),
}

/** Joins the words of a name in lower case: `HTTPServer2xx` becomes `http_server_2xx`. */
export function joinWords(text: string, connector: string): string {
  return text
    .replace(/(?<=\p{L})\d+\p{Ll}[\p{Ll}\d]*/gu, ' $&')
    .replace(/[-_\s]|(?<=[\p{Ll}\d])(?=\p{Lu})|(?<=\p{Lu})(?=\p{Lu}\p{Ll})/gu, connector)
    .toLowerCase()
}

function pascalCase(text: string): string {
  const start = text.search(/[^-_\s]/)
  return text.replace(/([-_\s]?)([^-_\s]+)/g, (_, connector: string, word: string, at: number) => {
    const capitalized = word.replace(/^\p{Lu}+/u, lower).replace(/^./u, upper)
    return (at < start ? connector : '') + capitalized
  })
}

function abbreviate(offset: number, width: number, text: string): string {
  const { length } = stringBytes(text)
  if (width < (offset > 0 ? 7 : 4) || length <= width) return text
  const start = Math.min(offset, length - (width - 3))
  if (start <= 4) return `${sliceString(text, 0, width - 3)}...`
  return `...${abbreviate(0, width - 3, sliceString(text, start))}`
}

function wrap(text: string, width: number, splitsWords: boolean): string[] {
  spendOnCharacters(text.length)
  const lines: string[] = []
  let start = 0
  while (text.length - start > width) {
    if (text[start] === ' ') {
      start++
      continue
    }
    const space = text.slice(start, start + width + 1).lastIndexOf(' ')
    const end = space >= 0 ? start + space : splitsWords ? start + width : text.indexOf(' ', start)
    if (end < 0) break
    lines.push(text.slice(start, end))
    start = text[end] === ' ' ? end + 1 : end
  }
  return [...lines, text.slice(start)]
}
