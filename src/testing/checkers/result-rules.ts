import { nodeDeletionCause } from '../../client/causes'
import type { Diagnosis } from '../../lab/diagnosis/diagnosis'
import type { ActionReport } from '../../lab/explanations/result'
import { type Micros, seconds } from '../../sim/time'
import type { Scenario } from '../scenario/scenario'
import type { InvariantReporter } from './reporter'

/** A drain's pods have stopped by then, and the last visits have ended. */
const resultDelayMax = seconds(40)

/** Returns the machines of which a line says `predicate`, such as `off`. */
export const machinesCalled = (line: string, predicate: string): readonly string[] =>
  [...line.matchAll(RegExp(`((?:\\w+-\\d+,? (?:and )?)+)(?:is|are) ${predicate}`, 'g'))].flatMap(
    ([, names = '']) => names.match(/\w+-\d+/g) ?? [],
  )

/** Yields what would be wrong with each claim about pods and Nodes, and whether the claim holds. */
function* claimsOf(
  line: string,
  entries: Diagnosis['entries'],
  c: Scenario,
): Generator<readonly [string, boolean]> {
  const workload = (name?: string) => entries.find((one) => one.counts && one.object?.name === name)
  if (/^(Healed|Recovered)/.test(line))
    yield ['comes before a lost pod is replaced', !entries.some(({ counts }) => counts?.lost)]
  for (const [, name] of line.matchAll(/(\S+) is replacing its pods/g)) {
    yield ['has no old pods', workload(name)?.counts?.old !== undefined]
  }
  const share = /(?:^|\. )(?:In (\S+),|(\S+) can't heal yet\.) (\d+) of (\d+) pods/g
  for (const [, first, second, lost, all] of line.matchAll(share)) {
    const { ready } = workload(first ?? second)?.counts ?? {}
    yield ['implies that the other pods are ready', ready === Number(all) - Number(lost)]
  }
  if (/will be Ready soon/.test(line))
    yield ['counts pods as ready before their Node is', !/has (\d+) of \1 pods? ready/.test(line)]
  for (const [, id = ''] of line.matchAll(/(\S+) is on, and its Node will be Ready/g)) {
    const deletion = c.sim.causes.step(nodeDeletionCause(c.sim.causes, id).steps[0] ?? 0)
    const startedAt = c.sim.machine(id)?.process('kubelet')?.startedAt ?? 0
    yield ['is about a deleted Node', !deletion || deletion.time < startedAt]
  }
}

/** Checks the report of the latest action against a diagnosis, which the other rules have checked. */
export class ResultRules {
  readonly #reporter: InvariantReporter
  readonly #c: Scenario
  /** The first sample after the latest input or wait. Undefined while there is a wait. */
  #quietSince: Micros | undefined

  constructor(reporter: InvariantReporter, c: Scenario) {
    this.#reporter = reporter
    this.#c = c
  }

  sample(report: ActionReport | undefined, { entries }: Diagnosis): void {
    const { now, sim } = this.#c
    const { text = '', detail = '', tone, isOpen = true, actedAt = 0 } = report ?? {}
    const line = `${text} ${detail}`.trim()
    const check = (rule: 'DG11' | 'DG12', holds: boolean, fault: string) =>
      this.#reporter.assert(holds, rule, `"${line}" ${fault}`)
    const problems = entries.filter(({ state }) => state !== 'ok')
    const waiting = problems.filter(({ state }) => state === 'waiting')
    this.#quietSince = waiting[0] ? undefined : Math.max(actedAt, this.#quietSince ?? now)
    check('DG11', !isOpen || now < (this.#quietSince ?? now) + resultDelayMax, 'is no result')
    const awaited = waiting.find(({ id }) => !id.startsWith('job/'))
    check('DG11', isOpen || !awaited, `is a result, but ${awaited?.id} is waiting`)
    const broken = problems.find(({ type, state }) => type !== 'machine' && state === 'stuck')
    check('DG12', tone !== 'good' || !broken, `is good news, but ${broken?.id} is stuck`)
    check('DG12', tone !== 'bad' || !!broken, 'is an alarm, but nothing is stuck')
    const sentences = line.replace(/“.*?”/g, '').split('. ')
    check('DG12', text !== '' && sentences.length <= 3, 'has the wrong number of sentences')
    check('DG12', line.split(' ').length <= 35, 'has too many words')
    check('DG12', !/undefined|NaN|-\d+ of/.test(line.replace(/\w-\d/g, '')), 'lacks a figure')
    const countsDown = / (with)?in (\d+ s|\d+:\d\d)\./.test(line)
    check('DG12', !countsDown || waiting.some(({ wait }) => wait?.until), 'counts down to nothing')
    for (const [fault, holds] of claimsOf(line, entries, this.#c)) check('DG12', holds, fault)
    for (const [predicate, power] of Object.entries({ off: 'off', back: 'on' })) {
      for (const id of machinesCalled(line, predicate))
        check('DG12', sim.machine(id)?.power === power, `is wrong about ${id}`)
    }
  }
}
