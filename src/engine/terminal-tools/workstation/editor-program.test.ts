import { beforeAll, expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import type { Connection, ConnectionFrame, TextToEdit } from '../../client/connection'
import { shellPath } from '../../lab/lab'
import { seconds } from '../../sim/time'

const lab = scenario({ masters: 1, workers: 1 })
const { type } = workstationAt(lab)
let frames: ConnectionFrame[] = []
let terminal: Connection

const inject = (action: () => void) => {
  frames = []
  lab.cluster.sim.inject('test.type', action)
  lab.advance(seconds(2))
}
const sendKeys = (bytes: string) =>
  inject(() => terminal.send({ type: 'bytes', channel: 0, bytes }))
const save = (id: number, text?: string) =>
  inject(() => terminal.send({ type: 'edited', id, ...(text === undefined ? {} : { text }) }))
const terminalOutput = () =>
  frames.map((frame) => (frame.type === 'bytes' ? frame.bytes : '')).join('')
const openedFile = (): TextToEdit => {
  const frame = frames.find((connectionFrame) => connectionFrame.type === 'edit')
  if (frame?.type !== 'edit') throw new Error(`nothing was opened: ${terminalOutput()}`)
  return frame.edit
}

beforeAll(() => {
  lab.boot()
  inject(() => {
    const request = { method: 'POST', path: shellPath } as const
    terminal = lab.cluster.connect(request, (frame) => frames.push(frame))
  })
})

it('the shell continues when the file is saved', () => {
  sendKeys('vi +3 notes.yaml; cat notes.yaml\r')
  const { id, ...edit } = openedFile()
  expect(edit).toEqual({
    path: 'notes.yaml',
    text: '',
    command: 'vi +3 notes.yaml',
    shared: 'notes.yaml',
    line: 3,
  })
  expect(terminalOutput()).toContain('Save in the editor. Ctrl+C discards.')
  save(id, 'tea: gr\u00fcn')
  expect(frames).toContainEqual({ type: 'mode', isRaw: false })
  expect(terminalOutput()).toContain('tea: gr\xc3\xbcn\r\n~ $ ')
})

it('leaves the file unchanged when the edit is discarded in the page or with Ctrl+C', () => {
  sendKeys('nano notes.yaml && echo on\r')
  save(openedFile().id)
  expect(terminalOutput()).toContain('on\r\n')
  sendKeys('code notes.yaml\r')
  sendKeys('\x03')
  expect(frames).toContainEqual({ type: 'editOver', id: 3 })
  sendKeys('cat notes.yaml\r')
  expect(terminalOutput()).toContain('tea:')
})

it('reopens a file that cannot be saved', () => {
  sendKeys('vim /etc/hosts\r')
  const { id, text, shared } = openedFile()
  expect(shared).toBeUndefined()
  save(id, `${text}10.0.0.9 shop\n`)
  expect(openedFile()).toMatchObject({ problem: 'Permission denied', path: '/etc/hosts' })
  save(openedFile().id)
})

it('reopens a rejected `kubectl edit` with the reason at the top', () => {
  type('kubectl create deployment web --image=nginx')
  sendKeys('kubectl edit deployment web\r')
  const first = openedFile()
  expect(first.command).toBe('kubectl edit deployment web')
  save(first.id, first.text.replace('replicas: 1', 'replicas: -1'))
  expect(terminalOutput()).toContain('error: deployments.apps "web" is invalid')
  const second = openedFile()
  expect(second.text).toContain('# * spec.replicas: Invalid value: -1')
  save(second.id, second.text.replace('replicas: -1', 'replicas: 2'))
  expect(terminalOutput()).toContain('deployment.apps/web edited\r\n')
  sendKeys('kubectl edit deployment web\r')
  save(openedFile().id)
  expect(terminalOutput()).toContain('Edit cancelled, no changes made.')
})

it('prints an error when there is no terminal with an editor', () => {
  const { stderr, exitCode } = type('vi notes.yaml')
  expect(stderr).toContain("vi: there is no editor here, only in the page's terminal.")
  expect(exitCode).toBe(1)
  expect(type("KUBE_EDITOR='sed -i s/nginx/httpd/' kubectl edit deployment web").stdout).toBe(
    'deployment.apps/web edited\n',
  )
})
