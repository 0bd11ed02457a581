// Every field and flag is in exactly one list of its table, and the limits page shows the third lists.
// The tables of the kubelet and the scheduler have their own tests.
import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { podFieldSupport } from '#engine/api/kinds/pod/field-support'
import { fieldTree } from '#engine/api/kinds/pod/unsimulated-fields'
import { optionEntries, optionNames, type SupportTable } from '#engine/api/machinery/not-simulated'
import {
  controllerSettings,
  missingControllers,
  validateElection,
} from '#engine/cluster/control-plane/controller-flags'
import { changedGates } from '#engine/cluster/control-plane/feature-gates'
import { flagSupport } from '#engine/cluster/control-plane/flag-support'
import { type ComponentFlags, parseFlags } from '#engine/cluster/control-plane/flags'
import { knownFlags } from '#engine/cluster/control-plane/known-flags'
import { assumedFlags, unsimulatedFlags } from '#engine/cluster/control-plane/unsimulated-flags'
import { schedulerFieldSupport } from '#engine/control-plane/scheduler/configuration/fields'
import { defaultSpec } from '#engine/lab/spec/spec'
import { kubeletFieldSupport } from '#engine/node/kubelet/configuration-fields'
import data from '../../engine/api/data/schema.json'
import { misfiledOptions } from './option-reads'

const definitions = data.definitions as { readonly [name: string]: { properties?: object } }

/** Expands `A: b c` to `A.b` and `A.c`. */
const qualify = (list: string) =>
  list.split(/\s(?=\w+:)/).flatMap((group) => {
    const [struct = '', ...fields] = optionNames(group)
    return fields.map((field) => struct.replace(':', '.') + field)
  })

