// Credentials from end to end, as a user types them. The tests share one cluster, in order.
import { expect, it, vi } from 'vitest'
import { PrivateKey } from '#engine/api/pki/private-key'
import { PODS } from '#engine/api/resources'
import { workstationAt } from '../workstation/workstation'
import { scenario } from './scenario'

const sign = vi.spyOn(PrivateKey.prototype, 'sign')
const c = scenario({ masters: 1, workers: 1 })
const { type } = workstationAt(c)
const unauthorized = 'error: You must be logged in to the server (Unauthorized)'
const whoami =
  'kubectl auth whoami -o jsonpath={.status.userInfo.username}{.status.userInfo.groups}'

/** Runs command lines, and returns what the last one printed. */
function run(...lines: readonly string[]): string {
  const { stdout, stderr } = lines.map((line) => type(line)).at(-1) ?? {}
  return `${stdout}${stderr}`.trim()
}

const create = (object: object, flags = '') =>
  `echo '${JSON.stringify(object)}' | kubectl create -f - ${flags}`
const requestCertificate = (name: string, subject: string, spec: object = {}) =>
  `openssl req -new -key u.key -subj ${subject} | base64 -w0 > u.b64; ${create({
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: { name },
    spec: {
      signerName: 'kubernetes.io/kube-apiserver-client',
      usages: ['client auth'],
      request: "'$(cat u.b64)'",
      ...spec,
    },
  })}`
const review = (token: string, spec: object = {}) =>
  create(
    {
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenReview',
      spec: { token: `'${token}'`, ...spec },
    },
    '-o jsonpath={.status.user.username}{.status.error}',
  )

it('boots and starts a pod without an RSA signature', () => {
  c.boot()
  const spec = { containers: [{ name: 'web', image: 'nginx' }] }
  c.apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec } as never)
  c.until('the pod runs', () => c.get(PODS, 'default/web')?.status.phase === 'Running')
  expect(sign).not.toHaveBeenCalled()
})

