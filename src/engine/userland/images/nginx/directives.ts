// Validates the names, contexts and argument counts of directives, like nginx's `ngx_conf_handler`.
import { Pcre, prefixedPattern } from './pcre'
import { type Directive, throwConfigError } from './syntax'

/** A configuration context: the kind of block that a directive appears in. */
export type DirectiveContext =
  'main' | 'events' | 'http' | 'server' | 'location' | 'if' | 'upstream' | 'stream'

/** The directives that are allowed in `http`, `server`, `location` and `if` blocks. */
const commonDirectives = `add_header add_trailer charset error_page expires gzip limit_rate limit_rate_after
  root sendfile ssi access_log source_charset override_charset add_header_inherit add_trailer_inherit
  post_action rewrite_log uninitialized_variable_warn`
/** The directives that are allowed in `http`, `server` and `location` blocks. */
const locationLevelDirectives = `absolute_redirect add_after_body add_before_body addition_types aio aio_write allow
  ancient_browser auth_basic auth_basic_user_file auth_delay auth_request auth_request_set autoindex
  autoindex_exact_size autoindex_format autoindex_localtime charset_types chunked_transfer_encoding
  client_body_buffer_size client_body_in_file_only client_body_in_single_buffer client_body_temp_path
  client_body_timeout client_max_body_size create_full_put_path dav_access dav_methods default_type deny
  directio directio_alignment disable_symlinks error_log etag gunzip gunzip_buffers gzip_buffers
  gzip_comp_level gzip_disable gzip_http_version gzip_min_length gzip_proxied gzip_static gzip_types
  gzip_vary http2_chunk_size if_modified_since index keepalive_disable keepalive_requests
  keepalive_time keepalive_timeout limit_conn limit_conn_dry_run limit_conn_log_level limit_conn_status
  limit_req limit_req_dry_run limit_req_log_level limit_req_status lingering_close lingering_time
  lingering_timeout log_not_found log_subrequest max_ranges min_delete_depth mirror mirror_request_body
  modern_browser mp4_buffer_size mp4_max_buffer_size msie_padding msie_refresh open_file_cache
  open_file_cache_errors open_file_cache_min_uses open_file_cache_valid open_log_file_cache
  output_buffers port_in_redirect postpone_output read_ahead real_ip_header real_ip_recursive
  recursive_error_pages reset_timedout_connection resolver resolver_timeout satisfy
  secure_link secure_link_md5 send_lowat send_timeout sendfile_max_chunk server_name_in_redirect
  server_tokens set_real_ip_from slice ssi_last_modified ssi_min_file_chunk ssi_silent_errors ssi_types
  ssi_value_length sub_filter sub_filter_last_modified sub_filter_once sub_filter_types
  subrequest_output_buffer_size tcp_nodelay tcp_nopush types types_hash_bucket_size
  types_hash_max_size userid userid_domain userid_expires userid_flags userid_mark userid_name
  userid_p3p userid_path userid_service ancient_browser_value early_hints http2_push
  http2_push_preload keepalive_min_timeout modern_browser_value mp4_start_key_frame
  referer_hash_bucket_size referer_hash_max_size`
/** The directives that are allowed in `http` and `server` blocks. */
const serverLevelDirectives = `client_header_buffer_size client_header_timeout connection_pool_size http2
  http3 ignore_invalid_headers max_headers
  large_client_header_buffers merge_slashes request_pool_size ssl ssl_buffer_size ssl_certificate
  ssl_certificate_key ssl_ciphers ssl_client_certificate ssl_conf_command ssl_crl ssl_dhparam
  ssl_early_data ssl_ecdh_curve ssl_password_file ssl_prefer_server_ciphers ssl_protocols
  ssl_reject_handshake ssl_session_cache ssl_session_ticket_key ssl_session_tickets
  ssl_session_timeout ssl_stapling ssl_stapling_file ssl_stapling_responder ssl_stapling_verify
  ssl_trusted_certificate ssl_verify_client ssl_verify_depth ssl_certificate_cache
  ssl_certificate_compression ssl_ech_file ssl_ocsp ssl_ocsp_cache ssl_ocsp_responder underscores_in_headers`
