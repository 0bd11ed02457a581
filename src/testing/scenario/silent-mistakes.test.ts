// Mistakes that leave every object healthy, and writes that never became an object.
import { describe, expect, it } from 'vitest'
import type { HTTPRoute } from '#engine/api/generated/gateway-v1'
import { httpRouteRemark } from '#engine/explain/diagnosis/network/route-remarks'
import { formatDiagnosis } from '#engine/lab/diagnosis/text'
import { workstationAt } from '../workstation/workstation'
import { scenario } from './scenario'

function boot() {
  const c = scenario({ masters: 1, workers: 1 }, { freezes: false })
  c.boot()
  void c.cluster.results
  const { type } = workstationAt(c)
  const run = (line: string) => {
    const { stdout, stderr } = type(line)
    return stdout + stderr
  }
  return {
    run,
    cluster: c.cluster,
    apply: (manifest: string) => run(`kubectl apply -f - <<'END'\n${manifest}\nEND`),
    line: (id: string) => formatDiagnosis(c.cluster.diagnose(id), c.now),
  }
}

const object = (type: string, name: string, rest: string, metadata = '') => {
  const [kind, apiVersion = 'v1'] = type.split(' ')
  return `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: { name: ${name}, ${metadata} }\n${rest}`
}

describe('the diagnosis', () => {
  const { run, apply, line, cluster } = boot()
  run('kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80')
  run('sleep 20')
  const backend = '{ service: { name: web, port: { number: 80 } } }'
  const http = (path: string, pathType = 'ImplementationSpecific') =>
    `http: { paths: [{ path: "${path}", pathType: ${pathType}, backend: ${backend} }] }`
  const forNginx = 'annotations: { kubernetes.io/ingress.class: nginx }'
  const nginx = (annotation: string) =>
    forNginx.replace(' }', `, nginx.ingress.kubernetes.io/${annotation} }`)

  it.each([
    [`rules: [{ host: a.test }, { ${http('/')} }]`, '', /dash before http.*rules\[0\]\.host/],
    [`rules: [{ ${http('/')} }, { host: a.test }]`, '', /dash before host.*rules\[1\]\.host/],
    ['rules: [{ host: a.test }]', '', /Add http\.paths/],
    [`rules: [{ ${http('/*')} }]`, forNginx, /Write \/ with pathType: Prefix.*paths\[0\]\.path/],
    [`rules: [{ ${http('/api/.*')} }]`, forNginx, /Write \/api with/],
    [`rules: [{ ${http('/api(/|$)(.*)')} }]`, forNginx, /use-regex/],
    [`rules: [{ ${http('/*')} }]`, '', undefined],
    [`defaultBackend: ${backend}, rules: [{ host: a.test }]`, '', undefined],
    [`rules: [{ host: a.test }, { host: a.test, ${http('/')} }]`, '', undefined],
    ['rules: [{ host: a.test }]', nginx('permanent-redirect: "http://b.test"'), undefined],
    [`rules: [{ ${http('/*')} }]`, nginx('use-regex: "true"'), undefined],
    [`rules: [{ ${http('/a/(.*)')} }]`, nginx('rewrite-target: /$1'), undefined],
  ])('judges an Ingress with %s %s', (spec, metadata, text) => {
    apply(object('Ingress networking.k8s.io/v1', 'web', `spec: { ${spec} }`, metadata))
    run('sleep 70')
    if (text) expect(line('ingress/web')).toMatch(text)
    else expect(line('ingress/web')).toMatch(/ ok +[^[]*$/)
    run('kubectl delete ingress web')
  })

  it("leaves the wildcard of another controller's Ingress alone", () => {
    apply(object('IngressClass networking.k8s.io/v1', 'alb', 'spec: { controller: k8s.aws/alb }'))
    const spec = `spec: { ingressClassName: alb, rules: [{ ${http('/*')} }] }`
    apply(object('Ingress networking.k8s.io/v1', 'web', spec))
    run('sleep 10')
    expect(line('ingress/web')).not.toContain('pathType')
    run('kubectl delete ingress/web ingressclass/alb')
  })

  it("judges an HTTPRoute's wildcard", () => {
    const remarkOn = (type: string) => {
      const rules = [{ matches: [{ path: { type, value: '/api/*' } }] }]
      return httpRouteRemark({
        kind: 'HTTPRoute',
        metadata: { name: 'a' },
        spec: { rules },
        status: { parents: [] },
      } as HTTPRoute)
    }
    expect(remarkOn('PathPrefix')?.cause).toMatchObject({ fix: 'Write /api with type: PathPrefix' })
    expect(remarkOn('RegularExpression')).toBeUndefined()
  })

  const variable = (name: string) =>
    `env: [{ name: ${name}, valueFrom: { secretKeyRef: { name: login, key: word } } }]`
  const mount = 'volumeMounts: [{ name: v, mountPath: /v }]'

  it.each([
    ['password', variable('A'), true],
    ['admin123', 'envFrom: [{ secretRef: { name: login } }]', true],
    ['Passw0rd', mount, true],
    ['Xk9pT2mZ', variable('DB_PASSWORD'), true],
    ['cGFzc3dvcmQ=', variable('DB_PASSWORD'), false],
    ['q83vEjRWeJq8/t3K', variable('AES_KEY'), false],
    ['q83vEjRWeJq8/t3K', mount, false],
    ['password', '', false],
  ])("judges %s under a Secret's data, with %s", (value, use, isWrong) => {
    apply(object('Secret', 'login', `data: { word: ${value} }`))
    const volumes = `volumes: [${use === mount ? '{ name: v, secret: { secretName: login } }' : ''}]`
    apply(
      object('Pod', 'db', `spec: { ${volumes}, containers: [{ name: a, image: nginx, ${use} }] }`),
    )
    run('sleep 15')
    expect(line('pod/db')).toMatch(isWrong ? /stringData\. \[secret\/login data\.word/ : /ok\n/)
    expect(run('lab result').includes('stringData')).toBe(isWrong)
    run('kubectl delete pod db; sleep 10')
  })

  it("gives a CronJob's next time, also after a change", () => {
    const change = (schedule: string) =>
      run(`kubectl patch cronjob tick -p '{"spec":{"schedule":"${schedule}"}}'; sleep 20`)
    run('kubectl create cronjob tick --image=busybox --schedule="1 3 29 2 *" -- date; sleep 20')
    expect(run('lab result')).toMatch(/tick starts its next Job at 03:01 UTC on \d{4}-02-29/)
    change('* * * * *')
    run('sleep 70')
    expect(line('cronjob/tick')).not.toContain('spec.schedule')
    change('@every 5h')
    const before = line('cronjob/tick')
    expect(before).toMatch(/ok .*next Job at .*spec\.schedule/)
    run('sleep 120')
    expect(line('cronjob/tick')).toBe(before)
    change('0 0 30 2 *')
    expect(line('cronjob/tick')).toContain('never starts a Job')
    run('kubectl delete cronjob tick')
  })

  it.each([
    ['extensions/v1beta1', 'Deployment', /Write apiVersion: apps\/v1.*scaleTargetRef\.apiVersion/],
    ['apps/v1', 'deployment', /Write kind: Deployment.*scaleTargetRef\.kind/],
  ])("corrects an autoscaler's target %s %s", (apiVersion, kind, text) => {
    const autoscaler = (type: string) =>
      object(
        'HorizontalPodAutoscaler autoscaling/v2',
        'web',
        `spec: { maxReplicas: 2, scaleTargetRef: { ${type}, name: web } }`,
      )
    apply(autoscaler(`apiVersion: ${apiVersion}, kind: ${kind}`))
    run('sleep 30')
    expect(line('horizontalpodautoscaler/web')).toMatch(text)
    apply(autoscaler('apiVersion: apps/v1, kind: Deployment'))
    expect(line('horizontalpodautoscaler/web')).not.toMatch(/scaleTargetRef|no matches/)
    run('kubectl delete hpa web')
  })

  it("doesn't blame the selector of a Service whose Deployment is scaled to 0", () => {
    run('kubectl scale deployment web --replicas=0; sleep 20')
    expect(line('service/web')).toMatch(/ok .*scaled to 0\. \[deployment\/web spec\.replicas/)
    const response = cluster.request(
      'worker-1',
      `http://${run('kubectl get service web -o jsonpath={.spec.clusterIP}')}`,
    )
    let mend: string | undefined
    if (typeof response !== 'string')
      response.onDone((done) => {
        mend = done.mend
      })
    run('sleep 10')
    expect(mend).toMatch(/scaled to 0\. Check deployment\/web spec\.replicas/)
  })
})

describe('lab result', () => {
  const { run, apply } = boot()
  const pod = (name: string, rest = '') =>
    object('Pod', name, `spec: { containers: [{ name: a, image: nginx, ${rest} }] }`)
  const result = () => run('sleep 20; lab result')

  it('reports a refusal before any result, and beside what was applied', () => {
    apply(pod('a', 'prots: []'))
    expect(result()).toMatch(/^Nothing was changed\. .*refused.*unknown field .*prots.*\n$/)
    apply(`${pod('a')}\n---\n${pod('B')}`)
    expect(result()).toMatch(/^Running after .*was refused.*"B" is invalid.*\n$/)
  })

  it.each([
    [`kubectl apply -f - <<'END'\n${pod('a', 'prots: []')}\nEND`, 'unknown field'],
    [`kubectl apply -f - <<'END'\n${pod('a', 'tty: true')}\nEND`, 'may not change fields'],
    ["echo 'a: b: c' | kubectl replace -f -", 'error parsing'],
    [`kubectl -n default patch pod a -p '{"spec":{"hostname":"b"}}'`, 'is invalid'],
    ['kubectl run a --image=nginx', 'already exists'],
    ['kubectl create deployment b --imge=nginx', 'unknown flag'],
  ])('reports that %s was refused', (line, text) => {
    run(line)
    expect(result()).toMatch(new RegExp(`^Nothing was changed\\. .*${text}.*\n$`))
    apply(pod('a'))
    expect(result()).not.toContain('refused')
  })

  it.each([
    'kubectl run a --image=nginx --dry-run=server',
    'kubectl auth can-i create pods --as=nobody',
    'kubectl auth can-i get secrets --as=nobody',
    'kubectl exec a -- false',
    'kubectl rollout status deployment/none',
    'kubectl label pod b x=y; kubectl run b --image=nginx; kubectl label pod b x=y',
  ])('reports no refusal after %s', (line) => {
    run(line)
    expect(result()).toMatch(/^Running after [^\n]*\n$/)
  })

  it('drops a refusal at the next change', () => {
    run('kubectl delete pod none')
    run('lab powerOff worker-1')
    expect(result()).not.toContain('refused')
    run('kubectl delete pod none')
    expect(result()).toMatch(/^Nothing was changed.*\nworker-1 is off/s)
  })
})
