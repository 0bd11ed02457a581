import fs from 'node:fs'
import { expect, it } from 'vitest'
import type { RecordedRun, RunInput } from './run'
import { commandsIn, filesIn, secretsIn } from './run-contents'

const sample = (name: string): RecordedRun =>
  JSON.parse(fs.readFileSync(`src/testing/stored/testdata/${name}.json`, 'utf8'))

it("lists the files that Apply, the terminal and a chart put into a run, and a release's Secrets", () => {
  expect(filesIn(sample('run-3'))).toEqual(expect.arrayContaining(['tab.yaml', 'pod.yaml']))
  expect(filesIn(sample('run-helm')).join(' ')).toContain('/Chart.yaml')
  expect(secretsIn(sample('run-helm')).join(' ')).toContain('sh.helm.release.v1.')
})

it('reads typed lines and the commands of buttons', () => {
  const said = (connection: number, bytes: string): RunInput => ({
    at: 1,
    connection,
    said: { type: 'bytes', channel: 0, bytes },
  })
  const command = ['kubectl', 'delete', 'pod', 'a b']
  const inputs: readonly RunInput[] = [
    said(1, 'oops\x03lx'),
    said(2, 'pwd\r\r'),
    said(1, '\x7fs\x1b[A\r'),
    { at: 2, connection: 3, open: { method: 'POST', path: '/lab/v1/shell', command } },
  ]
  expect(commandsIn({ ...sample('run-3'), inputs }).map(({ line }) => line)).toEqual([
    'pwd',
    'ls',
    "kubectl delete pod 'a b'",
  ])
})
