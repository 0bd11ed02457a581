import { newProgram } from '../../files/node'
import { alpine } from '../bases/alpine'
import { emptyDirectories, programsIn } from '../bases/base'
import { busybox } from '../bases/busybox'
import { distroless } from '../bases/distroless'
import { type ImageContents, images } from '../define'
import type { GoFlags } from '../servers/go'
import { jsonResponse, textResponse } from '../servers/http'
import { type HealthOnlyOptions, healthOnlyServer } from '../stand-ins/health-only'

interface MonitorOptions extends Omit<HealthOnlyOptions, 'name' | 'ports'> {
  readonly name?: string
  readonly ports: readonly number[]
  /** The flags that move the ports, in the order of `ports`. */
  readonly portFlags?: readonly string[]
}

/** Defines a monitoring server at `path`, which only passes its health checks. */
function monitor(
  path: string,
  { ports, portFlags = [], ...options }: MonitorOptions,
  contents: Partial<ImageContents> = {},
): ImageContents {
  const name = path.split('/').at(-1) as string
  const portsOf = (flags: GoFlags) => ports.map((port, i) => flags.number(portFlags[i] ?? '', port))
  return {
    on: distroless,
    entrypoint: [path],
    ports,
    programs: { [name]: healthOnlyServer({ name, ...options, ports: portsOf }) },
    ...contents,
    files: { [path.slice(1)]: newProgram(name), ...contents.files },
  }
}

/** Defines one of the Prometheus project's servers, which share their base, user and port flag. */
function prometheusServer(
  name: string,
  options: MonitorOptions,
  files: ImageContents['files'] = {},
): ImageContents {
  const portFlags = ['web.listen-address']
  return monitor(`/bin/${name}`, { portFlags, ...options }, { on: busybox, user: '65534', files })
}

/** Returns routes that respond with the same text. */
const textAt = (paths: string, text: string) =>
  Object.fromEntries(paths.split(' ').map((path) => [path, () => textResponse(text)]))

const prometheusNames = (name: string) => `prom/${name} quay.io/prometheus/${name}`
const collectsMetrics = 'collect metrics'
const shipsLogs = 'collect logs'

