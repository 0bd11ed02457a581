import { expect, it } from 'vitest'
import { renderPage } from '../../testing/page/page'
import { setExercise } from '../session/teaching/spoilers'

const site = (name: string, type: string, pod = 'containers: [{name: c, image: "nginx:1.27"}]') => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: 2
  selector: {matchLabels: {app: ${name}}}
  template: {metadata: {labels: {app: ${name}}}, spec: {${pod}}}
---
{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {type: ${type}, selector: {app: ${name}}, ports: [{port: 80}]}}
---`

const render = () => renderPage({ spec: { masters: 1, workers: 2 } })

it('visitors of a node port outlive worker-1, unless they were sent to that machine', async () => {
  const page = await render()
  await page.apply(site('admin', 'NodePort') + site('store-front', 'LoadBalancer'))
  await page.untilReady('store-front-', 2)
  await page.click('visitors-toggle')
  await page.click('visitors-open')
  await page.command({ type: 'powerOff', machine: 'worker-1' })
  await page.advance('70s')
  const stream = () => page.session.lab.get()?.traffic?.[0]
  expect(page.text('visitors')).toMatch(/All succeed.*any-worker:3\d+/)
  expect(Object.keys(stream()?.recent.pods ?? {}).join()).toContain('store-front-')

  await page.click('visitors-menu')
  await page.click(page.role('menuitem', /^Only worker-1 /))
  await page.advance('10s')
  expect(page.text('visitors')).toContain('All fail')
  await page.press('e', document.body)
  await page.wait(1000)
  expect(document.body.textContent).toContain('the address of worker-1, which is off')
})

it("a visit from inside also requests nginx's proxied paths, and fails with them", async () => {
  const page = await render()
  const config =
    'server { location / { return 200 hi; } location /api/ { proxy_pass http://api; } }'
  const mounted = `volumes: [{name: v, configMap: {name: web}}], containers: [{name: c, image: "nginx:1.27", volumeMounts: [{name: v, mountPath: /etc/nginx/conf.d}]}]`
  await page.apply(`${site('api', 'ClusterIP')}${site('web', 'ClusterIP', mounted)}
{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {default.conf: "${config}"}}`)
  await page.untilReady('web-', 2)
  await page.untilReady('api-', 2)
  await page.click('visitors-toggle')
  await page.click('visitors-open')
  await page.advance('15s')
  expect(page.text('visitors')).toMatch(/From inside.*All succeed.*web.default.*2 paths/)

  await page.apply(site('api', 'ClusterIP').replace('replicas: 2', 'replicas: 0'))
  await page.advance('20s')
  expect(page.text('visitors')).toContain('All fail')
})

it('App shows no false red, drift or unapplied Job, and the list names a foreign class', async () => {
  const page = await renderPage({
    spec: { ingress: true, masters: 1, workers: 1 },
  })
  await page.advance('40s')
  const pod =
    'serviceAccount: old, serviceAccountName: default, imagePullSecrets: [{name: registry}], containers: [{name: c, image: acme/site}]'
  await page.apply(`${site('site', 'ClusterIP', pod)}
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: door}, spec: {ingressClassName: alb, defaultBackend: {service: {name: site, port: {number: 80}}}}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: migrate}, spec: {ttlSecondsAfterFinished: 0, template: {spec: {restartPolicy: Never, containers: [{name: c, image: acme/site}]}}}}`)
  await page.press('a', document.body)
  await page.advance('40s')
  await page.until(() => page.get('remedies'))
  await page.click('more-messages')
  expect(page.text('obstacle')).toContain('No controller for class alb. This cluster has nginx.')
  expect(page.has('visitors')).toBe(true)
  expect(page.has('line-note', { type: 'drift' })).toBe(false)
  expect(page.all('app-wire').map(({ dataset }) => [dataset.to, dataset.broken])).toContainEqual([
    'Secret/registry',
    undefined,
  ])
  expect(document.body.textContent).not.toContain('not applied')

  setExercise(page.owner, 0)
  await page.wait()
  expect(page.has('remedies')).toBe(false)
})

it('a missing namespace gives one error, whose button creates it and applies again', async () => {
  const page = await render()
  const configMap = (name: string) =>
    `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}, namespace: shop}}`
  await page.apply(`${configMap('a')}\n---\n${configMap('b')}`)
  await page.until(() => page.get('remedies'))
  await page.click(page.role('button', 'Create namespace and apply'))
  await page.shows(() => expect(page.text('messages')).toMatch(/a created.*b created/))
  await page.shows(() => expect(page.has('remedies')).toBe(false))
})

it("a stand-in also listens on its Service's differing targetPort, and App warns", async () => {
  const page = await render()
  const app = '{name: c, image: acme/api, ports: [{containerPort: 8001}]}'
  const proxied = `containers: [${app}, {name: proxy, image: nginx}]`
  await page.apply(
    site('web', 'NodePort', `containers: [${app}]`) + site('other', 'ClusterIP', proxied),
  )
  await page.press('a', document.body)
  await page.advance('40s')
  await page.click('visitors-toggle')
  await page.advance('3s')
  expect(page.text('visitors')).toContain('All succeed')
  const card = document.querySelector<HTMLElement>('[data-object="Service/web"]')!
  expect(card.textContent).toContain('Port 80 or 8001?')
  await page.click(card)
  await page.shows(() => expect(document.body.textContent).toContain('listens on 80.'))

  await page.command({ type: 'startTraffic', from: 'outside', url: 'http://other.default' })
  await page.advance('1s')
  expect(page.session.lab.get()?.traffic?.[0]?.lastBody).toContain('nginx')
})

it('the card names a Service that is down, offers the call, and then shows waiting visits', async () => {
  const page = await render()
  const tier = (name: string, worker: number, env = '') =>
    site(
      name,
      'ClusterIP',
      `nodeName: worker-${worker}, containers: [{name: c, image: acme/${name}, env: [${env}]}]`,
    )
  const never = tier('never', 1).replace('replicas: 2', 'replicas: 0')
  const api = tier('api', 1, '{name: DB_URL, value: "http://db"}')
  await page.apply(tier('web', 1) + api + tier('db', 2) + tier('grafana', 2) + never)
  await page.advance('1m')
  await page.click('visitors-toggle')
  await page.click('visitors-open')
  await page.advance('2s')
  expect(page.session.lab.get()?.traffic?.[0]?.timeoutSeconds).toBe(15)
  expect(page.text('visitors')).toContain('All succeed')

  await page.command({ type: 'powerOff', machine: 'worker-2' })
  await page.shows(() => expect(page.text('visitors')).toMatch(/Partly down.*db is down/))
  await page.advance('3s')
  expect(page.text('visitors')).toContain('Front page works, db is down')
  setExercise(page.owner, 0)
  await page.wait()
  expect(page.text('visitors')).not.toContain('down')
  setExercise(page.owner, undefined)
  await page.wait()
  await page.advance('1s')
  await page.click(page.role('button', 'Add a call…'))
  await page.shows(() =>
    expect(page.role('combobox', /Service/)).toHaveProperty('value', 'Service default/api'),
  )

  await page.command({
    type: 'startTraffic',
    from: 'outside',
    url: 'http://db.default',
    timeoutSeconds: 15,
  })
  await page.advance('2500ms')
  expect(page.text('visitors')).toMatch(/Slow: > 2 s.*\d waiting/)
})
