import { expect, it } from 'vitest'
import type { CommandResult, LabCommand } from '#engine/lab/commands/commands'
import { sessionWith } from '../../session/owners/session-fixture'
import { START_CURSOR, type Tab } from '../tabs/tab-storage'
import { buildImage } from './build'

const tab = (name: string, text: string): Tab => ({
  id: name,
  name,
  text,
  origin: '',
  cursor: START_CURSOR,
})

async function build(dockerfile: string, result: CommandResult) {
  const sent: LabCommand[] = []
  const command = (commands: readonly LabCommand[]) => {
    sent.push(...commands)
    return Promise.resolve([result])
  }
  const session = sessionWith({ engine: { lab: { command } } })
  const dockerfileTab = tab('Dockerfile', dockerfile)
  const tabs = [dockerfileTab, tab('app.py', 'print(1)'), tab('web.yaml', 'kind: Pod')]
  const messages = await buildImage(session, 'my-app:1.0', { tab: dockerfileTab, tabs })
  return { messages, sent: sent[0] }
}

const success: CommandResult = {
  ok: true,
  time: 0,
  notes: [{ line: 2, text: 'LABEL has no effect.' }],
}

it.each([
  ['FROM alpine\nRUN ls', undefined],
  ['FROM alpine\nCOPY src/app.py /', { 'app.py': 'print(1)' }],
  ['FROM alpine\nCOPY --from=alpine / /x', undefined],
  ['FROM alpine\nCOPY . .', { 'app.py': 'print(1)', 'web.yaml': 'kind: Pod' }],
])('the build context of %j contains the tabs that it copies', async (dockerfile, files) => {
  expect((await build(dockerfile, success)).sent).toEqual({
    type: 'buildImage',
    image: 'my-app:1.0',
    dockerfile,
    ...(files ? { files } : {}),
  })
})

it('reports build results, notes and errors with their Dockerfile lines', async () => {
  const dockerfile = 'FROM alpine\nLABEL a=b'
  const range = { startLine: 2, startColumn: 1, endLine: 2, endColumn: 10 }
  expect((await build(dockerfile, success)).messages).toEqual([
    { tone: 'good', text: 'Built my-app:1.0. Every machine has it now.', outcome: 'built' },
    { tone: 'note', text: 'LABEL has no effect.', range },
  ])
  const error = 'Dockerfile, line 2: COPY needs a source.'
  const { messages } = await build(dockerfile, { ok: false, time: 0, error, line: 2 })
  expect(messages).toEqual([
    { tone: 'bad', text: 'COPY needs a source.', range, outcome: 'not built' },
  ])
})