const passDirectives = 'fastcgi_pass grpc_pass memcached_pass proxy_pass scgi_pass uwsgi_pass'

const byContext: { readonly [context in DirectiveContext]: ReadonlySet<string> } = {
  main: nameSet(`daemon debug_points env error_log events http include load_module lock_file mail
    master_process pcre_jit pid quic_bpf ssl_engine stream thread_pool timer_resolution user
    worker_cpu_affinity worker_priority worker_processes worker_rlimit_core worker_rlimit_nofile
    worker_shutdown_timeout working_directory`),
  events: nameSet(`accept_mutex accept_mutex_delay debug_connection include multi_accept use
    worker_aio_requests worker_connections`),
  http: nameSet(`${commonDirectives} ${locationLevelDirectives} ${serverLevelDirectives} charset_map geo include
    limit_conn_zone limit_req_zone log_format map map_hash_bucket_size map_hash_max_size
    server server_names_hash_bucket_size server_names_hash_max_size split_clients upstream
    variables_hash_bucket_size variables_hash_max_size proxy_cache_path fastcgi_cache_path
    uwsgi_cache_path scgi_cache_path`),
  server:
    nameSet(`${commonDirectives} ${locationLevelDirectives} ${serverLevelDirectives} break if include listen location return rewrite
    server_name set stub_status try_files valid_referers`),
  location:
    nameSet(`${commonDirectives} ${locationLevelDirectives} ${passDirectives} alias break empty_gif fastcgi_split_path_info flv if
    include internal limit_except location mp4 random_index return rewrite secure_link_secret set
    stub_status try_files valid_referers`),
  if: nameSet(`${commonDirectives} ${passDirectives} break return rewrite set`),
  upstream:
    nameSet(`hash include ip_hash keepalive keepalive_requests keepalive_time keepalive_timeout
    least_conn least_time random resolver resolver_timeout server sticky zone`),
  // A stream's `server` blocks share this context.
  stream: nameSet(`access_log allow deny error_log geo include limit_conn limit_conn_zone listen
    log_format map open_log_file_cache pass resolver resolver_timeout return server server_name set
    set_real_ip_from split_clients tcp_nodelay upstream`),
}

/**
 * Matches the directives that nginx's upstream modules (proxy, FastCGI, gRPC and others) have in
 * common.
 */
const upstreamModuleDirective =
  /^(proxy|fastcgi|uwsgi|scgi|grpc|memcached)_(bind|buffer_size|buffering|buffers|busy_buffers_size|cache(_\w+)?|connect_timeout|cookie_\w+|force_ranges|headers_hash_\w+|hide_header|http_version|ignore_client_abort|ignore_headers|index|intercept_errors|keep_conn|limit_rate|max_temp_file_size|method|next_upstream(_timeout|_tries)?|no_cache|param|pass_header|pass_request_body|pass_request_headers|pass_trailers|read_timeout|redirect|request_buffering|send_timeout|set_body|set_header|socket_\w+|send_lowat|ssl_\w+|store|store_access|temp_file_write_size|temp_path|catch_stderr|modifier1|modifier2)$/

/** Matches the tuning of HTTP/2 and HTTP/3. */
const protocolDirective = /^(http2|http3|quic)_\w+$/
/** Matches the directives that only a stream has, or shares with `http`, by their module's prefix. */
const streamDirective =
  /^(ssl|preread|limit_conn|(map|variables|server_names)_hash)_\w+$|^proxy_(pass|bind|buffer_size|half_close|requests|responses|(connect_)?timeout|\w+_rate|(next_upstream|protocol|socket|ssl)\w*)$/
/** Matches the directives of the image's dynamic modules, which need `load_module`. */
const dynamicDirective = /^(acme|geoip|image_filter|js|xml|xslt)(_\w+)?$/

