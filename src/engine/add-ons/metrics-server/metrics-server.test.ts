import { describe, expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import { APISERVICES } from '../../api/api-service'
import { isReady } from '../../api/machinery/conditions'
import { NODEMETRICS, PODMETRICS } from '../../api/metrics'
import { DEPLOYMENTS, NAMESPACES, NODES, PODS } from '../../api/resources'
import { minutes, seconds } from '../../sim/time'

const nodesPath = '/apis/metrics.k8s.io/v1beta1/nodes'

const busyPod = `
apiVersion: v1
kind: Pod
metadata: { name: busy, labels: { app: busy } }
spec:
  nodeName: worker-1
  containers:
    - { name: idle, image: "curlimages/curl", command: [sleep, "9999"] }
    - name: loop
      image: busybox:1.36
      command: [sh, -c, "while true; do true; done"]
      resources: { limits: { cpu: 250m } }
`

describe('a cluster with metrics-server', () => {
  const c = scenario({ masters: 1, workers: 2, metrics: true })
  c.boot()
  const { type } = workstationAt(c)
  const availability = () =>
    c.get(APISERVICES, 'v1beta1.metrics.k8s.io')?.status?.conditions?.[0]?.reason
  const servers = () =>
    c.list(PODS, 'kube-system').filter(({ metadata }) => metadata.name.startsWith('metrics-'))
  const setArgs = (edit: (args: readonly string[]) => readonly string[]) => {
    const key = 'kube-system/metrics-server'
    const [container] = c.get(DEPLOYMENTS, key)?.spec.template.spec?.containers ?? []
    const containers = [{ name: container?.name, args: edit(container?.args ?? []) }]
    c.patch(DEPLOYMENTS, key, { spec: { template: { spec: { containers } } } })
  }

  it('registers its API only when it can serve it', () => {
    c.apply(busyPod)
    expect(type('kubectl top node').stderr).toBe('error: Metrics API not available\n')
    c.until('the API is registered', () => availability() !== undefined, minutes(1))
    expect(availability()).toBe('Passed')
  })

  it('serves the usage of pods and nodes', () => {
    c.advance(seconds(30))
    expect(type('kubectl top pod --containers --sort-by=cpu --sum').stdout).toMatch(
      /^POD +NAME +CPU\(cores\) +MEMORY\(bytes\) +\nbusy +loop +25\dm +\d+Mi +\nbusy +idle +0m +\d+Mi +\n +_{8} +_{8} +\n +25\dm /,
    )
    expect(type('kubectl top node -l kubernetes.io/hostname=worker-1 --no-headers').stdout).toMatch(
      /^worker-1 +2\d\dm +[67]% +\d+Mi +\d+% +\n$/,
    )
    expect(type('kubectl get podmetrics').stdout).toMatch(
      /^NAME +CPU +MEMORY +WINDOW\nbusy +\d+[nmu] +\d+[KM]i +15(\.\d+)?s\n$/,
    )
  })

  it.each([
    ['top pod -l app=none', 'No resources found in default namespace.'],
    ['top pod none', 'Error from server (NotFound): pod "none" not found'],
    ['top pod busy -l a=b', 'error: only one of NAME or selector can be provided'],
    ['top pod --field-selector=spec.nodeName=a', '"spec.nodeName" is not a known field selector'],
    ['top node --as=jane', 'nodes.metrics.k8s.io is forbidden: User "jane" cannot list'],
    ['delete podmetrics busy', 'the server does not allow this method on the requested resource'],
  ])('kubectl %s', (line, error) => {
    expect(type(`kubectl ${line}`).stderr).toContain(error)
  })

  it('answers reads without changing the run (K21)', () => {
    const [hash, events] = [c.sim.traceHash(), c.sim.eventsHandled]
    expect(c.list(NODEMETRICS)).toHaveLength(3)
    expect(c.get(PODMETRICS, 'default/busy')?.containers).toHaveLength(2)
    expect(c.sendRaw({ method: 'GET', path: '/apis/metrics.k8s.io/v1beta1' }).status).toBe(200)
    expect([c.sim.traceHash(), c.sim.eventsHandled]).toEqual([hash, events])
  })

  it('trusts X-Remote-User only from the API server, and reviews tokens', () => {
    const curl = (header: string) =>
      type(
        `kubectl exec busy -c idle -- sh -c 'curl -sk -H "${header}" https://metrics-server.kube-system${nodesPath}'`,
      ).stdout
    expect(curl('X-Remote-User: kubernetes-admin')).toContain('User \\"system:anonymous\\" cannot')
    expect(curl('Authorization: Bearer wrong')).toContain('"code":401')
    const token = '$(cat /var/run/secrets/kubernetes.io/serviceaccount/token)'
    expect(curl(`Authorization: Bearer ${token}`)).toContain('serviceaccount:default:default')
  })

  it('keeps serving the other nodes when a worker is powered off', () => {
    c.machine('worker-2').powerOff('abrupt')
    c.advance(seconds(30))
    expect(availability()).toBe('Passed')
    expect(type('kubectl top node --no-headers').stdout).toMatch(
      /^master-1 +\d+m.*\nworker-1 +\d+m.*\nworker-2 +(<unknown> +){4}\n$/,
    )
    expect(type('kubectl logs -n kube-system deploy/metrics-server').stdout).toContain(
      '"Failed to scrape node, timeout to access kubelet"',
    )
    c.machine('worker-2').powerOn()
    c.until('worker-2 is Ready', () => isReady(c.get(NODES, 'worker-2')))
  })

  it("never becomes ready if it verifies the kubelets' certificates", () => {
    const [old] = servers()
    setArgs((args) => args.filter((arg) => arg !== '--kubelet-insecure-tls'))
    c.advance(minutes(1))
    const stuck = servers().find(({ metadata }) => metadata.name !== old?.metadata.name)
    expect([isReady(stuck), availability()]).toEqual([false, 'Passed'])
    expect(type(`kubectl logs -n kube-system ${stuck?.metadata.name}`).stdout).toContain(
      "because it doesn't contain any IP SANs",
    )
  })

  it('holds up the deletion of namespaces while it is down', () => {
    c.patch(DEPLOYMENTS, 'kube-system/metrics-server', { spec: { replicas: 0 } })
    c.until('the API is unavailable', () => availability() === 'MissingEndpoints')
    expect(c.sendRaw({ method: 'GET', path: nodesPath }).status).toBe(503)
    type('kubectl create namespace empty && kubectl delete namespace empty --wait=false')
    c.advance(seconds(30))
    expect(c.get(NAMESPACES, 'empty')?.status?.phase).toBe('Terminating')
    setArgs((args) => [...args, '--kubelet-insecure-tls'])
    c.patch(DEPLOYMENTS, 'kube-system/metrics-server', { spec: { replicas: 1 } })
    c.until('the namespace is gone', () => c.get(NAMESPACES, 'empty') === undefined)
  })
})
