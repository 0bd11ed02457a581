import fs from 'node:fs'
import { beforeAll, expect, it } from 'vitest'
import { scenario } from '../../../../testing/scenario/scenario'
import { workstationAt } from '../../../../testing/workstation/workstation'

const read = (name: string) => fs.readFileSync(new URL(`testdata/${name}`, import.meta.url))
const lab = scenario({ masters: 1, workers: 1 })
const run = (line: string) => workstationAt(lab).type(`{ ${line}; } 2>&1`).stdout

beforeAll(() => {
  lab.boot()
  run(`echo ${read('create-chart.sh').toString('base64')} | base64 -d | bash`)
})

/** Removes times, ages and pod names, and the padding that depends on them. */
const normalize = (text: string) =>
  text
    .replace(/\w{3} \w{3} +\d+ [\d:]{8} \d{4}|[\d-]{10}[T ][\d:.]{8,}|\d{10}|\d+s$/gm, 'TIME')
    .replace(/^a-\w+-\w{5}/gm, 'POD')
    .replace(/ +(?=\t|$)/gm, '')

it('prints what the real Helm prints, through the life of several releases', () => {
  for (const step of read('real-helm.txt').toString().split(/^\$ /m).slice(1)) {
    const [line = '', ...output] = step.split('\n')
    expect(normalize(run(line)), line).toBe(normalize(output.join('\n')))
  }
})

it.each(['INT', 'TERM'])('records a release as failed after SIG%s', (signal) => {
  const namespace = `-n ${signal.toLowerCase()}`
  const install = `helm install i app ${namespace} --create-namespace --set image=BAD --wait`
  expect(run(`timeout -s ${signal} 3 ${install}`)).toBe(
    'Release i has been cancelled.\nError: INSTALLATION FAILED: context canceled\n',
  )
  expect(run(`helm list ${namespace} --failed -q`)).toBe('i\n')
})

it('leaves a release pending when it is killed, until a rollback', () => {
  run('helm install k app -n killed --create-namespace')
  run('timeout -s KILL 3 helm upgrade k app -n killed --set image=BAD --wait')
  expect(run('helm list -A --pending -q')).toBe('k\n')
  expect(run('helm upgrade k app -n killed')).toContain('another operation')
  expect(run('helm rollback k -n killed; helm upgrade k app -n killed')).toContain('REVISION: 4')
})

it('stores no revision for conflicting force flags, or for a dry run with a description', () => {
  run('helm install f app -n forced --create-namespace')
  const upgrade = 'helm upgrade f app -n forced'
  expect(run(`${upgrade} --force-replace --force-conflicts`)).toContain(
    '[force-conflicts force-replace] were all set',
  )
  expect(run(`${upgrade} --dry-run=client --description test`)).toContain('DESCRIPTION: test')
  expect(run(upgrade)).toContain('REVISION: 2')
})

it('restores an uninstalled release that has kept its history', () => {
  run('helm install r app -n kept --create-namespace; helm uninstall r -n kept --keep-history')
  expect(run('helm rollback r 1 -n kept; kubectl get deploy -n kept -o name')).toContain('apps/r')
  run('helm uninstall r -n kept --keep-history')
  expect(run('helm upgrade --install r app -n kept')).toContain('REVISION: 3')
})

it('names a corrupt record', () => {
  run('kubectl create secret generic bad -n kube-public --from-literal release=x')
  run('kubectl label secret bad -n kube-public owner=helm name=bad')
  expect(run('helm status bad -n kube-public')).toMatch(/delete secret bad.*\nError: release: not/)
})

it.each([
  ['helm instal', 'Did you mean this?\n\tinstall'],
  ['helm plugin list', `Kubarium doesn't simulate "helm plugin"`],
  ['helm env --qps 5', "Kubarium doesn't simulate --qps"],
  ['helm status', '"helm status" requires 1 argument'],
  ['helm help get values', 'helm get values RELEASE_NAME [flags]'],
  ['helm version --template "<{{.Version}}>"', '<v4.2.0>'],
  ['HELM_NAMESPACE=web helm env', 'HELM_NAMESPACE="web"'],
  ['helm install app -g --dry-run=client', 'NAME: app-1'],
])('%s prints %j', (line, text) => {
  expect(run(line)).toContain(text)
})
