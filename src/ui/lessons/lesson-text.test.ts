import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { parseMarkdown, toText } from '#teaching/lessons/format/markdown'
import { movesOf } from '#teaching/lessons/format/moves'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { withoutSolutions } from '#teaching/lessons/format/without-solutions'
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

it.each([
  ['language: es', '<p><span lang="es">Escribe </span><code'],
  [
    'title: Hola\r\nLang: "es-MX" # for screen readers',
    '<p><span lang="es-MX">Escribe </span><code',
  ],
  ['language: python', '<p>Escribe <code'],
])("marks the prose of a student's copy with the front matter %j", (fields, markup) => {
  const source = `---\n${fields}\n---\n# Hola\nEscribe \`ls\`\n### Start: default\n## Uno\n### Do\n- Listo \`true\``
  const parsed = parseLesson(withoutSolutions(source))
  const text = parsed.ok ? parsed.lesson.intro : []
  expect(renderToStaticMarkup(createElement(LessonText, { text }))).toContain(markup)
})
