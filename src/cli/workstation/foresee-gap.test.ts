import { expect, it } from 'vitest'
import { specFromFlags } from '../../hosts/server/cluster-flags'
import { findGap } from '../../lab/inspections/gaps'
import { scenario } from '../../testing/scenario/scenario'
import { workstationAt } from '../../testing/workstation/workstation'
import { missingSubcommands } from './foresee-gap'

const calls = [...missingSubcommands].flatMap(([name, words]) =>
  words.split(' ').map((word) => `${name} ${word}`),
)

it.each(['minikube', 'kind', 'killercoda'])('%s refuses every missing subcommand', (preset) => {
  const lab = scenario(specFromFlags({ preset, workers: '0' }))
  lab.boot()
  const { type } = workstationAt(lab)
  const accepted = calls.filter((call) => {
    const { stderr, exitCode } = type(call)
    return !findGap(stderr, exitCode) && !stderr.includes('This simulated computer has no')
  })
  expect(accepted).toEqual([])
})
