import { beforeAll, describe, expect, it } from 'vitest'
import { scenario } from '../../../../testing/scenario/scenario'
import { workstationAt } from '../../../../testing/workstation/workstation'
import { requestInfo } from '../../../api/machinery/request-info'
import { needsRun } from '../../../client/needs-run'
import { ruleMatches } from '../../../control-plane/apiserver/audit/policy'
import { millis, seconds } from '../../../sim/time'
import { machineFiles } from '../../../userland/files/machine-files'
import { root } from '../../../userland/files/user'
import { createStories } from '../../create-stories'
import { ComponentFlags } from '../flags'
import { loadPlugins } from './admission-configuration'
import { AuditLogFile } from './audit-log-file'
import { loadAuditor } from './audit-options'
import type { Startup } from './startup'

const policyHeader = 'apiVersion: audit.k8s.io/v1\nkind: Policy\n'
const admissionHeader = 'apiVersion: apiserver.config.k8s.io/v1\nkind: AdmissionConfiguration\n'
const securityHeader =
  'apiVersion: pod-security.admission.config.k8s.io/v1, kind: PodSecurityConfiguration'
const files = {
  'audit.yaml': `${policyHeader}rules:
- { level: RequestResponse, resources: [{ resources: [secrets] }], omitManagedFields: true }
- { level: Metadata, users: [kubernetes-admin, "system:anonymous"], namespaces: [default, free], omitStages: [RequestReceived] }`,
  'admission.yaml': `${admissionHeader}plugins:
- { name: PodSecurity, path: security.yaml }
- name: PodNodeSelector
  configuration: { podNodeSelectorPluginConfig: { free: disk=ssd } }
- name: ImagePolicyWebhook
  configuration: { imagePolicy: { kubeConfigFile: /srv/backend.conf, defaultAllow: true, allowTTL: -1 } }`,
  'security.yaml': `{ ${securityHeader}, defaults: { enforce: baseline, audit: restricted },
  exemptions: { namespaces: [kube-system, free] } }`,
  'backend.conf': `current-context: c
contexts: [{ name: c, context: { cluster: c } }]
clusters: [{ name: c, cluster: { server: "http://10.96.0.77/review" } }]`,
}
const flags = [
  'audit-policy-file=/srv/audit.yaml',
  'audit-log-path=/srv/log/audit.log',
  'admission-control-config-file=/srv/admission.yaml',
]

const lab = scenario({ masters: 1, workers: 1 })
function run(line: string): string {
  const { stdout, stderr } = workstationAt(lab).type(line)
  return stdout + stderr
}
const apply = (yaml: string) => run(`kubectl apply -f - <<'EOF'\n${yaml}\nEOF`)
const eventsWith = (text: string) =>
  run(`ssh master-1 sudo grep ${text} /srv/log/audit.log`)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))

beforeAll(() => {
  lab.boot()
  const writes = Object.entries(files).map(
    ([name, text]) => `cat > /srv/${name} <<'EOF'\n${text}\nEOF`,
  )
  const edits = [
    ...flags.map((flag) => `s|- kube-apiserver|&\\n    - --${flag}|`),
    's|NodeRestriction|&,PodTolerationRestriction,PodNodeSelector,ImagePolicyWebhook|',
    's|volumeMounts:|&\\n    - { name: srv, mountPath: /srv }|',
    's|volumes:|&\\n  - { name: srv, hostPath: { path: /srv } }|',
  ]
  const sed = `sed -i '${edits.join(';')}' /etc/kubernetes/manifests/kube-apiserver.yaml`
  run(['ssh root@master-1', 'mkdir -p /srv', ...writes, sed, 'exit'].join('\n'))
  lab.advance(seconds(60))
  run('kubectl create namespace free; sleep 1')
})

