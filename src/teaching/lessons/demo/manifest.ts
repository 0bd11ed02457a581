// The app that runs on a first visit. Its name collides with no tutorial's.
import type { KubeObject } from '#engine/api/object'

export const demoName = 'welcome'
export const demoFile = `${demoName}.yaml`

export const demoManifest = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: welcome
spec:
  replicas: 3
  selector:
    matchLabels:
      app: welcome
  template:
    metadata:
      labels:
        app: welcome
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          ports:
            - containerPort: 80
---
apiVersion: v1
kind: Service
metadata:
  name: welcome
spec:
  type: NodePort
  selector:
    app: welcome
  ports:
    - port: 80
`

/** Marks the objects that Kubarium created. The user may apply the same manifest, which lacks it. */
export const demoAnnotation = 'kubarium.io/demo'

export const isDemo = (object: KubeObject | undefined): boolean =>
  object?.metadata.annotations?.[demoAnnotation] !== undefined
