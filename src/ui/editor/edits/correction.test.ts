import { expect, it } from 'vitest'
import { correctText } from './correction'

it.each([
  ['name: wbe # web', 'wbe', 'web', 'name: web # web'],
  ['value: "http://wbe.default:80/wbe-1"', 'wbe', 'web', 'value: "http://web.default:80/wbe-1"'],
  ['selector:\n  ap: "ap"\n  b: c', 'ap=ap,b=c', 'app=api,b=c', 'selector:\n  app: "api"\n  b: c'],
  ['{"a.io/app": "wbe"}', 'a.io/app=wbe', 'a.io/app=web', '{"a.io/app": "web"}'],
  ['value: postgres://bd@bd', 'bd', 'db', undefined],
  ['name: *anchor\nother: wbe', 'wbe', 'web', undefined],
])('corrects %j only where the typo is unambiguous', (text, wrong, right, expected) => {
  expect(correctText(text, { line: 1, wrong, right })).toBe(expected)
})
