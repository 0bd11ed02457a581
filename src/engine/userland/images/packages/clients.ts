import { ab, hey } from '../load'
import { htpasswd } from '../programs/htpasswd'
import { stress } from '../programs/stress'
import { stressNg } from '../programs/stress-ng'
import { lazyServer } from '../servers-module'

/** The programs that installing a package can add to any Alpine or Debian image. */
export const installablePrograms = {
  ab,
  hey,
  htpasswd,
  mongosh: lazyServer((servers) => servers.mongosh),
  mysql: lazyServer((servers) => servers.mysqlClient),
  mysqladmin: lazyServer((servers) => servers.mysqlAdmin),
  pg_isready: lazyServer((servers) => servers.pgIsReady),
  psql: lazyServer((servers) => servers.psql),
  'redis-cli': lazyServer((servers) => servers.redisCli),
  stress,
  'stress-ng': stressNg,
}
