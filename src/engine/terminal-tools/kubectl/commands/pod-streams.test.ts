import { beforeAll, expect, it } from 'vitest'
import { scenario } from '../../../../testing/scenario/scenario'
import { workstationAt } from '../../../../testing/workstation/workstation'
import { seconds } from '../../../sim/time'

const lab = scenario({ masters: 1, workers: 1 })
const { type } = workstationAt(lab)

beforeAll(() => {
  lab.boot()
  lab.apply(`
apiVersion: v1
kind: Pod
metadata: {name: two}
spec:
  containers:
  - {name: web, image: 'nginx:1.27'}
  - {name: side, image: 'busybox:1.36', command: [sh, -c, 'while true; do echo tick; sleep 1; done']}
---
apiVersion: v1
kind: Pod
metadata: {name: reader}
spec:
  containers:
  - {name: cat, image: 'busybox:1.36', command: [cat], stdin: true}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: many}
spec:
  replicas: 2
  selector: {matchLabels: {app: many}}
  template:
    metadata: {labels: {app: many}}
    spec: {containers: [{name: a, image: 'busybox:1.36', command: [sh, -c, 'echo one; echo two; sleep 900']}]}
`)
  lab.advance(seconds(20))
})

it.each([
  ['exec two -- echo hi', 'hi\n', 'Defaulted container "web" out of: web, side\n', 0],
  ['exec two -c side -- sh -c "exit 3"', '', 'command terminated with exit code 3\n', 3],
  ['exec two -c web -q -- cat /etc/hostname', 'two\n', '', 0],
  ['logs deploy/many --tail 1', 'two\n', /^Found 2 pods, using pod\/many-\w+-\w+\n$/, 0],
  ['logs two -c side --tail 2 --prefix', '[pod/two/side] tick\n[pod/two/side] tick\n', '', 0],
  [
    'logs two -c side,web',
    '',
    /^error: container side,web is not valid .* out of: web, side\n$/,
    1,
  ],
])('kubectl %s', (args, stdout, stderr, exitCode) => {
  const result = type(`kubectl ${args}`)
  expect(result).toMatchObject({ stdout, exitCode })
  if (typeof stderr === 'string') expect(result.stderr).toBe(stderr)
  else expect(result.stderr).toMatch(stderr)
})

it('forwards stdin to the command of exec until EOF', () => {
  expect(type('echo "echo given; exit 4" | kubectl exec -i two -c web -- sh')).toMatchObject({
    stdout: 'given\n',
    exitCode: 4,
  })
  expect(type('kubectl exec -i two -c side -- sh\nhostname\nexit 0')).toMatchObject({
    stdout: 'two\n',
  })
})

it('follows a log until Ctrl+C', () => {
  const { stdout, exitCode } = type('timeout 3 kubectl logs -f two -c side --tail 1')
  expect(stdout).toMatch(/^(tick\n){3,5}$/)
  expect(exitCode).toBe(124)
})

it('attaches to the main process of a container', () => {
  expect(type('echo said | timeout 2 kubectl attach -i reader')).toMatchObject({ stdout: 'said\n' })
})

it('copies files to and from a pod', () => {
  const lines = [
    'mkdir -p site/deep; echo one > site/a; echo two > site/deep/b',
    'kubectl cp site two:/tmp/site -c web',
    'kubectl exec two -c web -- cat /tmp/site/a /tmp/site/deep/b',
    'kubectl cp two:/etc/hostname name -c web >/dev/null; cat name',
  ]
  expect(type(lines.join('\n'))).toMatchObject({ stdout: 'one\ntwo\ntwo\n', exitCode: 0 })
  expect(type('kubectl cp nowhere two:/tmp -c web').stderr).toBe(
    "error: nowhere doesn't exist in local filesystem\n",
  )
})

it('debugs a pod with an ephemeral container, and debugs a node', () => {
  const ephemeral = 'kubectl debug two --image=busybox:1.36 -c guest -i -- hostname'
  expect(type(ephemeral)).toMatchObject({ stdout: 'two\n', exitCode: 0 })
  const node = 'kubectl debug node/worker-1 --image=busybox:1.36 -qi -- cat /host/etc/hostname'
  expect(type(node)).toMatchObject({ stdout: 'worker-1\n', exitCode: 0 })
})

