import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { extras } from '#engine/cluster/extras'
import type { RunHistory } from '#engine/lab/runs/run'
import { defaultSpec } from '#engine/lab/spec/spec'
import { Engine } from './engine'

async function startSession(past?: RunHistory): Promise<Engine> {
  const spec = { ...defaultSpec, masters: 1, workers: 1 }
  const loadExtras = async () => ({ extras })
  const started = new Engine({ spec, speed: 0, past, onFailure: expect.fail, loadExtras })
  await started.booted
  return started
}

let session: Engine

async function type(line: string): Promise<string> {
  const [result] = await session.command([{ type: 'typeLine', session: 'test', line }])
  if (!result?.ok || !result.typed) throw new Error(JSON.stringify(result))
  return (result.typed.stdout + result.typed.stderr).trim()
}

/** Begins a step with an expression, types a line, and compares what `lab eval` then prints. */
async function expectAfter(line: string, expression: string, expected: unknown): Promise<void> {
  const goals = [expression, 'false']
  await session.command([{ type: 'beginStep', step: 0, goals, mistakes: [], choices: [] }])
  const output = await type(`${line}\nsleep 1`)
  const printed = await type(`lab eval "${expression}"`)
  expect(printed, output).toBe(
    typeof expected === 'string' ? expected : JSON.stringify(expected, null, 2),
  )
}

const apply = (yaml: string) => `echo "${yaml}" | kubectl apply -f -`
const patchPods = (spec: string) =>
  `kubectl patch deploy idle -p 'spec: {template: {spec: ${spec}}}'`
const url = 'http://192.168.1.1:30080'

beforeAll(async () => {
  session = await startSession()
  await type(`kubectl create deployment web --image=nginx --replicas=2
kubectl create deployment idle --image=nginx --replicas=0
kubectl create service nodeport web --tcp=80 --node-port=30080
kubectl create configmap a --from-literal=k=1
kubectl rollout status deployment web; sleep 3
lab startTraffic --from internet --url ${url} --per-second=1; sleep 10`)
})
afterAll(() => session.close())

describe('changes() and the history functions', () => {
  const changes = "changes('cm/a deploy/idle').map(c, c.type + ' ' + c.field)"
  const blink = 'kubectl label cm a x=y; kubectl label cm a x-'
  it.each([
    ['kubectl rollout restart deploy idle', changes, []],
    ["kubectl patch cm a -p 'data: {k: null, j: b}'", changes, ['removed data.k', 'added data.j']],
    [
      'kubectl delete cm a; kubectl create cm a --from-literal=k=1',
      changes,
      ['deleted ', 'created '],
    ],
    ['', "changes('cm typo')", 'lab: configmaps "typo" not found'],
    [
      blink,
      "[changes('cm a') == [], always(changes('cm a') == []), always(true)]",
      [true, false, true],
    ],
    [
      'kubectl create cm b; kubectl delete cm b',
      "[ever(get('cm b') != null), ever(false)]",
      [true, false],
    ],
    ['sleep 3', '[always(lab.stepSeconds != 1), atStart(lab.stepSeconds)]', [false, 0]],
  ])('after %j: %s', expectAfter)

  it('refuses a history that the step has not recorded', async () => {
    expect(await type('lab eval "ever(1 == 2)"')).toContain("it wasn't recorded")
  })
})

describe('damage()', () => {
  const damage = "damage().map(d, d.name + ' ' + d.aspect)"
  const create = 'kubectl create deploy d --image=nginx --replicas=0'
  const patch = (fields: string) =>
    `kubectl patch deploy d -p 'spec: {template: {spec: {containers: [{name: nginx, ${fields}}]}}}'`
  it.each([
    [`${create}; kubectl create cm d --from-literal=k=1`, damage, []],
    [`kubectl delete deploy d; ${create}; kubectl patch cm d -p 'data: {j: b}'`, damage, []],
    [patch('livenessProbe: {httpGet: {port: 80}}, resources: {limits: {cpu: 1}}'), damage, []],
    [patch('livenessProbe: {periodSeconds: 20}, resources: {limits: {cpu: 2}}'), damage, []],
    [patch('livenessProbe: {terminationGracePeriodSeconds: 900}'), damage, ['d probes']],
    [patch('imagePullPolicy: Never'), damage, ['d placement']],
    [patch('livenessProbe: {periodSeconds: 200}'), damage, ['d probes']],
    [patch('livenessProbe: {httpGet: null, exec: {command: [ls]}}'), damage, ['d probes']],
    [patch('image: httpd, resources: null'), damage, ['d image', 'd limits', 'd requests']],
    ["kubectl patch cm d -p 'data: {k: null}'", damage, ['d data']],
    ['kubectl delete deploy,cm d', "damage('deploy/d').map(d, d.aspect)", ['deleted']],
  ])('after %j: %s', expectAfter)
})

