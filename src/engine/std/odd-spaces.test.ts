import { expect, it } from 'vitest'
import { explainOddSpaces } from './odd-spaces'

it.each([
  ['a:\r\n\u00a0 b: c', 'Replace the no-break space (U+00A0) on line 2 with a normal space.'],
  ['a:\u2003b', 'Replace the special space (U+2003) on line 1 with a normal space.'],
  ['a:\n-\u202fb', 'Replace the no-break space (U+202F) on line 2 with a normal space.'],
  [
    'a\u200b: b\n\ufeffc: d',
    'Remove the invisible character (U+200B) on line 1. 1 more line has one.',
  ],
  ['\ufeffa: "Oui\u00a0: non"\n# b\u00a0: c\nd:\n- 5\u00a0km', undefined],
])('explains %j', (text, advice) => expect(explainOddSpaces(text)).toBe(advice))
