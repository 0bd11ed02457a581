import { assert, expect, it, onTestFinished } from 'vitest'
import { Engine } from '#hosts/worker/engine'
import { type RunHistory, withoutHistory } from '../../../lab/runs/run'
import { presets, specOf } from '../../../lab/spec/presets'

async function start(preset: string, past?: RunHistory) {
  const spec = specOf(presets.find(({ id }) => id === preset)!, 1)
  const engine = new Engine({ spec, speed: 0, onFailure: assert.fail, ...(past && { past }) })
  onTestFinished(() => engine.close())
  await engine.booted
  async function type(line: string): Promise<string> {
    const [result] = await engine.command([{ type: 'typeLine', session: 'a', line }])
    assert(result?.ok)
    return `${result.typed?.stdout}${result.typed?.stderr}`
  }
  return { engine, type }
}
const write = (text: string) => `printf 'FROM nginx\\nRUN echo ${text} > /edition' > Dockerfile`
const run = (pod: string) =>
  `kubectl run ${pod} --image=site:1; sleep 5; kubectl exec ${pod} -- cat /edition`

it.each([
  ['minikube', 'minikube image load'],
  ['kind', 'kind load docker-image'],
])('on %s, only the node gets a loaded image, also after a link', async (preset, load) => {
  const { engine, type } = await start(preset)
  await type(`${write('first')}; docker build -t site:1 -t site .; ${run('a')}`)
  expect(await type('lab diagnose')).toContain(`Run “${load} site:1”.`)
  await type(`${load} site:1 site; kubectl run latest --image=site; sleep 20`)
  expect(await type('kubectl exec a -- cat /edition; lab diagnose')).toMatch(
    /^first.*site is on the node, but imagePullPolicy Always/s,
  )
  await type(`${write('second')}; docker build -t site:1 .`)
  const stored = await engine.run()
  const link = await start(preset, withoutHistory(stored, { ...stored, mentions: '' }))
  expect((await link.engine.restoreReport())?.problems).toEqual([])
  expect(await link.type(`${run('b')}; ${load} site:1; ${run('c')}`)).toMatch(/first.*second/s)
})

it("builds on minikube's node, whose images Docker doesn't have", async () => {
  const { type } = await start('minikube')
  await type(`eval $(minikube docker-env); ${write('first')}; docker build -t site:1 .`)
  await type('eval $(minikube docker-env -u); minikube image build -t site:2 .')
  expect(await type(`${run('a')}; docker images -q; minikube image ls | grep site`)).toBe(
    'pod/a created\nfirst\ndocker.io/library/site:2\ndocker.io/library/site:1\n',
  )
})