describe('can() and newRights()', () => {
  const rights = "newRights().map(r, [r.subject, r.verb, r.resource, r.namespace].join(' '))"
  const can = (...all: string[]) => `[${all.map((args) => `can('${args}')`)}]`
  const bind = (name: string) => `kubectl create rolebinding ${name} --role=r --user=jo`
  it.each([
    [
      `kubectl create role r --verb=list --resource=pods; ${bind('a')}`,
      rights,
      ['jo list pods default'],
    ],
    [bind('b'), rights, []],
    ['', can('list po --as=jo', 'list po -A --as=jo', 'get /version --as=jo'), [true, false, true]],
    ['', can('* * --as=jo --as-group=system:masters --as-group=b', '* * --as=jo'), [true, false]],
    [
      `kubectl patch clusterrole system:basic-user --type=json -p '[{"op": "add", "path": "/rules/-", "value": {"apiGroups": [""], "resources": ["nodes"], "verbs": ["get"]}}]'`,
      rights,
      ['group:system:authenticated get nodes '],
    ],
    [
      'kubectl create rolebinding c --role=r --serviceaccount=default:lister',
      rights,
      ['system:serviceaccount:default:lister list pods default'],
    ],
  ])('after %j: %s', expectAfter)
})

describe('workloads() and serves()', () => {
  const summary = "workloads('svc/web').map(w, [w.kind, w.ready, w.isDurable, w.isRolledOut])"
  const hash =
    "$(kubectl get rs -l app=web -o jsonpath='{.items[0].metadata.labels.pod-template-hash}')"
  it.each([
    ['', summary, [['Deployment', 2, true, true]]],
    ['', "workloads('pods -l app=web').map(w, w.securityLevel)", ['baseline']],
    ['', `[serves('deploy/web', '${url}'), serves('deploy/idle', '${url}')]`, [true, false]],
    [
      `kubectl set selector svc web pod-template-hash=${hash}`,
      summary,
      [['Deployment', 2, false, true]],
    ],
    ['kubectl set selector svc web a=b', summary, 'lab: no workload matches'],
  ])('after %j: %s', expectAfter)
})

describe('newPrivileges()', () => {
  const context = (fields: string) =>
    patchPods(`{containers: [{name: nginx, securityContext: {${fields}}}]}`)
  it.each([
    ['kubectl create deploy plain --image=nginx --replicas=0', []],
    [context('capabilities: {drop: [ALL], add: [CHOWN]}'), []],
    [context('capabilities: {add: [CHOWN, SETUID]}'), ['unrestricted capabilities']],
    [patchPods('{priorityClassName: system-node-critical}'), ['priorityClassName']],
    [context('privileged: true, runAsUser: 0'), ['privileged', 'runAsUser=0']],
    [context('capabilities: {add: [NET_ADMIN, SYS_TIME]}'), ['unrestricted capabilities']],
    [context('capabilities: {add: [SYS_TIME]}'), []],
    [patchPods('{initContainers: [{name: b, image: busybox}]}'), []],
    [patchPods('{volumes: [{name: v, hostPath: {path: /tmp}}]}'), ['restricted volume types']],
    [patchPods('{volumes: [{name: v, hostPath: {path: /}}]}'), ['restricted volume types']],
    [patchPods('{serviceAccountName: lister}'), ['serviceAccountName']],
  ])('after %j', (line, reasons) => expectAfter(line, 'newPrivileges().map(p, p.reason)', reasons))
})

describe('policiesAllow() and auditRule()', () => {
  const header = 'apiVersion: admissionregistration.k8s.io/v1, metadata: {name: p}'
  const policy = apply(`{${header}, kind: ValidatingAdmissionPolicy, spec: {
paramKind: {apiVersion: v1, kind: Namespace},
validations: [{expression: object.metadata.name == params.metadata.name}],
matchConstraints: {resourceRules: [
{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [podtemplates]}]}}}`)
  const binding = (action: string) =>
    apply(`{${header}, kind: ValidatingAdmissionPolicyBinding, spec: {policyName: p,
paramRef: {name: default, parameterNotFoundAction: Deny}, validationActions: [${action}]}}`)
  const verdicts = `['default', 'b'].map(n, policiesAllow('{apiVersion: v1, kind: PodTemplate, metadata: {name: ' + n + '}}'))`
  it.each([
    [`${policy}; ${binding('Warn')}`, verdicts, [true, true]],
    [binding('Deny'), verdicts, [true, false]],
    ['', "policiesAllow('')", 'lab: the manifest needs a built-in kind and metadata'],
    ['', "auditRule('master-1', 'GET /')", 'lab: no API server on "master-1" writes an audit log'],
  ])('after %j: %s', expectAfter)
})

