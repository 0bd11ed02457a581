import { beforeAll, expect, it } from 'vitest'
import type { Connection, ConnectionFrame, TextToEdit } from '../../client/connection'
import { shellPath } from '../../lab/lab'
import { seconds } from '../../sim/time'
import { scenario } from '../../testing/scenario/scenario'
import { workstationAt } from '../../testing/workstation/workstation'

const lab = scenario({ masters: 1, workers: 1 })
const { type } = workstationAt(lab)
let heard: ConnectionFrame[] = []
let terminal: Connection

const inject = (action: () => void) => {
  heard = []
  lab.cluster.sim.inject('test.type', action)
  lab.advance(seconds(2))
}
const typed = (bytes: string) => inject(() => terminal.send({ type: 'bytes', channel: 0, bytes }))
const save = (id: number, text?: string) =>
  inject(() => terminal.send({ type: 'edited', id, ...(text === undefined ? {} : { text }) }))
const shown = () => heard.map((frame) => (frame.type === 'bytes' ? frame.bytes : '')).join('')
const opened = (): TextToEdit => {
  const frame = heard.find((one) => one.type === 'edit')
  if (frame?.type !== 'edit') throw new Error(`nothing was opened: ${shown()}`)
  return frame.edit
}

beforeAll(() => {
  lab.boot()
  inject(() => {
    const request = { method: 'POST', path: shellPath } as const
    terminal = lab.cluster.connect(request, (frame) => heard.push(frame))
  })
})

it('the shell continues when the file is saved', () => {
  typed('vi +3 notes.yaml; cat notes.yaml\r')
  const { id, ...edit } = opened()
  expect(edit).toEqual({
    path: 'notes.yaml',
    text: '',
    command: 'vi +3 notes.yaml',
    shared: 'notes.yaml',
    line: 3,
  })
  expect(shown()).toContain('notes.yaml is open in the editor.')
  save(id, 'tea: gr\u00fcn')
  expect(heard).toContainEqual({ type: 'mode', isRaw: false })
  expect(shown()).toContain('tea: gr\xc3\xbcn\r\n~ $ ')
})

it('leaves the file unchanged when the edit is discarded in the page or with Ctrl+C', () => {
  typed('nano notes.yaml && echo on\r')
  save(opened().id)
  expect(shown()).toContain('on\r\n')
  typed('code notes.yaml\r')
  typed('\x03')
  expect(heard).toContainEqual({ type: 'editOver', id: 3 })
  typed('cat notes.yaml\r')
  expect(shown()).toContain('tea:')
})

it('reopens a file that cannot be saved', () => {
  typed('vim /etc/hosts\r')
  const { id, text, shared } = opened()
  expect(shared).toBeUndefined()
  save(id, `${text}10.0.0.9 shop\n`)
  expect(opened()).toMatchObject({ problem: 'Permission denied', path: '/etc/hosts' })
  save(opened().id)
})

it('reopens a rejected `kubectl edit` with the reason at the top', () => {
  type('kubectl create deployment web --image=nginx')
  typed('kubectl edit deployment web\r')
  const first = opened()
  expect(first.command).toBe('kubectl edit deployment web')
  save(first.id, first.text.replace('replicas: 1', 'replicas: -1'))
  expect(shown()).toContain('error: deployments.apps "web" is invalid')
  const second = opened()
  expect(second.text).toContain('# * spec.replicas: Invalid value: -1')
  save(second.id, second.text.replace('replicas: -1', 'replicas: 2'))
  expect(shown()).toContain('deployment.apps/web edited\r\n')
  typed('kubectl edit deployment web\r')
  save(opened().id)
  expect(shown()).toContain('Edit cancelled, no changes made.')
})

it('prints an error when there is no terminal with an editor', () => {
  const { stderr, exitCode } = type('vi notes.yaml')
  expect(stderr).toContain("vi: there is no editor here, only in the page's terminal.")
  expect(exitCode).toBe(1)
  expect(type("KUBE_EDITOR='sed -i s/nginx/httpd/' kubectl edit deployment web").stdout).toBe(
    'deployment.apps/web edited\n',
  )
})
