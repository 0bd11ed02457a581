// The narrator's lines after ordinary actions on the demo's app. `-u` rewrites transcripts.txt.

import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { type ActionReport, placesText } from '#engine/lab/explanations/result'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { millis, minutes, seconds } from '#engine/sim/time'
import { demoManifest } from '#teaching/lessons/demo/manifest'
import { isLanding, sampleOf } from '../../tools/test-run/landing'
import { workload } from '../captions/demo'
import { InvariantReporter } from '../checkers/reporter'
import { ResultRules } from '../checkers/result-rules'
import { type Scenario, scenario } from '../scenario/scenario'

const apply = (yaml: string) => `echo '${yaml}' | kubectl apply -f -`
const patch = (container: string) =>
  `kubectl patch deploy welcome -p 'spec: {template: {spec: {containers: [{name: nginx, ${container}}]}}}'`
const storage = 'accessModes: [ReadWriteOnce], storageClassName: ""'
const volume = `---\n{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {${storage}, capacity: {storage: 1Gi}, hostPath: {path: /d}}}`
const claim = `---\n{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {${storage}, resources: {requests: {storage: 1Gi}}}}`
const failingJob = `---\n{apiVersion: batch/v1, kind: Job, metadata: {name: migrate}, spec: {backoffLimit: 2, template: {spec: {restartPolicy: Never, containers: [{name: main, image: busybox, command: [sh, -c, "sleep 3; exit 1"]}]}}}}`
const waitForDb =
  'initContainers: [{name: wait-db, image: busybox, command: [sh, -c, "until nslookup db.default.svc.cluster.local; do sleep 2; done"]}]'
const stray = (kind: string, rest: string) =>
  apply(
    `---\n{apiVersion: v1, kind: ${kind}, metadata: {name: copy, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: abc, controller: true}]}, ${rest}}`,
  )
const hook = `---\n{apiVersion: batch/v1, kind: Job, metadata: {name: migrate, annotations: {helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded}}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: busybox, command: [sleep, "12"]}]}}}}`
const undo = 'kubectl rollout undo deploy/welcome'