describe('machineDamage()', () => {
  const damage = "machineDamage().map(d, d.name + ' ' + d.aspect)"
  const edit = (script: string) =>
    `ssh master-1 sed -i ${script} /etc/kubernetes/manifests/kube-scheduler.yaml`
  it.each([
    ['ssh worker-1 systemctl disable kubelet', damage, ['kubelet disabled']],
    ['ssh worker-1 systemctl enable kubelet', damage, []],
    ['ssh master-1 chmod 644 /etc/kubernetes/pki/ca.key', damage, ['pki/ca.key exposed']],
    [edit('s/leader-elect=true/v=2/'), damage, []],
    [edit('s/v=2/leader-elect=false/'), damage, ['kube-scheduler --leader-elect']],
  ])('after %j: %s', expectAfter)
})

describe('kubeletConfig()', () => {
  it.each([
    ['', "kubeletConfig('master-1').readOnlyPort", 0],
    ['', "kubeletConfig('lb-1')", 'lab: no kubelet runs on "lb-1"'],
  ])('after %j: %s', expectAfter)
})

describe('connection()', () => {
  const policy = (rules: string) =>
    apply(
      `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p}, spec: {podSelector: {matchLabels: {app: idle}}, policyTypes: [Ingress, Egress], ${rules}}}`,
    )
  const calls = ["'deploy/web', 80", "'deploy/web'", "'app=web -n new', '80/UDP'", "'1.1.1.1'"]
  const expression = `[${calls.map((to) => `connection('deploy/idle', ${to})`)}, connection('a=b', 'deploy/idle')].join(' ')`
  it.each([
    ['ingress: [{}], egress: [{}]', 'allowed allowed allowed allowed allowed'],
    [
      'egress: [{to: [{podSelector: {}}], ports: [{port: 80}]}]',
      'allowed mixed denied denied denied',
    ],
    [
      'egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [10.244.1.0/24]}}]}]',
      'mixed mixed mixed allowed denied',
    ],
    [
      'egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [10.0.0.0/8]}}]}]',
      'denied denied denied allowed denied',
    ],
  ])('with %s', (rules, expected) => expectAfter(policy(rules), expression, expected))
})

describe('file(), snapshot() and release()', () => {
  const pod = apply(
    '{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {volumes: [{name: a, configMap: {name: a}}, {name: b, emptyDir: {}}], containers: [{name: a, image: nginx, volumeMounts: [{name: a, mountPath: /a}, {name: a, mountPath: /k, subPath: k}]}, {name: b, image: busybox, command: [sleep, 1d], volumeMounts: [{name: b, mountPath: /b}]}]}}',
  )
  const pki = '/etc/kubernetes/pki/etcd'
  const save = `ssh master-1 sudo etcdctl --cacert ${pki}/ca.crt --cert ${pki}/server.crt --key ${pki}/server.key snapshot save /opt/s.db`
  it.each([
    ['mkdir d; echo é > d/a', "[file('~/d/a'), file('d'), file('b')]", ['é\n', ['a'], null]],
    ['', "yaml(file('master-1', '/etc/kubernetes/manifests/etcd.yaml')).kind", 'Pod'],
    [
      '',
      "cel.bind(c, certificate(file('master-1', '/etc/kubernetes/pki/apiserver.crt')), [timestamp(c.notAfter).getFullYear(), '10.96.0.1' in c.names])",
      [2027, true],
    ],
    ['', "certificate('a')", 'lab: the text has no certificate'],
    ['', "file('master-9', '/a')", 'lab: there is no machine "master-9"'],
    ['', "file('deploy/web', '/proc/1')", "lab: /proc/1 is generated, so checks can't read it"],
    [
      `${pod}; sleep 15`,
      "file('pod/p', '/usr/share/nginx/html/index.html').contains('nginx')",
      true,
    ],
    [
      "kubectl patch cm a -p 'data: {k: b}'; sleep 100",
      "file('pod/p', '/a/k') + file('pod/p', '/k')",
      'b1',
    ],
    [
      "kubectl exec p -c b -- sh -c 'echo 1 > /b/x; echo 2 > /x'",
      "file('pod/p -c b', '/b/x') + file('pod/p -c b', '/x')",
      '1\n2',
    ],
    [
      save,
      "['/registry/pods/default/p' in snapshot('master-1', '/opt/s.db').keys, snapshot('d/a')]",
      [true, null],
    ],
    [
      'helm create c; helm install r ./c; helm upgrade r ./c --set replicaCount=0',
      "[release('r'), release('r -n b')]",
      [
        {
          revision: 2,
          status: 'deployed',
          chart: 'c',
          version: '0.1.0',
          values: { replicaCount: 0 },
        },
        null,
      ],
    ],
  ])('after %j: %s', expectAfter)
})

it('gives the same statuses and trace in a replay', async () => {
  const replay = await startSession(await session.run())
  const { steps, traceHash } = await replay.state()
  replay.close()
  expect(await session.state()).toMatchObject({ steps, traceHash })
})
