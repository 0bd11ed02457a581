import { resolveImageVersion } from '../../../api/images/image-tags'
import type { FileList } from '../../files/build'
import { newDirectory, newProgram } from '../../files/node'
import { defaultPath } from '../../shell/execute'
import type { Program } from '../../shell/process'
import { httpdOf } from '../apache/httpd'
import type { PhpScript } from '../apache/script'
import {
  wordpressEntrypoint,
  wordpressFiles,
  wordpressScripts,
  wordpressSourceDirectory,
} from '../apache/wordpress'
import { alpine } from '../bases/alpine'
import { emptyDirectories, programsIn, scratch } from '../bases/base'
import { debian } from '../bases/debian'
import { caddyOf } from '../caddy/caddy'
import { baseOf, type ImageContents, type ImageTag, image, images } from '../define'
import { interpreter } from '../languages/interpreter'
import { textServer } from '../programs/small'
import { entrypointOf } from '../servers/entrypoint'
import { replaceProcess } from '../servers/execute'
import { plainServer } from '../stand-ins/plain'

const apacheRoot = 'usr/local/apache2'

function httpd(tag: ImageTag): ImageContents {
  const apacheOptions = {
    version: tag.version,
    system: 'Unix',
    root: `/${apacheRoot}/htdocs`,
    logs: `/${apacheRoot}/logs`,
    configuration: `/${apacheRoot}/conf/httpd.conf`,
  }
  return {
    on: baseOf(tag),
    files: {
      [`${apacheRoot}/conf/httpd.conf`]: `ServerRoot "/${apacheRoot}"\nListen 80\nUser www-data\nGroup www-data\nServerAdmin you@example.com\nDocumentRoot "/${apacheRoot}/htdocs"\n<Directory "/${apacheRoot}/htdocs">\n    Options Indexes FollowSymLinks\n    AllowOverride None\n    Require all granted\n</Directory>\nErrorLog /proc/self/fd/2\nLogLevel warn\nCustomLog /proc/self/fd/1 common\n`,
      [`${apacheRoot}/htdocs/index.html`]: '<html><body><h1>It works!</h1></body></html>\n',
      ...emptyDirectories(`${apacheRoot}/logs ${apacheRoot}/cgi-bin`),
      ...programsIn(`${apacheRoot}/bin`, 'httpd apachectl htpasswd ab'),
      'usr/local/bin/httpd-foreground': newProgram('httpd-foreground'),
    },
    ...(tag.has('alpine') && { users: ['www-data:x:82:82::/home/www-data:/sbin/nologin'] }),
    cmd: ['httpd-foreground'],
    isComplete: true,
    workingDir: `/${apacheRoot}`,
    ports: [80],
    stopSignal: 'SIGWINCH',
    variables: {
      HTTPD_PREFIX: `/${apacheRoot}`,
      HTTPD_VERSION: tag.version,
      PATH: `/${apacheRoot}/bin:${defaultPath}`,
    },
    programs: {
      httpd: httpdOf(apacheOptions),
      'httpd-foreground': (process) =>
        replaceProcess(process, ['httpd', '-DFOREGROUND', ...process.args.slice(1)]),
    },
  }
}

/**
 * Defines a PHP image. It starts Apache if the tag has the `apache` variant or `files` is not
 * empty, and PHP's interactive shell otherwise.
 */