describe('auditing', () => {
  it.each([
    [{ resources: [{ resources: ['pods'] }] }, '/api/v1/namespaces/a/pods/b/log', false],
    [{ resources: [{ resources: ['*/log'] }] }, '/api/v1/namespaces/a/pods/b/log', true],
    [{ resources: [{ resources: ['deployments'] }] }, '/apis/apps/v1/deployments', false],
    [{ resources: [{ resources: ['nodes'], resourceNames: ['a'] }] }, '/api/v1/nodes/b', false],
    [{ namespaces: [''], verbs: ['list'], userGroups: ['dev'] }, '/api/v1/nodes', true],
    [{ namespaces: [''] }, '/version', false],
    [{ nonResourceURLs: ['/api*'] }, '/apis/apps', true],
    [{ nonResourceURLs: ['/api*'] }, '/api/v1/nodes', false],
  ])('matches %j against %s: %s', (rule, path, expected) => {
    expect(ruleMatches(rule, requestInfo('GET', path), { user: 'jane', groups: ['dev'] })).toBe(
      expected,
    )
  })

  it('logs bodies, impersonation and refusals', () => {
    run(
      'kubectl create secret generic safe --from-literal=pin=1; kubectl get secret safe --as jane',
    )
    const [created, received, refused] = eventsWith('safe')
    expect(created.requestObject).toMatchObject({ data: { pin: 'MQ==' }, type: 'Opaque' })
    expect(created.responseObject.metadata).not.toHaveProperty('managedFields')
    expect(received).toMatchObject({ stage: 'RequestReceived', auditID: refused.auditID })
    expect(refused).toMatchObject({
      user: { username: 'kubernetes-admin' },
      impersonatedUser: { username: 'jane' },
      responseStatus: { reason: 'Forbidden', code: 403 },
      annotations: { 'authorization.k8s.io/decision': 'forbid' },
    })
    run('curl -k -H "Authorization: Bearer x" https://lb-1:6443/api/v1/namespaces/a/secrets/denied')
    expect(eventsWith('secrets/denied')).toMatchObject([
      { stage: 'ResponseStarted', responseStatus: { code: 401 } },
    ])
  })

  it('logs the start and the end of a stream', () => {
    run('timeout 1 kubectl get limitranges -w; sleep 1')
    expect(eventsWith('limitranges').map(({ verb, stage }) => `${verb} ${stage}`)).toEqual([
      'list ResponseComplete',
      'watch ResponseStarted',
      'watch ResponseComplete',
    ])
  })

  it("turns an external client's audited read into an input, but not the page's", () => {
    const leavesReadOnlyLoop = (path: string, userAgent?: string) =>
      needsRun(lab.sendRaw({ method: 'GET', path, userAgent }))
    expect(leavesReadOnlyLoop('/api/v1/secrets', 'kubectl')).toBe(true)
    expect(leavesReadOnlyLoop('/api/v1/nodes', 'kubectl')).toBe(false)
    expect(leavesReadOnlyLoop('/api/v1/secrets')).toBe(false)
  })

  it("adds a policy's annotations", () => {
    const header = 'apiVersion: admissionregistration.k8s.io/v1\nmetadata: { name: p }'
    apply(`${header}
kind: ValidatingAdmissionPolicy
spec:
  matchConstraints:
    resourceRules: [{ apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps] }]
  validations: [{ expression: "true" }, { expression: "false", message: bad }]
  auditAnnotations: [{ key: name, valueExpression: string(object.metadata.name) }]
---
${header}
kind: ValidatingAdmissionPolicyBinding
spec: { policyName: p, validationActions: [Audit] }`)
    run('kubectl create configmap noted')
    expect(eventsWith('noted')[0].annotations).toMatchObject({
      'p/name': 'noted',
      'validation.policy.admission.k8s.io/validation_failure':
        '[{"message":"bad","policy":"p","binding":"p","expressionIndex":1,"validationActions":["Audit"]}]',
    })
  })

  it.each([
    [{ sizeMiB: 1, backups: 1, ageDays: 0 }, 2],
    [{ sizeMiB: 0, backups: 0, ageDays: 0 }, 4],
  ])('rotates with %j, and keeps %i files', (limits, count) => {
    const { env } = lab.cluster.outside
    const log = new AuditLogFile(env, `/logs-${count}/audit.log`, limits)
    const line = 'x'.repeat(1e6)
    for (let i = 0; i < 50; i++) {
      lab.cluster.sim.inject('test.write', () => log.write(line))
      lab.advance(millis(1))
    }
    const backups = Array(count - 1).fill(expect.stringMatching(/^audit-[\dT.-]{23}\.log$/))
    expect(machineFiles(env).for(root).list(`/logs-${count}`)).toEqual({
      ok: true,
      value: [...backups, 'audit.log'],
    })
  })
})

