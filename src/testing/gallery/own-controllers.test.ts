import { expect, it } from 'vitest'
import { seconds } from '#engine/sim/time'
import { examples } from '#teaching/lessons/examples/catalog'
import { discover } from '../../ui/editor/controller/discover'
import { controllerManifest } from '../../ui/editor/controller/manifest'
import { controllerNames } from '../../ui/editor/controller/names'
import { workstationAt } from '../workstation/workstation'
import { Learner } from './learner'

/** Runs an example's script as a controller, after replacing `from` with `to`. */
async function run(
  learner: Learner,
  id: string,
  [from, to]: [string, string] = ['', ''],
): Promise<void> {
  const served = await discover({ send: async (request) => learner.scenario.sendRaw(request) })
  if (typeof served === 'string') expect.fail(served)
  const names = controllerNames(id)
  const script = examples.find((example) => example.id === id)!.script!.replace(from, to)
  expect(await learner.apply(controllerManifest({ names, script, served })!)).toEqual([])
  learner.wait(seconds(20))
}

const checks: { readonly [id: string]: (learner: Learner) => Promise<void> } = {
  async podset(learner) {
    await run(learner, 'podset')
    learner.deletePod(learner.waitForReady('demo', 2)[0]!)
    learner.wait(seconds(5))
    learner.waitForReady('demo', 2)
    const user = workstationAt(learner.scenario)
    user.type(`kubectl patch podset demo --type=merge -p '{"spec": {"replicas": 1}}'`)
    learner.waitForReady('demo', 1)
  },
  async website(learner) {
    await run(learner, 'website')
    learner.waitForEndpoints('blog', 2)
    await run(learner, 'website', ['SPARE_PODS = 0', 'SPARE_PODS = 1'])
    learner.waitForEndpoints('blog', 3)
    const user = workstationAt(learner.scenario)
    expect(user.type('kubectl get websites').stdout).toMatch(/^blog +2 +3/m)
  },
  async packer(learner) {
    await run(learner, 'packer')
    const [first] = learner.waitForReady('packed', 3)
    expect(learner.eventLog('packed')).toContain('Packed onto worker-1')
    await run(learner, 'packer', ['at(0)', 'at(-1)'])
    learner.deletePod(first!)
    learner.wait(seconds(10))
    expect(learner.nodes('packed')).toEqual(['worker-1', 'worker-1', 'worker-3'])
  },
}

it.each(examples.filter(({ script }) => script))(
  '$id does what its hint says',
  async ({ id, yaml }) => {
    const learner = new Learner()
    expect(await learner.apply(yaml)).toEqual([])
    await checks[id]!(learner)
  },
)
