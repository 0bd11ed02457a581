import { describe, expect, it } from 'vitest'
import type { LabCommand } from './commands'
import { durationMax, parseDuration } from './duration'
import { commandsMax, parseCommand, parseCommands } from './parse-command'

describe('duration', () => {
  it.each([
    ['0', 0],
    ['0s', 0],
    ['30s', 30_000_000],
    ['1h30m', 5_400_000_000],
    ['2.5s', 2_500_000],
    ['.5s', 500_000],
    ['1.s', 1_000_000],
    ['500ms', 500_000],
    ['7us', 7],
    ['7µs', 7],
    ['7μs', 7],
    ['1500ns', 2],
    ['1m1m', 120_000_000],
    ['720h', durationMax],
    ['720h1ms', undefined],
    ['99999999999999999999h', undefined],
    ['', undefined],
    ['1', undefined],
    ['s', undefined],
    ['.s', undefined],
    ['-5s', undefined],
    ['5 s', undefined],
    ['5s ', undefined],
    ['1d', undefined],
    ['5sx', undefined],
    ['1e3s', undefined],
    ['Infinity', undefined],
  ])('%j is %s µs', (text, expected) => {
    expect(parseDuration(text)).toBe(expected)
  })
})

const validCommands: { readonly [type in LabCommand['type']]: readonly object[] } = {
  powerOff: [
    { machine: 'master-1' },
    { machine: 'm', how: 'abrupt' },
    { machine: 'm', how: 'graceful' },
  ],
  powerOn: [{ machine: 'master-1' }],
  restart: [{ machine: 'm' }],
  beginStep: [{ step: 0, goals: ['lab.settled'], mistakes: [], choices: ['not CEL'] }],
  awaitStep: [{ within: '10m' }],
  isolate: [
    { machine: 'm' },
    { machine: 'm', from: 'peers' },
    { machine: 'm', from: 'all', direction: 'in' },
    { machine: 'm', direction: 'out' },
  ],
  slowLinks: [
    { machine: 'm', latency: '200ms' },
    { machine: 'm', latency: '0', lossPermille: 990 },
  ],
  slowDisk: [{ machine: 'master-1', latency: '200ms' }],
  reconnect: [{ machine: 'm' }],
  cutLink: [{ from: 'a', to: 'b' }],
  healLink: [{ from: 'a', to: 'b' }],
  splitNetwork: [{ groups: [['a'], ['b', 'c']] }],
  healNetwork: [{}],
  finishExam: [{}],
  slowAttach: [{ delay: '2m' }, { delay: '0s' }],
  setRegistry: [{ state: 'down' }, { registry: 'ghcr.io', state: 'rate-limited' }],
  setStorageBackend: [{ state: 'ok' }, { state: 'failing' }],
  crashContainer: [{ pod: 'default/web' }, { namespace: 'a', pod: 'web', container: 'c' }],
  crashProcess: [{ machine: 'm', process: 'etcd' }],
  speed: [{ speed: 0 }, { speed: 0.5 }, { speed: 10_000 }, { speed: 'max' }],
  advance: [{ by: '30s' }, { by: '0' }, { by: '720h' }],
  settle: [{}, { within: '10m' }],
  advanceTo: [{ time: 0 }, { time: 31_000_000 }],
  step: [{}, { to: 'event' }, { to: 'apiWrite' }, { to: 'objectWrite' }],
  request: [{ from: 'outside', url: 'http://web.default' }],
  startTraffic: [
    { from: 'internet', url: 'http://192.168.1.1:30080' },
    { name: 'shop', from: 'pod/a/b', url: 'http://web', perSecond: 1_000 },
  ],
  openPage: [{ url: 'localhost:8080' }, { url: 'http://shop.test/', form: 'a=1' }],
  pressBrowser: [{ button: 'reload' }],
  stopTraffic: [{}, { name: 'shop' }],
  awaitLine: [{ session: 'a', within: '1m' }],
  closeShell: [{ session: 'a' }],
  finishDownload: [
    { url: 'https://a.test/', result: { status: 200, contentType: '', body: '\xff' } },
    { url: 'https://a.test/', result: { reason: 'denied', message: 'No.' } },
  ],
  typeLine: [
    { session: 'a', line: 'kubectl get pods' },
    { session: 'a', line: 'ls', machine: 'worker-1' },
  ],
  writeDirectory: [{ path: 'web', files: [{ name: 'templates/.keep', data: '' }] }],
  writeFile: [{ path: 'web.yaml', text: 'kind: Pod' }],
  addWorker: [{}, { cpu: '500m', memory: '8Gi', zone: 'a' }, { own: true }],
  mapPort: [{ machine: 'worker-1', hostPort: 8080, port: 30_080 }],
  removeWorker: [{ machine: 'worker-1' }],
  stopInstance: [{ machine: 'worker-1' }],
  startInstance: [{ machine: 'worker-1' }],
  deleteRoute: [{ machine: 'worker-1' }],
  deleteInstance: [{ machine: 'worker-1' }],
  upgradeMasters: [{}],
  setCloudQuota: [
    { quota: 'cpus', max: 8 },
    { quota: 'loadBalancers', max: 0 },
  ],
  setCloudApi: [{ state: 'ok' }, { state: 'throttled' }, { state: 'failing' }],
  describeImage: [
    { image: 'my-app' },
    { image: 'registry.local:5000/team/my-app:1.0', tags: ['1.1', 'latest'] },
    { image: 'a/b', ports: [8080, 9090], answers: { '/': { status: 200, text: 'hi' }, '/x': {} } },
    { image: 'job:1', startsIn: '2s', logs: 'done', runsFor: '5s', exitCode: 3, memory: '64Mi' },
  ],
  setImageTag: [{ image: 'a', places: ['@docker'] }],
  loadImage: [{ image: 'localhost:5000/notes:1.0' }],
  addStandIns: [
    { namespace: 'shop', containers: [{ name: 'db', image: 'postgres:17' }] },
    {
      namespace: 'shop',
      containers: [{ name: 'web', image: 'web:1', ports: [8080], pull: 'preloaded' }],
      exits: [{ pod: 'web-', container: 'web', image: 'web:1', exitCode: 2 }],
      servers: [{ pod: 'debug', container: 'web' }],
    },
  ],
  addDisks: [{ disks: [{ id: 'pv-1', claim: 'shop/data', sizeBytes: 1024 }] }],
  buildImage: [
    { image: 'my-app:1.0', dockerfile: 'FROM scratch' },
    { image: 'my-app', tags: ['a'], dockerfile: 'FROM nginx', files: { 'index.html': '' } },
  ],
}