describe('admission configuration', () => {
  it("applies Pod Security's defaults and exemptions", () => {
    const create = 'kubectl run bold --image=nginx --privileged'
    expect(run(create)).toContain('violates PodSecurity "baseline:latest"')
    expect(run(`${create} -n free`)).toBe('pod/bold created\n')
    expect(eventsWith('bold').map(({ annotations }) => annotations)).toMatchObject([
      { 'pod-security.kubernetes.io/audit-violations': expect.stringContaining('restricted') },
      {
        'pod-security.kubernetes.io/exempt': 'namespace',
        'imagepolicywebhook.image-policy.k8s.io/failed-open': 'true',
      },
    ])
    expect(run('kubectl label ns free pod-security.kubernetes.io/enforce=restricted')).toContain(
      'the policy (enforce=restricted:latest) will be ignored',
    )
  })

  it('restricts tolerations and node selectors', () => {
    const annotate = (name: string) =>
      run(
        `kubectl annotate ns free 'scheduler.alpha.kubernetes.io/${name}=[{"key":"a","operator":"Exists"}]'`,
      )
    const create = 'kubectl run web -n free --image=nginx --dry-run=server -o yaml'
    annotate('defaultTolerations')
    expect(run(create)).toContain('- key: a\n')
    expect(run(`${create} --overrides '{"spec":{"nodeSelector":{"disk":"hdd"}}}'`)).toContain(
      'labels conflict with its namespace whitelist',
    )
    annotate('tolerationsWhitelist')
    expect(run(create)).toContain('default tolerations) conflict with its namespace whitelist')
  })

  it("obeys the image policy's backend", () => {
    const server = `server { default_type application/json; location / { return 200 '{"status":{"reason":"untagged"}}'; } }`
    const script = 'echo "$0" > /etc/nginx/conf.d/default.conf; exec nginx -g "daemon off;"'
    const spec = {
      containers: [{ name: 'c', image: 'nginx', command: ['sh', '-c', script, server] }],
    }
    apply(
      JSON.stringify({
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name: 'backend', labels: { app: 'backend' } },
        spec,
      }),
    )
    run('kubectl expose pod backend --port 80 --cluster-ip 10.96.0.77; sleep 10')
    expect(run('kubectl run other --image=redis')).toContain('denied one or more images: untagged')
  })
})

describe('errors at startup', () => {
  const startup = (values: Record<string, string>, text: string | undefined): Startup => ({
    env: lab.cluster.outside.env,
    flags: new ComponentFlags(new Map(Object.entries(values))),
    open: (path) => (path === '/file' ? text : undefined),
    hostPathOf: (path, access) => (access ? undefined : path),
  })

  it.each([
    [undefined, 'failed to read file path "/file": open /file: no such file or directory'],
    [policyHeader, 'loaded illegal policy with 0 rules: from file /file'],
    [`${policyHeader}rules: [null, { level: all }]`, 'rules[1].level: Unsupported value: "all"'],
    [
      `${policyHeader}rules: [{ resources: [pods] }]`,
      'failed decoding: json: cannot unmarshal string',
    ],
    [`\ufeff${policyHeader}rules:\r\n- level: None\r\n`, 'open /log: read-only file system'],
  ])('audit policy %j', (text, error) => {
    const values = { 'audit-policy-file': '/file', 'audit-log-path': '/log' }
    expect(() => loadAuditor(startup(values, text))).toThrow(error)
  })

  it.each([
    ['{ nam: a }', 'strict decoding error: unknown field "plugins[0].nam"'],
    ['', `couldn't init admission plugin "ImagePolicyWebhook": no config specified`],
    ['{ name: ImagePolicyWebhook, configuration: {} }', 'no configuration has been provided'],
    ['{ name: PodSecurity, path: gone }', "Couldn't open admission plugin configuration /gone"],
    [
      `{ name: PodSecurity, configuration: { ${securityHeader}, defaults: { warn: x } } }`,
      'PodSecurity configuration error: warn: must be one of',
    ],
  ])('admission plugins [%s]', (plugin, error) => {
    const enabled = plugin.includes('PodSecurity') ? '' : 'ImagePolicyWebhook'
    const values = { 'admission-control-config-file': '/file', 'enable-admission-plugins': enabled }
    expect(() => loadPlugins(startup(values, `${admissionHeader}plugins: [${plugin}]`))).toThrow(
      error,
    )
  })
})

