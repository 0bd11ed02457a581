import { expect, it } from 'vitest'
import { parseLesson } from './parse-lesson'

it.each(['etcd', 'API server'])('rejects an object for the close-up of %s', (component) => {
  const text = `# A\n### Start: single\n## B\n### Show\n- open: ${component} pod/web\n`
  expect(parseLesson(text)).toMatchObject({
    problems: [{ line: 5, message: expect.stringContaining('takes no object') }],
  })
})
