// Which annotations, ConfigMap keys and flags of ingress-nginx are simulated. The others that it
// knows get a notice. A name that it doesn't know gets none, because it has no effect there either.

import {
  ignoredOptions,
  type OptionSupport,
  optionNames,
  unsimulatedOptions,
} from '../../../api/machinery/not-simulated'
import type { Gap } from '../../../std/gap'

type StringMap = { readonly [name: string]: string }

export const annotationPrefix = 'nginx.ingress.kubernetes.io/'

export const annotationSupport: OptionSupport = {
  simulated: `
  affinity allowlist-source-range app-root auth-realm auth-secret auth-secret-type auth-type
  backend-protocol canary canary-by-cookie canary-by-header canary-by-header-pattern
  canary-by-header-value canary-weight canary-weight-total cors-allow-credentials
  cors-allow-headers cors-allow-methods cors-allow-origin cors-expose-headers cors-max-age
  default-backend denylist-source-range enable-cors force-ssl-redirect from-to-www-redirect
  limit-allowlist limit-burst-multiplier limit-connections limit-rpm limit-rps limit-whitelist
  permanent-redirect permanent-redirect-code preserve-trailing-slash proxy-body-size
  proxy-connect-timeout proxy-next-upstream-tries proxy-read-timeout rewrite-target server-alias
  service-upstream session-cookie-domain session-cookie-expires session-cookie-max-age
  session-cookie-name session-cookie-path session-cookie-samesite session-cookie-secure
  ssl-redirect temporal-redirect temporal-redirect-code upstream-hash-by upstream-vhost
  use-regex whitelist-source-range x-forwarded-prefix`,
}

const otherAnnotations = `
  affinity-canary-behavior affinity-mode auth-always-set-cookie auth-cache-duration
  auth-cache-key auth-keepalive auth-keepalive-requests auth-keepalive-share-vars
  auth-keepalive-timeout auth-method auth-proxy-set-headers auth-request-redirect
  auth-response-headers auth-signin auth-signin-redirect-param auth-snippet auth-tls-error-page
  auth-tls-match-cn auth-tls-pass-certificate-to-upstream auth-tls-secret auth-tls-verify-client
  auth-tls-verify-depth auth-url client-body-buffer-size configuration-snippet
  connection-proxy-header custom-headers custom-http-errors disable-proxy-intercept-errors
  enable-access-log enable-global-auth enable-modsecurity enable-opentelemetry
  enable-owasp-core-rules enable-rewrite-log fastcgi-index fastcgi-params-configmap
  http2-push-preload limit-rate limit-rate-after load-balance mirror-host mirror-request-body
  mirror-target modsecurity-snippet modsecurity-transaction-id opentelemetry-operation-name
  opentelemetry-trust-incoming-span proxy-buffer-size proxy-buffering proxy-buffers-number
  proxy-busy-buffers-size proxy-cookie-domain proxy-cookie-path proxy-http-version
  proxy-max-temp-file-size proxy-next-upstream proxy-next-upstream-timeout proxy-redirect-from
  proxy-redirect-to proxy-request-buffering proxy-send-timeout proxy-ssl-ciphers proxy-ssl-name
  proxy-ssl-protocols proxy-ssl-secret proxy-ssl-server-name proxy-ssl-verify
  proxy-ssl-verify-depth relative-redirects satisfy server-snippet
  session-cookie-change-on-failure session-cookie-conditional-samesite-none ssl-ciphers
  ssl-passthrough ssl-prefer-server-ciphers stream-snippet upstream-hash-by-subset
  upstream-hash-by-subset-size use-port-in-redirects`

/** The annotations whose default can be set in the controller's ConfigMap. */
export const configMapDefaults = `
  denylist-source-range force-ssl-redirect preserve-trailing-slash proxy-body-size
  proxy-connect-timeout proxy-next-upstream-tries proxy-read-timeout service-upstream
  ssl-redirect whitelist-source-range`

export const configMapSupport: OptionSupport = {
  simulated: `${configMapDefaults}
  allow-cross-namespace-resources allow-snippet-annotations annotation-value-word-blocklist
  annotations-risk-level compute-full-forwarded-for enable-real-ip limit-conn-status-code
  limit-req-status-code proxy-real-ip-cidr strict-validate-path-type use-forwarded-headers`,
}

