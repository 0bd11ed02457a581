// The table of well-known products. Its lists are words, separated by spaces. The engine reads
// `schemes`, their `port`, `cpu` and `slowStart`, so a change to those changes how stored runs replay.

/** The variables that set how clients log in to a server. */
export interface LoginVariables {
  readonly user?: string
  readonly password: string
  readonly database?: string
  /** The user that exists if no other is set. */
  readonly admin?: string
  /** Undefined if `password` also sets that of `admin`. */
  readonly adminPassword?: string
  /** Whether the server creates a database with the user's name, if no other is set. */
  readonly hasUserDatabase?: true
}

export interface ProductFacts {
  /** The product's name in the page's text. */
  readonly label?: string
  /** The image that Add writes. Its tag must be in `library/` of docker-library/official-images. */
  readonly image?: string
  /** The last parts of its images' repositories. Undefined if no image is known. */
  readonly names?: string
  /** The default port of a database, a broker or a cache. Undefined for other products. */
  readonly port?: number
  /** The URL schemes and the words in keys that mean this port, if it doesn't speak HTTP. */
  readonly schemes?: string
  /** Undefined for a database. */
  readonly role?: 'broker' | 'cache'
  readonly family?: 'postgres' | 'mysql' | 'mongo' | 'redis' | 'rabbitmq'
  /** The default data directory. Undefined if it differs between images or versions. */
  readonly directory?: string
  /** Whether the image declares that directory as a `VOLUME`. */
  readonly isVolume?: true
  /** A pattern for the variables, flags and settings that move the directory. */
  readonly movedBy?: string
  /** The variable that moves the data into a subdirectory, if the server must own its directory. */
  readonly subdirectoryBy?: string
  /** The ID of the user that the image runs as. Undefined if it starts as root. */
  readonly user?: number
  readonly login?: LoginVariables
  /** The directory of a web server's pages. */
  readonly root?: string
  /** A web server's own repository, its port, and the path of its configuration. */
  readonly web?: { readonly repository: string; readonly port: number; readonly config: string }
  /** The database that a web app calls for each request, and how its variables for that begin. */
  readonly needs?: { readonly database: string; readonly prefix: string }
  /** What each pod of a web app saves in `root`. */
  readonly saves?: string
  /** Matches the variables that configure the server. */
  readonly variables?: RegExp
  /** Whether it stores nothing unless it is configured to. */
  readonly isVolatile?: true
  /** The variables without which it doesn't start, each with the images that need it. */
  readonly requires?: { readonly [variable: string]: string }
  /** Typical figures, not measured ones. They apply to all `names` by default. */
  readonly cpu?: readonly [idleMillis: number, requestMicros: number, names?: string]
  /** The words in an image's name or a command that mean a slow start. */
  readonly slowStart?: string
  /** The images that are so common that a similar name is a typo. */
  readonly popular?: string
  /** The words that precede `-exporter` in the names of its metrics exporters. */
  readonly exporters?: string
  /** The words in a Service's name that speak against a main entrance, besides the names of tools. */
  readonly backOffice?: string
  /** Whether it runs beside an app, for monitoring, administration or tests. */
  readonly isTool?: true
  /** Patterns for a tool's repositories whose last part is too general. */
  readonly toolImages?: string
}

