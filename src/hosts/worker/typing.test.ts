import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { ConnectionFrame } from '#engine/client/connection'
import { shellPath } from '#engine/lab/lab'
import type { RunHistory } from '#engine/lab/runs/run'
import { parseRun, serializeRun } from '#engine/lab/runs/run-file'
import { defaultSpec } from '#engine/lab/spec/spec'
import { Engine } from './engine'

const open: Engine[] = []
afterAll(() => {
  for (const session of open) session.close()
})

async function startSession(past?: RunHistory): Promise<Engine> {
  const onFailure = (message: string) => {
    throw new Error(message)
  }
  const spec = { ...defaultSpec, masters: 1, workers: 1 }
  const session = new Engine({ spec, speed: 0, past, onFailure })
  open.push(session)
  await session.booted
  return session
}

let first: Engine
beforeAll(async () => {
  first = await startSession()
})

async function type(line: string, session = 'a') {
  const [result] = await first.command([{ type: 'typeLine', session, line }])
  return result?.ok ? result.typed : result
}

describe('a typed line', () => {
  it('keeps the working directory, variables and aliases per shell session', async () => {
    await type('mkdir /tmp/own; cd /tmp/own; export WHAT=this; alias hello="echo hi"; false')
    const expected = { stdout: '1 /tmp/own this\nhi\n', stderr: '', exitCode: 0 }
    expect(await type('echo $? $PWD $WHAT\nhello')).toEqual(expected)
    expect(await type('echo $PWD $WHAT', 'b')).toMatchObject({ stdout: '/home/user\n' })
  })

  it('passes further lines to a program that reads stdin, then to the shell', async () => {
    expect(await type('cat\none\ntwo')).toMatchObject({ stdout: 'one\ntwo\n' })
    expect(await type('head -n 1 <<END\nhere\nEND\necho after')).toMatchObject({
      stdout: 'here\nafter\n',
    })
    expect(await type('bash\necho $SHLVL\nexit 4')).toMatchObject({ stdout: '2\n', exitCode: 4 })
  })

  it('sends Ctrl+C once the program stops printing', async () => {
    expect(await type('for i in 1 2; do echo $i; done; sleep 1000\n\x03')).toEqual({
      stdout: '1\n2\n',
      stderr: '',
      exitCode: 130,
    })
    expect(await type('echo quick\n\x03')).toMatchObject({ stdout: 'quick\n', exitCode: 0 })
    expect(await type('echo still here')).toMatchObject({ stdout: 'still here\n' })
  })

  it('starts a new shell after the previous one has exited', async () => {
    expect(await type('LOST=1; exit 3')).toMatchObject({ exitCode: 3 })
    expect(await type('echo "<$LOST>"')).toMatchObject({ stdout: '<>\n', exitCode: 0 })
  })

  it('is replayed with the run', async () => {
    await type('kubectl get nodes > nodes; date')
    const run = await first.run()
    const replayed = await (await startSession(JSON.parse(JSON.stringify(run)))).run()
    expect(replayed.traceHash).toBe(run.traceHash)
  })

  it('is replayed with the text that the user saved in an editor', async () => {
    const frames: ConnectionFrame[] = []
    const terminal = first.transport.connect({ method: 'POST', path: shellPath }, (frame) =>
      frames.push(frame),
    )
    terminal.send({ type: 'bytes', channel: 0, bytes: 'vi tea.yaml\r' })
    await first.command([{ type: 'advance', by: '1s' }])
    expect(frames).toContainEqual({
      type: 'edit',
      edit: {
        id: 1,
        path: 'tea.yaml',
        text: '',
        command: 'vi tea.yaml',
        shared: 'tea.yaml',
      },
    })
    terminal.send({ type: 'edited', id: 1, text: 'tea: green\n' })
    await first.command([{ type: 'advance', by: '1s' }])
    expect(await type('cat tea.yaml')).toMatchObject({ stdout: 'tea: green\n' })
    const run = await first.run()
    const file = parseRun(serializeRun({ ...run, engine: 'test' }))
    if (!file.ok) throw new Error(file.error)
    const second = await startSession(file.run)
    expect((await second.run()).traceHash).toBe(run.traceHash)
  })

  it('fails for a machine that has no shell', async () => {
    const line = { type: 'typeLine', session: 'a', line: 'ls', machine: 'moon' } as const
    expect(await first.command([line])).toMatchObject([
      { ok: false, error: 'there is no shell on "moon"' },
    ])
  })
})
