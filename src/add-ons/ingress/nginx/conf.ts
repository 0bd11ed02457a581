import { type Cidr, formatIpv4 } from '../../../api/machinery/ipv4'
import { everybody, type Location, type Server, type Site } from './site'

/**
 * Renders the `/etc/nginx/nginx.conf` that users can read in the pod, a short form of
 * ingress-nginx's `nginx.tmpl`. It lists no endpoints, because nginx gets those without a reload.
 */
export function confOf({ servers, moved }: Site): string {
  const blocks = [...new Set(servers.values())]
    .sort((a, b) => (a.host < b.host ? -1 : 1))
    .map((server) =>
      serverText(
        server,
        [...servers].filter(([, one]) => one === server),
      ),
    )
  const redirects = [...moved].map(
    ([from, to]) =>
      `\tserver {\n\t\tserver_name "${from}";\n\t\treturn 308 $scheme://${to}$request_uri;\n\t}\n`,
  )
  return `pid /tmp/nginx/nginx.pid;

daemon off;

worker_processes auto;

events {
\tmulti_accept        on;
\tworker_connections  16384;
\tuse                 epoll;
}

http {
\tserver_tokens off;

\tupstream upstream_balancer {
\t\tserver 0.0.0.1; # placeholder
\t\tbalancer_by_lua_file /etc/nginx/lua/nginx/ngx_conf_balancer.lua;
\t}

${[...blocks, ...redirects].join('\n')}}
`
}

function serverText(server: Server, names: readonly (readonly [string, Server])[]): string {
  const { host, locations, certificate } = server
  const listens = host === everybody ? ' default_server' : ''
  const text = locations.map((location) => locationText(location)).join('\n')
  return `\t## start server ${host}
\tserver {
\t\tserver_name ${names.map(([name]) => `"${name}"`).join(' ')};

\t\tlisten 80${listens};
\t\tlisten 443${listens} ssl;
${certificate ? `\n\t\t# ${certificate.subject}\n` : ''}
${text}\t}
\t## end server ${host}
`
}

const rangeText = ({ first, size }: Cidr) => `${formatIpv4(first)}/${32 - Math.log2(size)}`

function locationText(location: Location): string {
  const { path, rulePath, isExact, pattern, upstream, settings, ingress = '/' } = location
  const [namespace, name] = ingress.split('/')
  const { rewriteTarget, bodyBytesMax, allowed, denied, appRoot, redirect } = settings
  const place = pattern ? `~* "^${path}"` : isExact ? `= "${path}"` : `"${path}"`
  const lines = [
    `set $namespace "${namespace}";`,
    `set $ingress_name "${name}";`,
    `set $location_path "${rulePath}";`,
    `set $proxy_upstream_name "${upstream ?? 'upstream-default-backend'}";`,
    ...(appRoot ? [`if ($uri = /) { return 302 $scheme://$http_host${appRoot}; }`] : []),
    ...(redirect ? [`return ${redirect.code} ${redirect.url};`] : []),
    `set $force_ssl_redirect "${settings.forceSslRedirect}";`,
    `set $ssl_redirect "${settings.sslRedirect}";`,
    ...denied.map((range) => `deny ${rangeText(range)};`),
    ...allowed.map((range) => `allow ${rangeText(range)};`),
    ...(allowed.length > 0 ? ['deny all;'] : []),
    `client_max_body_size ${bodyBytesMax};`,
    ...(rewriteTarget && rewriteTarget !== path
      ? [`rewrite "(?i)${path}" ${rewriteTarget} break;`]
      : []),
    'proxy_pass http://upstream_balancer;',
  ]
  return `\t\tlocation ${place} {\n${lines.map((line) => `\t\t\t${line}\n`).join('')}\t\t}\n`
}