const otherConfigMapKeys = `
  access-log-params access-log-path add-headers allow-backend-server-header app-root
  bind-address block-cidrs block-referers block-user-agents brotli-level brotli-min-length
  brotli-types client-body-buffer-size client-body-timeout client-header-buffer-size
  client-header-timeout custom-http-errors debug-connections default-type disable-access-log
  disable-http-access-log disable-ipv6 disable-ipv6-dns disable-proxy-intercept-errors
  disable-stream-access-log enable-access-log-for-default-backend enable-aio-write
  enable-auth-access-log enable-brotli enable-modsecurity enable-multi-accept enable-ocsp
  enable-opentelemetry enable-owasp-modsecurity-crs enable-serial-reloads enable-syslog
  enable-underscores-in-headers error-log-level error-log-path forwarded-for-header
  forwarded-for-proxy-protocol-header forwarded-host-header generate-request-id
  geoip2-autoreload-in-minutes global-allowed-response-headers global-auth-always-set-cookie
  global-auth-cache-duration global-auth-cache-key global-auth-method
  global-auth-request-redirect global-auth-response-headers global-auth-signin
  global-auth-signin-redirect-param global-auth-snippet global-auth-url grpc-buffer-size-kb
  gzip-disable gzip-level gzip-min-length gzip-types hide-headers hsts hsts-include-subdomains
  hsts-max-age hsts-preload http-access-log-path http-redirect-code http-snippet
  http2-max-concurrent-streams http2-max-field-size http2-max-header-size http2-max-requests
  ignore-invalid-headers keep-alive keep-alive-requests large-client-header-buffers
  limit-conn-zone-variable limit-rate limit-rate-after load-balance location-snippet
  log-format-escape-json log-format-escape-none log-format-stream log-format-upstream
  lua-shared-dicts main-snippet map-hash-bucket-size max-worker-connections
  max-worker-open-files modsecurity-snippet nginx-status-ipv4-whitelist
  nginx-status-ipv6-whitelist no-auth-locations no-tls-redirect-locations opentelemetry-config
  opentelemetry-operation-name opentelemetry-trust-incoming-span otel-max-export-batch-size
  otel-max-queuesize otel-sampler otel-sampler-parent-based otel-sampler-ratio
  otel-schedule-delay-millis otel-service-name otlp-collector-host otlp-collector-port
  proxy-add-original-uri-header proxy-buffer-size proxy-buffering proxy-buffers-number
  proxy-busy-buffers-size proxy-cookie-domain proxy-cookie-path proxy-headers-hash-bucket-size
  proxy-headers-hash-max-size proxy-http-version proxy-max-temp-file-size proxy-next-upstream
  proxy-next-upstream-timeout proxy-protocol-header-timeout proxy-redirect-from
  proxy-redirect-to proxy-request-buffering proxy-send-timeout proxy-set-headers
  proxy-ssl-location-only proxy-stream-next-upstream proxy-stream-next-upstream-timeout
  proxy-stream-next-upstream-tries proxy-stream-responses proxy-stream-timeout
  relative-redirects retry-non-idempotent reuse-port server-name-hash-bucket-size
  server-name-hash-max-size server-snippet server-tokens skip-access-log-urls ssl-buffer-size
  ssl-ciphers ssl-dh-param ssl-early-data ssl-ecdh-curve ssl-protocols ssl-reject-handshake
  ssl-session-cache ssl-session-cache-size ssl-session-ticket-key ssl-session-tickets
  ssl-session-timeout stream-access-log-path stream-snippet syslog-host syslog-port
  upstream-hash-by upstream-hash-by-subset upstream-hash-by-subset-size
  upstream-keepalive-connections upstream-keepalive-requests upstream-keepalive-time
  upstream-keepalive-timeout use-geoip2 use-gzip use-http2 use-port-in-redirects
  use-proxy-protocol variables-hash-bucket-size variables-hash-max-size worker-cpu-affinity
  worker-processes worker-shutdown-timeout`

export const flagSupport: OptionSupport = {
  simulated: `
  configmap controller-class default-backend-service default-ssl-certificate disable-catch-all
  disable-leader-election disable-sync-events election-id election-ttl health-check-path
  healthz-port http-port https-port ingress-class ingress-class-by-name
  post-shutdown-grace-period publish-service publish-status-address
  report-node-internal-ip-address status-update-interval update-status update-status-on-shutdown
  validating-webhook validating-webhook-certificate validating-webhook-key version
  watch-ingress-without-class watch-namespace`,
  redundant: 'logtostderr alsologtostderr',
}

/** Values of simulated annotations that select a feature which isn't simulated. */
const unsimulatedValues: readonly (readonly [name: string, value: RegExp])[] = [
  ['auth-type', /^digest$/],
  ['backend-protocol', /^FCGI$/i],
]

/** Returns the gap for the annotations of an Ingress. Undefined if all have their effect. */
export function annotationGap(annotations: StringMap): Gap | undefined {
  const names = optionNames(otherAnnotations).filter(
    (name) => annotationPrefix + name in annotations,
  )
  const values = unsimulatedValues.flatMap(([name, pattern]) => {
    const value = annotations[annotationPrefix + name] ?? ''
    return pattern.test(value) ? `${name}=${value}` : []
  })
  return ignoredOptions([...names, ...values], 'annotation', 'field')
}

/** Returns the gap for the controller's ConfigMap. Undefined if all keys have their effect. */
export function configMapGap(data: StringMap): Gap | undefined {
  const names = Object.keys(data).filter((name) => optionNames(otherConfigMapKeys).includes(name))
  return ignoredOptions(names, 'ConfigMap key', 'field')
}

/** Returns the gap for the controller's flags. Undefined if all have their effect. */
export function flagGap(names: Iterable<string>): Gap | undefined {
  return ignoredOptions(unsimulatedOptions(names, flagSupport).map((name) => `--${name}`))
}
