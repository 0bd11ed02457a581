import { describe, expect, it } from 'vitest'
import { ImageComputer } from '../../../../testing/fixtures/image-computer'
import { LocalNetwork } from '../../../../testing/fixtures/local-network'
import { seconds } from '../../../sim/time'
import { networkPrograms } from '../../shell/programs/network'
import { findImage } from '../catalogue'

function computerOf(
  tag: string,
  files: { readonly [path: string]: string } = {},
  network?: LocalNetwork,
) {
  const [version = '', name = 'library/nginx'] = tag.split(':').reverse()
  const found = findImage(`docker.io/${name}`, version)
  if (!found.ok) throw new Error(found.missing)
  const c = new ImageComputer(found.image, networkPrograms, network)
  const rootFiles = c.computer.files.for({ uid: 0, gid: 0 })
  for (const [path, text] of Object.entries(files)) {
    rootFiles.makeDirectory(path.slice(0, path.lastIndexOf('/')))
    rootFiles.write(path, text)
  }
  return c
}

const site = (text: string) => ({ '/etc/nginx/conf.d/default.conf': text })
const main = (text: string) => ({ '/etc/nginx/nginx.conf': `events {} ${text}` })

describe('nginx', () => {
  it('names the directives that it ignores, and none in its own configuration', () => {
    const notices = (files = {}) =>
      computerOf('1.27', files)
        .boot()
        .stderr.match(/Kubarium.*/g)
    expect(notices()).toBeNull()
    expect(notices(site('server { gzip off; location / { send_timeout 5s; } }'))).toEqual([
      "Kubarium doesn't simulate the directive send_timeout, so it has no effect",
    ])
  })

  it.each([
    ['TLSv1.3', '--tlsv1.2', 0, 'using TLSv1.3'],
    ['TLSv1.3', '--tls-max 1.2', 35, 'tlsv1 alert protocol version'],
    ['TLSv1.2', '--tlsv1.3', 35, 'tlsv1 alert protocol version'],
    ['TLSv1.2', '--tlsv1.2', 0, 'using TLSv1.2'],
    ['TLSv1.2', '--tls-max 1.1', 35, 'no protocols available'],
  ])('with ssl_protocols %s, curl %s exits with %i', (protocols, flags, code, text) => {
    const server = `server { listen 443 ssl; ssl_certificate /etc/passwd; ssl_protocols ${protocols}; }`
    const c = computerOf('1.27', site(server))
    c.boot()
    const result = c.run(['curl', '-kv', ...flags.split(' '), 'https://localhost'])
    expect(result).toMatchObject({ code, stderr: expect.stringContaining(text) })
  })

  it('serves static files, and writes the access and error logs', () => {
    const c = computerOf('1.27')
    const nginx = c.boot()
    const get = (...args: string[]) => c.run(['curl', '-s', ...args]).stdout
    expect(get('localhost')).toContain('<title>Welcome to nginx!</title>')
    expect(get('localhost')).toHaveLength(615)
    c.computer.files.for({ uid: 0, gid: 0 }).write('/usr/share/nginx/html/index.html', 'by hand\n')
    expect(get('localhost')).toBe('by hand\n')
    expect(get('-I', 'localhost')).toMatch(/^HTTP\/1.1 200 OK\r\nServer: nginx\/1.27.5\r\n/)
    expect(get('-o', '/dev/null', '-w', '%{http_code}', 'localhost/none')).toBe('404')
    expect(get('-X', 'DELETE', 'localhost')).toContain('405 Not Allowed')
    expect(nginx.stdout).toContain('"GET /none HTTP/1.1" 404 153 "-" "curl/8.14.1" "-"\n')
    expect(nginx.stderr).toContain('open() "/usr/share/nginx/html/none" failed (2: No such file')
    nginx.process?.signal('QUIT')
    c.advance(seconds(1))
    expect(nginx.code).toBe(0)
  })

  it.each([
    ['location ~ (a+)+$ { return 204; }', '500'],
    ['rewrite (a+)+$ /x;', '500'],
    ['if ($uri ~ (a+)+$) { return 204; }', '500'],
    ['server_name ~(a+)+$;', '500'],
    ['return 204; } map $uri $m { ~(a+)+$ 1; } server { server_name ~b$; return 200 $m;', '200'],
  ])("logs PCRE's match limit for %s", (directive, status) => {
    const c = computerOf('1.27', site(`server { ${directive} }`))
    const nginx = c.boot()
    const text = `${'a'.repeat(40)}b`
    const args = ['-s', '-o', '/dev/null', '-w', '%{http_code}', '-H', `Host: ${text}`]
    expect(c.run(['curl', ...args, `localhost/${text}`]).stdout).toBe(status)
    expect(nginx.stderr).toMatch(/\[alert\] .* pcre2_match\(\) failed: -47 on "\/?a+b" using "\(a/)
  })

  it('refuses to start with a file that includes itself', () => {
    const nginx = computerOf('1.27', site('include conf.d/*.conf;')).boot()
    expect(nginx.code).toBe(1)
    expect(nginx.stderr).toContain('default.conf" failed (24: Too many open files)')
  })

  it('refuses to start with an invalid regular expression', () => {
    const nginx = computerOf('1.27', site('server { location ~ ^/(a { } }')).boot()
    expect(nginx.code).toBe(1)
    expect(nginx.stderr).toContain(
      'pcre2_compile() failed: missing closing parenthesis in "^/(a" in /etc/nginx/conf.d/default.conf:1',
    )
  })

  it.each([
    [
      'server { location / { try_files /x @a; } location @a { try_files /x @a; } }',
      'localhost/',
      '500 Internal',
    ],
    [
      'map $a $b { default x$a; } map $b $a { default $b; } server { return 200 $a; }',
      'localhost/',
      'x',
    ],
    ['server { listen 8080; return 200 "hi $hostname\\n"; }', 'localhost:8080/', 'hi test'],
    [
      'server { location /a { return 301 /b; } }',
      '-w %{redirect_url} localhost/a',
      'http://localhost/b',
    ],
    ['server { root /none; }', 'localhost/', '404 Not Found'],
    ['server { root /etc; index /; }', 'localhost/', '500 Internal Server Error'],
    ['server { location /srv/ { alias /etc/; } }', 'localhost/srv/hostname', ''],
    [
      'server { root /usr/share/nginx/html; try_files $uri /index.html; }',
      'localhost/deep/er',
      'Welcome',
    ],
    ['server { location / { deny all; } }', 'localhost/', '403 Forbidden'],
    [
      'server { server_name a; return 200 A; } server { server_name b; return 200 B; }',
      '-H host:b localhost',
      'B',
    ],
    [
      'server { listen 443 ssl; ssl_certificate /etc/passwd; }',
      'localhost:443',
      '400 The plain HTTP request was sent to HTTPS port',
    ],
    [
      'server { listen 443 ssl; ssl_certificate /etc/passwd; error_page 497 https://a/; }',
      '-I localhost:443',
      '302 ',
    ],
    ["# don't edit\nserver { # the \"shop\nreturn 200 it's#1}\\n; }", 'localhost/', "it's#1}\n"],
    ['server { if ($host = "localhost") { return 200 "if"; } }', 'localhost/', 'if'],
    [
      'server { location =/a { return 200 a; } location ~b$ { return 200 b; } }',
      'localhost/ab',
      'b',
    ],
    ['server { location ^~ /v1/ { proxy_pass http://api:82/; } }', 'localhost/v1/x', 'api got /x'],
    ['server { location = /s { stub_status; } }', 'localhost/s', 'Active connections: 1'],
    [
      'upstream u { server api:81; server api:82; } server { location /v1/ { proxy_pass http://u/; } }',
      'localhost/v1/x',
      'api got /x',
    ],
    ['server { location / { proxy_pass http://api:90; } }', 'localhost/', '502 Bad Gateway'],
  ])('responds according to the configuration %s', (text, args, expected) => {
    const api = new LocalNetwork('10.0.0.9')
    api.listen(82, 1, {
      name: 'api',
      http: ({ path }) => ({ status: 200, body: `api got ${path}` }),
    })
    const c = computerOf('1.27', site(text), new LocalNetwork('10.0.0.1', { api }))
    c.boot()
    expect(c.run(['curl', '-s', ...args.split(' ')]).stdout).toContain(expected)
  })

  it.each([
    ['server { listen 80 }', 'unexpected "}" in /etc/nginx/conf.d/default.conf:1'],
    ['servr { }', 'unknown directive "servr" in /etc/nginx/conf.d/default.conf:1'],
    ['server {', 'unexpected end of file, expecting "}" in /etc/nginx/conf.d/default.conf:1'],
    [
      'location / {}',
      '"location" directive is not allowed here in /etc/nginx/conf.d/default.conf:1',
    ],
    [
      'server {\n location / {\n proxy_pass http://backend; } }',
      'host not found in upstream "backend" in /etc/nginx/conf.d/default.conf:3',
    ],
    [
      'server { listen 443 ssl; }',
      'no "ssl_certificate" is defined for the "listen ... ssl" directive',
    ],
    ['server { return 200 "a"b; }', 'unexpected "b"'],
    [
      'server {\nreturn 200 "a;\n}',
      'unexpected end of file, expecting ";" or "}" in /etc/nginx/conf.d/default.conf:3',
    ],
    ['server { listen 80\nserver_name a; }', 'invalid parameter "server_name"'],
    ['server { listen 80; listen *:80; }', 'a duplicate listen 0.0.0.0:80'],
    ['server { add_header A $connection_upgrade; }', 'unknown "connection_upgrade" variable'],
    ['server { location / { proxy_pass $BACKEND; } }', 'unknown "backend" variable'],
    ['server { location ~ a { proxy_pass http://a/; } }', '"proxy_pass" cannot have URI part'],
    ['server { location /a {} location ^~ /a {} }', 'duplicate location "/a"'],
    ['upstream a { server http://a; }', 'invalid host in upstream "http://a"'],
    ['js_import a.js;', 'unknown directive "js_import"'],
  ])('refuses to start with the invalid configuration %s', (text, message) => {
    const c = computerOf('1.27', site(text))
    const nginx = c.boot()
    expect(nginx.code).toBe(1)
    expect(nginx.stderr).toContain(`[emerg] 1#1: ${message}`)
    expect(nginx.stderr).toContain(`nginx: [emerg] ${message}`)
  })

  const certificate = 'ssl_certificate mime.types; ssl_certificate_key mime.types;'
  it.each([
    `http { ${certificate} server { listen 443 ssl; listen 443 quic; http3_hq on; } }`,
    `http { server { listen 443 ssl; ${certificate} } server { listen 443 ssl; } }`,
    'http { server { listen 443 ssl; ssl_reject_handshake on; } }',
    'http { server { listen unix:/tmp/a; listen 127.0.0.1:80; listen 80; } }',
    'http { server { location ~ (?<a>.) { return 200 $a$1; } location ~ (?<a>.) {} } }',
    'http { server { location / { include uwsgi_params; proxy_pass http://[::1]:81; } } }',
    'load_module modules/ngx_http_js_module.so; http { js_set $a a.b; add_header A $a; }',
  ])('starts with %s', (text) => {
    const nginx = computerOf('1.27', main(text)).boot()
    expect(nginx.stderr).toContain('start worker processes')
  })

  it('validates a stream block and opens its ports, with a note', () => {
    const start = (text: string) => {
      const c = computerOf('1.27', main(`stream { server { listen 5432; ${text} } }`))
      return { log: c.boot().stderr, ports: c.computer.network.sockets.map(({ port }) => port) }
    }
    expect(start('proxy_pass 10.0.0.9:5432; proxy_timeout 1s;')).toEqual({
      log: expect.stringContaining("doesn't simulate the directive stream"),
      ports: [5432],
    })
    expect(start('proxy_pass db:5432;').log).toContain('host not found in upstream "db')
    expect(start('proxy_set_header A b;').log).toContain('directive is not allowed here')
  })

  it('runs without root if its configuration moves the files that it writes', () => {
    const uses = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi']
    const http = `http { ${uses.map((use) => `${use}_temp_path /tmp/${use};`).join(' ')} }`
    const log = (text: string) =>
      computerOf('1.27', main(text)).boot(undefined, { user: { uid: 1000, gid: 1000 } }).stderr
    expect(log(`pid /tmp/nginx.pid; ${http}`)).toContain('start worker processes')
    expect(log(http)).toContain('open() "/run/nginx.pid" failed (13: Permission denied)')
  })

  it('fills in templates in the unprivileged image', () => {
    const template =
      'server { listen $MY_PORT; return 200 "$host $MY_PORT $NGINX_LOCAL_RESOLVERS"; }'
    const c = computerOf('nginxinc/nginx-unprivileged:1.27', {
      '/etc/nginx/templates/default.conf.template': template,
      '/etc/resolv.conf': 'nameserver 10.96.0.10\n',
    })
    const variables = {
      MY_PORT: '8081',
      host: 'filtered out',
      NGINX_ENVSUBST_FILTER: '^(MY|NGINX)_',
      NGINX_ENTRYPOINT_LOCAL_RESOLVERS: '1',
    }
    c.boot(undefined, { user: { uid: 101, gid: 101 }, variables })
    expect(c.run(['curl', '-s', 'localhost:8081']).stdout).toBe('localhost 8081 10.96.0.10')
  })

  it('exits if its port stays in use', () => {
    const network = new LocalNetwork()
    network.listen(80, 99, { name: 'other' })
    const nginx = computerOf('1.27', {}, network).boot(undefined, { timeout: seconds(4) })
    expect(nginx.stderr).toMatch(/bind\(\) to 0.0.0.0:80 failed \(98: Address already in use\)/)
    expect(nginx.stderr).toMatch(/still could not bind\(\)\n$/)
    expect(nginx.code).toBe(1)
  })

  it('fails to start if its cache directory is not writable', () => {
    const nginx = computerOf('1.27').boot(undefined, { user: { uid: 1000, gid: 1000 } })
    expect(nginx.stderr).toMatch(
      /mkdir\(\) "\/var\/cache\/nginx\/client_temp" failed \(13: Permission denied\)\n$/,
    )
  })

  it('daemonizes unless it is started with daemon off', () => {
    expect(computerOf('1.27').boot(['nginx']).code).toBe(0)
  })
})

it.each([
  ['alpine', '/usr/share/nginx/html', 'index.html" is forbidden (13: Permission denied)'],
  ['alpine', '/usr/share/nginx/html/index.html', 'index.html" failed (13: Permission denied)'],
  ['library/httpd:alpine', '/usr/local/apache2/htdocs', 'AH00035: access to /index.html denied'],
  [
    'library/httpd:alpine',
    '/usr/local/apache2/htdocs/index.html',
    'AH00132: file permissions deny',
  ],
])("the workers of %s can't read a root-only %s", (image, path, message) => {
  const c = computerOf(image)
  c.computer.files.for({ uid: 0, gid: 0 }).changeMode(path, 0o700)
  const server = c.boot()
  expect(c.run(['wget', '-O-', 'localhost']).stderr).toContain('403 Forbidden')
  expect(server.stderr).toContain(message)
})
