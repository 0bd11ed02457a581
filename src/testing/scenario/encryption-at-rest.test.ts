import { beforeAll, expect, it } from 'vitest'
import { parseEncryptionConfiguration } from '#engine/cluster/control-plane/encryption-configuration'
import { keysFor } from '#engine/control-plane/apiserver/storage/transformers'
import { seconds } from '#engine/sim/time'
import { workstationAt } from '../workstation/workstation'
import { scenario } from './scenario'

const lab = scenario({ masters: 1, workers: 0 })
const { type } = workstationAt(lab)
const path = '/etc/kubernetes/pki/encryption.yaml'
const tls = ['cacert=ca.crt', 'cert=server.crt', 'key=server.key']
const etcdctl = `etcdctl ${tls.map((flag) => `--${flag.replace('=', '=/etc/kubernetes/pki/etcd/')}`).join(' ')}`

const onMaster = (line: string) => type(`ssh master-1\n${line}\nexit`).stdout
const stored = (name: string) => onMaster(`${etcdctl} get /registry/secrets/default/${name}`)
const aescbc = (name: string, letter: string) =>
  `{aescbc: {keys: [{name: ${name}, secret: ${letter.repeat(32)}}]}}`
const configuration = (providers: string, resources = 'secrets') =>
  `{apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration,
  resources: [{resources: [${resources}], providers: [${providers}]}]}`

/** Writes the configuration, and restarts the API server by giving it one more flag. */
function configure(providers: string): void {
  const edit = `s,- kube-apiserver$,&\\n    - --encryption-provider-config=${path},`
  onMaster(`echo '${configuration(providers)}' > ${path}`)
  onMaster(`sed -i '${edit}' /etc/kubernetes/manifests/kube-apiserver.yaml`)
  lab.advance(seconds(30))
}

beforeAll(() => lab.boot())

it('encrypts new writes, and older objects when they are replaced', () => {
  type('kubectl create secret generic old --from-literal=password=ancient')
  configure(`${aescbc('one', 'A')}, {identity: {}}`)
  type('kubectl create secret generic new --from-literal=password=hunter2')
  expect(stored('new')).toContain('k8s:enc:aescbc:v1:one:')
  expect(stored('new')).not.toContain('hunter2')
  expect(stored('old')).toContain('ancient')
  expect(type('kubectl get secret new -o json').stdout).not.toContain('encryption')
  type('kubectl get secrets -A -o json | kubectl replace -f -')
  expect(stored('old')).toContain('k8s:enc:aescbc:v1:one:')
})

it('keeps objects encrypted through a snapshot and a restore', () => {
  const found = onMaster(`${etcdctl} snapshot save s.db > /dev/null; grep -c hunter2 s.db`)
  expect(found).toBe('0\n')
  type('kubectl delete secret new')
  onMaster('etcdutl --data-dir /var/lib/etcd/restored snapshot restore s.db')
  onMaster("sed -i 's,--data-dir=.*,&/restored,' /etc/kubernetes/manifests/etcd.yaml")
  configure(aescbc('one', 'A'))
  lab.advance(seconds(30))
  expect(stored('new')).toContain('k8s:enc:aescbc:v1:one:')
  expect(type('kubectl get secret new -o jsonpath={.data.password}').stdout).toBe('aHVudGVyMg==')
})

it('fails to read an object without its key', () => {
  configure(aescbc('two', 'B'))
  expect(type('kubectl get secret new').stderr).toContain('no matching key was found')
  expect(type('kubectl get secrets').stderr).toContain('unable to transform key')
  expect(type('kubectl get configmaps').exitCode).toBe(0)
})

it.each([
  ['{aescbc: {keys: [{name: a, secret: c2hvcnQ=}]}}', 'not of the expected length, got 5'],
  ['{aesgcm: {keys: [{name: a, secret: "<KEY>"}]}}', 'secrets must be base64 encoded'],
  ['', 'Required value'],
])('rejects the providers [%s]', (providers, error) => {
  expect(parseEncryptionConfiguration(path, configuration(providers))).toContain(error)
})

it('matches resources by group', () => {
  const rules = [{ resources: ['*.apps', 'pandas.zoo.example'], keys: ['key'] }]
  const names = ['deployments', 'zoo.example/pandas', 'secrets']
  const keys = names.flatMap((name) => keysFor(rules, `/registry/${name}/`))
  expect(keys).toEqual(['key', 'key', 'identity'])
})

it('refuses the provider kms as a gap', () => {
  expect(parseEncryptionConfiguration(path, configuration('{kms: {}}'))).toMatchObject({
    handling: 'refused',
    notice: expect.stringContaining("Kubarium doesn't simulate the provider kms"),
  })
})
