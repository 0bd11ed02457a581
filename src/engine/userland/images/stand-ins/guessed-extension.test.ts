import { expect, it } from 'vitest'
import { respondAsExtension } from './guessed-extension'

const post = (body: string) =>
  respondAsExtension({ method: 'POST', path: '/', headers: {}, body }, 'tea/kettle', {
    recordGap: (gap) => gap.notice,
  })

it('fails a conversion, and names the image', () => {
  const response = post(JSON.stringify({ kind: 'ConversionReview', request: { uid: 'a' } }))
  expect(JSON.parse(response?.body ?? '').response).toEqual({
    uid: 'a',
    result: { status: 'Failure', message: expect.stringContaining('tea/kettle') },
  })
})

it.each(['', 'null', '7', '{', '{"kind":"Pod"}'])(
  'leaves the body %j to the generic server',
  (body) => {
    expect(post(body)).toBeUndefined()
  },
)
