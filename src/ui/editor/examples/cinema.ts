import type { Example } from './example'
import { deployment, documents, indent } from './manifest-text'

interface Part {
  readonly name: string
  /** The default is an image that Kubarium doesn't know, so that a stand-in runs. */
  readonly image?: string
  readonly port?: number
  readonly replicas?: number
  /** The container's `env` or `envFrom`, as unindented YAML. */
  readonly settings?: string
}

/** Returns a Deployment with a readiness probe, and its Service. */
function server({ name, image, port = 8080, replicas = 1, settings }: Part): string {
  const probe = image ? 'tcpSocket:' : 'httpGet:\n      path: /healthz'
  const containers = `
- name: ${name}
  image: ${image ?? `acme/cinema-${name}:1.0`}
${settings ? `${indent(settings, 2)}\n` : ''}  ports:
    - containerPort: ${port}
  readinessProbe:
    ${probe}
      port: ${port}
    periodSeconds: 2
`
  const service = `apiVersion: v1
kind: Service
metadata:
  name: ${name}
spec:
  selector:
    app: ${name}
  ports:
    - port: ${port}
`
  return documents(deployment({ name, replicas, containers }), service)
}

const fromSecret = (variable: string, key: string) => `
env:
  - name: ${variable}
    valueFrom:
      secretKeyRef:
        name: db
        key: ${key}
`

export const cinema: Example = {
  id: 'cinema',
  topic: 'Complete apps',
  title: 'Microservices: a cinema with eight parts',
  watch:
    'Open App, and start the visitors. The calls are guessed from the configuration. Scale `db` to 0, and the visits fail. Without `traces` or `mailer`, they succeed.',
  yaml: documents(
    `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: cinema
spec:
  ingressClassName: nginx
  rules:
    - host: cinema.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: web
                port:
                  number: 8080
`,
    `apiVersion: v1
kind: ConfigMap
metadata:
  name: web
data:
  BOOKINGS_URL: http://bookings:8080
  REVIEWS_URL: http://reviews:8080
  TRACING_URL: http://traces:8080
`,
    server({ name: 'web', replicas: 2, settings: 'envFrom:\n  - configMapRef:\n      name: web' }),
    server({ name: 'reviews' }),
    server({ name: 'traces' }),
    server({
      name: 'bookings',
      replicas: 2,
      settings: `
env:
  - name: SEATS_ADDR
    value: seats:8080
  - name: REDIS_HOST
    value: queue
`,
    }),
    server({ name: 'seats', settings: fromSecret('DATABASE_URL', 'url') }),
    deployment({
      name: 'mailer',
      replicas: 1,
      containers: `
- name: mailer
  image: acme/cinema-mailer:1.0
  args: ["--queue=redis://queue:6379"]
`,
    }),
    server({ name: 'queue', image: 'redis:7', port: 6379 }),
    `apiVersion: v1
kind: Secret
metadata:
  name: db
stringData:
  password: change-me
  url: postgres://postgres:change-me@db:5432/postgres
`,
    server({
      name: 'db',
      image: 'postgres:17',
      port: 5432,
      settings: fromSecret('POSTGRES_PASSWORD', 'password'),
    }),
  ),
}