/** Each line is typed once the one before has its result. */
const scripts: readonly (readonly [string, Partial<ClusterSpec>, ...string[]])[] = [
  [
    'Rollouts',
    {},
    patch('image: "nginx:1.28"'),
    patch('image: ngnix'),
    undo,
    patch('readinessProbe: {httpGet: {path: /healthz, port: 80}}'),
    undo,
    patch('command: [sh, -c, "exit 1"]'),
    undo,
    patch('resources: {requests: {cpu: 100}}'),
    undo,
    patch('lifecycle: {preStop: {sleep: {seconds: 5}}}, readinessProbe: {tcpSocket: {port: 80}}'),
    'kubectl rollout restart deploy/welcome',
    `kubectl rollout pause deploy/welcome; ${patch('image: "nginx:1.26"')}`,
    'kubectl rollout resume deploy/welcome',
    `kubectl patch deploy welcome -p 'spec: {strategy: {type: Recreate, rollingUpdate: null}}'`,
    patch('image: "nginx:1.25"'),
  ],
  [
    'Other changes',
    {},
    'kubectl scale deploy welcome --replicas=4',
    'kubectl delete $(kubectl get pods -o name | head -1)',
    'kubectl drain worker-1 --ignore-daemonsets',
    'kubectl uncordon worker-1',
    'lab addWorker',
    'kubectl create pdb all --selector=app=welcome --min-available=4',
    'kubectl drain worker-2 --ignore-daemonsets --timeout=20s',
    `kubectl patch svc welcome -p 'spec: {ports: [{port: 80, targetPort: 8080}]}'`,
    `kubectl patch svc welcome -p 'spec: {ports: [{port: 80, targetPort: 80}]}'`,
    'kubectl -n kube-system scale deploy coredns --replicas=0',
    'kubectl -n kube-system scale deploy coredns --replicas=2',
    'kubectl scale deploy welcome --replicas=0',
    'lab stopTraffic; kubectl delete deploy,svc welcome',
    apply(workload('Deployment', 'api', 'image: nginx, envFrom: [{configMapRef: {name: env}}]')),
    'kubectl create job once --image=busybox -- sleep 20; sleep 30',
    'kubectl create cm env --from-literal=A=1',
    `kubectl patch cm env -p 'data: {A: "2"}'`,
    `kubectl create cronjob tick --image=busybox --schedule='*/2 * * * *' -- true`,
    'helm create shop; helm install shop ./shop',
    'helm upgrade shop ./shop --set replicaCount=2',
    'helm rollback shop',
    'helm uninstall shop',
  ],
  [
    'Workers',
    {},
    'lab powerOff worker-2; sleep 28; lab powerOn worker-2',
    'lab powerOff worker-1',
    'lab powerOn worker-1',
    'lab crashProcess worker-2 kubelet',
    'lab crashProcess worker-2 kube-proxy',
    'ssh worker-2 sudo systemctl stop kubelet',
    'ssh worker-2 sudo systemctl start kubelet',
    'lab powerOff worker-1; lab powerOff worker-2; lab powerOff worker-3',
    'lab powerOn worker-1; lab powerOn worker-2; lab powerOn worker-3',
    apply(workload('DaemonSet', 'agent', 'image: nginx')),
    'lab powerOff worker-1',
    'lab powerOn worker-1',
    'lab powerOff master-1',
    'lab powerOn master-1',
  ],
  [
    'Masters and links',
    { masters: 3 },
    ...[1, 2, 3].flatMap((n) => [`lab powerOff master-${n}`, `lab powerOn master-${n}`]),
    'lab powerOff master-1; lab powerOff master-2',
    'lab powerOff worker-1',
    'lab powerOn master-1; lab powerOn master-2; lab powerOn worker-1',
    'lab powerOff lb-1; sleep 70',
    'lab powerOn lb-1',
    'lab splitNetwork master-3,worker-1 master-1,master-2,worker-2,worker-3,lb-1',
    'lab healNetwork',
  ],
  [
    'One trouble after another',
    {},
    'kubectl delete node worker-3',
    'lab restart worker-3',
    'kubectl create pdb all --selector=app=welcome --min-available=3',
    '(sleep 20; kubectl delete pdb all) & kubectl drain worker-2 --ignore-daemonsets',
    'kubectl scale deploy welcome --replicas=0',
    'kubectl uncordon worker-2; kubectl scale deploy welcome --replicas=3',
    `${patch('livenessProbe: {httpGet: {path: /nope, port: 80}}')}; sleep 40`,
    undo,
    apply(
      '{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "none"}, "spec": {"podSelector": {}}}',
    ),
    patch('image: ngnix'),
    'kubectl delete netpol none',
    'lab powerOff worker-1',
  ],
  [
    'Effects',
    {},
    'kubectl label $(kubectl get pods -o name | head -1) app=debug --overwrite',
    'kubectl label pod -l app=debug app=welcome --overwrite',
    'kubectl taint node worker-1 gpu=true:NoSchedule',
    'kubectl taint node worker-2 gpu=true:NoExecute',
    'kubectl taint node worker-1 worker-2 gpu-',
    'kubectl create deploy green --image=nginx:1.28 --replicas=2',
    'kubectl set selector svc welcome app=green',
    `kubectl exec deploy/welcome -- sh -c 'kill 1'`,
    'kubectl delete rs -l app=welcome',
    'kubectl exec deploy/welcome -- fallocate -l 90G /tmp/big; sleep 30',
    'kubectl delete svc welcome',
    'kubectl create quota few --hard=pods=1',
    'lab stopTraffic; kubectl delete quota few',
    'kubectl expose deploy green --port=80',
    'kubectl delete deploy welcome',
    'kubectl create ns team; kubectl -n team create deploy app --image=nginx --replicas=2',
    'kubectl delete ns team',
  ],
  [
    'Changes that a controller undoes',
    { workers: 1 },
    'lab stopTraffic; kubectl scale rs -l app=welcome --replicas=5',
    'kubectl scale rs -l app=welcome --replicas=0',
    'kubectl set image rs -l app=welcome nginx=nginx:1.28',
    'kubectl delete endpointslice -l kubernetes.io/service-name=welcome',
    'kubectl delete endpoints welcome',
    `kubectl patch clusterrole view -p 'rules: []'`,
    'kubectl create cm notes; kubectl delete cm --all',
    stray('Secret', 'stringData: {A: b}'),
    stray('Pod', 'spec: {containers: [{name: web, image: nginx}]}'),
    'kubectl autoscale deploy welcome --min=2 --max=4',
    'kubectl scale deploy welcome --replicas=1; sleep 16',
    'kubectl scale deploy welcome --replicas=6; sleep 16',
  ],
  [
    'What is gone, or only seems to work',
    { workers: 2 },
    'lab stopTraffic; kubectl create rolebinding rb --clusterrole=veiw --serviceaccount=default:app',
    'kubectl run tmp --image=busybox --restart=Never --rm -i -- true',
    `helm create shop; echo '${hook}' > shop/templates/hook.yaml; helm install shop ./shop`,
    apply(
      workload('Deployment', 'api', 'image: yourname/api, envFrom: [{secretRef: {name: key}}]'),
    ),
    'kubectl create secret generic key',
    'kubectl delete secret key',
    'kubectl delete deploy/api deploy/shop svc/shop',
    'kubectl drain worker-1 --ignore-daemonsets & sleep 0.5; kubectl uncordon worker-1',
    apply(workload('DaemonSet', 'agent', 'image: nginx')),
    'kubectl taint node worker-1 team=a:NoSchedule',
    'kubectl delete pod -l app=agent --field-selector spec.nodeName=worker-1',
  ],
  [
    'Room on one worker',
    { workers: 1 },
    'lab stopTraffic; kubectl create priorityclass high --value=1000',
    apply(workload('Deployment', 'batch', 'image: nginx, resources: {requests: {cpu: 3}}')),
    `kubectl run vip --image=nginx --overrides='{"spec": {"priorityClassName": "high", "containers": [{"name": "vip", "image": "nginx", "resources": {"requests": {"cpu": 3}}}]}}'`,
    'kubectl delete pod vip',
    `kubectl run fast --image=nginx --overrides='{"spec": {"nodeSelector": {"disk": "ssd"}}}'`,
    'kubectl label node worker-1 disk=ssd',
    'kubectl label node worker-1 disk-',
    'kubectl set image pod/fast fast=nginx:1.28',
  ],
  [
    'Changes that start no pod',
    { workers: 1 },
    `lab stopTraffic; kubectl patch svc welcome -p 'spec: {sessionAffinity: ClientIP}'`,
    apply(
      '---\n{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: out}, spec: {podSelector: {}, policyTypes: [Egress]}}',
    ),
    'kubectl create job once --image=busybox -- true; kubectl run portal --image=yourname/portal',
    'kubectl delete job once',
    'kubectl create job slow --image=busybox -- sleep 600',
    `kubectl patch job slow -p 'spec: {activeDeadlineSeconds: 1}'`,
    `kubectl delete job slow; ${apply(volume)}; ${apply(claim)}`,
    `kubectl delete pvc data; ${apply(claim)}`,
  ],
  [
    'Jobs whose success is a guess',
    { workers: 1 },
    `lab stopTraffic; kubectl create job backup --image=postgres:17 -- sh -c 'pg_dump -h nosuchhost > b.sql'`,
    'kubectl create job migrate --image=yourname/migrate; sleep 15',
    'kubectl create job dump --image=postgres:17 -- pg_dump; kubectl create job real --image=busybox -- true; sleep 15',
    `kubectl create cronjob nightly --image=postgres:17 --schedule='* * * * *' -- sh -c pg_dump; sleep 70`,
  ],
  [
    'Slow machines',
    {},
    'lab slowLinks worker-2 --latency 800ms',
    'lab slowLinks worker-2 --latency 800ms --loss-permille 300; sleep 20',
    'lab reconnect worker-2',
  ],
  [
    'Hosted masters, and two workers in turn',
    { masters: 3, hosted: true },
    'lab powerOff master-1',
    'lab powerOff worker-1; sleep 70; lab powerOff worker-2',
  ],
  [
    'Waits with a setting',
    { workers: 1 },
    `lab stopTraffic; ${apply(failingJob)}; sleep 45`,
    'kubectl delete job migrate',
    apply(
      workload('Deployment', 'api', 'image: nginx').replace(
        '{ containers',
        `{ ${waitForDb}, containers`,
      ),
    ),
    'kubectl create service clusterip db --tcp=5432',
    'kubectl delete all --all',
    apply(
      workload(
        'Deployment',
        'shy',
        'image: nginx, readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 30}',
      ),
    ),
    'kubectl run deaf --image=busybox -- sleep 3600',
    'kubectl delete pod deaf',
    'minikube addons enable ingress',
  ],
  [
    'An autoscaler',
    { workers: 1 },
    'lab stopTraffic; minikube addons enable metrics-server; sleep 30',
    `kubectl scale deploy welcome --replicas=1; ${patch('resources: {requests: {cpu: 2m}}')}`,
    'kubectl autoscale deploy welcome --max=5 --cpu=50%',
    'lab startTraffic outside http://welcome.default --per-second 50; sleep 70',
    'lab stopTraffic; sleep 70',
  ],
  [
    'Scaling without a leader',
    { masters: 3 },
    'lab stopTraffic; lab powerOff master-3; sleep 6; kubectl scale deploy welcome --replicas=4',
  ],
]

