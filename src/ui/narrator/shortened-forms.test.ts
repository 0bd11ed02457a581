import { expect, it } from 'vitest'
import { shortenedForms } from './shortened-forms'

it("drops the result's sentences first, and a problem's cause last", () => {
  const problem = { tone: 'bad', text: 'X.', detail: 'Y.' } as const
  const all = shortenedForms({
    id: 'result',
    rank: 'result',
    tone: 'bad',
    text: 'A.',
    detail: 'B. C.',
    problem,
  })
  const texts = all.map(({ text, detail, problem }) =>
    [text, detail, problem?.text, problem?.detail].join('').replace(/\W/g, ''),
  )
  expect(texts.join(' ')).toBe('ABCXY ABXY AXY XY X A')
})

it('keeps the result, and not a problem that has no cause', () => {
  const problem = { tone: 'warn', text: 'X.' } as const
  const all = shortenedForms({ id: 'result', rank: 'result', tone: 'warn', text: 'A.', problem })
  expect(all.map(({ text, problem }) => text + (problem?.text ?? ''))).toEqual(['A.X.', 'A.'])
})