export const products: readonly ProductFacts[] = [
  {
    names: 'postgres postgresql postgis pgvector pgvecto-rs pgrouting timescaledb citus paradedb',
    label: 'PostgreSQL',
    image: 'postgres:17',
    port: 5432,
    schemes: 'pg postgres postgresql',
    requires: { POSTGRES_PASSWORD: 'postgres postgresql postgis' },
    cpu: [1, 500, 'postgres'],
    slowStart: 'postgis postgresql timescaledb',
    popular: 'postgres',
    exporters: 'postgres postgresql',
    family: 'postgres',
    directory: '/var/lib/postgresql/data',
    isVolume: true,
    movedBy: 'PGDATA|POSTGRESQL_DATA_DIR|data_directory|postgres -D',
    subdirectoryBy: 'PGDATA',
    login: {
      user: 'POSTGRES_USER POSTGRESQL_USERNAME',
      password: 'POSTGRES_PASSWORD POSTGRESQL_PASSWORD',
      database: 'POSTGRES_DB POSTGRESQL_DATABASE',
      admin: 'postgres',
      hasUserDatabase: true,
    },
    variables: /^(POSTGRES|PGDATA)/,
  },
  {
    names: 'mysql mysql-server mariadb percona percona-server',
    label: 'MySQL',
    image: 'mysql:8.4',
    port: 3306,
    schemes: 'mariadb mysql',
    requires: { MYSQL_ROOT_PASSWORD: 'mysql', MARIADB_ROOT_PASSWORD: 'mariadb' },
    cpu: [7, 500, 'mysql mariadb'],
    slowStart: 'mariadb mysql percona',
    popular: 'mariadb mysql',
    exporters: 'mysql mysqld',
    family: 'mysql',
    directory: '/var/lib/mysql',
    isVolume: true,
    movedBy: 'datadir',
    login: {
      user: 'MYSQL_USER MARIADB_USER',
      password: 'MYSQL_PASSWORD MARIADB_PASSWORD',
      database: 'MYSQL_DATABASE MARIADB_DATABASE',
      admin: 'root',
      adminPassword: 'MYSQL_ROOT_PASSWORD MARIADB_ROOT_PASSWORD',
    },
    variables: /^(MYSQL|MARIADB)_/,
  },
  {
    names: 'mongo mongodb mongodb-community-server percona-server-mongodb',
    label: 'MongoDB',
    // Version 8.0 exits at once on Linux 6.19 to 7.0.13 (docker-library/mongo, issue 762).
    image: 'mongo:7.0',
    port: 27_017,
    schemes: 'mongo mongodb',
    cpu: [7, 500, 'mongo'],
    slowStart: 'mongodb',
    popular: 'mongo',
    exporters: 'mongo mongodb',
    backOffice: 'mongo',
    family: 'mongo',
    directory: '/data/db',
    isVolume: true,
    movedBy: 'db[pP]ath',
    login: { user: 'MONGO_INITDB_ROOT_USERNAME', password: 'MONGO_INITDB_ROOT_PASSWORD' },
    variables: /^MONGO_INITDB_/,
  },
  {
    names: 'mssql/server mssql-server-linux azure-sql-edge',
    port: 1433,
    schemes: 'mssql sqlserver',
    slowStart: 'mssql',
    directory: '/var/opt/mssql/data',
    movedBy: 'MSSQL_DATA_DIR',
    user: 10_001,
    variables: /SA_PASSWORD$/,
  },
  {
    names: 'elasticsearch elasticsearch-oss',
    port: 9200,
    cpu: [4, 2000, 'elasticsearch'],
    slowStart: 'elasticsearch',
    exporters: 'elasticsearch',
    directory: '/usr/share/elasticsearch/data',
    movedBy: 'path.data',
    user: 1000,
    variables: /^ES_JAVA_OPTS$/,
  },
  {
    names: 'opensearch',
    port: 9200,
    slowStart: 'opensearch',
    directory: '/usr/share/opensearch/data',
    user: 1000,
  },
  { names: 'timescaledb-ha postgresql-repmgr', port: 5432, movedBy: 'PGDATA' },
  {
    names: 'cassandra',
    port: 9042,
    schemes: 'cassandra',
    cpu: [4, 2000],
    slowStart: 'cassandra',
    directory: '/var/lib/cassandra',
    isVolume: true,
  },
  {
    names: 'clickhouse clickhouse-server',
    port: 8123,
    slowStart: 'clickhouse',
    directory: '/var/lib/clickhouse',
  },
  { names: 'cockroach', port: 26_257, directory: '/cockroach/cockroach-data', movedBy: 'store' },
  { names: 'couchdb', port: 5984, directory: '/opt/couchdb/data', isVolume: true },
  { names: 'etcd', port: 2379, cpu: [24, 300], movedBy: 'data-dir|ETCD_DATA_DIR' },
  { names: 'influxdb', port: 8086 },
  { names: 'minio', port: 9000, movedBy: String.raw`server(?: --\S+(?: \S*:\S+)?)*` },
  { names: 'neo4j', port: 7687, directory: '/data' },
  { names: 'qdrant', port: 6333, directory: '/qdrant/storage' },
  {
    names: 'zookeeper cp-zookeeper',
    port: 2181,
    cpu: [4, 2000, 'zookeeper'],
    slowStart: 'zookeeper',
    movedBy: 'ZOO_DATA_DIR',
  },
  {
    names: 'rabbitmq',
    port: 5672,
    schemes: 'amqp rabbitmq',
    cpu: [7, 500],
    exporters: 'rabbitmq',
    backOffice: 'rabbitmq',
    role: 'broker',
    family: 'rabbitmq',
    directory: '/var/lib/rabbitmq/mnesia',
    movedBy: 'RABBITMQ_MNESIA_(?:BASE|DIR)',
    login: { user: 'RABBITMQ_DEFAULT_USER', password: 'RABBITMQ_DEFAULT_PASS' },
    variables: /^RABBITMQ_DEFAULT_/,
  },
  {
    names: 'kafka kafka-native',
    port: 9092,
    schemes: 'kafka',
    cpu: [4, 2000, 'kafka'],
    slowStart: 'kafka',
    exporters: 'kafka',
    backOffice: 'kafka',
    role: 'broker',
    movedBy: 'LOG_DIRS|log.dirs',
    variables: /^KAFKA_\w*LISTENERS$/,
  },
  {
    names: 'cp-kafka cp-server',
    port: 9092,
    role: 'broker',
    directory: '/var/lib/kafka/data',
    isVolume: true,
    movedBy: 'LOG_DIRS',
    user: 1000,
  },
  { names: 'nats nats-streaming', port: 4222, schemes: 'nats', role: 'broker', isVolatile: true },
  { names: 'eclipse-mosquitto', port: 1883, schemes: 'mqtt', role: 'broker', isVolatile: true },
  {
    names: 'redis redis-stack redis-stack-server valkey keydb',
    label: 'Redis',
    image: 'redis:7.4',
    port: 6379,
    schemes: 'redis rediss valkey',
    cpu: [3, 50, 'redis valkey'],
    popular: 'redis',
    exporters: 'redis',
    backOffice: 'redis',
    family: 'redis',
    directory: '/data',
    movedBy: '(?:--|^)dir',
    login: { password: 'REDIS_PASSWORD' },
  },
  {
    names: 'memcached',
    port: 11_211,
    schemes: 'memcached',
    cpu: [1, 300],
    exporters: 'memcached',
    role: 'cache',
  },
  { schemes: 'oracle', port: 1521 },
  { schemes: 'smtp', port: 25, role: 'broker' },

  { names: 'kube-apiserver', cpu: [42, 1000] },
  { names: 'kube-controller-manager', cpu: [14, 300] },
  { names: 'kube-scheduler', cpu: [6, 300] },
  { names: 'cloud-controller-manager cluster-autoscaler metrics-server', cpu: [3, 300] },
  { names: 'coredns', cpu: [2, 100] },
  { names: 'controller speaker gateway-controller redis-operator', cpu: [2, 400] },
  { names: 'kube-proxy traefik', cpu: [1, 300] },
  { names: 'haproxy', cpu: [0, 200] },
  {
    names: 'nginx',
    image: 'nginx:1.30',
    cpu: [0, 200],
    popular: 'nginx',
    exporters: 'nginx',
    root: '/usr/share/nginx/html',
    web: { repository: 'nginx', port: 80, config: '/etc/nginx' },
  },
  {
    names: 'nginx-unprivileged',
    cpu: [0, 200],
    user: 101,
    root: '/usr/share/nginx/html',
    web: { repository: 'nginxinc/nginx-unprivileged', port: 8080, config: '/etc/nginx' },
  },
  {
    names: 'httpd',
    cpu: [1, 300],
    popular: 'httpd',
    root: '/usr/local/apache2/htdocs',
    web: { repository: 'httpd', port: 80, config: '/usr/local/apache2/conf' },
  },
  {
    names: 'wordpress',
    label: 'WordPress',
    image: 'wordpress:7.2',
    cpu: [1, 30_000],
    root: '/var/www/html',
    web: { repository: 'wordpress', port: 80, config: '/var/www/html/wp-config.php' },
    needs: { database: 'mysql', prefix: 'WORDPRESS_DB' },
    saves: 'uploads and login keys',
  },
  { names: 'caddy', cpu: [1, 300], root: '/usr/share/caddy' },
  { names: 'node python ruby php hpa-example', cpu: [1, 1000], popular: 'python' },
  { names: 'busybox', image: 'busybox:1.37', popular: 'alpine busybox ubuntu' },
  {
    names: 'tomcat jenkins keycloak',
    cpu: [4, 2000],
    exporters: 'jmx',
    slowStart: `activemq flink gradle java jboss jdk jenkins jetty jre keycloak liberty mvn nexus3
      openjdk solr spring springboot tomcat tomee wildfly`,
  },

  { names: 'prometheus grafana', isTool: true, cpu: [4, 2000] },
  {
    names: `adminer akhq alertmanager cadvisor cloudbeaver fluent-bit fluentd jaeger
      kafdrop kafka-ui kiali kibana kube-state-metrics kubernetes-dashboard load-gen load-generator
      load-test loadgen loadgenerator loadtest locust mailhog mailpit mongo-express mongoexpress
      opentelemetry-collector otel-collector otelcol pgadmin pgadmin4 pgweb phpmyadmin promtail
      pushgateway redis-commander redisinsight swagger-ui zipkin`,
    isTool: true,
    toolImages: `grafana/alloy grafana/grafana* grafana/k6 grafana/loki grafana/tempo
      jaegertracing/all-in-one mher/flower openzipkin/zipkin* prom/* prometheuscommunity/*
      quay.io/prometheus/* quay.io/prometheuscommunity/*`,
    exporters: 'blackbox metrics node statsd',
    backOffice: 'flower swagger',
  },
]

type WordList = 'names' | 'slowStart' | 'popular' | 'exporters' | 'backOffice' | 'toolImages'

export const splitWords = (list = ''): readonly string[] => list.match(/\S+/g) ?? []

/** Returns all words in one column of the table. */
export const wordsIn = (column: WordList, rows = products): readonly string[] =>
  rows.flatMap((row) => splitWords(row[column]))

/** Returns the row that has a name. It is empty for an unknown name. */
export const productNamed = (name: string): ProductFacts =>
  products.find(({ names }) => splitWords(names).includes(name)) ?? {}

const tools = products.filter(({ isTool }) => isTool)
export const toolNames: readonly string[] = wordsIn('names', tools)