/** A transcript leaves out a line in which only counts and times have changed. */
const wordingOf = (report: ActionReport): string =>
  placesText(report)
    .replace(/(?<![\w:.-])\d[\d:%]*( (s|min|h)\b)?|\b(is|are|has|have)\b|s\b/g, '')
    .replace(/\s+/g, ' ')

/** Types a line, and returns each new wording up to the result. */
function follow(c: Scenario, rules: ResultRules, line: string): readonly string[] {
  const typed = c.inject('test', () => c.cluster.type({ session: 'a', line }))
  const start = c.now
  const lines: string[] = []
  let [wording, openAt, isTyping] = ['', start, true]
  if (typeof typed !== 'string') typed.onDone(() => (isTyping = false))
  while (c.now < openAt + seconds(12)) {
    // The first samples are dense, because Auto holds the clock between a controller's steps.
    const pause = c.now < start + minutes(1) ? millis(250) : seconds(1)
    c.advance(c.now < start + millis(200) ? millis(5) : pause)
    const report = c.cluster.results.report(c.cluster.recentDiagnosis)
    if (isTyping || report?.isOpen) openAt = c.now
    c.expect('the action has a result', c.now < start + minutes(10))
    if (!report || report.actedAt < start || wordingOf(report) + report.isOpen === wording) continue
    expect.soft(() => rules.sample(report, c.cluster.recentDiagnosis)).not.toThrow()
    wording = wordingOf(report) + report.isOpen
    lines.push(`  ${report.isOpen ? '…' : '='} ${report.tone}: ${report.text} ${report.detail}`)
    const { problem, lead } = report
    if (!report.isOpen) lines.push(`      shown: ${placesText(lead)}`)
    if (problem)
      lines.push(
        `      ${problem.tone}: ${placesText(problem)}${problem.more[0] ? ` (+${problem.more.length})` : ''}`,
      )
  }
  return lines.map((one) => one.trimEnd().replace(/-\w{8,10}-\w{5}\b/g, '-*'))
}

it('reports the progress and the result of each action', async () => {
  const transcript = sampleOf(scripts, 3).map(([title, spec, ...lines]) => {
    const c = scenario({ masters: 1, ...spec }, { freezes: false })
    c.boot()
    void c.cluster.results
    const rules = new ResultRules(new InvariantReporter(c.sim), c)
    c.apply(demoManifest.replace('- port: 80', '- {port: 80, nodePort: 30080}'))
    c.advance(seconds(20))
    c.perform({ type: 'startTraffic', from: 'internet', url: 'http://any-worker:30080' })
    const output = lines.flatMap((line) => [
      `$ ${line.replace(/\s+/g, ' ')}`,
      ...follow(c, rules, line),
    ])
    return [`# ${title}`, ...output, ''].join('\n')
  })
  if (!isLanding) return expect(transcript.join('\n')).toMatchFileSnapshot('transcripts.txt')
  const recorded = fs.readFileSync(path.join(import.meta.dirname, 'transcripts.txt'), 'utf8')
  for (const part of transcript) expect(recorded).toContain(part)
})