/** The minimum and maximum number of arguments of some directives. */
const argumentCounts: { readonly [name: string]: readonly [min: number, max: number] } = {
  add_header: [2, 3],
  alias: [1, 1],
  client_max_body_size: [1, 1],
  default_type: [1, 1],
  events: [0, 0],
  http: [0, 0],
  include: [1, 1],
  location: [1, 2],
  proxy_http_version: [1, 1],
  proxy_pass: [1, 1],
  proxy_set_header: [2, 2],
  return: [1, 2],
  root: [1, 1],
  set: [2, 2],
  try_files: [2, 99],
  upstream: [1, 1],
  user: [1, 2],
  worker_connections: [1, 1],
  worker_processes: [1, 2],
}

const singleUseDirectives = new Set([
  'root',
  'alias',
  'default_type',
  'worker_processes',
  'user',
  'pid',
  'proxy_pass',
])
const blockContexts = new Set<string>([
  'events',
  'http',
  'server',
  'location',
  'if',
  'upstream',
  'stream',
])

/**
 * Validates a block's directives recursively, and throws nginx's error for the first invalid
 * directive.
 */
export function validateBlock(
  directives: readonly Directive[],
  context: DirectiveContext,
  hasModules = directives.some(({ name }) => name === 'load_module'),
): void {
  const seen = new Set<string>()
  for (const directive of directives) {
    const { name, args, block } = directive
    if (hasModules && dynamicDirective.test(name)) continue
    if (!isAllowed(name, context)) {
      const isKnown = Object.keys(byContext).some((at) => isAllowed(name, at as DirectiveContext))
      throwConfigError(
        isKnown ? `"${name}" directive is not allowed here` : `unknown directive "${name}"`,
        directive,
      )
    }
    const isUpstreamServer = name === 'server' && context === 'upstream'
    const isBlock =
      !isUpstreamServer &&
      (blockContexts.has(name) ||
        /^(types|map|geo|split_clients|limit_except|charset_map|mail)$/.test(name))
    if (isBlock && !block) throwConfigError(`directive "${name}" has no opening "{"`, directive)
    if (!isBlock && block)
      throwConfigError(`directive "${name}" is not terminated by ";"`, directive)
    const [min, max] = argumentCounts[name] ?? [
      isBlock ? 0 : argumentlessDirectives.has(name) ? 0 : 1,
      99,
    ]
    if (args.length < min || args.length > max) {
      throwConfigError(`invalid number of arguments in "${name}" directive`, directive)
    }
    if (singleUseDirectives.has(name) && seen.has(name))
      throwConfigError(`"${name}" directive is duplicate`, directive)
    seen.add(name)
    const invalid = patternsOf(directive).find((pattern) => pattern?.error)
    if (invalid?.error) throwConfigError(invalid.error, directive)
    const inner = context === 'stream' && name === 'server' ? context : (name as DirectiveContext)
    if (block && blockContexts.has(name)) validateBlock(block, inner, hasModules)
  }
}

function isAllowed(name: string, context: DirectiveContext): boolean {
  if (byContext[context].has(name)) return true
  if (context === 'stream') return streamDirective.test(name)
  const isHttp = context === 'http' || context === 'server' || context === 'location'
  return isHttp && (upstreamModuleDirective.test(name) || protocolDirective.test(name))
}

function patternsOf({ name, args, block = [] }: Directive): readonly (Pcre | undefined)[] {
  const [first = '', second = ''] = args
  if (name === 'rewrite') return [new Pcre(first, false)]
  if (name === 'location' && /^~\*?$/.test(first)) return [new Pcre(second, false)]
  if (name === 'server_name') return args.map(prefixedPattern)
  return name === 'map' ? block.map((row) => prefixedPattern(row.name)) : []
}

const argumentlessDirectives = new Set(
  nameSet('break ip_hash least_conn random internal stub_status empty_gif flv mp4'),
)

/** Returns the name and arguments of every directive, including the nested ones outside `stream`. */
export function wordsOf(directives: readonly Directive[]): readonly (readonly string[])[] {
  return directives.flatMap(({ name, args, block = [] }) => [
    [name, ...args],
    ...(blockContexts.has(name) && name !== 'stream' ? wordsOf(block) : []),
  ])
}

function nameSet(text: string): ReadonlySet<string> {
  return new Set(text.trim().split(/\s+/))
}
