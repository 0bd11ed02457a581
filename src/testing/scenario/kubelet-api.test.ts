import { beforeAll, describe, expect, it } from 'vitest'
import { minutes, seconds } from '#engine/sim/time'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

const lab = scenario({ masters: 1, workers: 1, ingress: false })
const { run, runFailing } = typistAt(lab)
const api = 'https://worker-1:10250'
const pki = '/etc/kubernetes/pki'
const config = '/var/lib/kubelet/config.yaml'

const curl = (args: string) => run(`ssh master-1 "curl -sk -w ' %{http_code}' ${args}"`)
const asClient = (name: string) => `--cert ${pki}/${name}.crt --key ${pki}/${name}.key`

/** Requests a path from the pod `web`, with the token of its ServiceAccount. */
const curlWithToken = (path: string) =>
  run(
    `kubectl exec web -- sh -c 'curl -sk -w " %{http_code}" -H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)" https://192.168.1.1:10250${path}'`,
  )

function editConfiguration(script: string): void {
  run(`ssh worker-1 "sed -i '${script}' ${config} && systemctl restart kubelet"`)
  lab.advance(seconds(2))
}

beforeAll(() => {
  lab.boot()
  run('kubectl run web --image=nginx && kubectl wait --for=condition=Ready pod/web')
  run(`ssh worker-1 cp ${config} /root/config.yaml`)
})

describe("with kubeadm's configuration, the kubelet", () => {
  it('refuses a client without credentials, with a wrong token, or with a foreign certificate', () => {
    for (const path of ['/pods', '/healthz', '/containerLogs/default/web/web', '/nothing']) {
      expect(curl(`${api}${path}`)).toBe('Unauthorized 401')
    }
    expect(curl(`-X POST -d cmd=id ${api}/run/default/web/web`)).toBe('Unauthorized 401')
    expect(curl(`-H 'Authorization: Bearer guess' ${api}/pods`)).toBe('Unauthorized 401')
    expect(curl(`${asClient('apiserver-etcd-client')} ${api}/pods`)).toBe('Unauthorized 401')
  })

  it('has no read-only port, and serves its health check only on localhost', () => {
    for (const url of ['worker-1:10255/pods', 'worker-1:10248/healthz']) {
      expect(runFailing(`ssh master-1 curl -sS ${url}`)).toContain('(7) Failed to connect')
    }
    expect(run('ssh worker-1 curl -s localhost:10248/healthz')).toBe('ok')
  })

  it("accepts the API server's client certificate", () => {
    const client = asClient('apiserver-kubelet-client')
    expect(curl(`${client} ${api}/pods`)).toMatch(/^\{"kind":"PodList".*"name":"web".* 200$/s)
    expect(curl(`${client} -d cmd=hostname ${api}/run/default/web/web`)).toBe('web\n 200')
    const { kubeletconfig } = JSON.parse(
      run('kubectl get --raw /api/v1/nodes/worker-1/proxy/configz'),
    )
    expect(kubeletconfig.authorization.mode).toBe('Webhook')
  })

  it('allows a ServiceAccount only the subresources of nodes that it is granted', () => {
    const user = 'user=system:serviceaccount:default:default'
    expect(curlWithToken('/pods')).toBe(
      `Forbidden (${user}, verb=get, resource=nodes, subresource(s)=[pods proxy])\n 403`,
    )
    run('kubectl create clusterrole pods --verb=get --resource=nodes/pods')
    run(
      'kubectl create clusterrolebinding pods --clusterrole=pods --serviceaccount=default:default',
    )
    expect(curlWithToken('/pods')).toMatch(/ 403$/)
    lab.advance(seconds(31))
    expect(curlWithToken('/pods')).toMatch(/"PodList".* 200$/s)
    expect(curlWithToken('/containerLogs/default/web/web')).toContain('subresource(s)=[proxy]')
  })

  it('serves a log in the mirror without changing the run', () => {
    lab.advance(minutes(5))
    const hash = lab.sim.traceHash()
    const path = '/api/v1/namespaces/default/pods/web/log'
    expect(lab.sendRaw({ method: 'GET', path }).status).toBe(200)
    expect(lab.sim.traceHash()).toBe(hash)
  })

  it('refuses logs and exec to an API server that has lost its binding', () => {
    lab.access.isEnabled = false
    run('kubectl delete clusterrolebinding kubeadm:apiserver-kubelet-client')
    run('ssh worker-1 systemctl restart kubelet')
    lab.advance(seconds(2))
    const forbidden = 'Forbidden (user=kube-apiserver-kubelet-client, verb='
    expect(runFailing('kubectl logs web')).toContain(`${forbidden}get, resource=nodes`)
    expect(runFailing('kubectl exec web -- id')).toContain(`${forbidden}create, resource=nodes`)
  })
})

describe("the kubelet's configuration", () => {
  it('lets anonymous clients in, as far as authorization allows', () => {
    editConfiguration('s/enabled: false/enabled: true/')
    expect(curl(`${api}/pods`)).toContain('Forbidden (user=system:anonymous')
    editConfiguration('s/mode: Webhook/mode: AlwaysAllow/')
    expect(curl(`-d cmd=hostname ${api}/run/default/web/web`)).toBe('web\n 200')
  })

  it('opens the read-only port, which has no logs', () => {
    editConfiguration('s/^healthzPort/readOnlyPort: 10255\\nhealthzPort/')
    expect(run('ssh worker-1 ss -tlnp')).toMatch(/:10255 .*kubelet/)
    expect(curl('worker-1:10255/pods')).toMatch(/"name":"web".* 200$/s)
    expect(curl('worker-1:10255/containerLogs/default/web/web')).toMatch(/disabled.\n 405$/)
  })

  it('closes port 10250, and still starts pods', () => {
    editConfiguration('s/^healthzPort/enableServer: false\\nhealthzPort/')
    run('kubectl run second --image=nginx && kubectl wait --for=condition=Ready pod/second')
    expect(runFailing('kubectl logs second')).toContain(':10250: connect: connection refused')
    expect(runFailing(`ssh master-1 curl -sSk ${api}/pods`)).toContain('(7) Failed to connect')
  })

  it.each([
    ['s/^kind.*/kind: Other/', 'no kind \\"Other\\" is registered'],
    ['s/healthzPort.*/healthzPort: many/', 'cannot unmarshal string'],
    ['s/healthzPort.*/healthzPort: 70000/', 'must be between 1 and 65535'],
    ['s/ca.crt/other.crt/', 'unable to load client CA file'],
    ['s/mode: Webhook/mode: RBAC/', 'unknown authorization mode RBAC'],
  ])('stops the kubelet after the edit %s', (script, message) => {
    run(`ssh worker-1 cp /root/config.yaml ${config}`)
    editConfiguration(script)
    const status = run('ssh worker-1 "systemctl status kubelet -n 0; journalctl -u kubelet -n 2"')
    expect(status).toContain('activating (auto-restart)')
    expect(status).toContain(message)
  })
})