it("ID1: kubeadm's kubeconfigs authenticate their users", () => {
  const on = (machine: string, file: string) =>
    run(`ssh ${machine} sudo ${whoami} --kubeconfig /etc/kubernetes/${file}`)
  expect(run(whoami)).toBe('kubernetes-admin["kubeadm:cluster-admins","system:authenticated"]')
  expect(on('master-1', 'super-admin.conf')).toMatch(/^kubernetes-super-admin\["system:masters"/)
  expect(on('worker-1', 'kubelet.conf')).toMatch(/^system:node:worker-1\["system:nodes"/)
})

it('treats the admin of an earlier version, which has no credentials, as the admin', () => {
  const withoutCredentials =
    "grep -v -- -data: ~/.kube/config | sed 's/^  user:$/  user: {}/' > old"
  expect(run(withoutCredentials, `${whoami} --kubeconfig old`)).toMatch(/^kubernetes-admin/)
  expect(run('kubectl config set-credentials empty', `${whoami} --user empty`)).toMatch(
    /^Please enter Username/,
  )
})

it('ID1: a signed request makes a user, until the certificate expires', () => {
  run(
    'openssl genrsa -out u.key 2048',
    requestCertificate('jane', '/CN=jane/O=dev', { expirationSeconds: 600 }),
    'kubectl certificate approve jane; sleep 1',
    'kubectl get csr jane -o jsonpath={.status.certificate} | base64 -d > u.crt',
    'kubectl config set-credentials jane --client-certificate u.crt --client-key u.key',
    'kubectl get cm kube-root-ca.crt -o jsonpath="{.data.ca\\.crt}" > ca.crt',
  )
  expect(run('kubectl describe csr jane')).toMatch(
    /10m\nStatus: +Approved,Issued\nSubject:\n +Common Name: +jane\n.*\n +Organization: +dev\n/,
  )
  expect(run(`${whoami} --user jane --token ignored`)).toBe('jane["dev","system:authenticated"]')
  const curl = 'curl -s --cacert ca.crt --cert u.crt --key u.key https://lb-1:6443/api/v1/nodes'
  expect(run(`${curl} | jq -r .message`)).toMatch(/^nodes is forbidden: User "jane"/)
  expect(run('sleep 301', 'sleep 301', `${whoami} --user jane`)).toBe(unauthorized)
})

it('ID1: a foreign CA is refused by the server and by the client', () => {
  run(
    'openssl req -x509 -newkey rsa:2048 -nodes -keyout own.key -out own.crt -subj /CN=kubernetes',
    'openssl req -new -key u.key -subj /CN=eve/O=system:masters | openssl x509 -req -CA own.crt -CAkey own.key -out eve.crt',
  )
  expect(run(`${whoami} --client-certificate eve.crt --client-key u.key`)).toBe(unauthorized)
  expect(run(`${whoami} --client-certificate eve.crt`)).toMatch(
    /private key does not match public key/,
  )
  expect(run('kubectl create ns lost --certificate-authority own.crt')).toMatch(
    /^Unable to connect.*unknown authority/,
  )
  const post = `curl -sS --cacert own.crt -H "Authorization: Bearer x" -d {} https://lb-1:6443/api/v1/namespaces`
  expect(run(post)).toMatch(/^curl: \(60\)/)
  expect(run('kubectl get ns lost --insecure-skip-tls-verify')).toMatch(/NotFound/)
})

it('validates, admits and fails signing requests as upstream does', () => {
  expect(run(requestCertificate('a', '/O=system:masters'))).toMatch(
    /with system:masters group is not allowed$/,
  )
  expect(run(requestCertificate('a', '/CN=a', { signerName: 'mine' }))).toMatch(
    /must be a fully qualified domain/,
  )
  run(
    requestCertificate('a', '/CN=a', { usages: ['server auth'] }),
    'kubectl create clusterrole approver --verb=get,update --resource=csr,certificatesigningrequests/approval',
    'kubectl create clusterrolebinding approver --clusterrole approver --user boss',
  )
  expect(run('kubectl certificate approve a --as boss')).toMatch(
    /not permitted to approve requests/,
  )
  expect(run('kubectl certificate approve a; sleep 1', 'kubectl get csr a')).toMatch(
    /Approved,Failed$/,
  )
})

it('ID2: a token is valid for its audience, while its Secret exists', () => {
  run('kubectl create sa robot; kubectl create secret generic anchor')
  run(
    'T=$(kubectl create token robot --audience vault --bound-object-kind Secret --bound-object-name anchor)',
  )
  expect(run(review('$T'))).toMatch(/token audiences \["vault"\] is invalid for the target/)
  expect(run(review('$T', { audiences: ['vault'] }))).toBe('system:serviceaccount:default:robot')
  expect(run('kubectl delete secret anchor', review('$T', { audiences: ['vault'] }))).toMatch(
    /has been invalidated/,
  )
})

it("ID2: a Secret's token is filled in, and is deleted with its service account", () => {
  const metadata = { name: 'robot', annotations: { 'kubernetes.io/service-account.name': 'robot' } }
  run(
    create({
      apiVersion: 'v1',
      kind: 'Secret',
      type: 'kubernetes.io/service-account-token',
      metadata,
    }),
  )
  run('sleep 1; T=$(kubectl get secret robot -o jsonpath={.data.token} | base64 -d)')
  expect(run(`${whoami} --user empty --token $T`)).toMatch(/^system:serviceaccount:default:robot/)
  expect(run('kubectl delete sa robot; sleep 11', `${whoami} --user empty --token $T`)).toBe(
    unauthorized,
  )
  expect(run('kubectl get secrets')).toMatch(/^No resources found/)
})

it('ID3: impersonation needs a permission, which may be limited to some requests', () => {
  const asBootstrap = '--user empty --token $(ssh master-1 sudo kubeadm token create)'
  const getAs = (path: string, flags: string) =>
    run(`kubectl get --raw ${path} ${asBootstrap} ${flags}`)
  const allow = (name: string, rules: readonly object[]) =>
    run(
      create({
        apiVersion: 'rbac.authorization.k8s.io/v1',
        kind: 'ClusterRole',
        metadata: { name },
        rules,
      }),
      `kubectl create clusterrolebinding ${name} --clusterrole ${name} --group system:bootstrappers`,
    )
  expect(getAs('/api/v1/pods', '--as ann')).toMatch(
    /cannot impersonate-on:user-info:list resource "pods"/,
  )
  allow('constrained', [
    { apiGroups: [''], resources: ['pods'], verbs: ['impersonate-on:user-info:list'] },
    {
      apiGroups: ['authentication.k8s.io'],
      resources: ['users'],
      verbs: ['impersonate:user-info'],
    },
  ])
  expect(getAs('/api/v1/pods', '--as ann')).toMatch(/User "ann" cannot list resource "pods"/)
  expect(getAs('/api/v1/nodes', '--as ann')).toMatch(
    /cannot impersonate-on:user-info:list resource "nodes"/,
  )
  allow('unconstrained', [{ apiGroups: [''], resources: ['users'], verbs: ['impersonate'] }])
  expect(getAs('/api/v1/nodes', '--as ann')).toMatch(/User "ann" cannot list resource "nodes"/)
  expect(getAs('/api/v1/pods', '--as ann --as-group system:masters')).toMatch(
    /cannot impersonate resource "groups"/,
  )
  expect(run('kubectl get --raw /api/v1/pods?watch=1 --as ann')).toMatch(/User "ann" cannot watch/)
})

it('ID1: an expired kubeconfig locks the scheduler out until it is renewed and restarts', () => {
  c.access.isEnabled = false
  const onMaster = (line: string) => run(`ssh master-1 'sudo ${line}'`)
  const isScheduled = () => c.get(PODS, 'default/late')?.spec.nodeName !== undefined
  onMaster('date -s 2027-02-01')
  expect(run(whoami)).toBe(unauthorized)
  const spec = {
    nodeSelector: {},
    tolerations: [{ operator: 'Exists' }],
    containers: [{ name: 'c', image: 'nginx' }],
  }
  c.apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'late' }, spec } as never)
  run('sleep 40')
  onMaster('kubeadm certs renew all')
  run('sleep 20')
  expect(isScheduled()).toBe(false)
  c.machine('master-1').crash('kube-scheduler')
  c.until('the pod is scheduled', isScheduled)
})
