import { beforeEach, expect, it } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import type { FieldPath } from '#engine/lab/diagnosis/diagnosis'
import { renderPage, type TestPage } from '../../../../testing/page/page'
import { showFieldPicture } from '../../../commands/show-picture'
import { setExercise } from '../../../session/teaching/spoilers'

const standIn = (name: string, calls = '') => `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} }, annotations: { kubarium.io/calls: '${calls}' } }
    spec:
      containers: [{ name: app, image: 'acme/${name}:1', ports: [{ name: http, containerPort: 8080 }] }]
---
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { selector: { app: ${name} }, ports: [{ port: 80, targetPort: http }] }`

const policy = (name: string, app: string, rules: string) => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: ${name} }
spec: { podSelector: { matchLabels: { app: ${app} } }, ${rules} }`

const peer = (app: string) => `[{ podSelector: { matchLabels: { app: ${app} } } }]`
const backend = (name: string) => `backend: { service: { name: ${name}, port: { number: 80 } } }`

const app = [
  ...['api', 'report', 'guest'].map((name) => standIn(name, 'store')),
  standIn('store'),
  standIn('backup'),
  policy(
    'store',
    'store',
    `ingress: [
      { from: ${peer('api')}, ports: [{ port: 8080 }] },
      { from: ${peer('report')} },
      { from: ${peer('guest')}, ports: [{ port: 80 }] },
      { from: ${peer('backup')} } ]`,
  ),
  `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: site }
spec:
  rules:
    - host: shop.test
      http:
        paths:
          - { path: /, pathType: Prefix, ${backend('guest')} }
          - { path: /api, pathType: Prefix, ${backend('api')} }`,
]

let page: TestPage

async function mark(object: KubeObject | undefined, ...field: FieldPath): Promise<void> {
  showFieldPicture(page.session, object!, ['spec', ...field])
  await page.wait()
  await page.shows(() => expect(page.has('app-tag')).toBe(true))
}

const markPolicy = (name: string, ...field: FieldPath) =>
  mark(page.session.cluster.networkPolicies.get(`default/${name}`), ...field)
const markedCards = () =>
  page.all('app-card', { marked: 'true' }).map(({ dataset }) => dataset.object)
const verdictOf = (caller: string) =>
  page.get('app-wire', { from: `Deployment/${caller}` }).textContent.split(`${caller}: `)[1]
const labelOf = (name: string) =>
  page.get('app-card', { object: `Deployment/${name}` }).getAttribute('aria-description')

beforeEach(async () => {
  page = await renderPage({ spec: { masters: 1, workers: 1 } })
  await page.apply(app.join('\n---\n'))
  await page.advance('30s')
})

it("marks the wire of an Ingress's path, until its bar is closed", async () => {
  await mark(page.session.cluster.ingresses.get('default/site'), 'rules', 0, 'http', 'paths', 1)
  expect(page.text('app-rule')).toContain('spec.rules[0].http.paths[1] shop.test/api → api:80')
  expect(page.get('app-wire', { marked: 'true' }).dataset.to).toBe('Service/api')
  expect(page.texts('app-tag')).toEqual(['shop.test/api'])
  expect(markedCards().sort()).toEqual(['Ingress/site', 'Service/api'])

  await page.click(page.role('button', 'Stop marking the rule'))
  expect([markedCards(), page.has('app-tag'), page.has('app-rule')]).toEqual([[], false, false])
})

it("gives each caller of a policy's workload its verdict, unless explanations are hidden", async () => {
  await markPolicy('store', 'ingress', 0)
  // A policy's port is the pod's, and not the Service's.
  expect(['api', 'report', 'guest'].map(verdictOf)).toEqual([
    'allowed by this rule',
    'allowed by another rule',
    'blocked',
  ])
  expect(page.get('app-wire', { marked: 'true' }).dataset.from).toBe('Deployment/api')
  expect(markedCards()).toContain('NetworkPolicy/store')
  expect(page.texts('app-tag')).toContain('guest: blocked')

  await markPolicy('store', 'ingress', 3)
  expect(['store', 'backup', 'api'].map(labelOf)).toEqual(['selected', 'admitted', null])

  await page.apply(
    policy('api', 'api', `policyTypes: [Egress], egress: [{ to: ${peer('store')} }]`),
  )
  await page.apply(policy('report', 'report', 'policyTypes: [Egress]'))
  await markPolicy('api', 'egress', 0)
  expect(verdictOf('api')).toBe('allowed by this rule, but DNS is blocked')
  await markPolicy('store', 'ingress', 1)
  expect(verdictOf('report')).toBe("blocked at the caller's egress")

  setExercise(page.owner, 0)
  await page.wait()
  expect(page.texts('app-tag')).toEqual(['selected'])
  await page.press('{Escape}', document.body)
  expect(markedCards()).toEqual([])
})
