// Which directives, settings and flags of the servers in images have an effect. A server logs the
// names of all others when it starts.
import { type OptionSupport, silentOptions } from '../../../api/machinery/not-simulated'
import { isLoopbackList } from '../../net/bind-address'

/** The redundant directives tune buffers, hash tables and workers, which don't change a response. */
export const nginxSupport: OptionSupport = {
  simulated: `access_log add_header alias allow auth_basic auth_basic_user_file autoindex break
    charset daemon default_type deny error_page events fastcgi_pass http if index keepalive listen
    location log_format map port_in_redirect proxy_connect_timeout proxy_http_version
    proxy_intercept_errors proxy_pass proxy_read_timeout proxy_set_header resolver resolver_timeout
    return rewrite root server server_name server_tokens set ssl_certificate ssl_protocols stub_status
    try_files upstream user zone`,
  redundant: `client_body_buffer_size client_body_temp_path error_log=/dev/stderr error_log=stderr
    error_log=/var/log/nginx/error.log fastcgi_temp_path gzip=off keepalive_requests=1000
    keepalive_timeout map_hash_bucket_size multi_accept pid proxy_buffer_size proxy_buffering
    proxy_buffers proxy_busy_buffers_size proxy_redirect=off proxy_temp_path
    scgi_temp_path sendfile server_names_hash_bucket_size ssl_certificate_key ssl_session_cache
    ssl_session_timeout tcp_nodelay tcp_nopush types types_hash_max_size use uwsgi_temp_path
    worker_connections worker_processes worker_rlimit_nofile`,
}

/** Apache's directives. The redundant ones have the values of the image's own configuration. */
export const httpdSupport: OptionSupport = {
  simulated: 'DocumentRoot Group Listen ServerName User',
  redundant: `<Directory AllowOverride=None CustomLog=/proc/self/fd/1 DirectoryIndex=index.html
    ErrorLog=/proc/self/fd/2 LoadModule LogLevel=warn Options=Indexes Require=all=granted
    ServerAdmin ServerRoot`,
}

export const redisSupport: OptionSupport = {
  simulated: `appendonly dbfilename dir masterauth maxclients maxmemory maxmemory-policy port
    replicaof requirepass save stop-writes-on-bgsave-error tcp-keepalive unixsocket unixsocketperm
    bind=localhost`,
  redundant: `appendfsync bind=* bind=0.0.0.0 daemonize=no databases=16 logfile= loglevel=notice
    protected-mode=no tcp-backlog timeout=0`,
}

const postgresSettings = `max_connections reserved_connections superuser_reserved_connections
  tcp_keepalives_count tcp_keepalives_idle tcp_keepalives_interval unix_socket_directories
  listen_addresses=localhost`

export const postgresSupport: OptionSupport = {
  simulated: `-h=localhost -k -p config_file port ${postgresSettings} ${postgresSettings.replaceAll('_', '-')}`,
  redundant: 'listen_addresses=* listen_addresses=0.0.0.0',
}

/** The settings in `postgresql.conf`. The redundant ones have the values that `initdb` writes. */
export const postgresFileSupport: OptionSupport = {
  simulated: postgresSettings,
  redundant: `${postgresSupport.redundant} shared_buffers=128MB`,
}

/**
 * The settings in `my.cnf`. The redundant ones name the server's own files, or have the values of
 * the official image and of Bitnami's charts.
 */
export const mysqlFileSupport: OptionSupport = {
  simulated: `bind-address=localhost bind_address=localhost max-connections max_connections
    server-id server_id socket`,
  redundant: `!includedir=/etc/mysql/conf.d !includedir=/etc/mysql/conf.d/ authentication_policy=*
    basedir bind-address=* bind-address=0.0.0.0 binlog_expire_logs_seconds=2592000
    character-set-server=UTF8 collation-server=utf8_general_ci datadir=/bitnami/mariadb/data
    datadir=/bitnami/mysql/data datadir=/var/lib/mysql default-character-set=UTF8
    explicit_defaults_for_timestamp log-error=/opt/bitnami/mariadb/logs/mysqld.log
    log-error=/opt/bitnami/mysql/logs/mysqld.log long_query_time max_allowed_packet=16M mysqlx=0
    mysqlx_port pid-file plugin_dir port=3306 skip-name-resolve slow_query_log=0 tmpdir`,
}

export const mysqlSupport: OptionSupport = {
  simulated: `--bind-address=localhost --bind_address=localhost --max-connections --max_connections
    --port --server-id --server_id --socket`,
  redundant: '--bind-address=0.0.0.0 --datadir=/var/lib/mysql --skip-name-resolve --user',
}

export const mongodSupport: OptionSupport = {
  simulated: '--auth --bind_ip=localhost --dbpath --nounixsocket --port --replSet',
  redundant: '--bind_ip=0.0.0.0 --bind_ip_all',
}

/** The flags of all of agnhost's subcommands, without dashes, except for short and numbered ones. */
export const agnhostSupport: OptionSupport = {
  simulated: `audience backend-port break_on_expected_content consumer-port consumer-service-name
    consumer-service-namespace cpus delay-shutdown delay-unhealthy-sec file_content
    file_content_in_loop file_mode file_owner file_perm fs_type http http-override http-port
    json-response log-lines-total mem-alloc-size mem-alloc-sleep mem-total namespace options peers
    poll-interval port replicaof retry_time run-duration runner sctp-port serve service
    sidecar-image tcp timeout tls-cert-file token-path udp udp-port`,
  redundant: 'alsologtostderr logtostderr protocol=tcp tls-private-key-file',
}

/** The flags of an etcd that isn't a member of the cluster's own. */
export const standaloneEtcdSupport: OptionSupport = {
  simulated: '--listen-client-urls --listen-metrics-urls',
  redundant: '--advertise-client-urls',
}

export const memcachedSupport: OptionSupport = { simulated: '--listen=localhost -l=localhost -p' }

/** An option's name, followed by its values. */
export type ServerOption = readonly string[]

/**
 * Returns the names of the options that have no effect. A table can make an option redundant only
 * for its first values, as in `bind=0.0.0.0`. There, `localhost` stands for any loopback address.
 */
export function unsimulatedNames(given: readonly ServerOption[], support: OptionSupport): string[] {
  const silent = silentOptions(support)
  return given.flatMap((option) => {
    const words = option.map((word) => (isLoopbackList(word) ? 'localhost' : word))
    const isIgnored = ![1, 2, 3].some((count) => silent.has(words.slice(0, count).join('=')))
    return isIgnored ? words.slice(0, 1) : []
  })
}

/** Returns the flags on a command line, each with the value after its `=`, or else the next word. */
export const flagsOf = (args: readonly string[]): readonly ServerOption[] =>
  args.flatMap((arg, index) =>
    /^--?[a-z]/i.test(arg) ? [[...arg.split('='), args[index + 1] ?? '']] : [],
  )
