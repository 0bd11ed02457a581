import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { Unbroken } from './unbroken'

it('keeps names and durations on one line, but not a count and its noun', () => {
  const html = renderToStaticMarkup(<Unbroken text="2 shops on worker-2 wait 5 min 11 s." />)
  const kept = Array.from(html.matchAll(/"unbroken">(.*?)</g), ([, text]) => text)
  expect(kept).toEqual(['worker-2', '5 min', '11 s'])
})
