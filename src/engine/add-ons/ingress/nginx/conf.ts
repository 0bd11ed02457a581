import { formatName } from '../../../api/pki/name'
import { goQuote } from '../../../std/go-text'
import { type Cidr, formatIpv4 } from '../../../std/ipv4'
import {
  defaultServerName,
  defaultUpstreamName,
  type Location,
  type NginxConfig,
  type VirtualHost,
} from './config'

/**
 * Renders the `/etc/nginx/nginx.conf` that users can read in the pod, a short form of
 * ingress-nginx's `nginx.tmpl`. It lists no endpoints, because nginx gets those without a reload.
 */
export function renderNginxConf({ servers, wwwRedirects }: NginxConfig): string {
  const blocks = [...new Set(servers.values())]
    .sort((a, b) => (a.host < b.host ? -1 : 1))
    .map((server) =>
      renderServer(
        server,
        [...servers].filter(([, one]) => one === server),
      ),
    )
  const redirects = [...wwwRedirects].map(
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

function renderServer(
  server: VirtualHost,
  names: readonly (readonly [string, VirtualHost])[],
): string {
  const { host, locations, certificate } = server
  const listenSuffix = host === defaultServerName ? ' default_server' : ''
  const text = locations.map((location) => renderLocation(location)).join('\n')
  return `\t## start server ${host}
\tserver {
\t\tserver_name ${names.map(([name]) => `"${name}"`).join(' ')};

\t\tlisten 80${listenSuffix};
\t\tlisten 443${listenSuffix} ssl;
${certificate ? `\n\t\t# ${formatName(certificate.subject)}\n` : ''}
${text}\t}
\t## end server ${host}
`
}

const formatCidr = ({ first, size }: Cidr) => `${formatIpv4(first)}/${32 - Math.log2(size)}`

function renderLocation(location: Location): string {
  const { path, rulePath, isExact, pattern, upstream, settings, ingress = '/' } = location
  const [namespace, name] = ingress.split('/')
  const { rewriteTarget, bodyBytesMax, allowed, denied, appRoot, redirect } = settings
  const matcher = pattern ? `~* "^${path}"` : isExact ? `= "${path}"` : `"${path}"`
  const lines = [
    `set $namespace "${namespace}";`,
    `set $ingress_name "${name}";`,
    `set $location_path "${rulePath}";`,
    `set $proxy_upstream_name "${upstream ?? defaultUpstreamName}";`,
    ...(appRoot ? [`if ($uri = /) { return 302 $scheme://$http_host${appRoot}; }`] : []),
    ...(settings.denial
      ? [`# Location denied. Reason: ${goQuote(settings.denial)}`, 'return 503;']
      : []),
    ...(redirect ? [`return ${redirect.code} ${redirect.url};`] : []),
    `set $force_ssl_redirect "${settings.forceSslRedirect}";`,
    `set $ssl_redirect "${settings.sslRedirect}";`,
    ...denied.map((range) => `deny ${formatCidr(range)};`),
    ...allowed.map((range) => `allow ${formatCidr(range)};`),
    ...(allowed.length > 0 ? ['deny all;'] : []),
    `client_max_body_size ${bodyBytesMax};`,
    ...(rewriteTarget && rewriteTarget !== path
      ? [`rewrite "(?i)${path}" ${rewriteTarget} break;`]
      : []),
    'proxy_pass http://upstream_balancer;',
  ]
  return `\t\tlocation ${matcher} {\n${lines.map((line) => `\t\t\t${line}\n`).join('')}\t\t}\n`
}