const cases = Object.entries(validCommands).flatMap(([type, all]) =>
  all.map((rest) => ({ type, ...rest })),
)

describe('commands', () => {
  it.each(cases)('accepts %j', (command) => {
    expect(parseCommand(command)).toEqual({ ok: true, command })
  })

  it.each(cases)('rejects %j with an unknown field or a field of the wrong type', (command) => {
    const { type } = command
    const extra = parseCommand({ ...command, colour: 'red' })
    expect(extra).toEqual({ ok: false, error: `${type}: unknown field "colour"` })
    for (const field of Object.keys(command).filter((name) => name !== 'type')) {
      const original = (command as { readonly [name: string]: unknown })[field]
      // An empty string is valid as the content of a file or a form, and an empty list in some commands.
      const valid = (type === 'writeFile' && field === 'text') || field === 'form' ? '' : original
      const acceptsEmptyLists = ['beginStep', 'addStandIns', 'addDisks', 'writeDirectory'].includes(
        type,
      )
      const lists = acceptsEmptyLists ? [[7]] : [[]]
      for (const wrong of [null, -7.5, '', ...lists, {}, true].filter((item) => item !== valid)) {
        const parsed = parseCommand({ ...command, [field]: wrong })
        expect(parsed.ok ? parsed : parsed.error).toMatch(
          new RegExp(`^${type}\\.${field} (must be|has a wrong item) `),
        )
      }
    }
  })

  it.each([
    ['powerOff', { type: 'powerOff' }, 'powerOff.machine must be a non-empty string'],
    [
      'how',
      { type: 'powerOff', machine: 'm', how: 'softly' },
      'powerOff.how must be one of "abrupt", "graceful"',
    ],
    [
      'speed',
      { type: 'speed', speed: -1 },
      'speed.speed must be "max" or a number from 0 to 10000',
    ],
    ['NaN', { type: 'speed', speed: Number.NaN }, /^speed.speed must be/],
    ['size', { type: 'addWorker', cpu: 'banana' }, /^addWorker.cpu must be a quantity above zero/],
    ['no size', { type: 'addWorker', memory: '0' }, /^addWorker.memory must be a quantity/],
    ['huge size', { type: 'addWorker', memory: '9000Ei' }, /^addWorker.memory must be a quantity/],
    ['negative size', { type: 'addWorker', cpu: '-1' }, /^addWorker.cpu must be a quantity/],
    [
      'latency',
      { type: 'slowLinks', machine: 'm', latency: '61s' },
      /^slowLinks.latency must be a duration of at most one minute/,
    ],
    [
      'loss',
      { type: 'slowLinks', machine: 'm', latency: '1s', lossPermille: 1000 },
      /^slowLinks.lossPermille must be a whole number from 0 to 990; to lose everything, cut/,
    ],
    [
      'zone',
      { type: 'addWorker', zone: 'no zone' },
      /^addWorker.zone must be a label value: up to 63 letters/,
    ],
    [
      'moment',
      { type: 'advanceTo', time: '10s' },
      'advanceTo.time must be a whole number of microseconds',
    ],
    ['far', { type: 'advance', by: '8000h' }, /must be a duration of at most 30 days/],
    [
      'image',
      { type: 'describeImage', image: 'My-App' },
      'describeImage.image must be an image name in lower case, such as "my-app:1.0"',
    ],
    [
      'ports',
      { type: 'describeImage', image: 'a', ports: [80, 80] },
      'describeImage.ports must be a list of 1 to 20 ports from 1 to 65535, each once',
    ],
    [
      'answer',
      { type: 'describeImage', image: 'a', answers: { '/x': { status: 99 } } },
      /at "\/x": it.status must be an HTTP status from 200 to 599$/,
    ],
    ['unknown type', { type: 'explode' }, /^unknown command type "explode"; known: powerOff, /],
    ['no type', {}, /^unknown command type undefined/],
    ['inherited type', { type: 'toString' }, /^unknown command type "toString"/],
    ['__proto__ type', { type: '__proto__' }, /^unknown command type "__proto__"/],
    [
      '__proto__ field',
      JSON.parse('{"type":"step","__proto__":{"polluted":1}}'),
      'step: unknown field "__proto__"',
    ],
    [
      'inherited field',
      JSON.parse('{"type":"step","constructor":1}'),
      'step: unknown field "constructor"',
    ],
    ['null', null, 'a command must be an object with a "type"'],
    ['text', 'step', 'a command must be an object with a "type"'],
    ['array', [[{ type: 'step' }]], 'a command must be an object with a "type"'],
  ])('rejects %s', (_, command, error) => {
    const parsed = parseCommand(command)
    if (parsed.ok) expect.fail('the command was accepted')
    if (error instanceof RegExp) expect(parsed.error).toMatch(error)
    else expect(parsed.error).toBe(error)
    expect(({} as { polluted?: number }).polluted).toBeUndefined()
  })

  it('accepts one command or a list of up to 1000, and rejects the whole list if one is invalid', () => {
    const step: LabCommand = { type: 'step' }
    expect(parseCommands(step)).toEqual({ ok: true, commands: [step] })
    expect(parseCommands([])).toEqual({ ok: true, commands: [] })
    expect(parseCommands(Array(commandsMax).fill(step))).toMatchObject({ ok: true })
    expect(parseCommands(Array(1001).fill(step))).toEqual({
      ok: false,
      error: '1001 commands are too many: at most 1000',
    })
    const error = 'command 1: powerOn.machine must be a non-empty string'
    expect(parseCommands([step, { type: 'powerOn' }])).toEqual({ ok: false, error })
  })
})
