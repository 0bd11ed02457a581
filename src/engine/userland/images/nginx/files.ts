// The files of the official nginx image.
import type { FileList } from '../../files/build'
import { newDirectory, newFile, newLink, newProgram } from '../../files/node'

const configuration = `
user  nginx;
worker_processes  auto;

error_log  /var/log/nginx/error.log notice;
pid        /run/nginx.pid;


events {
    worker_connections  1024;
}


http {
    include       /etc/nginx/mime.types;
    default_type  application/octet-stream;

    log_format  main  '$remote_addr - $remote_user [$time_local] "$request" '
                      '$status $body_bytes_sent "$http_referer" '
                      '"$http_user_agent" "$http_x_forwarded_for"';

    access_log  /var/log/nginx/access.log  main;

    sendfile        on;
    #tcp_nopush     on;

    keepalive_timeout  65;

    #gzip  on;

    include /etc/nginx/conf.d/*.conf;
}
`

const defaultSiteConfig = (port = 80) => `server {
    listen       ${port};
    listen  [::]:${port};
    server_name  localhost;

    #access_log  /var/log/nginx/host.access.log  main;

    location / {
        root   /usr/share/nginx/html;
        index  index.html index.htm;
    }

    #error_page  404              /404.html;

    # What is wrong with the server itself has one page.
    error_page   500 502 503 504  /50x.html;
    location = /50x.html {
        root   /usr/share/nginx/html;
    }
}
`

const mimeTypes = `
types {
    text/html                                        html htm shtml;
    text/css                                         css;
    text/xml                                         xml;
    image/gif                                        gif;
    image/jpeg                                       jpeg jpg;
    application/javascript                           js;
    application/json                                 json;
    application/pdf                                  pdf;
    image/png                                        png;
    image/svg+xml                                    svg svgz;
    image/avif                                       avif;
    image/webp                                       webp;
    image/x-icon                                     ico;
    application/zip                                  zip;
    text/plain                                       txt;
}
`

/**
 * The size of nginx's real welcome page, which users recognize in access logs. The simulated page
 * is padded to it.
 */
const welcomeBytes = 615
const welcomeHead = `<!DOCTYPE html>
<html>
<head>
<title>Welcome to nginx!</title>
<style>
html { color-scheme: light dark; }
body { width: 35em; margin: 0 auto;
font-family: Tahoma, Verdana, Arial, sans-serif; }
</style>
</head>
<body>
<h1>Welcome to nginx!</h1>
<p>This page says that nginx runs and answers. To serve pages of your own,
put them into /usr/share/nginx/html or change the configuration.</p>

<p>The manual is at <a href="http://nginx.org/">nginx.org</a>.</p>

<p><em>Thank you for using nginx.</em></p>
</body>
</html>`

const welcome = `${welcomeHead}${' '.repeat(welcomeBytes - 1 - welcomeHead.length)}\n`

const serverErrorPage = `<!DOCTYPE html>
<html>
<head>
<title>Error</title>
</head>
<body>
<h1>An error occurred.</h1>
<p>The page is not available at the moment. The server's error log says why.</p>
</body>
</html>
`

export function nginxFiles(): FileList {
  return {
    'docker-entrypoint.d/10-listen-on-ipv6-by-default.sh': newProgram('true'),
    'docker-entrypoint.d/15-local-resolvers.envsh': newProgram('true'),
    'docker-entrypoint.d/20-envsubst-on-templates.sh': newProgram('true'),
    'docker-entrypoint.d/30-tune-worker-processes.sh': newProgram('true'),
    'docker-entrypoint.sh': newProgram('nginx-entrypoint'),
    'etc/nginx/conf.d/default.conf': defaultSiteConfig(),
    'etc/nginx/fastcgi_params': 'fastcgi_param  QUERY_STRING       $query_string;\n',
    'etc/nginx/scgi_params': 'scgi_param  QUERY_STRING       $query_string;\n',
    'etc/nginx/uwsgi_params': 'uwsgi_param  QUERY_STRING       $query_string;\n',
    'etc/nginx/mime.types': mimeTypes,
    'etc/nginx/modules': newLink('/usr/lib/nginx/modules'),
    'etc/nginx/nginx.conf': configuration,
    'run/nginx.pid': '1\n',
    'usr/sbin/nginx': newProgram('nginx'),
    'usr/sbin/nginx-debug': newProgram('nginx'),
    'usr/share/nginx/html/50x.html': serverErrorPage,
    'usr/share/nginx/html/index.html': welcome,
    'var/cache/nginx': newDirectory(),
    'var/log/nginx/access.log': newLink('/dev/stdout'),
    'var/log/nginx/error.log': newLink('/dev/stderr'),
  }
}

export const nginxUser = 'nginx:x:101:101:nginx user:/nonexistent:/bin/false'

const owned = { uid: 101, gid: 0, mode: 0o775 }
const temporaryPaths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi']
  .map((use) => `    ${use}_temp_path /tmp/${use.replace('_body', '')}_temp;\n`)
  .join('')

/** The files that `nginxinc/nginx-unprivileged` overrides in the official image. */
export const unprivilegedFiles: FileList = {
  'etc/nginx/conf.d': newDirectory(owned, [
    ['default.conf', newFile(defaultSiteConfig(8080), { ...owned, mode: 0o664 })],
  ]),
  'etc/nginx/nginx.conf': configuration
    .replace('user  nginx;\n', '')
    .replace('/run/nginx.pid', '/tmp/nginx.pid')
    .replace('http {\n', `http {\n${temporaryPaths}\n`),
  'tmp/nginx.pid': newFile('1\n', { uid: 101, gid: 101 }),
  'var/cache/nginx': newDirectory(owned),
}
