import { expect, it } from 'vitest'
import { findReferences } from './references'
import { parseWebUrl } from './web-url'

const url = 'http://shop.test/a/'
const find = (body: string) =>
  findReferences({ url, contentType: 'text/html', body }, parseWebUrl(url)!).map(({ path }) => path)

it('resolves against the base, and skips inline pictures', () => {
  expect(find('<base href=../b/><img src="data:,"><img src="c d.png">')).toEqual(['/b/c%20d.png'])
})

it('bounds the work for a huge base and countless pictures', () => {
  const pictures = Array.from({ length: 50_000 }, (_, index) => `<img src=${index}>`).join('')
  const paths = find(`<base href=${'x'.repeat(1_000_000)}/>${pictures}`)
  expect([paths.length, paths[0]]).toEqual([1_000, '/a/0'])
})
