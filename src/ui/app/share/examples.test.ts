import { describe, expect, it } from 'vitest'
import type { LabCommand } from '#engine/lab/commands/commands'
import { defaultSpec } from '#engine/lab/spec/spec'
import { Engine } from '#hosts/worker/engine'
import { usedDefinitions, withSecondApply } from '#manifest/parse/new-definitions'
import { parseManifest } from '#manifest/parse/parse-manifest'
import { examples } from '#teaching/lessons/examples/catalog'
import { SimulatedUser } from '../../../testing/stored/user'
import { LINK_MAX } from '../../base/sharing/packed-text'
import { startProgram } from '../../commands/kubectl'
import { runStartFrom } from '../../runs/run-files'
import { parseRunLink, runLink } from '../../runs/run-link'
import type { Session as PageSession } from '../../session/owners/session'
import { sessionWith } from '../../session/owners/session-fixture'
import type { RunStart } from '../../session/runs/run-start'

const actions: readonly LabCommand[] = [
  { type: 'powerOff', machine: 'worker-1', how: 'abrupt' },
  { type: 'isolate', machine: 'worker-2' },
  { type: 'restart', machine: 'master-1' },
  { type: 'addWorker' },
  { type: 'removeWorker', machine: 'worker-3' },
]

async function startSession({ spec, past }: Pick<RunStart, 'spec' | 'past'>): Promise<Engine> {
  const onFailure = (message: string) => expect.fail(message)
  const session = new Engine({ spec, past, speed: 0, onFailure })
  await session.booted
  return session
}

/** Applies a manifest the way the editor's Apply button does. */
async function apply(page: PageSession, yaml: string): Promise<void> {
  const line = 'kubectl apply -f example.yaml'
  const definitions = usedDefinitions(parseManifest(yaml).documents.map(({ value }) => value))
  const command =
    definitions.length > 0 ? ['bash', '-c', withSecondApply(line, definitions)] : line.split(' ')
  const program = {
    command,
    files: { 'example.yaml': yaml },
    write: { args: line.split(' ').slice(1) },
  }
  expect(await startProgram(page, program, {}).ended).toMatchObject({ code: 0 })
}

/** Every eighth example. `KUBARIUM_ALL_EXAMPLES=1` tests them all. */
const sample = process.env.KUBARIUM_ALL_EXAMPLES ? examples : examples.filter((_, n) => n % 8 === 0)

describe('a shared link', () => {
  it.each(sample.map((example, n) => ({ ...example, action: actions[n % actions.length]! })))(
    'reproduces the example $id followed by $action.type',
    async ({ id, yaml, action }) => {
      const original = await startSession({ spec: { ...defaultSpec, masters: 1 } })
      await original.command([{ type: 'speed', speed: 60 }])
      const { transport } = original
      const page = sessionWith({ engine: { lab: original, transport } })
      await apply(page, yaml)
      await original.command([
        { type: 'advance', by: '10s' },
        action,
        { type: 'advance', by: '10s' },
      ])
      await original.command([{ type: 'speed', speed: 0 }])
      const { hash } = await runLink(page, { note: `What is wrong with ${id}?` })
      expect(hash.length).toBeLessThan(LINK_MAX)

      const parsed = await parseRunLink(hash)
      if (!parsed.ok) expect.fail(parsed.error)
      const reopened = await startSession(await runStartFrom(parsed.run))
      expect(reopened.cluster.objects()).toEqual(original.cluster.objects())
      original.close()
      reopened.close()
    },
  )
})

it('fits ten revisions of a new chart into a link, and restores their Secrets exactly', async () => {
  const session = await startSession({ spec: { ...defaultSpec, masters: 1, workers: 1 } })
  const user = new SimulatedUser(session)
  await user.output('helm create shop; helm install shop ./shop')
  for (let revision = 2; revision <= 10; revision++) {
    await user.output(`helm upgrade shop ./shop --set podLabels.revision=r${revision}`)
  }
  const { file, hash } = await runLink(sessionWith({ engine: { lab: session } }), {
    note: '',
  })
  session.close()
  expect(file.objects.filter(({ kind }) => kind === 'Secret')).toHaveLength(10)
  expect(hash.length).toBeLessThan(LINK_MAX * 0.7)
  expect(await parseRunLink(hash)).toMatchObject({ run: { objects: file.objects } })
})
