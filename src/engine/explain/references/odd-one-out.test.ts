import { expect, it } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { findOddOnesOut } from './odd-one-out'

const app = `
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchLabels: { app: shop#selector } }
  template:
    metadata: { labels: { app: shop#template } }
    spec:
      containers:
        - name: web
          ports: [{ name: http#port, containerPort: 80 }]
          readinessProbe: { httpGet: { port: http#probe } }
          volumeMounts: [{ name: pages#mount, mountPath: /a }, { name: pages, mountPath: /b }]
      volumes: [{ name: pages#volume }, { name: unused }]
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: shop#service }
  ports: [{ port: 80, targetPort: http#target }]
`

/** Returns the odd fields, after adding a letter to the values at the named places. */
function oddFields(...places: string[]): string[] {
  const text = app.replace(/#(\w+)/g, (_, place) => (places.includes(place) ? 'x' : ''))
  return findOddOnesOut(parseAllDocuments(text).map((document) => document.toJS())).map(
    ({ field, expected }) => `${field.object.kind} ${field.path.slice(-3).join('.')} ${expected}`,
  )
}

it.each([
  ['selector', 'Deployment selector.matchLabels.app shop'],
  ['template', 'Deployment metadata.labels.app shop'],
  ['service', 'Service spec.selector.app shop'],
  ['port', 'Deployment ports.0.name http'],
  ['probe', 'Deployment readinessProbe.httpGet.port http'],
  ['target', 'Service ports.0.targetPort http'],
  ['mount', 'Deployment volumeMounts.0.name pages'],
  ['volume', 'Deployment volumes.0.name pages'],
])('blames only the %s for its typo', (place, expected) => {
  expect(oddFields(place)).toEqual([expected])
})

it('blames nothing if all fields agree', () => {
  expect(oddFields()).toEqual([])
  expect(oddFields('selector', 'template', 'service')).toEqual([])
})
