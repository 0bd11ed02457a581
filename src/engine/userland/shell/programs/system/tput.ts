// ncurses' `tput`. Every terminal type but `dumb` has xterm's capabilities.

import type { Task } from '../../../../sim/task'
import { refusedGap } from '../../../../std/gap'
import { reportGap } from '../../options'
import type { Process } from '../../process'

const csi = '\x1b['
/** The control sequences of capabilities, after `csi`. `%` stands for the parameter. */
const sequences = new Map(
  `bold=1m dim=2m sitm=3m ritm=23m smul=4m rmul=24m blink=5m rev=7m smso=7m rmso=27m invis=8m
  op=39;49m el=K el1=1K ed=J home=H cuu1=A cuf1=C cuu=%A cud=%B cuf=%C cub=%D ech=%X dl1=M il1=L
  civis=?25l cnorm=?12l${csi}?25h smcup=?1049h rmcup=?1049l smam=?7h rmam=?7l clear=H${csi}2J${csi}3J`
    .split(/\s+/)
    .map((entry) => entry.split('=') as [string, string]),
)
const strings = new Map(
  Object.entries({ sgr0: `\x1b(B${csi}m`, sc: '\x1b7', rc: '\x1b8', reset: '\x1bc', cub1: '\b' }),
)
const dumbStrings = new Map(Object.entries({ bel: '\x07', cr: '\r', cud1: '\n', init: '' }))

/** Undefined if the capability isn't simulated. */
function expand(name: string, [first = 0, second = 0]: readonly number[]): string | undefined {
  if (name === 'cup') return `${csi}${first + 1};${second + 1}H`
  if (name === 'setaf' || name === 'setab') {
    const [normal, bright] = name === 'setaf' ? [30, 90] : [40, 100]
    if (first > 15) return `${csi}${normal + 8};5;${first}m`
    return `${csi}${(first < 8 ? normal : bright) + (first % 8)}m`
  }
  if (name === 'sgr' && first === 0) return `\x1b(B${csi}0m`
  const sequence = sequences.get(name)?.replace('%', `${first}`)
  return sequence ? csi + sequence : (strings.get(name) ?? dumbStrings.get(name))
}

export function* tput(process: Process): Task<number> {
  const { variables, terminal } = process
  const [, type = variables.get('TERM'), operands = ''] =
    /^(?:-T ?(\S+))?(.*)/.exec(process.args.slice(1).join(' ')) ?? []
  const requests = operands.trim().split(/ +(?=[^\d ])/)
  if (!type || !requests[0]) {
    if (type) yield* process.errors.write('Usage: tput [options] [command]\n')
    else yield* process.reportError('No value for $TERM and no -T specified')
    return 2
  }
  const numbers = new Map([
    ['cols', terminal?.columns ?? 80],
    ['lines', terminal?.rows ?? 24],
    ['colors', type === 'dumb' ? -1 : type.includes('256') ? 256 : 8],
  ])
  for (const [name = '', ...parameters] of requests.map((request) => request.split(' '))) {
    const text = numbers.has(name) ? `${numbers.get(name)}\n` : expand(name, parameters.map(Number))
    if (text === undefined) {
      const notice = `unknown terminfo capability '${name}' (Kubarium has the common ones)`
      yield* reportGap(process, { ...refusedGap('operand', name, notice), isDisplayOnly: true })
      return 4
    }
    if (type === 'dumb' && !numbers.has(name) && !dumbStrings.has(name)) return 1
    yield* process.print(text)
  }
  return 0
}
