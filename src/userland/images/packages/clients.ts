import { mongosh } from '../mongo/programs'
import { mysqlAdmin, mysqlClient } from '../mysql/client'
import { pgIsReady, psql } from '../postgres/psql'
import { redisCli } from '../redis/cli'
import { envsubst, htpasswd } from '../servers/filters'
import { stress } from '../servers/stress'

/** What a package may add to an image that has none of it. */
export const clients = {
  envsubst,
  htpasswd,
  mongosh,
  mysql: mysqlClient,
  mysqladmin: mysqlAdmin,
  pg_isready: pgIsReady,
  psql,
  'redis-cli': redisCli,
  stress,
}
