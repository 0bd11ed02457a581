import { expect, test } from 'vitest'
import { kyamlText } from './kyaml'
import { yamlText } from './yaml'

const long =
  'a long line with many words that goes on and on and on and on and on and on and on and on'

// The expected output was recorded from the real kubectl.
test.each([
  [{ a10: 1, a2: 1, A1: 1 }, 'A1: 1\na2: 1\na10: 1\n'],
  [
    { a: 'yes', b: '0x12', c: '1.5', d: '2001-01-01' },
    'a: "yes"\nb: "0x12"\nc: "1.5"\nd: "2001-01-01"\n',
  ],
  [
    { true: '', a: ' x', b: 'a: b', c: "'", d: '*x' },
    `a: ' x'\nb: 'a: b'\nc: ''''\nd: '*x'\n"true": ""\n`,
  ],
  [
    { a: 'x\ny\n', b: 'x\ny', c: 'x\n\n', d: 'x \ny' },
    'a: |\n  x\n  y\nb: |-\n  x\n  y\nc: |+\n  x\n\nd: "x \\ny"\n',
  ],
  [{ a: [{ b: 1, c: [] }, ['x']], d: {}, e: null }, 'a:\n- b: 1\n  c: []\n- - x\nd: {}\ne: null\n'],
  [{ b: `${long}: end` }, `b: '${long.slice(0, 79)}\n  ${long.slice(80)}: end'\n`],
])('formats %j as YAML', (value, text) => {
  expect(yamlText(value)).toBe(text)
})

test('KYAML quotes strings and uses braces', () => {
  expect(kyamlText({ a: [1], y: [{ b: 'x\ny' }], c: {} })).toBe(
    '---\n{\n  a: [\n    1,\n  ],\n  "y": [{\n    b: "\\\n       x\\n\\\n       y\\\n      ",\n  }],\n  c: {},\n}\n',
  )
})
