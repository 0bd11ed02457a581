import { expect, it } from 'vitest'
import { type CommandType, parseArguments } from './arguments'

function parse(line: string) {
  const [type, ...args] = line.split(' ')
  return parseArguments(type as CommandType, args)
}

const groups = [['a', 'b'], ['c']]

it.each([
  ['powerOff a --how graceful', { machine: 'a', how: 'graceful' }],
  ['powerOff --machine=a', { machine: 'a' }],
  ['crashProcess a etcd', { machine: 'a', process: 'etcd' }],
  ['cutLink a --to b', { from: 'a', to: 'b' }],
  ['crashContainer pod/web -n shop', { pod: 'web', namespace: 'shop' }],
  ['settle 2m', { within: '2m' }],
  ['slowLinks a --latency 1s --lossPermille=5', { machine: 'a', latency: '1s', lossPermille: 5 }],
  ['slowLinks a 1s --loss-permille 5', { machine: 'a', latency: '1s', lossPermille: 5 }],
  ['addWorker --own --cpu 4', { own: true, cpu: '4' }],
  ['splitNetwork a,b c', { groups }],
  ['splitNetwork --groups a,b/c', { groups }],
  ['splitNetwork --groups [["a","b"],["c"]]', { groups }],
  ['describeImage a --ports 80 --tags 1.0,2', { image: 'a', ports: [80], tags: ['1.0', '2'] }],
])('parses `lab %s`', (line, fields) => {
  expect(parse(line)).toEqual({ ok: true, command: { type: line.split(' ')[0], ...fields } })
})

it.each([
  ['powerOff a b', 'unexpected argument "b"'],
  ['powerOff a --force', 'unknown flag: --force'],
  ['powerOff a --how', 'flag needs an argument: --how'],
  ['powerOff a --how softly', '--how must be one of "abrupt", "graceful"'],
  ['request internet', '--url is required'],
])('refuses `lab %s`', (line, error) => {
  expect(parse(line)).toEqual({ ok: false, error })
})