it('forwards a local port to a pod, and proxies the API on a local port', () => {
  const lines = [
    'kubectl port-forward two 8080:80 > said & sleep 1',
    'curl -s localhost:8080 | grep -o "Welcome to nginx!" | head -n 1',
    'cat said; kill %1; sleep 1; curl -s localhost:8080 || echo gone',
    'kubectl proxy --port=9000 & sleep 1',
    'curl -s localhost:9000/api/v1/namespaces/default/pods/two | jq -r .metadata.name',
    'curl -s "localhost:9000/api/v1/pods?a=%&fieldSelector=metadata.name=two" > pods; kill %1',
    'jq -r ".items[].metadata.name" pods',
  ]
  expect(type(lines.join('\n')).stdout).toBe(
    [
      'Welcome to nginx!',
      'Forwarding from 127.0.0.1:8080 -> 80',
      'Forwarding from [::1]:8080 -> 80',
      'Handling connection for 8080',
      'gone',
      'Starting to serve on 127.0.0.1:9000',
      'two',
      'two\n',
    ].join('\n'),
  )
})

it('proxy filters requests by method, path and host', () => {
  const status = (url: string) => type(`curl -s -o /dev/null -w '%{http_code}' ${url}`).stdout
  type('kubectl proxy --reject-methods=DELETE & sleep 1')
  expect(status('localhost:8001/api')).toBe('200')
  expect(status('-X DELETE localhost:8001/api/v1/namespaces/default/pods/two')).toBe('403')
  expect(status('localhost:8001/api/v1/namespaces/default/pods/two/exec')).toBe('403')
  expect(status('-H "Host: other" localhost:8001/api')).toBe('403')
  expect(status('"localhost:8001/api/v1/pods?watch=1"')).toBe('501')
})

it('curl exchanges YAML with the API server, errors included', () => {
  const curl = 'curl -sk -H "Accept: application/yaml"'
  expect(type(`${curl} https://lb-1:6443/api/v1/pods`).stdout).toMatch(/^code: 403$/m)
  expect(type(`${curl} https://lb-1:6443/version`).stdout).toMatch(/^code: 406$/m)
  const post = `-H "Content-Type: application/yaml" -d '{metadata: {name: tea}, data: {a: thé}}'`
  const created = type(`${curl} ${post} localhost:8001/api/v1/namespaces/default/configmaps`)
  expect(created.stdout).toContain('data:\n  a: thé\n')
})

it('create --edit creates the edited object, and replace --raw sends a PUT', () => {
  type('kubectl create configmap draft --dry-run=client -o yaml > draft.yaml')
  const created = type('KUBE_EDITOR="sed -i s/draft/final/" kubectl create --edit -f draft.yaml')
  expect(created.stdout).toBe('configmap/final created\n')
  const json = `kubectl get configmap final -o json | jq '.data.a = "b"'`
  type(`${json} | kubectl replace --raw /api/v1/namespaces/default/configmaps/final -f -`)
  expect(type('kubectl get configmap final -o jsonpath={.data.a}').stdout).toBe('b')
})

it('config view --flatten embeds the files that a kubeconfig names', () => {
  type('printf hi > key; kubectl config set-credentials ann --client-key key')
  const { stdout } = type('kubectl config view --flatten')
  expect(stdout).toContain('client-key-data: aGk=')
  expect(stdout).not.toContain('OMITTED')
})

it('port-forward to a closed port resets the connection and exits', () => {
  type('kubectl port-forward two 8081:81 2> errors & sleep 1')
  expect(type('curl -s localhost:8081').exitCode).toBe(56)
  expect(type('cat errors').stdout).toMatch(
    /an error occurred forwarding 8081 -> 81: .*connection refused.*\nerror: lost connection to pod\n$/,
  )
})

it("describe prints a service account's token, which the API server accepts", () => {
  const annotations = '{kubernetes.io/service-account.name: default}'
  lab.apply(`{apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token,
    metadata: {name: legacy, annotations: ${annotations}}}`)
  const token = "$(sleep 2; kubectl describe secret legacy | awk '/^token/ {print $2}')"
  const { stdout } = type(`curl -sk https://lb-1:6443/api -H "Authorization: Bearer ${token}"`)
  expect(stdout).toContain('APIVersions')
})

it('drain prints each reason for refusing a node on its own line', () => {
  expect(type('kubectl drain worker-1 --dry-run=client').stderr).toMatch(
    / worker-1\ncannot delete [^\n]+\ncannot delete /,
  )
})