it("serves metrics, and keeps the mirror's counts out of the run", () => {
  const read = (path: string) => lab.sendRaw({ method: 'GET', path, userAgent: 'kubectl' }).body
  run('kubectl get componentstatuses')
  read('/api/v1/componentstatuses')
  const counter =
    'resource="componentstatuses",scope="cluster",subresource="",verb="LIST",version="v1"}'
  expect(read('/metrics')).toContain(`${counter} 2\n`)
  const metrics = run('kubectl get --raw /metrics | grep -v duration')
  expect(metrics).toContain(`${counter} 1\n`)
  expect(metrics).toContain('apiserver_storage_objects{resource="nodes"} 2\n')
  expect(metrics).toMatch(/deprecated_apis.*componentstatuses/)
  expect(run('kubectl get --raw /metrics --as jane')).toContain('cannot get path "/metrics"')
})

it('allocates from a new ServiceCIDR, and keeps it while it is in use', () => {
  const expose = 'kubectl expose -n kube-system service kube-dns --name far --cluster-ip 10.200.0.1'
  const reason =
    'sleep 15; kubectl get servicecidr more -o jsonpath={..status.conditions[0].status}'
  expect(run(expose)).toContain('the provided network does not match the current range')
  apply(
    'apiVersion: networking.k8s.io/v1\nkind: ServiceCIDR\nmetadata: { name: more }\nspec: { cidrs: [10.200.0.0/30] }',
  )
  expect(run(`${expose}; ${reason}`)).toBe('service/far exposed\nTrue')
  expect(run('ssh worker-1 curl -s 10.200.0.1:9153/metrics')).toContain('coredns_build_info')
  run('kubectl delete servicecidr kubernetes --wait=false')
  const create = (name: string) => run(`kubectl create service clusterip ${name} --tcp 80 -o yaml`)
  expect(create('a')).toContain('clusterIP: 10.200.0.2')
  expect(create('b')).toContain('failed to allocate a serviceIP for Service "b": range is full')
  expect(run(`kubectl delete servicecidr more --wait=false; ${reason}`)).toContain('False')
  expect(
    run(`kubectl delete service a; kubectl delete -n kube-system service far; ${reason}`),
  ).toContain('NotFound')
})

it('explains an exit by the edit of the manifest, and recovers once the file exists', () => {
  run(
    'ssh master-1 sudo sed -i s/audit.yaml/gone.yaml/ /etc/kubernetes/manifests/kube-apiserver.yaml',
  )
  lab.advance(seconds(5))
  const { causes } = lab.cluster.sim
  let step = causes.lastId
  while (step > 0 && causes.step(step)?.verb !== 'processExit') step--
  const story = createStories(lab.cluster).story({
    question: 'why',
    anchor: { type: 'step', id: step },
  })
  expect(story?.rows.map(({ text }) => text).join(' ')).toMatch(/sed -i.*audit policy/)
  run('ssh master-1 sudo cp /srv/audit.yaml /srv/gone.yaml; sleep 40; kubectl get secret back')
  expect(eventsWith('secrets/back')).toHaveLength(2)
})
