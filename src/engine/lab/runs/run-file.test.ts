import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { defaultSpec } from '../spec/spec'
import { parseRun, type RunFile, serializeRun } from './run-file'

const testdata = path.join(import.meta.dirname, 'testdata')

const run: RunFile = {
  spec: defaultSpec,
  inputs: [
    { at: 9, request: { method: 'POST', path: '/api/v1/pods', query: { a: 'b' }, body: { a: 1 } } },
    { at: 9, command: { type: 'speed', speed: 'max' } },
    { at: 10, command: { type: 'powerOff', machine: 'worker-1' } },
    {
      at: 11,
      connection: 1,
      open: { method: 'POST', path: '/api/v1/pods/a/exec', command: ['sh'] },
    },
    { at: 12, connection: 1, said: { type: 'bytes', channel: 0, bytes: 'ls\xff\n\0' } },
    { at: 12, connection: 1, said: { type: 'resize', columns: 80, rows: 24 } },
    { at: 12, connection: 2, said: { type: 'dial', channel: 4, port: 80 } },
    { at: 12, connection: 1, said: { type: 'end', channel: 0 } },
    { at: 13, connection: 1, said: { type: 'hangUp' } },
  ],
  time: 20,
  traceHash: 'ab',
  engine: 'cd',
  objects: [],
}

/** Returns the sample run's file with some top-level fields replaced. */
function withFields(changes: object): string {
  return JSON.stringify({ ...JSON.parse(serializeRun(run)), ...changes })
}

describe('a run file', () => {
  it.each(fs.readdirSync(testdata))('can be read in every stored format: %s', (name) => {
    const parsed = parseRun(fs.readFileSync(path.join(testdata, name), 'utf8'))
    expect(parsed).toMatchObject({ ok: true, run: { inputs: [{ at: 22_001_000 }, {}, {}] } })
  })

  it('round-trips, with one line for each input', () => {
    expect(parseRun(serializeRun(run))).toEqual({ ok: true, run })
    expect(
      serializeRun(run)
        .split('\n')
        .filter((line) => line.includes('"at"')),
    ).toHaveLength(run.inputs.length)
    expect(parseRun(serializeRun({ ...run, inputs: [] }))).toMatchObject({ ok: true })
  })

  it('can be read regardless of its size and duration', () => {
    const write = (text: string) =>
      ({ at: 1, command: { type: 'writeFile', path: 'a', text } }) as const
    const inputs = [
      write('x'.repeat(3_000_000)),
      ...Array.from({ length: 100_001 }, () => write('')),
    ]
    const days = 24 * 3_600_000_000
    expect(parseRun(serializeRun({ ...run, inputs, time: 40 * days })).ok).toBe(true)
  })

  it("may contain inputs that this version can't replay, if another engine wrote it", () => {
    const content = withFields({ inputs: [{ at: 1, command: { type: 'explode' } }] })
    expect(parseRun(content, 'another').ok).toBe(true)
    expect(parseRun(content, run.engine).ok).toBe(false)
  })

  it.each([
    ['', 'it is not JSON, or a part of it is missing'],
    [serializeRun(run).slice(0, -9), 'it is not JSON, or a part of it is missing'],
    ['[]', 'it holds no run'],
    ['{"kind":"Pod"}', 'it holds no run'],
    [withFields({ format: 4 }), 'its format is 4, and this version reads formats 1 to 3'],
    [withFields({ spec: 1 }), 'spec must be an object'],
    [withFields({ spec: { masters: 99 } }), 'spec.masters must be a whole number from 1 to 7'],
    [withFields({ spec: { zones: [{}] } }), 'spec.zones must be at most 12 names of zones'],
    [withFields({ spec: { size: 1 } }), 'spec: unknown field "size"'],
    [withFields({ time: -1 }), 'run.time must be a whole number of microseconds'],
    [withFields({ time: 4e15 }), 'run.time is over 100 years'],
    [withFields({ more: 1 }), 'run: unknown field "more"'],
    [withFields({ traceHash: null }), 'run.traceHash must be a non-empty string'],
    [
      withFields({ page: 'deep' }).replace('"deep"', '['.repeat(1e5) + ']'.repeat(1e5)),
      'it is nested over 266 levels deep',
    ],
    [withFields({ objects: [{ kind: 'Pod' }] }), 'run.objects must be a list of manifests'],
    [
      withFields({ state: { changes: 1 } }),
      'run.state is invalid: changes must be a list of manifests',
    ],
    [withFields({ inputs: {} }), 'inputs must be a list'],
    [withFields({ inputs: [7] }), 'inputs[0] must be an object'],
    [
      withFields({ inputs: [{ at: 21, command: { type: 'step' } }] }),
      'inputs[0].at must be a moment between the input before it and the end',
    ],
    [withFields({ inputs: [{ at: 1 }] }), 'inputs[0] must have a "request" or a "command"'],
    [
      withFields({ inputs: [{ at: 1, command: { type: 'explode' } }] }),
      /^inputs\[0\]: unknown command type "explode"/,
    ],
    [
      withFields({ inputs: [{ at: 1, request: { method: 'POST', path: 'http://a.b' } }] }),
      'inputs[0].request.path must begin with "/"',
    ],
    [
      withFields({ inputs: [{ at: 1, request: { method: 'GET', path: '/', query: { a: 1 } } }] }),
      'inputs[0].request.query must be texts by name',
    ],
    [
      withFields({ inputs: [{ at: 1, connection: 1 }] }),
      'inputs[0] must have an "open" or a "said"',
    ],
    [
      withFields({ inputs: [{ at: 1, connection: 1, open: { method: 'PUT', path: 'x' } }] }),
      'inputs[0].open.path must begin with "/"',
    ],
    [
      withFields({ inputs: [{ at: 1, connection: 1, said: { type: 'sing' } }] }),
      'inputs[0].said.type must be one of bytes, end, resize, dial, edited, hangUp',
    ],
    [
      withFields({
        inputs: [{ at: 1, connection: 1, said: { type: 'bytes', channel: 0, bytes: 'ā' } }],
      }),
      'inputs[0].said.bytes must be bytes',
    ],
  ])('is rejected if it is invalid: %.60s', (content, error) => {
    const parsed = parseRun(content)
    if (parsed.ok) expect.fail('the run was accepted')
    if (error instanceof RegExp) expect(parsed.error).toMatch(error)
    else expect(parsed.error).toBe(error)
  })
})
