import { afterAll, beforeAll, expect, it } from 'vitest'
import { scenario } from '../../../../../testing/scenario/scenario'
import { workstationAt } from '../../../../../testing/workstation/workstation'
import { setDescriptions } from '../../../../api/schema/descriptions'

const descriptions = {
  'io.k8s.api.batch.v1.CronJob': { '': 'A made-up text.', spec: 'What to do:\n - this' },
  'io.k8s.api.batch.v1.CronJobSpec': {
    '': 'Of the type.',
    schedule: `When. ${'word '.repeat(20)}`,
  },
}

const lab = scenario({ masters: 1, workers: 0 })
const { type } = workstationAt(lab)
const explain = (args: string) => type(`kubectl explain ${args}`).stdout

beforeAll(() => {
  setDescriptions({})
  lab.boot()
})
afterAll(() => setDescriptions({}))

it('prints descriptions once they are loaded', () => {
  expect(explain('cronjob')).toContain('DESCRIPTION:\n    <empty>\n')
  setDescriptions(descriptions)
  const text = explain('cronjob')
  expect(text).toContain('DESCRIPTION:\n    A made-up text.\n    \nFIELDS:\n')
  expect(text).toContain('  spec\t<CronJobSpec> -required-\n    What to do:\n     - this\n\n')
})

it("appends the type's description to a field's, and wraps lines between words", () => {
  expect(explain('cronjob.spec')).toContain(
    `DESCRIPTION:\n    What to do:\n     - this\n    Of the type.\n    \nFIELDS:\n`,
  )
  const line = `${'word '.repeat(13)}word`
  expect(explain('cronjob.spec')).toContain(`    When. ${line}\n    word word`)
})

it('reflows paragraphs with -o plaintext-openapiv2', () => {
  expect(explain('cronjob.spec -o plaintext-openapiv2')).toContain(
    'DESCRIPTION:\n     What to do:\n     - this\n\n     Of the type.\n\nFIELDS:\n',
  )
})

it('does not mistake an API group for a field', () => {
  expect(explain('cronjobs.batch.spec.schedule')).toMatch(/FIELD: schedule <string>/)
})
