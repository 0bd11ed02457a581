import { seconds } from '../../../sim/time'
import { formatGoDuration, parseGoDuration } from '../../../std/go-duration'
import { newProgram } from '../../files/node'
import type { Program } from '../../shell/process'
import { guestbookOf } from '../apache/guestbook'
import { alpine } from '../bases/alpine'
import { scratch } from '../bases/base'
import { debian } from '../bases/debian'
import { distroless } from '../bases/distroless'
import { type ImageContents, type ImageTag, image, images } from '../define'
import { nginxEntrypoint } from '../nginx/entrypoint'
import { nginxFiles, nginxUser } from '../nginx/files'
import { nginxOf } from '../nginx/nginx'
import { goStress } from '../programs/go-stress'
import { resourceConsumer } from '../programs/resource-consumer'
import { remoteAddress, type TextServerContext, textServer } from '../programs/small'
import { stress } from '../programs/stress'
import { stressNg } from '../programs/stress-ng'
import { jsonResponse, pathOf, queryOf, textResponse } from '../servers/http'
import { noInterfaceNote, standInResponse } from '../stand-ins/stand-in-page'
import { redisContents } from './databases'
import { php } from './web'

/** Defines an image that contains a single program, which is also its entrypoint. */
function singleProgram(
  path: string,
  program: Program,
  overrides: Partial<ImageContents> = {},
): ImageContents {
  const name = path.split('/').at(-1) as string
  return {
    on: scratch,
    files: { [path.replace(/^\//, '')]: newProgram(name) },
    entrypoint: [path],
    // An image without a distribution has nothing but its program.
    isComplete: overrides.on?.system === undefined,
    programs: { [name]: program },
    ...overrides,
  }
}

const requestLine = ({ request }: TextServerContext) => `${request.method} ${request.path} HTTP/1.1`
const formatHeaders = ({ request }: TextServerContext) =>
  Object.entries(request.headers)
    .map(
      ([name, value]) =>
        `${name.replace(/(^|-)([a-z])/g, (_, a: string, b: string) => a + b.toUpperCase())}: ${value}\n`,
    )
    .join('')

const whoami = textServer({
  port: 80,
  portFlag: 'port',
  portVariable: 'WHOAMI_PORT_NUMBER',
  started: 'Starting up on port PORT',
  text: (context) => {
    const { hostname, address, variables, request } = context
    const path = pathOf(request)
    if (path === '/health') return textResponse('')
    if (path === '/api')
      return jsonResponse({
        hostname,
        ip: ['127.0.0.1', address],
        url: request.path,
        method: request.method,
      })
    const name = variables.get('WHOAMI_NAME')
    const nameLine = name ? `Name: ${name}\n` : ''
    return `${nameLine}Hostname: ${hostname}\nIP: 127.0.0.1\nIP: ::1\nIP: ${address}\nRemoteAddr: ${remoteAddress(context)}\n${requestLine(context)}\n${formatHeaders(context)}\n`
  },
})

const httpEcho = textServer({
  port: 5678,
  portFlag: 'listen',
  flags: ['text'],
  isGraceful: true,
  started: '[INFO] server is listening on :PORT',
  access: ({ request, from, port }) =>
    `[INFO] ${request.headers.host ?? `:${port}`} ${from}:40000 "${request.method} ${request.path} HTTP/1.1" 200 12 "${request.headers['user-agent'] ?? ''}" 20µs`,
  text: ({ request, flags, variables }) =>
    pathOf(request) === '/health'
      ? jsonResponse({ status: 'ok' })
      : `${flags.text('text', variables.get('ECHO_TEXT') ?? 'hello-world')}\n`,
})

const echoserver = textServer({
  port: 8080,
  text: (context) => {
    const { hostname, variables, address, from, request } = context
    const info = (name: string) => variables.get(name) ?? ''
    const pod = info('POD_NAME')
      ? `Pod Information:\n\tnode name:\t${info('NODE_NAME')}\n\tpod name:\t${info('POD_NAME')}\n\tpod namespace:\t${info('POD_NAMESPACE')}\n\tpod IP:\t${info('POD_IP') || address}\n`
      : 'Pod Information:\n\t-no pod information available-\n'
    const lines = Object.entries(request.headers).map(([name, value]) => `\t${name}=${value}\n`)
    return `\n\nHostname: ${hostname}\n\n${pod}\nServer values:\n\tserver_version=nginx: 1.14.2 - lua: 10015\n\nRequest Information:\n\tclient_address=${from}\n\tmethod=${request.method}\n\treal path=${request.path}\n\tquery=${request.path.split('?')[1] ?? ''}\n\trequest_version=1.1\n\trequest_scheme=http\n\trequest_uri=http://${request.headers.host ?? hostname}:8080${request.path}\n\nRequest Headers:\n${lines.join('')}\nRequest Body:\n${request.body || '\t-no body in request-'}\n\n`
  },
})

const helloApp = (tag: ImageTag) =>
  textServer({
    port: 8080,
    portVariable: 'PORT',
    started: 'Server listening on port PORT',
    access: ({ request }) => `Serving request: ${request.path}`,
    text: ({ hostname }) =>
      `Hello, world!\nVersion: ${tag.text === '2.0' ? '2.0.0' : '1.0.0'}\nHostname: ${hostname}\n`,
  })

const httpbinHome = textResponse('<title>httpbin.org</title>\n')

const httpbinResponse = ({ computer, request, from }: TextServerContext) => {
  const path = pathOf(request)
  const headers = Object.fromEntries(Object.entries(request.headers))
  const status = /^\/status\/(\d{3})/.exec(path)?.[1]
  if (status) return textResponse('', Number(status))
  if (path === '/ip') return jsonResponse({ origin: from })
  if (path === '/headers') return jsonResponse({ headers })
  if (path === '/user-agent')
    return jsonResponse({ 'user-agent': request.headers['user-agent'] ?? '' })
  const isEcho = /^\/(get|post|put|delete|patch|anything|delay\/[\d.]+([mun]?s|m)?$)/.test(path)
  if (!isEcho)
    return path === '/'
      ? standInResponse(computer, request, { plain: httpbinHome, note: noInterfaceNote })
      : textResponse('404 Not Found\n', 404)
  return jsonResponse({
    args: Object.fromEntries(queryOf(request)),
    data: request.body,
    headers,
    origin: from,
    url: `http://${request.headers.host ?? ''}${request.path}`,
  })
}

/** Returns the time that `/delay/N` asks for, or 0 for another path. */
function httpbinDelay({ request }: TextServerContext): number {
  const text = /^\/delay\/(.+)/.exec(pathOf(request))?.[1] ?? '0'
  return Number(parseGoDuration(text.replace(/\d$/, '$&s'))) || 0
}

/** httpbin shortens a delay that is too long, and go-httpbin refuses it. */
function goHttpbinResponse(context: TextServerContext) {
  const limit = context.flags.text('max-duration', context.variables.get('MAX_DURATION') ?? '10s')
  const [delay, delayMax] = [httpbinDelay(context), Number(parseGoDuration(limit)) || seconds(10)]
  if (delay <= delayMax) return httpbinResponse(context)
  const detail = `invalid duration: duration ${formatGoDuration(delay * 1000)} longer than ${formatGoDuration(delayMax * 1000)}`
  return jsonResponse({ status_code: 400, error: 'Bad Request', detail }, 400)
}

const httpbin = textServer({
  port: 80,
  portFlag: 'b',
  startMillis: 900,
  memoryMiB: 50,
  isGraceful: true,
  started: '[INFO] Listening at: http://0.0.0.0:PORT (1)',
  text: httpbinResponse,
  delay: (context) => Math.min(httpbinDelay(context), seconds(10)),
})

const goHttpbin = textServer({
  port: 8080,
  portFlag: 'port',
  portVariable: 'PORT',
  isGraceful: true,
  started: 'go-httpbin listening on http://0.0.0.0:PORT',
  flags: ['host', 'max-duration'],
  text: goHttpbinResponse,
  delay: httpbinDelay,
})

const nodeJsonServer = (
  text: (context: TextServerContext) => string,
  port = 80,
  variable = 'PORT',
) =>
  textServer({
    port,
    portVariable: variable,
    memoryMiB: 30,
    startMillis: 300,
    text,
    type: 'application/json; charset=utf-8',
  })

/**
 * Defines an nginx image that responds to every request with `page`. The page can use nginx
 * variables such as `$hostname`.
 */
function nginxDemo(tag: ImageTag, page: string): ImageContents {
  const type = page.startsWith('<') ? 'text/html' : 'text/plain'
  return nginxWithLocation(tag, `default_type ${type};\n        return 200 "${page}";`)
}

/** Defines an nginx image that handles every request with these directives. */
function nginxWithLocation(tag: ImageTag, directives: string): ImageContents {
  const files = nginxFiles()
  return {
    on: alpine(),
    files: {
      ...files,
      'etc/nginx/conf.d/default.conf': `server {\n    listen 80;\n    listen [::]:80;\n    location / {\n        ${directives}\n    }\n}\n`,
    },
    users: [nginxUser],
    entrypoint: ['/docker-entrypoint.sh'],
    cmd: ['nginx', '-g', 'daemon off;'],
    ports: [80],
    stopSignal: 'SIGQUIT',
    isComplete: true,
    programs: { nginx: nginxOf({ version: tag.version }), 'nginx-entrypoint': nginxEntrypoint },
  }
}

const helloPage =
  'Server address: $server_addr:$server_port\\nServer name: $hostname\\nDate: $time_local\\nURI: $request_uri\\nRequest ID: $request_id\\n'

/**
 * Returns the guestbook tutorial's names for the Redis primary and replica, which depend on the
 * image's version.
 */
const guestbookRoles = ({ text }: ImageTag) =>
  /^v[1-4]$/.test(text) ? (['master', 'slave'] as const) : (['leader', 'follower'] as const)

const replicaCommand = (host: string) => ['redis-server', '--replicaof', host, '6379']

const guestbookFiles = {
  'var/www/html/index.html':
    '<html ng-app="redis">\n  <head>\n    <title>Guestbook</title>\n  </head>\n  <body>\n    <h2>Guestbook</h2>\n    <form action="guestbook.php">\n      <input type="hidden" name="cmd" value="set">\n      <input name="value" placeholder="Messages">\n      <button>Submit</button>\n    </form>\n    <a href="guestbook.php?cmd=get">Messages</a>\n  </body>\n</html>\n',
  'var/www/html/guestbook.php': '<?php\n',
}

/** Images of the small sample servers that documentation and courses use. */
export const sampleImages = [
  ...images(
    'traefik/whoami containous/whoami jwilder/whoami',
    2.9,
    singleProgram('/whoami', whoami, { ports: [80] }),
  ),
  // Its pull needs a login, which `src/engine/api/images/private-image.ts` checks.
  image('kubarium/private', 2.9, singleProgram('/whoami', whoami, { ports: [80] })),
  image(
    'hashicorp/http-echo',
    4.5,
    singleProgram('/http-echo', httpEcho, { user: '65532', ports: [5678] }),
    {
      tags: /^(latest|alpine|0\.\d(\.\d)?|1\.0(\.0)?)$/,
    },
  ),
  ...images(
    'registry.k8s.io/echoserver k8s.gcr.io/echoserver registry.k8s.io/e2e-test-images/echoserver gcr.io/google_containers/echoserver gcr.io/google-containers/echoserver kicbase/echo-server',
    45,
    () =>
      singleProgram('/usr/local/bin/run.sh', echoserver, {
        on: debian(),
        entrypoint: [],
        cmd: ['/usr/local/bin/run.sh'],
        ports: [8080],
      }),
  ),
  image(
    'gcr.io/google-samples/hello-app',
    11.5,
    (tag) => singleProgram('/hello-app', helloApp(tag), { on: distroless, user: '65532' }),
    { tags: /^(1\.0|2\.0|latest)$/ },
  ),
  ...images(
    'us-docker.pkg.dev/google-samples/containers/gke/hello-app',
    11.5,
    (tag) => singleProgram('/hello-app', helloApp(tag), { on: distroless, user: '65532' }),
    { tags: /^(1\.0|2\.0|latest)$/ },
  ),
  ...images(
    'gcr.io/google-samples/gb-frontend us-docker.pkg.dev/google-samples/containers/gke/gb-frontend',
    170,
    (tag) => php(tag, guestbookFiles, { '/guestbook.php': guestbookOf(guestbookRoles(tag)) }),
    { version: '8.4.14' },
  ),
  ...images(
    'gcr.io/google-samples/gb-redis-follower us-docker.pkg.dev/google-samples/containers/gke/gb-redis-follower',
    41,
    (tag) => ({ ...redisContents(tag), cmd: replicaCommand('redis-leader') }),
    { version: '6.2.16' },
  ),
  ...images(
    'gcr.io/google-samples/gb-redisslave',
    41,
    (tag) => ({ ...redisContents(tag), cmd: replicaCommand('redis-master') }),
    { version: '6.0.5' },
  ),
  image('gcr.io/google-samples/hello-frontend', 70, (tag) =>
    nginxWithLocation(tag, 'proxy_pass http://hello;'),
  ),
  image(
    'gcr.io/google-samples/hello-go-gke',
    4,
    singleProgram(
      '/hello',
      textServer({ port: 80, text: () => jsonResponse({ message: 'Hello' }) }),
    ),
  ),
  ...images('nginxdemos/hello nginxdemos/nginx-hello', 21.3, (tag) => nginxDemo(tag, helloPage), {
    version: '1.29.4',
  }),
  ...images(
    'kennethreitz/httpbin docker.io/kong/httpbin',
    187,
    singleProgram('/bin/gunicorn', httpbin, {
      on: debian(),
      entrypoint: [],
      cmd: ['gunicorn'],
      ports: [80],
    }),
  ),
  ...images(
    'mccutchen/go-httpbin ghcr.io/mccutchen/go-httpbin',
    12,
    singleProgram('/bin/go-httpbin', goHttpbin, {
      on: distroless,
      entrypoint: [],
      cmd: ['/bin/go-httpbin'],
      user: '65532',
      ports: [8080],
    }),
  ),
  image(
    'ealen/echo-server',
    38,
    singleProgram(
      '/bin/node',
      nodeJsonServer(({ hostname, request, from }) =>
        JSON.stringify({
          host: { hostname, ip: from },
          http: { method: request.method, originalUrl: request.path },
          request: { headers: request.headers },
        }),
      ),
      { on: alpine(), ports: [80] },
    ),
  ),
  image(
    'mendhak/http-https-echo',
    46,
    singleProgram(
      '/bin/node',
      nodeJsonServer(
        ({ hostname, request, from }) =>
          JSON.stringify(
            {
              path: request.path,
              headers: request.headers,
              method: request.method,
              body: request.body,
              ip: from,
              os: { hostname },
            },
            null,
            2,
          ),
        8080,
        'HTTP_PORT',
      ),
      { on: alpine(), ports: [8080] },
    ),
  ),
  image(
    'jmalloc/echo-server',
    3.2,
    singleProgram(
      '/bin/echo-server',
      textServer({
        port: 8080,
        portVariable: 'PORT',
        started: 'Echo server listening on port PORT.',
        text: (context) =>
          `Request served by ${context.hostname}\n\n${requestLine(context)}\n\nHost: ${context.request.headers.host ?? ''}\n${formatHeaders(context)}`,
      }),
      { ports: [8080] },
    ),
  ),
  image(
    'paulbouwer/hello-kubernetes',
    45,
    singleProgram(
      '/bin/node',
      textServer({
        port: 8080,
        portVariable: 'PORT',
        memoryMiB: 30,
        type: 'text/html; charset=utf-8',
        text: ({ hostname, variables }) =>
          `<!DOCTYPE html>\n<html>\n<head>\n<title>Hello Kubernetes!</title>\n</head>\n<body>\n<h1>${variables.get('MESSAGE') ?? 'Hello world!'}</h1>\n<table><tr><th>pod:</th><td>${hostname}</td></tr></table>\n</body>\n</html>\n`,
      }),
      { on: alpine(), ports: [8080] },
    ),
  ),
  image('luksa/kubia', 250, (tag) =>
    singleProgram(
      '/app.js',
      textServer({
        port: 8080,
        memoryMiB: 20,
        started: 'Kubia server starting...',
        access: ({ from }) => `Received request from ::ffff:${from}`,
        text: ({ hostname }) =>
          `${tag.text === 'v1' || tag.text === 'v2' ? `This is ${tag.text} running in pod ${hostname}` : `You've hit ${hostname}`}\n`,
      }),
      { on: debian('stretch') },
    ),
  ),
  image('docker/getting-started', 18, (tag) =>
    nginxDemo(tag, `<title>Getting Started</title>\\n<p>${noInterfaceNote}</p>\\n`),
  ),
  image('docker.io/tutum/hello-world', 7, (tag) =>
    nginxDemo(tag, '<h1>Hello world!</h1>\\n<h3>My hostname is $hostname</h3>\\n'),
  ),
  image('dockercloud/hello-world', 7, (tag) =>
    nginxDemo(tag, '<h1>Hello world!</h1>\\n<h3>My hostname is $hostname</h3>\\n'),
  ),
  ...images(
    'registry.k8s.io/test-webserver k8s.gcr.io/test-webserver',
    1.4,
    singleProgram('/test-webserver', textServer({ port: 80, text: () => 'test' })),
  ),
  image(
    'polinux/stress',
    4,
    singleProgram('/usr/local/bin/stress', stress, {
      on: alpine(),
      entrypoint: [],
      cmd: ['stress', '--help'],
      isComplete: true,
    }),
  ),
  image('progrium/stress', 90, singleProgram('/usr/bin/stress', stress, { on: debian() })),
  ...images(
    'alexeiled/stress-ng polinux/stress-ng colinianking/stress-ng ghcr.io/colinianking/stress-ng',
    6,
    singleProgram('/usr/bin/stress-ng', stressNg, { on: alpine(), cmd: ['--help'] }),
  ),
  ...images(
    'registry.k8s.io/e2e-test-images/resource-consumer gcr.io/k8s-staging-e2e-test-images/resource-consumer gcr.io/kubernetes-e2e-test-images/resource-consumer',
    30,
    {
      on: debian(),
      files: { consumer: newProgram('consumer'), 'usr/bin/stress': newProgram('stress') },
      entrypoint: ['/consumer'],
      ports: [8080],
      programs: { consumer: resourceConsumer, stress },
    },
  ),
  image('vish/stress', 1.6, singleProgram('/stress', goStress)),
]
