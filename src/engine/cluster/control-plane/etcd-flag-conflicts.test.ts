import { expect, it } from 'vitest'
import { flagConflict } from './etcd-flag-conflicts'
import { parseFlags } from './flags'

const corruptCheck = '--experimental-initial-corrupt-check=true'

it.each([
  [`${corruptCheck} --experimental-corrupt-check-time=1m`, /^accepted$/],
  [`${corruptCheck} --feature-gates=InitialCorruptCheck=true`, /^cannot specify both flags/],
  [
    '--experimental-corrupt-check-time=1m --corrupt-check-time=1m',
    /use --corrupt-check-time only$/,
  ],
  ['--discovery=http://a --initial-cluster=a=http://a', /^multiple discovery or bootstrap flags/],
])('etcd checks %s', (line, expected) => {
  const parsed = parseFlags('etcd', line.split(' '))
  expect(parsed.ok ? (flagConflict(parsed.flags) ?? 'accepted') : parsed.error).toMatch(expected)
})
