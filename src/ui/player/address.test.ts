import { expect, test } from 'vitest'
import { parseAddress } from './address'

test.each([
  ['?embed', '', undefined],
  ['?embed&theme=dark#lesson=quorum&step=2', '#lesson=quorum&step=2', 'dark'],
  ['#run=1.abc&theme=light).', '#run=1.abc', 'light'],
  ['#theme=pink&lesson=quorum', '#lesson=quorum', undefined],
])('separates the theme from the link in %s', (url, hash, theme) => {
  expect(parseAddress(new URL(url, 'http://localhost'))).toEqual({ hash, theme })
})