export function php(
  tag: ImageTag,
  files: FileList = {},
  scripts: { readonly [path: string]: PhpScript } = {},
): ImageContents {
  const isServer = tag.has('apache') || Object.keys(files).length > 0
  const apacheOptions = {
    version: '2.4.65',
    system: 'Debian',
    root: '/var/www/html',
    logs: '/run/apache2',
    php: tag.version,
    configuration: '/etc/apache2/ports.conf',
    scripts,
  }
  const program = interpreter({
    language: 'php',
    version: `PHP ${tag.version} (cli) (built: Nov 18 2025 00:00:00) (NTS)`,
    codeFlag: '-r',
    banner: 'Interactive shell\n\n',
    prompt: 'php > ',
    missing: (path) => [`Could not open input file: ${path}\n`, 1],
  })
  return {
    on: baseOf(tag),
    files: {
      ...programsIn(
        'usr/local/bin',
        'php docker-php-ext-install docker-php-entrypoint apache2-foreground',
      ),
      ...programsIn('usr/sbin', 'apache2 apache2ctl a2enmod'),
      ...programsIn('usr/bin', 'curl', 'gnu/'),
      ...(tag.has('fpm') && programsIn('usr/local/sbin', 'php-fpm')),
      'etc/apache2/ports.conf': 'Listen 80\n',
      'run/apache2': newDirectory({ mode: 0o1777 }),
      'var/www/html': newDirectory({ uid: 33, gid: 33, mode: 0o1777 }),
      ...files,
    },
    entrypoint: ['docker-php-entrypoint'],
    isComplete: true,
    cmd: tag.has('fpm') ? ['php-fpm'] : isServer ? ['apache2-foreground'] : ['php', '-a'],
    workingDir: isServer ? '/var/www/html' : '/',
    ...(isServer ? { ports: [80], stopSignal: 'SIGWINCH' } : {}),
    variables: {
      PHP_VERSION: tag.version,
      PHP_INI_DIR: '/usr/local/etc/php',
      APACHE_CONFDIR: '/etc/apache2',
    },
    programs: {
      php: program,
      apache2: httpdOf(apacheOptions),
      'apache2-foreground': (process) => replaceProcess(process, ['apache2', '-DFOREGROUND']),
      'docker-php-entrypoint': entrypointOf('php'),
    },
  }
}

/** Creates a server that prints `text` and exits if its configuration file is missing. */
function serverRequiringFile(name: string, path: string, text: string, ports: readonly number[]) {
  return plainServer({
    name,
    ports,
    requiredFiles: [[path, text]],
    ignoredConfig: path,
    memoryMiB: 20,
  })
}

/** The version of PHP in an image of WordPress, whose tag may name one, as in `7.2-php8.4`. */
function wordpressPhpVersion({ text }: ImageTag): string {
  const [, release = '8.3'] = /php(\d\.\d)/.exec(text) ?? []
  return resolveImageVersion('php', release) ?? release
}

