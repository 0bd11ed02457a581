// Bitnami's nginx image, which serves `/app` and includes the files in `conf/server_blocks`.
import type { Task } from '../../../sim/task'
import { newLink } from '../../files/node'
import { nginxFiles } from '../nginx/files'
import { nginxOf } from '../nginx/nginx'
import { type BitnamiApplication, groupDirectory } from './application'
import type { BitnamiSetup } from './setup'

const home = '/opt/bitnami/nginx'
const configPath = `${home}/conf/nginx.conf`

export function nginx(version: string): BitnamiApplication {
  const official = nginxFiles()
  const temporary = `${home}/tmp`
  return {
    name: 'nginx',
    title: 'NGINX',
    prefixes: ['NGINX'],
    ports: [8080, 8443],
    programs: {
      nginx: nginxOf({ version, temporary, pid: `${temporary}/nginx.pid`, isForeground: true }),
    },
    files: {
      app: groupDirectory(),
      'app/index.html': official['usr/share/nginx/html/index.html'] ?? '',
      [`${home}/html`]: newLink('/app'),
      [`${home}/conf.default/mime.types`]: official['etc/nginx/mime.types'] ?? '',
      [`${home}/logs/access.log`]: newLink('/dev/stdout'),
      [`${home}/logs/error.log`]: newLink('/dev/stderr'),
    },
    setUp,
  }
}

const serverBlock = (settings: string) => `    server {
        ${settings}
        location / {
            root ${home}/html;
            index index.html index.htm;
        }
    }
`

function* setUp(setup: BitnamiSetup): Task<readonly string[] | undefined> {
  const { files } = setup.process
  const http = `listen ${setup.get('HTTP_PORT_NUMBER') || 8080};`
  const https = `listen ${setup.get('HTTPS_PORT_NUMBER') || 8443} ssl;
        ssl_certificate /certs/tls.crt;
        ssl_certificate_key /certs/tls.key;`
  const servers = files.exists('/certs/tls.crt') ? [http, https] : [http]
  const configuration = `events {
    worker_connections 1024;
}

http {
    include ${home}/conf.default/mime.types;
    access_log ${home}/logs/access.log;
    include ${home}/conf/server_blocks/*.conf;

${servers.map(serverBlock).join('\n')}}
`
  if (!files.exists(configPath)) {
    if (!(yield* setup.ensureDirectory(`${home}/conf`))) return undefined
    files.write(configPath, configuration)
  }
  return ['nginx', '-c', configPath]
}