/** Images for monitoring, tracing and log shipping. */
export const monitoringImages = [
  ...images(
    prometheusNames('prometheus'),
    110,
    prometheusServer(
      'prometheus',
      {
        ports: [9090],
        omits: 'scrape targets or answer queries',
        memoryMiB: 40,
        startMillis: 300,
        routes: {
          ...textAt('/-/healthy', 'Prometheus Server is Healthy.\n'),
          ...textAt('/-/ready', 'Prometheus Server is Ready.\n'),
        },
      },
      {
        ...programsIn('bin', 'promtool'),
        'etc/prometheus/prometheus.yml':
          'global:\n  scrape_interval: 15s\nscrape_configs:\n  - job_name: "prometheus"\n    static_configs:\n      - targets: ["localhost:9090"]\n',
        ...emptyDirectories('prometheus'),
      },
    ),
  ),
  ...images(
    prometheusNames('node-exporter'),
    12,
    prometheusServer('node_exporter', { ports: [9100], omits: collectsMetrics, memoryMiB: 12 }),
  ),
  ...images(
    prometheusNames('alertmanager'),
    30,
    prometheusServer('alertmanager', {
      ports: [9093],
      omits: 'receive or send alerts',
      routes: textAt('/-/healthy /-/ready', 'OK'),
    }),
  ),
  ...images(
    prometheusNames('blackbox-exporter'),
    11,
    prometheusServer('blackbox_exporter', { ports: [9115], omits: 'probe targets' }),
  ),
  ...images(
    prometheusNames('pushgateway'),
    10,
    prometheusServer('pushgateway', {
      ports: [9091],
      omits: 'store metrics',
      routes: textAt('/-/healthy /-/ready', 'OK'),
    }),
  ),
  ...images(
    'registry.k8s.io/kube-state-metrics/kube-state-metrics',
    15,
    monitor(
      '/kube-state-metrics',
      {
        ports: [8080, 8081],
        portFlags: ['port', 'telemetry-port'],
        omits: collectsMetrics,
        routes: textAt('/healthz /livez /readyz', 'OK'),
      },
      { user: '65534' },
    ),
  ),
  // The server itself runs as a simulation process, in `src/engine/add-ons/metrics-server`.
  ...images('registry.k8s.io/metrics-server/metrics-server', 19, {
    on: distroless,
    files: { 'metrics-server': newProgram('metrics-server') },
    entrypoint: ['/metrics-server'],
    isComplete: true,
    user: '65534',
  }),
  ...images(
    'gcr.io/cadvisor/cadvisor google/cadvisor',
    30,
    monitor(
      '/usr/bin/cadvisor',
      { ports: [8080], omits: collectsMetrics, routes: textAt('/healthz', 'ok') },
      { on: alpine() },
    ),
  ),
  ...images(
    'grafana/grafana grafana/grafana-oss',
    140,
    ({ version }) =>
      monitor(
        '/run.sh',
        {
          name: 'grafana',
          ports: [3000],
          omits: 'show dashboards',
          memoryMiB: 90,
          startMillis: 1_500,
          routes: { '/api/health': () => jsonResponse({ database: 'ok', version }) },
        },
        {
          on: alpine(),
          user: '472',
          users: ['grafana:x:472:0:grafana:/home/grafana:/sbin/nologin'],
          files: programsIn('usr/bin', 'curl', 'gnu/'),
        },
      ),
    { version: '12.3.0' },
  ),
  ...images(
    'grafana/loki',
    35,
    monitor(
      '/usr/bin/loki',
      { ports: [3100], omits: 'store logs', memoryMiB: 60, routes: textAt('/ready', 'ready\n') },
      { user: '10001' },
    ),
  ),
  ...images(
    'grafana/promtail',
    70,
    monitor('/usr/bin/promtail', { ports: [9080], omits: shipsLogs }),
  ),
  ...images(
    'grafana/tempo',
    40,
    monitor('/tempo', { ports: [3200], omits: 'store traces' }, { user: '10001' }),
  ),
  ...images(
    'jaegertracing/all-in-one',
    30,
    monitor(
      '/go/bin/all-in-one-linux',
      { name: 'jaeger', ports: [16_686, 4317, 4318, 14_269], omits: 'store traces' },
      { user: '10001' },
    ),
  ),
  ...images(
    'otel/opentelemetry-collector otel/opentelemetry-collector-contrib',
    60,
    monitor(
      '/otelcol',
      { ports: [4317, 4318, 8888, 13_133], omits: 'collect telemetry' },
      { user: '10001' },
    ),
  ),
  ...images(
    'fluentd fluent/fluentd registry.k8s.io/fluentd-gcp quay.io/fluentd_elasticsearch/fluentd fluent/fluentd-kubernetes-daemonset k8s.gcr.io/fluentd-gcp gcr.io/google-containers/fluentd-gcp registry.k8s.io/fluentd-elasticsearch',
    50,
    monitor(
      '/bin/entrypoint.sh',
      { name: 'fluentd', ports: [24_224], omits: shipsLogs, memoryMiB: 60, startMillis: 900 },
      { on: alpine(), user: 'fluent', users: ['fluent:x:100:101::/home/fluent:/sbin/nologin'] },
    ),
  ),
  ...images(
    'fluent/fluent-bit cr.fluentbit.io/fluent/fluent-bit',
    40,
    monitor('/fluent-bit/bin/fluent-bit', { ports: [2020], omits: shipsLogs }),
  ),
  ...images(
    'timberio/vector',
    50,
    monitor('/usr/bin/vector', { ports: [8686], omits: shipsLogs }, { on: alpine() }),
  ),
]
