// @vitest-environment jsdom
import { expect, it, vi } from 'vitest'
import { lab } from '../../kinds/machine/lab-fixture'
import { sessionFixture } from '../../session/owners/session-fixture'
import { lastApplyOf } from '../../session/work/last-apply'
import { installChart } from './chart-actions'

const error = 'Error: INSTALLATION FAILED: namespaces "shop" not found'
const typed: string[] = []

vi.mock('../../commands/shell/shell-keyboard', () => ({
  findIdleShell: () => undefined,
  async typeAndRead(_session: unknown, lines: readonly string[]) {
    typed.push(...lines)
    return `${error}\r\n~ $ `
  },
}))

it("records an install's error, with a line that also works for the failed release", async () => {
  const release = { name: 'web', namespace: 'default', isUpgrade: false }
  const inspect = async () => ({ kind: 'chartPreview', release })
  const { session } = sessionFixture(lab([]), { engine: { lab: { inspect } } })
  await installChart(session, 'web')
  expect(typed).toEqual(['helm install web ~/web -n default'])
  expect(lastApplyOf(session).get()).toEqual({
    line: 'helm upgrade --install web ~/web -n default',
    errors: `${error}\n`,
  })
})
