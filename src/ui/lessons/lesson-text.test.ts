import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { parseMarkdown, toText } from '../../lessons/format/markdown'
import { movesOf } from '../../lessons/format/moves'
import { LessonText, Listing } from './lesson-text'

it('wraps a command between its words, and keeps flags and quoted words together', () => {
  const markup = renderToStaticMarkup(createElement(Listing, { text: 'sed -i "s/a b/c/" a.yaml' }))
  const groups = markup.replace(/<span class="lesson-word[^>]*>/g, '[').replace(/<\/span>/g, ']')
  expect(groups).toContain('sed [-i] [&quot;s/a b/c/&quot;] a.yaml')
})

it('shows tables and details, whose commands are still played', () => {
  const source =
    '| A |\n| - |\n| `b` <i> |\n\n<details><summary>Why?</summary>\n\n```sh\nls\n```\n\n</details>\n\n<details>'
  const text = toText(parseMarkdown(source).children, {
    source,
    version: 1,
    definitions: new Map(),
    problems: [],
    warnings: [],
  })
  expect(movesOf(text)).toMatchObject([{ text: 'ls' }])
  expect(renderToStaticMarkup(createElement(LessonText, { text }))).toMatch(
    /<th>A<\/th>.*b<\/code> &lt;i&gt;<\/td>.*Why\?<\/summary>.*ls.*<\/details><p>&lt;details&gt;/s,
  )
})
