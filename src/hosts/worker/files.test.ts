import { expect, it } from 'vitest'
import { shellPath } from '#engine/lab/lab'
import { defaultSpec } from '#engine/lab/spec/spec'
import { Engine } from './engine'

it('shares the files of the home directory with the page', async () => {
  const session = new Engine({
    spec: { ...defaultSpec, masters: 1, workers: 1 },
    speed: 0,
    onFailure: (message) => {
      throw new Error(message)
    },
  })
  await session.booted
  const config = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: tea}\n'
  const line = 'kubectl apply -f tea.yaml; kubectl get cm tea -o name > told.json'
  const results = await session.command([
    { type: 'writeFile', path: 'tea.yaml', text: config },
    { type: 'typeLine', session: 'a', line },
    { type: 'writeFile', path: '/no/such/folder.yaml', text: config },
  ])
  expect(results).toMatchObject([
    { ok: true },
    { ok: true, typed: { stdout: 'configmap/tea created\n' } },
    { ok: false, error: '/no/such/folder.yaml: No such file or directory' },
  ])
  expect(await session.inspect({ kind: 'files' })).toEqual({
    kind: 'files',
    files: [
      { name: 'tea.yaml', text: config },
      { name: 'told.json', text: 'configmap/tea\n' },
    ],
  })
  const path = 'overlays/prod/tea.yaml'
  await session.command([{ type: 'writeFile', path, text: config }])
  expect(await session.inspect({ kind: 'fileText', path })).toMatchObject({ text: config })
  session.close()
})

const spec = { ...defaultSpec, masters: 1, workers: 1 }
const onFailure = (message: string) => {
  throw new Error(message)
}

/**
 * Runs `kubectl apply` for a ConfigMap as a single command, as the page's buttons do, and returns
 * kubectl's output.
 */
function applyConfigMap({ transport }: Engine, name: string): Promise<string> {
  const command = ['kubectl', 'apply', '-f', 'tea.yaml']
  const text = `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`
  const body = { files: { 'tea.yaml': text } }
  const request = { method: 'POST', path: shellPath, command, body } as const
  return new Promise((resolve) => {
    let printed = ''
    transport.connect(request, (frame) => {
      if (frame.type === 'bytes') printed += frame.bytes
      if (frame.type === 'done') resolve(printed)
    })
  })
}

it("runs a button's command while the clock is paused, and again in a replay", async () => {
  const first = new Engine({ spec, speed: 0, onFailure })
  await first.booted
  expect(await applyConfigMap(first, 'tea')).toBe('configmap/tea created\n')
  const run = await first.run()
  expect(run.inputs.filter((input) => 'connection' in input)).toHaveLength(1)
  expect(run.objects).toMatchObject([{ metadata: { name: 'tea' } }])

  const past = JSON.parse(JSON.stringify(run))
  const second = new Engine({ spec, speed: 0, past, onFailure })
  // The page's buttons can run a command before the replay has finished.
  expect(await applyConfigMap(second, 'milk')).toBe('configmap/milk created\n')
  expect(await applyConfigMap(first, 'milk')).toBe('configmap/milk created\n')
  expect((await second.run()).traceHash).toBe((await first.run()).traceHash)
  expect((await second.run()).objects).toEqual((await first.run()).objects)
  first.close()
  second.close()
})
