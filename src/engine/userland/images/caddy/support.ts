// The parts of a Caddyfile that the simulated Caddy accepts but doesn't simulate.

import { ignoredOptions } from '../../../api/machinery/not-simulated'
import { type Gap, ignoredGap } from '../../../std/gap'

/** The simulated directives, each with the number of arguments that it reads after its matcher. */
const argumentCounts = new Map([
  ['file_server', 0],
  ['respond', 2],
  ['reverse_proxy', 1],
  ['root', 1],
])

/** The global options whose real effect already holds here. */
const redundantLines = ['admin off', 'auto_https off']

/** Returns the words of each line that starts with a directive or a global option. */
function directivesIn(caddyfile: string): readonly (readonly string[])[] {
  return caddyfile
    .replace(/"(?:[^"\\]|\\.)*"|#.*/g, (match) => (match.startsWith('#') ? '' : '""'))
    .split('\n')
    .map((line) => (line.match(/\S+/g) ?? []).filter((word) => word !== '{' && word !== '*'))
    .filter(([name = '']) => /^[a-z_]+$/.test(name) && name !== 'localhost')
    .filter((words) => !redundantLines.includes(words.join(' ')))
}

/** Returns the gaps of the directives and the request matchers that have no effect. */
export function caddyfileGaps(caddyfile: string): readonly Gap[] {
  const directives: string[] = []
  const matchers: string[] = []
  for (const [name = '', ...words] of directivesIn(caddyfile)) {
    const count = argumentCounts.get(name)
    // The only argument of `root` is a directory.
    const hasMatcher = /^[/@]/.test(words[0] ?? '') && (name !== 'root' || words.length > 1)
    const args = words.slice(hasMatcher ? 1 : 0)
    if (count === undefined) directives.push(name)
    else if (name === 'respond' && args[0] !== '""') directives.push([name, ...words].join(' '))
    else {
      directives.push(...args.slice(count).map((arg) => `${name} ${arg}`))
      if (hasMatcher) matchers.push(...words.slice(0, 1))
    }
  }
  return [
    ignoredOptions(directives, 'directive', 'field'),
    ignoredOptions(matchers, 'matcher', 'field'),
  ].filter((gap) => gap !== undefined)
}

/** Returns one gap for the sites' host names, or none if no site has a name. */
export function hostNameGaps(sites: readonly { readonly host: string }[]): readonly Gap[] {
  const names = [...new Set(sites.map(({ host }) => host).filter(Boolean))].join(', ')
  if (names === '') return []
  return [
    ignoredGap(
      'field',
      names,
      `Kubarium doesn't simulate all effects of the host names ${names}, so Caddy has no automatic HTTPS, and a port's first site also serves unknown hosts`,
    ),
  ]
}
