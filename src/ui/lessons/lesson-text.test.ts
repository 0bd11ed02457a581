import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { Listing } from './lesson-text'

it('wraps a command between its words, and keeps flags and quoted words together', () => {
  const markup = renderToStaticMarkup(createElement(Listing, { text: 'sed -i "s/a b/c/" a.yaml' }))
  const groups = markup.replace(/<span class="lesson-word[^>]*>/g, '[').replace(/<\/span>/g, ']')
  expect(groups).toContain('sed [-i] [&quot;s/a b/c/&quot;] a.yaml')
})
