import { expect, it } from 'vitest'
import { withLinePictures } from './shown-lines'

const fileText = `kind: Service
apiVersion: v1
metadata: { name: a }
spec:
  ports: [{ port: 80 }]
---
kind: Service
apiVersion: v1
metadata: { name: b, namespace: shop }
spec:
  ports: [{ port: 81 }]
---
kind: Ingress
apiVersion: networking.k8s.io/v1
metadata: { name: c }
spec:
  defaultBackend: {}
---
kind: Pod
apiVersion: v1
metadata: { name: d }
spec:
  volumes: { name: wrong }
  containers: [{ volumeMounts: [{ name: wrong }] }]`

const shown = (...searches: readonly string[][]) =>
  withLinePictures({
    focus: [],
    lines: searches.map((search) => ({ file: 'a.yaml', search, line: 1, fileText })),
  })

it('opens the close-ups of two lines side by side', () => {
  expect(shown(['ports'], ['name: b', 'ports: [{ port'])).toMatchObject({
    beside: { kind: 'service', objects: { name: 'a', namespace: 'default' } },
    open: { kind: 'service', objects: { name: 'b', namespace: 'shop' }, mark: { part: 'ports' } },
  })
})

it("marks a rule's wires in App", () => {
  expect(shown(['defaultBackend'])).toMatchObject({ view: 'app', rule: { objects: { name: 'c' } } })
})

it.each(['metadata', 'volumeMounts'])('opens nothing for the line with %s', (text) => {
  expect(shown([text]).open).toBeUndefined()
})
