// Mistakes in a container's fields that another, correct field could be blamed for.
import { beforeAll, expect, it } from 'vitest'
import { formatDiagnosis } from '#engine/lab/diagnosis/text'
import { specFromFlags } from '#hosts/command/cluster-flags'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

const mount = (path: string, volume = 'emptyDir: {}') =>
  `volumeMounts: [{ name: v, mountPath: ${path} }] }], volumes: [{ name: v, ${volume} }]`
const files = (rest = '') => `configMap: { name: files, ${rest} }`
const ready = (action: string) => `readinessProbe: { ${action} }`
const page = ready('httpGet: { path: /, port: 80 }')
const html = '/usr/share/nginx/html'
const hook = (action: string) => `nginx, lifecycle: { postStart: { ${action} } } }]`
const waits = (image: string, test: string) =>
  `nginx }], initContainers: [{ name: wait, image: "${image}", command: [sh, -c, "until ${test}; do echo no store; sleep 2; done"] }]`
const hides = (file: string) => `hides the image's \\S*/${file}\\. .*subPath.*\\.mountPath]`
const curly = 'curly quotes are part of the value'

/** A pod's spec after `image:`, and the pattern of its line in the diagnosis. */
const cases: readonly (readonly [spec: string, line: string])[] = [
  [`mine:1, ${mount('/app', files())}`, hides('run.sh')],
  [`mine:1, command: [sh, run.sh], ${mount('/app/', 'hostPath: { path: /srv }')}`, hides('run.sh')],
  [`mine:1, command: [/app/other], ${mount('/app')}`, 'has no program /app/other\\. .*command]'],
  [
    `mine:1, ${mount('/app', files('items: [{ key: job, path: run.sh, mode: 0755 }]'))}`,
    'exit code 127. Its log has',
  ],
  [`redis:7, ${mount('/usr/local/bin')}`, hides('docker-entrypoint.sh')],
  [`httpd, ${mount('/usr/local/apache2')}`, hides('httpd')],
  [`httpd, ${mount('/usr/local/apache2/conf', files())}`, hides('httpd.conf')],
  [`nginx, ${page}, ${mount('/etc/nginx/conf.d')}`, hides('default.conf')],
  [`nginx, ${page}, command: [sleep, 9h], ${mount('/etc/nginx/conf.d')}`, "isn't passing"],
  [`nginx, ${ready(`exec: { command: [cat, ${html}/index.html] }`)}, ${mount(html)}`, 'passing'],

  [`nginx, ${page}, ${mount(html, files('defaultMode: 400'))}`, '400 is decimal.*defaultMode]'],
  [
    `nginx, ${page}, ${mount(html, files('items: [{ key: job, path: index.html, mode: 0400 }]'))}`,
    'index.html, which has the mode 0400. Write mode: 0444.*items\\[0].mode]',
  ],
  [`busybox, command: [/x/job], ${mount('/x', files())}`, 'may not run .*defaultMode: 0555'],

  ['busybox, command: [“sleep”, “60”] }]', `${curly}.*command]`],
  ['busybox, command: [sleep, ‘60’] }]', `${curly}.*command]`],
  ['“nginx:1.27” }]', `${curly}.*image]`],
  [`nginx, ${ready('httpGet: { path: “/”, port: 80 }')} }]`, `${curly}.*path]`],
  ['busybox, command: [echo, “hi”] }]', 'Its log has ““hi””. \\['],

  [`nginx, ${ready('httpGet: { host: localhost, port: 80 }')} }]`, 'node itself.*httpGet.host]'],
  ['nginx, startupProbe: { tcpSocket: { host: store, port: 80 } } }]', 'Remove host.*Socket.host]'],
  [
    `redis:7, ${ready('tcpSocket: { host: 127.0.0.1, port: 81 }')} }], hostNetwork: true`,
    'tcpSocket.port]',
  ],
  [hook('httpGet: { host: store, port: 80 }'), 'Remove host.*postStart.httpGet.host]'],
  [hook('exec: { command: [touch /tmp/x] }'), '\\["touch", "/tmp/x"].*exec.command]'],
  [`nginx, ${ready('exec: { command: [ls /] }')} }]`, 'stuck .*Split it .*exec.command]'],
  ['nginx, livenessProbe: { exec: { command: [ls /] } } }]', 'ok .*ignores .*Split it'],
  ['nginx, startupProbe: { exec: { command: [ls | wc] } } }]', 'wc\\. Run it in a shell'],
  [`nginx, ${ready('exec: { command: [/opt/my app/check] }')} }]`, 'my app/check\\. \\['],

  [waits('busybox:1.36', 'nslookup store'), 'Write store.default.svc.cluster.local.*command]'],
  [waits('alpine', 'nslookup store.default >/dev/null 2>&1'), 'fails for short names'],
  [waits('busybox:1.28', 'nslookup store'), ' ok\n'],
  [waits('busybox:1.36', 'nc -z store 80'), 'It needs service/store'],
]

const c = scenario(specFromFlags({ preset: 'kind' }), { freezes: false })
const line = (id: string) => formatDiagnosis(c.cluster.diagnose(id), c.now)

beforeAll(() => {
  c.boot()
  const { run } = typistAt(c)
  const create = (name: string, spec: string) =>
    run(`kubectl create -f - <<'END'
{ apiVersion: v1, kind: Pod, metadata: { name: ${name}, labels: { app: ${name} } },
  spec: { containers: [{ name: main, image: ${spec} } }\nEND`)
  run(`printf '#!/bin/sh\\nsleep 9999\\n' > run.sh; chmod +x run.sh`)
  run(`printf 'FROM alpine\\nWORKDIR /app\\nCOPY run.sh .\\nCMD ["/app/run.sh"]\\n' > Dockerfile`)
  run('docker build -t mine:1 . && kind load docker-image mine:1')
  run(
    `kubectl create configmap files --from-literal=index.html=hi --from-literal=job='#!/bin/sh\nwork'`,
  )
  run('kubectl create service clusterip store --tcp=80')
  for (const [index, [spec]] of cases.entries()) create(`case-${index}`, spec)
  create('empty', `nginx, ${mount('/etc/nginx/conf.d')}`)
  run('kubectl expose pod empty --port=80; sleep 75')
})

it.each(cases.map((one, index) => [...one, index] as const))(
  'diagnoses %s',
  (_, pattern, index) => {
    expect(line(`pod/case-${index}`)).toMatch(new RegExp(pattern))
  },
)

it("blames the mount that hides a server's port, and not its Service", () => {
  expect(line('service/empty')).toMatch(new RegExp(`stuck .*${hides('default.conf')}`))
})
