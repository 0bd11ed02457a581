// What scenarios rely on in the preset `killercoda`.
import { beforeAll, expect, it } from 'vitest'
import { presets, specOf } from '../lab/spec/presets'
import { scenario } from '../testing/scenario/scenario'
import { workstationAt } from '../testing/workstation/workstation'

const c = scenario(specOf(presets.find(({ id }) => id === 'killercoda')!, 1))
const { type } = workstationAt(c)

beforeAll(() => c.boot())

it('admits a pod right after its namespace was created', () => {
  const create = 'kubectl create namespace team-$n; kubectl run site --image=nginx -n team-$n'
  expect(type(`for n in $(seq 12); do ${create}; done`).stderr).toBe('')
})
