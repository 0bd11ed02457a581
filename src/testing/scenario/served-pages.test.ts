import { beforeAll, expect, it } from 'vitest'
import { workstationAt } from '../workstation/workstation'
import { scenario } from './scenario'

const lab = scenario({ masters: 1, workers: 2, calls: true })
const { type } = workstationAt(lab)
const pods = 'localhost:8001/api/v1/namespaces/default/pods'
const curl = (pod: string, path = '', flags = '') =>
  type(`curl -s ${flags} ${pods}/${pod}/proxy/${path}`).stdout
const browse = (pod: string, path = '') => curl(pod, path, "-iL -H 'Accept: text/html,*/*'")

const setup = `
kubectl run api --image=acme/api:v1 --port=80 --expose --overrides='{"spec": {"hostname": "other"}}'
kubectl create service clusterip db --tcp=5432
kubectl run shop --image=acme/shop:v2 --port=80 --env=API_URL=http://api
kubectl run broken --image=acme/shop:green --port=80 --env=DB_HOST=db
kubectl run described --image=acme/described:1 --port=80
for image in grafana/grafana adminer minio/minio kong/httpbin tutum/hello-world nginx; do
  kubectl run $(basename $image) --image=$image
done
kubectl run bare --image=nginx -- sh -c 'touch /tmp/a.css /tmp/a.html
  echo "events {} http { server { root /tmp; } }" > /tmp/conf; nginx -c /tmp/conf -g "daemon off;"'
kubectl run busybox --image=busybox -- sh -c 'touch a.svg; httpd -f'
kubectl run express --image=node -- node -e 'express().get("/", (req, res) => res.send("<h2>Hi</h2>")).listen(80)'
kubectl run go --image=registry.k8s.io/e2e-test-images/agnhost:2.53 -- test-webserver
kubectl proxy & sleep 180
kubectl exec nginx -- touch /usr/share/nginx/html/a.css /usr/share/nginx/html/a.webp
kubectl exec go -- sh -c 'echo "<p>Hi" > /page'`

beforeAll(() => {
  lab.boot()
  const answers = { '/': {}, '/own': { text: 'mine' } }
  lab.perform({ type: 'describeImage', image: 'acme/described:1', ports: [80], answers })
  expect(type(setup).stderr).toBe('')
})

it("shows a browser a stand-in's image, pod and calls", () => {
  expect(browse('shop')).toMatch(/200 OK.*text\/html.*Stand-in.*api:80 \(guessed\).*acme\/shop:v2/s)
  expect(browse('api')).toContain('Pod <b>api</b>')
  expect(curl('shop')).toBe('acme/shop:v2\nshop, port 80\nsimulated as a generic server\n')
})

it('shows a failed call', () => {
  const failure = 'guessed call to db:5432 failed: connection refused'
  expect(browse('broken')).toMatch(new RegExp(` 500 .*Stand-in.*${failure}`, 's'))
  expect(curl('broken')).toBe(`kubarium: the ${failure}\n`)
})

it('keeps a described response', () => {
  expect(browse('described', 'own')).toMatch(/\r\nmine$/)
})

it.each(['described', 'grafana:3000', 'adminer:8080', 'minio:9001', 'httpbin'])(
  '%s has a page only for a browser',
  (pod) => {
    expect(browse(pod)).toContain('Stand-in')
    expect(curl(pod)).not.toContain('Stand-in')
  },
)

it.each([
  ['hello-world', '', 'text/html'],
  ['nginx', 'a.css', 'text/css'],
  ['nginx', 'a.webp', 'image/webp'],
  ['bare', 'a.css', 'text/plain'],
  ['bare', 'a.html', 'text/html'],
  ['busybox', 'a.svg', 'image/svg+xml'],
  ['go', 'page', 'text/html; charset=utf-8'],
  ['express', '', 'text/html; charset=utf-8'],
])('%s serves /%s as %s', (pod, path, contentType) => {
  expect(curl(pod, path, "-o /dev/null -w '%{http_code} %{content_type}'")).toBe(
    `200 ${contentType}`,
  )
})