/** Images of web servers and proxies other than nginx, and Docker's `hello-world`. */
export const webImages = [
  image('httpd', 58.7, httpd),
  ...images(
    'registry.k8s.io/e2e-test-images/httpd public.ecr.aws/docker/library/httpd',
    57.2,
    httpd,
    { version: '2.4.65' },
  ),
  image('php', 170, (tag) => php(tag)),
  ...images(
    'registry.k8s.io/hpa-example k8s.gcr.io/hpa-example gcr.io/google_containers/hpa-example',
    180,
    (tag) => ({
      ...php(tag, {
        'var/www/html/index.php':
          '<?php\n  $x = 0.0001;\n  for ($i = 0; $i <= 1000000; $i++) {\n    $x += sqrt($x);\n  }\n  echo "OK!";\n?>\n',
      }),
      // This image is older than the `STOPSIGNAL` of `php:apache`, so it doesn't stop gracefully.
      stopSignal: 'SIGTERM',
    }),
    { version: '5.6.14' },
  ),
  image('wordpress', 255, (tag) => {
    const sources = wordpressFiles.map((path) => [
      wordpressSourceDirectory + path,
      path.endsWith('.php') ? '<?php\n' : '',
    ])
    const entrypoint = { 'usr/local/bin/docker-entrypoint.sh': newProgram('entrypoint') }
    const files = { ...Object.fromEntries(sources), ...entrypoint }
    const base = php({ ...tag, version: wordpressPhpVersion(tag) }, files, wordpressScripts)
    const start: Program = (process) => wordpressEntrypoint(process, tag.version)
    const programs = { ...base.programs, entrypoint: start }
    return { ...base, entrypoint: ['docker-entrypoint.sh'], volumes: ['/var/www/html'], programs }
  }),
  image('caddy', 20.5, (tag) => ({
    on: alpine(),
    files: {
      'etc/caddy/Caddyfile':
        ":80 {\n\t# Set this path to your site's directory.\n\troot * /usr/share/caddy\n\n\t# Enable the static file server.\n\tfile_server\n}\n",
      'usr/bin/caddy': newProgram('caddy'),
      'usr/share/caddy/index.html':
        '<!DOCTYPE html>\n<html>\n<head>\n<title>Caddy works!</title>\n</head>\n<body>\n<h1>Congratulations!</h1>\n<p>Your web server is working.</p>\n</body>\n</html>\n',
      ...emptyDirectories('config data srv'),
    },
    cmd: ['caddy', 'run', '--config', '/etc/caddy/Caddyfile', '--adapter', 'caddyfile'],
    workingDir: '/srv',
    isComplete: true,
    ports: [80, 443, 2019],
    programs: { caddy: caddyOf(tag.version) },
  })),
  image('haproxy', 45, {
    on: debian(),
    files: {
      ...programsIn('usr/local/sbin', 'haproxy'),
      'usr/local/bin/docker-entrypoint.sh': newProgram('entrypoint'),
      ...emptyDirectories('usr/local/etc/haproxy'),
    },
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['haproxy', '-f', '/usr/local/etc/haproxy/haproxy.cfg'],
    user: 'haproxy',
    users: ['haproxy:x:99:99::/var/lib/haproxy:/bin/false'],
    stopSignal: 'SIGUSR1',
    programs: {
      entrypoint: entrypointOf('haproxy'),
      haproxy: serverRequiringFile(
        'haproxy',
        '/usr/local/etc/haproxy/haproxy.cfg',
        '[ALERT]    (1) : config : Cannot open configuration file/directory /usr/local/etc/haproxy/haproxy.cfg : No such file or directory\n',
        [80],
      ),
    },
  }),
  ...images('envoyproxy/envoy docker.io/envoyproxy/envoy-alpine', 65, {
    on: debian('bookworm'),
    files: {
      ...programsIn('usr/local/bin', 'envoy'),
      'docker-entrypoint.sh': newProgram('entrypoint'),
      'etc/envoy/envoy.yaml':
        'admin:\n  address:\n    socket_address: { address: 0.0.0.0, port_value: 9901 }\n',
    },
    entrypoint: ['/docker-entrypoint.sh'],
    cmd: ['envoy', '-c', '/etc/envoy/envoy.yaml'],
    ports: [10_000],
    programs: {
      entrypoint: entrypointOf('envoy'),
      envoy: plainServer({
        name: 'envoy',
        ports: [10_000, 9901],
        ignoredConfig: '/etc/envoy/envoy.yaml',
        memoryMiB: 30,
        started: '[info][main] [source/server/server.cc:1033] starting main dispatch loop\n',
      }),
    },
  }),
  image('tomcat', 130, (tag) => ({
    on: debian(),
    files: {
      ...programsIn('usr/local/tomcat/bin', 'catalina.sh startup.sh'),
      ...programsIn('opt/java/openjdk/bin', 'java'),
      ...emptyDirectories(
        'usr/local/tomcat/webapps usr/local/tomcat/webapps.dist/ROOT usr/local/tomcat/conf usr/local/tomcat/logs',
      ),
    },
    cmd: ['catalina.sh', 'run'],
    workingDir: '/usr/local/tomcat',
    isComplete: true,
    ports: [8080],
    variables: {
      CATALINA_HOME: '/usr/local/tomcat',
      TOMCAT_VERSION: tag.version,
      PATH: `/usr/local/tomcat/bin:/opt/java/openjdk/bin:${defaultPath}`,
    },
    programs: {
      'catalina.sh': textServer({
        port: 8080,
        startMillis: 1_800,
        memoryMiB: 110,
        text: () => ({
          status: 404,
          headers: { 'Content-Type': 'text/html;charset=utf-8' },
          body: `<!doctype html><html lang="en"><head><title>HTTP Status 404 \xe2\x80\x93 Not Found</title></head><body><h1>HTTP Status 404 \xe2\x80\x93 Not Found</h1><hr class="line" /><h3>Apache Tomcat/${tag.version}</h3></body></html>`,
        }),
        started:
          'INFO [main] org.apache.catalina.startup.Catalina.start Server startup in [1800] milliseconds',
      }),
    },
  })),
  image('hello-world', 0.0102, {
    on: scratch,
    files: { hello: newProgram('hello') },
    cmd: ['/hello'],
    isComplete: true,
    programs: {
      *hello(process) {
        yield* process.print(
          '\nHello from Docker!\nThis message shows that your installation appears to be working correctly.\n\n',
        )
        return 0
      },
    },
  }),
]