it('has every field of the pod spec in exactly one list', () => {
  const simulated = qualify(podFieldSupport.simulated)
  const listed = [...simulated, ...qualify(podFieldSupport.redundant)]
  const unseen = new Set([...listed, ...podFieldSupport.unsimulated.flatMap(({ paths }) => paths)])
  const misfiled: string[] = []
  function visit(name: string, prefix: string, tree?: ReturnType<typeof fieldTree>): void {
    const struct = name.replace(/.*\./, '').replace('EphemeralContainer', 'Container')
    for (const [field, schema] of Object.entries(definitions[name]?.properties ?? {})) {
      const key = `${struct}.${field}`
      const subtree = tree?.fields.get(field)
      const count = listed.filter((entry) => entry === key).length + (subtree?.row ? 1 : 0)
      if (count !== 1) misfiled.push(`${prefix}${field} is in ${count} lists`)
      unseen.delete(key)
      unseen.delete(prefix + field)
      const [, type] = /"\$ref":"[^"]*?([^"/]+)"/.exec(JSON.stringify(schema)) ?? []
      if (type && field !== 'metadata' && simulated.includes(key))
        visit(type, `${prefix}${field}.`, subtree)
    }
  }
  const root = Object.keys(definitions).find((name) => name.endsWith('.PodSpec')) ?? ''
  visit(root, '', fieldTree(podFieldSupport.unsimulated))
  expect({ misfiled, unknown: [...unseen] }).toEqual({ misfiled: [], unknown: [] })
})

it.each(Object.entries(flagSupport))('has every flag of %s in exactly one list', (name, table) => {
  const known = Object.values(knownFlags[name] ?? {}).flatMap((list) => optionNames(list))
  expect(misfiledOptions(table, name === 'etcd' ? known : [...known, 'v'])).toEqual([])
})

it('finds a missing, a repeated and an unknown option', () => {
  const table = { simulated: 'a x', redundant: '', ignored: 'a.b=1' }
  expect(misfiledOptions(table, ['a.b', 'a.c', 'd'])).toEqual([
    'a.b is in 2 lists',
    'd is in 0 lists',
    'x is unknown',
  ])
})

function flagsOf(program: string, line: string): ComponentFlags {
  const parsed = parseFlags(program, optionNames(line))
  if (!parsed.ok) throw new Error(parsed.error)
  return parsed.flags
}

it("changes the controllers' settings for exactly the simulated numbers and durations", () => {
  const program = 'kube-controller-manager'
  const { integer, decimal, duration } = knownFlags[program] ?? {}
  const settings = (line: string) =>
    JSON.stringify(controllerSettings(flagsOf(program, line), defaultSpec))
  const simulated = optionNames(flagSupport[program]?.simulated)
  const others = optionNames(`${integer} ${decimal} ${duration}`).filter((name) => {
    const value = optionNames(duration).includes(name) ? '7s' : '7'
    return simulated.includes(name) === (settings(`--${name}=${value}`) === settings(''))
  })
  expect(others).toEqual(['secure-port'])
})

it.each([
  ['--profiling=0 --goaway-chance=0.01 --event-ttl=1h', []],
  ['--profiling --oidc-client-id a', ['--profiling=true', '--oidc-client-id']],
  ['--runtime-config=batch/v1,api/alpha=false', []],
  [
    '--runtime-config=batch/v1=false --runtime-config=api/all=true',
    ['--runtime-config=batch/v1=false', '--runtime-config=api/all=true'],
  ],
])('finds the unsimulated flags in %s', (line, found) => {
  expect(unsimulatedFlags('kube-apiserver', flagsOf('kube-apiserver', line))).toEqual(found)
})

it.each([
  ['RotateKubeletServerCertificate=true, kube:GenericWorkload=1', ['GenericWorkload=true']],
  ['TTLAfterFinished=true', 'unrecognized feature gate: TTLAfterFinished'],
  ['GenericWorkload', 'missing bool value for GenericWorkload'],
  [
    'SidecarContainers=false',
    'cannot set feature gate SidecarContainers to false, feature is locked to true',
  ],
])('checks the feature gates %s', (value, result) => {
  expect(changedGates(value.split(','))).toEqual(result)
})

it('rejects a lease that is shorter than its renew deadline', () => {
  const flags = flagsOf('kube-controller-manager', '--leader-elect-lease-duration=5s')
  expect(validateElection(flags)).toBe('leaseDuration must be greater than renewDeadline')
})

const code = (names: readonly string[], separator = ', ') =>
  names.map((name) => `\`${name}\``).join(separator)

function listOf({ ignored }: SupportTable, dashes = ''): string {
  const entries = [...optionEntries(ignored)].map(([name, values]) => {
    const exempt = values.join().includes('$') ? "kubeadm's value" : code(values, ' or ')
    return `\`${dashes}${name}\`${exempt && ` (${exempt})`}`
  })
  return entries.sort().join(', ')
}

const section = (title: string, text: string) =>
  `## ${title}\n\n${text.replace(/(.{1,120})(?: |$)/gm, '$1\n').trim()}\n`

it('lists the unsimulated settings on their page', async () => {
  const rows = podFieldSupport.unsimulated.map(
    ({ paths, sentence }) => `| ${code(paths)} | ${sentence} |\n`,
  )
  const sections = [
    `## Pod spec\n\n| Field | In Kubarium |\n| - | - |\n${rows.join('')}`,
    section('KubeletConfiguration', `${listOf(kubeletFieldSupport)}.`),
    section('KubeSchedulerConfiguration', `${listOf(schedulerFieldSupport)}.`),
    ...Object.entries(flagSupport).map(([program, table]) => {
      const assumed = code(optionNames(assumedFlags[program]).map((name) => `--${name}`))
      const removal = assumed && ` Removing these has no effect either: ${assumed}.`
      return section(`Flags of ${program}`, `${listOf(table, '--')}.${removal}`)
    }),
    section('Controllers', `${code([...missingControllers].sort())}.`),
  ]
  const page = path.resolve(import.meta.dirname, '../../../docs/reference/unsimulated-settings.md')
  const marker = '<!-- The rest is generated: npx vitest run support-tables --update -->\n'
  const [written] = fs.readFileSync(page, 'utf8').split(marker)
  await expect([written + marker, ...sections].join('\n')).toMatchFileSnapshot(page)
})
