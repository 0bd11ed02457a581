import { afterAll, beforeAll, expect, it } from 'vitest'
import { setDescriptionsLoader } from '../../../../api/machinery/descriptions'
import { scenario } from '../../../../testing/scenario/scenario'
import { workstationAt } from '../../../../testing/workstation/workstation'

const texts = {
  'io.k8s.api.batch.v1.CronJob': { '': 'A made-up text.', spec: 'What to do:\n - this' },
  'io.k8s.api.batch.v1.CronJobSpec': {
    '': 'Of the type.',
    schedule: `When. ${'word '.repeat(20)}`,
  },
}
let isThere = false

const lab = scenario({ masters: 1, workers: 0 })
const { type } = workstationAt(lab)
const explain = (words: string) => type(`kubectl explain ${words}`).stdout

beforeAll(() => {
  setDescriptionsLoader(() => (isThere ? texts : undefined))
  lab.boot()
})
afterAll(() => setDescriptionsLoader(() => undefined))

it('describes once the texts can be read', () => {
  expect(explain('cronjob')).toContain('DESCRIPTION:\n    <empty>\n')
  isThere = true
  const text = explain('cronjob')
  expect(text).toContain('DESCRIPTION:\n    A made-up text.\n    \nFIELDS:\n')
  expect(text).toContain('  spec\t<CronJobSpec> -required-\n    What to do:\n     - this\n\n')
})

it('says of a field what its type says, too, and breaks lines between words', () => {
  expect(explain('cronjob.spec')).toContain(
    `DESCRIPTION:\n    What to do:\n     - this\n    Of the type.\n    \nFIELDS:\n`,
  )
  const line = `${'word '.repeat(13)}word`
  expect(explain('cronjob.spec')).toContain(`    When. ${line}\n    word word`)
})

it('joins the lines of a paragraph in the older form', () => {
  expect(explain('cronjob.spec -o plaintext-openapiv2')).toContain(
    'DESCRIPTION:\n     What to do:\n     - this\n\n     Of the type.\n\nFIELDS:\n',
  )
})

it('takes the name of a group for no field', () => {
  expect(explain('cronjobs.batch.spec.schedule')).toMatch(/FIELD: schedule <string>/)
})
