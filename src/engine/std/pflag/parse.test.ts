import { expect, it } from 'vitest'
import { defineFlags } from './flags'
import { parseFlagSet } from './parse'

const definitions = defineFlags({
  bool: 'i|stdin t|tty',
  duration: 'timeout=5s',
  int: 'limit',
  string: 'n|namespace',
  strings: 'groups',
})
const parse = (line: string, isInterspersed = true) =>
  parseFlagSet(definitions, line.split(' '), { isInterspersed })

it.each(['-n web', '-nweb', '-n=web', '-itn web', '--namespace=web', '-n a --namespace web'])(
  'reads the value in %s',
  (line) => expect(parse(line).flags.text('namespace')).toBe('web'),
)

it('accumulates lists, and distinguishes a default from a value that is set', () => {
  const { flags } = parse('--groups a,b --groups=c --tty=false')
  expect(flags.list('groups')).toEqual(['a', 'b', 'c'])
  expect([flags.has('tty'), flags.is('tty')]).toEqual([true, false])
  expect([flags.get('timeout'), flags.duration('timeout')]).toEqual([undefined, 5_000_000])
})

it('ends the flags at two dashes or, unless interspersed, at the first operand', () => {
  expect(parse('a -t - -- -i').flags).toMatchObject({ operands: ['a', '-', '-i'], dash: 2 })
  expect(parse('-t ls -i', false).flags.operands).toEqual(['ls', '-i'])
})

it.each([
  ['--name=a', 'unknown flag: --name'],
  ['-ixt', "unknown shorthand flag: 'x' in -xt"],
  ['---limit', 'bad flag syntax: ---limit'],
  ['--limit', 'flag needs an argument: --limit'],
  ['-tn', "flag needs an argument: 'n' in -n"],
  ['-t=no', 'invalid argument "no" for "-t, --tty" flag: strconv.ParseBool: parsing "no"'],
  [`--limit=${'9'.repeat(20)}`, 'value out of range'],
])('refuses %s', (line, message) => expect(parse(line).error?.message).toContain(message))
