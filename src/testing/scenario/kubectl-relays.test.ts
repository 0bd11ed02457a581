import { beforeAll, describe, expect, it, vi } from 'vitest'
import { seconds } from '#engine/sim/time'
import { workstationAt } from '../workstation/workstation'
import { scenario } from './scenario'

const proxied = '/api/v1/namespaces/default'
const api = `localhost:8001${proxied}`
const setup = String.raw`
kubectl run web --image=nginx:1.27 --port=80 --expose
kubectl run echo --image=registry.k8s.io/echoserver:1.10 --port=8080
kubectl create ingress web --rule='/*=web:80' --annotation nginx.ingress.kubernetes.io/affinity=cookie
kubectl wait --for=condition=Ready pod --all --timeout=120s; sleep 30
kubectl exec web -- sh -c 'cd /usr/share/nginx/html; mkdir docs; printf "\211\377\r\n\r\n\0" > a.png'
kubectl port-forward svc/web 8080:80 > /dev/null 2> errors &
kubectl port-forward echo 8081:8080 > /dev/null &
kubectl port-forward -n ingress-nginx svc/ingress-nginx-controller 8082:80 8443:443 > /dev/null &
kubectl proxy & sleep 1`
const controller =
  'localhost:8001/api/v1/namespaces/ingress-nginx/services/ingress-nginx-controller:80/proxy/'

describe.each([false, true])('kubectl port-forward and proxy, exam: %s', (exam) => {
  const lab = scenario({ masters: 1, workers: 1, ingress: true, exam })
  const { type } = workstationAt(lab)
  const curl = (args: string) => type(`curl -s ${args}`).stdout

  beforeAll(() => {
    lab.boot()
    expect(type(setup).stderr).toBe('')
  })

  it.each([
    ['localhost:8080', 'default/web', 0],
    ['localhost:8082', 'default/web', 1],
    [`${api}/pods/echo/proxy/`, 'default/echo', 0],
    [`${api}/services/web:80/proxy/`, 'default/web', 0],
    [controller, 'default/web', 1],
    [`${api}/pods`, undefined, 0],
  ])("traces %s to its pod, and counts only an ingress controller's leg", (url, pod, legCount) => {
    const count = vi.spyOn(lab.cluster.requestObserver.counts, 'add')
    lab.perform({ type: 'openPage', url: `http://${url}` })
    lab.until('the page has loaded', () => !lab.cluster.laptop.browser.isLoading)
    const { status, responder } = lab.state.browser?.loads.at(-1) ?? {}
    expect([status, responder?.pod]).toEqual([200, pod])
    expect(count).toHaveBeenCalledTimes(legCount)
    count.mockRestore()
  })

  it.each([
    ['localhost:8081', true],
    [`${api}/pods/echo/proxy`, false],
  ])('passes a form and its headers to %s', (url, hasCredentials) => {
    const echo = curl(`-u a:b -H 'Cookie: c=d' -H 'Accept: text/html' -d e=f '${url}/?g=1&g=2'`)
    for (const part of ['cookie=c=d', 'text/html', 'form-urlencoded', 'e=f', 'g=1&g=2'])
      expect(echo).toContain(part)
    expect(echo.includes('Basic')).toBe(hasCredentials)
  })

  it.each(['localhost:8080', `${api}/pods/web/proxy`])('returns a picture from %s', (url) => {
    expect(curl(`-o a -w '%{content_type} ' ${url}/a.png; base64 a`)).toBe(
      'image/png if8NCg0KAA==\n',
    )
  })

  it.each(['localhost:8082', controller])('returns the cookies of %s', (url) => {
    expect(curl(`-i ${url}`)).toMatch(/set-cookie: INGRESSCOOKIE=/i)
  })

  it.each(['proxy', 'proxy/docs'])('keeps the redirect of %s inside the proxy', (path) => {
    expect(curl(`-i ${api}/pods/web/${path}`)).toContain(`Location: ${proxied}/pods/web/${path}/\r`)
  })

  it("forwards TLS with the pod's certificate", () => {
    expect(curl('-k https://localhost:8443')).toContain('Welcome to nginx!')
    expect(type('curl https://localhost:8443').exitCode).toBe(60)
    expect(type('curl -k https://localhost:8080').exitCode).toBe(35)
  })

  it('answers a browser with JSON', () => {
    const accept = 'text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8'
    expect(JSON.parse(curl(`-H 'Accept: ${accept}' ${api}/pods`)).kind).toBe('PodList')
  })

  it('ends at the first connection after its pod is gone, although the Service has another', () => {
    type('kubectl delete pod web; kubectl run web --image=nginx:1.27')
    lab.advance(seconds(20))
    expect(type('cat errors').stdout).toBe('')
    expect(curl('localhost:8080; cat errors')).toMatch(
      /sandbox .*\nerror: lost connection to pod\n$/,
    )
  })
})
